<script lang="ts">
  /** A disputed text with a group of buttons at each changed phrase. It is shown if there are several such phrases. */
  import { Check } from '@lucide/svelte';
  import { tick } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { draw } from '../../../content/notes/draw.ts';
  import Kbd from '../../../ui/keyboard/Kbd.svelte';
  import { isTyping } from '../../../ui/dialogs/layers.ts';
  import ColumnLabel from '../ColumnLabel.svelte';
  import { versionColor } from '../labels.ts';
  import { focusPlace, nextOpen } from '../merge-keys.ts';
  import { getMerge } from '../merge.svelte.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import VersionKey from '../VersionKey.svelte';
  import { phraseOf, plainTextOf, type Part } from './excerpt.ts';
  import { t } from './messages.ts';
  import { phrasingOf, picksFor } from './phrases.ts';

  interface Props {
    decision: NamedDecision;
    tabindex?: 0 | -1;
  }
  let { decision, tabindex = 0 }: Props = $props();
  const merge = getMerge();

  let root = $state<HTMLElement>();
  const { shared, phrases } = $derived(phrasingOf(decision) ?? { shared: [], phrases: [] });
  const choice = $derived(merge.choiceOf(decision));
  const picks = $derived(choice?.take === 'phrases' ? choice.picks : picksFor(decision, merge.cellOf(decision)));

  function partsOf(text: string, startsLine: boolean): readonly Part[] {
    const isSource = decision.enclosure === undefined || decision.enclosure.is === 'code';
    return isSource ? [visibleText(text)] : phraseOf(text, startsLine);
  }

  /** The wordings of a phrase, each with the number of its first version. Wordings that look alike show their source. */
  function optionsOf(index: number): readonly { wording: number; number: number; parts: readonly Part[] }[] {
    const { wordings = [], byColumn = [] } = phrases[index] ?? {};
    const formatted = wordings.map((text) => partsOf(text, /(?:^|\n)$/.test(shared[index] ?? '')));
    const looks = formatted.map((parts) => JSON.stringify(parts, ['tag', 'in']));
    const areDistinct = new Set(looks).size === looks.length;
    return formatted
      .map((parts, wording) => ({
        wording,
        number: wording === 0 ? 0 : byColumn.indexOf(wording) + 1,
        parts: areDistinct ? parts : [visibleText(wordings[wording] ?? '')],
      }))
      .sort((a, b) => a.number - b.number);
  }

  function drawn(parts: readonly Part[]): Attachment {
    return (element) => element.replaceChildren(...draw(parts, { link: () => undefined, picture: () => null }));
  }

  function pick(index: number, wording: number): void {
    const next = phrases.map((_, at) => (at === index ? wording : (picks[at] ?? null)));
    merge.choose(decision.id, { take: 'phrases', picks: next });
  }

  function focusPhrase(index: number): void {
    root?.querySelector<HTMLElement>(`[data-phrase="${index}"] button`)?.focus();
  }

  const isPlain = (event: KeyboardEvent): boolean => !event.ctrlKey && !event.metaKey && !event.altKey;

  /** A digit takes that version's wording of this phrase only, and moves to the next phrase. */
  function onDigit(event: KeyboardEvent, index: number): void {
    if (!/^\d$/.test(event.key) || !isPlain(event)) return;
    event.preventDefault();
    const wording = event.key === '0' ? 0 : (phrases[index]?.byColumn[Number(event.key) - 1] ?? null);
    if (wording === null || event.repeat) return;
    pick(index, wording);
    if (index + 1 < phrases.length) focusPhrase(index + 1);
    else void moveOn();
  }

  /** Focuses a skipped phrase, the next open decision, or Save. */
  async function moveOn(): Promise<void> {
    await tick();
    if (picks.includes(null)) focusPhrase(picks.indexOf(null));
    else if (merge.canSave) document.querySelector<HTMLElement>('[data-testid="merge-save"]')?.focus();
    else nextOpen(merge, { focus: (id) => focusPlace(document.body, id) });
  }

  function onShortcut(event: KeyboardEvent): void {
    if (event.key !== 'w' || event.defaultPrevented || !isPlain(event) || isTyping(event)) return;
    if (
      root === undefined ||
      document.activeElement?.closest<HTMLElement>('[data-place]')?.dataset['place'] !== decision.id
    )
      return;
    event.preventDefault();
    focusPhrase(Math.max(0, picks.indexOf(null)));
  }
