<script lang="ts">
  /** The title of the open key. A click or F2 edits it, Enter renames the key, and Esc cancels. */
  import { tick } from 'svelte';
  import { titleOf } from '../../../../main/shared/links/targets.ts';
  import { retitled, retitledRow, shownTitle } from '../../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { isFocusFree, recoverFocus } from '../../../ui/keyboard/focus.ts';
  import type { Entry } from '../entry/entry.svelte.ts';
  import { typedTitle, validateName } from '../../../client/key-name.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { t } from '../messages.ts';
  import { isRenameKey } from './rename-key.ts';
  import { hasPathInTitle } from './row-title.ts';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();
  const app = getApp();

  let typed = $state<string | null>(null);
  let field = $state<HTMLTextAreaElement>();
  const isRowWithPath = $derived(hasPathInTitle(entry));
  const shown = $derived(isRowWithPath ? shownTitle(entry.key) : titleOf(entry.key));
  const canRename = $derived(entry.current !== null && !app.isReader);

  async function begin(): Promise<void> {
    if (!canRename) return;
    typed = shown;
    await tick();
    field?.select();
  }

  async function rename(): Promise<void> {
    const title = typedTitle(typed ?? '');
    typed = null;
    if (title === shown || title === '') return;
    const key = (isRowWithPath ? retitledRow : retitled)(entry.key, title);
    const why = validateName('key', key) ?? (await moved(key));
    if (why === null) return;
    notify('error', why);
    typed = title;
    await tick();
    // Do not steal the focus if the user has moved on to the text.
    if (isFocusFree()) field?.focus();
  }

  /** @returns an error message, or `null` on success. */
  async function moved(to: string): Promise<string | null> {
    const { bucket, key } = entry;
    return (await app.moves.move({ bucket, key, isFolder: false }, { bucket, key: to }))
      ? null
      : (app.moves.error ?? t('renameFailed'));
  }

  /** Switching to another window does not commit a half-written title. */
  function onblur(): void {
    if (document.hasFocus()) void rename();
  }

  function onkeydown(event: KeyboardEvent): void {
    // During IME composition, Enter confirms a candidate.
    if (event.isComposing) return;
    if (event.key === 'Enter') field?.blur();
    else if (event.key === 'Escape') typed = null;
    else return;
    recoverFocus('[data-page-title]');
    event.preventDefault();
    event.stopPropagation();
  }

  function onscreenkey(event: KeyboardEvent): void {
    if (!canRename || event.target === field || !isRenameKey(app, event)) return;
    event.preventDefault();
    void begin();
  }

  $effect(() =>
    app.actions.offer([
      { id: 'rename', label: t('rename'), detail: t('commandGroup'), can: () => canRename, run: () => void begin() },
    ]),
  );
</script>

<svelte:window onkeydown={onscreenkey} />

{#if typed === null || app.isReader}
  <h2 class="page-title" dir="auto" title={visible(shown)}>
    {#if canRename}
      <button type="button" title={t('renameHint')} data-page-title data-testid="title" onclick={() => void begin()}>
        <span class="line-clamp">{visible(shown)}</span>
      </button>
    {:else}
      <span class="line-clamp">{visible(shown)}</span>
    {/if}
  </h2>
{:else}
  <textarea
    class="page-title bare-input"
    rows="1"
    dir="auto"
    bind:this={field}
    bind:value={typed}
    {onkeydown}
    {onblur}
    aria-label={t('title')}
    autocomplete="off"
    spellcheck="false"
    data-testid="title-edit"
  ></textarea>
{/if}

<style>
  button {
    display: block;
    max-width: 100%;
    padding: 0;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    letter-spacing: inherit;
    text-align: start;
    cursor: text;
  }
  button:hover {
    background: var(--surface-hover);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button {
      min-height: 2.5rem;
    }
  }
  textarea {
    display: block;
    box-shadow: 0 1px var(--accent);
  }
</style>
