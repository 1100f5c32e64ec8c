<script lang="ts">
  /** The title of a record in a table with a title column. Typing edits that field, and the key stays. */
  import { tick } from 'svelte';
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { withField } from '../../../../main/shared/fields/record.ts';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { focusFirstOf } from '../../../ui/keyboard/focus.ts';
  import { undoCommandOf } from '../../../ui/keyboard/undo-command.ts';
  import type { Entry } from '../entry/entry.svelte.ts';
  import DisputedLink from '../forms/DisputedLink.svelte';
  import { syncText } from '../forms/sync-text.ts';
  import { t } from '../messages.ts';
  import { isRenameKey } from '../title/rename-key.ts';

  interface Props {
    entry: Entry;
    spec: ColumnSpec;
    text: string;
  }
  let { entry, spec, text }: Props = $props();

  const app = getApp();
  let input = $state<HTMLTextAreaElement>();

  function write(typed: string): void {
    entry.edit(withField(entry.text, spec.field, JSON.stringify(typed.replaceAll('\n', ' '))), 'title', true);
  }

  function undoOrRedo(event: KeyboardEvent | InputEvent): void {
    const direction = undoCommandOf(event);
    if (direction !== undefined && entry[direction]() !== undefined) event.preventDefault();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return undoOrRedo(event);
    event.preventDefault();
    event.stopPropagation();
    focusFirstOf('[data-open-page]');
    entry.autosaveNow();
  }

  function begin(): void {
    input?.focus();
    input?.select();
  }

  function onscreenkey(event: KeyboardEvent): void {
    if (entry.isLocked(spec.field) || !isRenameKey(app, event)) return;
    event.preventDefault();
    begin();
  }

  $effect(() =>
    app.actions.offerGroup(t('commandGroup'), [
      // The palette holds the focus until it is removed.
      { id: 'rename', label: t('rename'), can: () => !entry.isLocked(spec.field), run: () => void tick().then(begin) },
    ]),
  );
</script>

<svelte:window onkeydown={onscreenkey} />

<h2 class={app.isReader ? 'page-title line-clamp' : 'visually-hidden'}>
  {visible(text.trim()) || visibleTitle(entry.key)}
</h2>
{#if !app.isReader}
  <textarea
    bind:this={input}
    class="page-title bare-input"
    dir="auto"
    rows="1"
    placeholder={visibleTitle(entry.key)}
    readonly={entry.isLocked(spec.field)}
    aria-label={visible(spec.label)}
    data-testid="page-title"
    {@attach syncText(text)}
    oninput={(event) => write(event.currentTarget.value)}
    onblur={() => entry.endUndoStep()}
    onbeforeinput={undoOrRedo}
    {onkeydown}
  ></textarea>
{/if}
<DisputedLink {entry} field={spec.field} label={visible(spec.label)} />

<style>
  textarea {
    max-height: 3lh;
  }
  textarea:focus {
    box-shadow: 0 1px var(--accent);
  }
</style>