</script>

<svelte:window onkeydown={onShortcut} />

{#snippet phrase(index: number)}
  <span
    class="phrase"
    role="group"
    aria-label={t('change', { number: index + 1, count: phrases.length })}
    data-phrase={index}
  >
    {#each optionsOf(index) as { wording, number, parts } (wording)}
      {const text = $derived(plainTextOf(parts))}
      <button
        type="button"
        {tabindex}
        style:--ink={versionColor(number)}
        aria-pressed={picks[index] === wording}
        data-testid="take-phrase"
        onmousedown={(event) => event.preventDefault()}
        onclick={({ currentTarget }) => {
          // Focusing a field adds tools above this button. On mousedown, that would move it away from the pointer.
          currentTarget.focus();
          pick(index, wording);
        }}
        onkeydown={(event) => onDigit(event, index)}
      >
        <span class="badge" aria-hidden="true"><ColumnLabel {number} name={merge.names[number]} /></span>
        <span class="visually-hidden">{merge.names[number]}:</span>
        {#if text.trim() === ''}
          <i>{t(text === '' ? 'nothing' : text.includes('\n') ? 'newLine' : 'space')}</i>
        {:else}
          <span {@attach drawn(parts)}></span>
        {/if}
        <span class="key"><VersionKey {number} /></span>
        <Check size={12} strokeWidth={3} aria-hidden="true" />
      </button>
    {/each}
  </span>
{/snippet}

{#if phrases.length > 1 && merge.phase === 'merging'}
  <div class="chooser" bind:this={root} data-testid="merge-phrases">
    <p class="fine-print">{t('chooseEach')} <Kbd keys={['w']} /></p>
    <div class="sentence" dir="auto">
      {#each shared as text, index (index)}
        {const startsLine = $derived(phrases[index - 1]?.wordings.some((wording) => wording.endsWith('\n')) ?? true)}
        <span class="shared" {@attach drawn(partsOf(text, startsLine))}
        ></span>{#if index < phrases.length}{@render phrase(index)}{/if}
      {/each}
    </div>
  </div>
{/if}

<style>
  .chooser {
    min-width: 0;
    padding: var(--space-2) var(--chooser-inset, var(--space-2));
  }
  .sentence {
    margin-top: var(--space-1);
    line-height: 1.6;
    overflow-wrap: anywhere;
  }
  .badge {
    display: flex;
    flex: none;
    align-self: center;
    max-width: 8rem;
  }
  .phrase:not(:has(:focus-visible)) .key {
    display: none;
  }
  .shared {
    white-space: pre-wrap;
  }
  .phrase {
    display: inline-flex;
    flex-wrap: wrap;
    gap: 2px;
    margin: 2px;
    padding: 2px;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
  }
  .phrase:not(:has([aria-pressed='true'])) {
    border-color: color-mix(in oklab, var(--conflict) 55%, var(--line));
  }
  button {
    position: relative;
    display: inline-flex;
    align-items: baseline;
    gap: var(--space-1);
    padding: 1px var(--space-1);
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    background: none;
    color: var(--text-muted);
    line-height: inherit;
    text-align: start;
    cursor: pointer;
  }
  button:hover,
  button[aria-pressed='true'] {
    border-color: var(--ink);
    background: color-mix(in oklab, var(--ink) 10%, var(--surface));
    color: var(--text);
  }
  button > :global(svg) {
    flex: none;
  }
  button[aria-pressed='false'] > :global(svg) {
    visibility: hidden;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button {
      padding-block: var(--space-2);
    }
  }
</style>
