<script lang="ts">
  /** Combines the changes of a disputed text, if it has several. It unfolds to the text with buttons at each change. */
  import { Check, ChevronDown, ChevronRight } from '@lucide/svelte';
  import { tick } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { draw } from '../../../content/notes/draw.ts';
  import Kbd from '../../../ui/keyboard/Kbd.svelte';
  import { isTyping } from '../../../ui/dialogs/layers.ts';
  import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import { formatNames } from '../../../client/format-names.ts';
  import { writerShort } from '../../../client/writer.ts';
  import { focusPlace, nextOpen } from '../merge-keys.ts';
  import { getMerge } from '../merge.svelte.ts';
  import type { Credit } from '../model/credits.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import { buildPassageExcerpt, phraseOf, plainTextOf, type Part } from './excerpt.ts';
  import { t } from './messages.ts';
  import { phrasingOf, picksFor } from './phrases.ts';

  let { decision }: { decision: NamedDecision } = $props();
  const merge = getMerge();

  let root = $state<HTMLElement>();
  const { shared, phrases } = $derived(phrasingOf(decision) ?? { shared: [], phrases: [] });
  const choice = $derived(merge.choiceOf(decision));
  const picks = $derived(choice?.take === 'phrases' ? choice.picks : picksFor(decision, merge.cellOf(decision)));

  /** The versions of each card of the question. A digit means the same card here as there. */
  const cards = $derived.by(() => {
    const question = merge.questionOf(decision.id);
    return question === undefined
      ? []
      : merge
          .optionsOf(question)
          .filter(({ isOriginal }) => !isOriginal)
          .map(({ columns }) => columns);
  });
  let isUnfolded = $state<boolean>();
  const isOpen = $derived(isUnfolded ?? choice?.take === 'phrases');
  const openCount = $derived(picks.filter((wording) => wording === null).length);

  /** Surrounds the index of a phrase while the text is parsed. It is the object replacement character. */
  const SLOT = '\uFFFC';
  /** The rows of a passage that lies in a table and was changed only within cells. */
  const rows = $derived.by(() => {
    if (shared.join('').includes(SLOT) || phrases.some(({ wordings }) => /[|\n]/.test(wordings.join('')))) return [];
    const text = shared.map((words, index) => (index === 0 ? words : `${SLOT}${index - 1}${SLOT}${words}`)).join('');
    const [table, ...others] = buildPassageExcerpt(text, decision.enclosure);
    if (typeof table !== 'object' || table.tag !== 'table' || others.length > 0) return [];
    const hasAllSlots = plainTextOf([table]).split(SLOT).length === 2 * phrases.length + 1;
    return hasAllSlots ? table.in.filter((row) => typeof row !== 'string') : [];
  });

  function partsOf(text: string, startsLine: boolean): readonly Part[] {
    const isSource = decision.enclosure === undefined || decision.enclosure.is === 'code';
    return isSource ? [visibleText(text)] : phraseOf(text, startsLine);
  }

  /** The wordings of a phrase, each with its first version, or -1 for the original. Lookalikes show their source. */
  function optionsOf(index: number): readonly { wording: number; column: number; parts: readonly Part[] }[] {
    const { wordings = [], byColumn = [] } = phrases[index] ?? {};
    const formatted = wordings.map((text) => partsOf(text, /(?:^|\n)$/.test(shared[index] ?? '')));
    const looks = formatted.map((parts) => JSON.stringify(parts, ['tag', 'in']));
    const areDistinct = new Set(looks).size === looks.length;
    return formatted
      .map((parts, wording) => ({
        wording,
        column: wording === 0 ? -1 : byColumn.indexOf(wording),
        parts: areDistinct ? parts : [visibleText(wordings[wording] ?? '')],
      }))
      .sort((a, b) => a.column - b.column);
  }

  function creditsOf(index: number, column: number): readonly Credit[] {
    const own = phrases.map(({ wordings, byColumn }) => wordings[byColumn[column] ?? 0] ?? '');
    const lead = shared
      .slice(0, index + 1)
      .map((words, at) => (own[at - 1] ?? '') + words)
      .join('');
    return merge.creditsOf([column], [decision], {
      lead,
      before: phrases[index]?.wordings[0] ?? '',
      after: own[index] ?? '',
    });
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
    const key = shortcutKey(event);
    if (!/^\d$/.test(key) || !isPlain(event)) return;
    event.preventDefault();
    const wording = key === '0' ? 0 : (phrases[index]?.byColumn[cards[Number(key) - 1]?.[0] ?? -1] ?? null);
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

  async function onShortcut(event: KeyboardEvent): Promise<void> {
    if (shortcutKey(event) !== 'w' || event.defaultPrevented || !isPlain(event) || isTyping(event)) return;
    if (
      root === undefined ||
      document.activeElement?.closest<HTMLElement>('[data-place]')?.dataset['place'] !== decision.id
    )
      return;
    event.preventDefault();
    isUnfolded = true;
    await tick();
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
    {#each optionsOf(index) as { wording, column, parts } (wording)}
      {const text = $derived(plainTextOf(parts))}
      {const credits = $derived(column < 0 ? [] : creditsOf(index, column))}
      {const author = $derived(credits[0]?.authors[0])}
      {const names = $derived(column < 0 ? t('original') : formatNames(credits.map(({ name }) => name)))}
      <button
        type="button"
        title={names}
        disabled={merge.phase !== 'merging'}
        aria-pressed={picks[index] === wording}
        data-testid="take-phrase"
        onclick={() => pick(index, wording)}
        onkeydown={(event) => onDigit(event, index)}
      >
        {#if author !== undefined}<Avatar name={writerShort(author)} size="small" />{/if}
        <span class={author === undefined ? 'fine-print' : 'visually-hidden'}>{names}:</span>
        {#if text.trim() === ''}
          <i>{t(text === '' ? 'nothing' : text.includes('\n') ? 'newLine' : 'space')}</i>
        {:else}
          <span {@attach drawn(parts)}></span>
        {/if}
        <span class="key" aria-hidden="true">
          <Kbd keys={[String(cards.findIndex((columns) => columns.includes(column)) + 1)]} />
        </span>
        <Check size={12} strokeWidth={3} aria-hidden="true" />
      </button>
    {/each}
  </span>
{/snippet}

{#if phrases.length > 1 && merge.phase !== 'viewing'}
  {const Chevron = $derived(isOpen ? ChevronDown : ChevronRight)}
  <div class="chooser" bind:this={root} data-testid="merge-phrases">
    <div class="inline-s">
      <button
        type="button"
        class="toggle small-print"
        aria-expanded={isOpen}
        aria-keyshortcuts="w"
        data-testid="combine-changes"
        onclick={() => (isUnfolded = !isOpen)}
      >
        <Chevron size={14} aria-hidden="true" />{t('combine')}
        {#if choice?.take === 'phrases' && openCount === 0}<Check size={14} aria-hidden="true" />{/if}
      </button>
      {#if choice?.take === 'phrases' && openCount > 0}
        <span class="left">
          {t('changesLeft', { count: openCount })}
        </span>
      {/if}
    </div>
    {#if isOpen}
      <div class={['sentence', { chosen: choice?.take === 'phrases' && openCount === 0 }]} dir="auto">
        {#if rows.length > 0}
          <div class="static-page">
            <table>
              <tbody>
                {#each rows as row (row)}
                  <tr>
                    {#each row.in.filter((cell) => typeof cell !== 'string') as cell (cell)}
                      <svelte:element this={cell.tag}>
                        {#each plainTextOf(cell.in).split(SLOT) as text, at (at)}
                          {#if at % 2 === 0}{text}{:else}{@render phrase(Number(text))}{/if}
                        {/each}
                      </svelte:element>
                    {/each}
                  </tr>
                {/each}
              </tbody>
            </table>
          </div>
        {:else}
          {#each shared as text, index (index)}
            {const startsLine = $derived(
              phrases[index - 1]?.wordings.some((wording) => wording.endsWith('\n')) ?? true,
            )}
            <span class="shared" {@attach drawn(partsOf(text, startsLine))}></span>{#if index < phrases.length}
              {@render phrase(index)}
            {/if}
          {/each}
        {/if}
      </div>
    {/if}
  </div>
{/if}

<style>
  .chooser {
    min-width: 0;
  }
  .toggle {
    align-items: center;
    min-height: 1.5rem;
  }
  .left {
    color: var(--warn);
    font-size: var(--size-s);
  }
  .sentence {
    margin-top: var(--space-1);
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    line-height: 1.6;
    overflow-wrap: anywhere;
  }
  /* Buttons need more room than text, so a narrow table scrolls. */
  .static-page {
    max-width: none;
    overflow-x: auto;
  }
  .sentence .static-page > table {
    table-layout: auto;
  }
  .static-page > table :global(:is(td, th)) {
    overflow-wrap: normal;
    vertical-align: middle;
  }
  .chosen {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  button > :global(.avatar) {
    align-self: center;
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
  button:hover:enabled {
    color: var(--text);
  }
  button[aria-pressed='true'] {
    border-color: var(--accent);
    background: color-mix(in oklab, var(--accent-soft) 55%, var(--surface));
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
