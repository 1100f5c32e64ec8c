<script lang="ts">
  import { Eye, EyeOff, Plus, Sparkle } from '@lucide/svelte';
  import { onMount, tick } from 'svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import type { ChecklistItem } from '../../../content/forms/checklist.ts';
  import { appendItems, moveItem, removeDone, setItemDone } from '../../../content/forms/checklist-edits.ts';
  import { paste, type Caret, type Move } from '../../../content/forms/checklist-moves.ts';
  import { pastedItems, type PastedItem } from '../../../content/forms/pasted.ts';
  import type { RecordField } from '../../../../main/shared/fields/record.ts';
  import { fromField } from '../../../../main/shared/fields/text-field.ts';
  import type { ConflictMarkup } from '../conflict/markup.ts';
  import type { Form } from './form.svelte.ts';
  import Progress from '../../../ui/feedback/Progress.svelte';
  import ChecklistRow from './ChecklistRow.svelte';
  import RecordForm from './RecordForm.svelte';
  import RemoteItem from './RemoteItem.svelte';
  import { getTypedAhead } from '../text/typed-ahead.ts';
  import { t } from './messages.ts';

  interface Props {
    form: Form;
    items: readonly ChecklistItem[];
    /** The object's members other than `items`. */
    fields: readonly RecordField[];
    conflict: ConflictMarkup | null;
  }
  let { form, items, fields, conflict }: Props = $props();

  const app = getApp();

  const typedAhead = getTypedAhead();

  let list = $state<HTMLElement>();
  let adder = $state<HTMLTextAreaElement>();
  /** The key of the item that is being dragged. */
  let carried = $state<string | null>(null);
  const { readOnly } = $derived(form.entry);
  const isDone = (item: ChecklistItem): boolean => form.marks.items.get(item.key)?.done ?? item.done;
  const done = $derived(items.filter(isDone).length);
  const shown = $derived(form.shownItems(items));
  /**
   * The focused item, if a teammate has removed it. This is a key, not a set, because a new set would update every row
   * on each keystroke.
   */
  const removed = $derived.by(() => {
    const keys = new Set(items.map(({ key }) => key));
    return shown.find(({ key }) => !keys.has(key))?.key;
  });
  /** The ids of the conflict's marks, by the key of the item above them. */
  const conflictMarks = $derived(conflict?.marksBelow(shown));

  onMount(() => {
    const ahead = typedAhead.take(form.entry);
    if (readOnly || (items.length > 0 && ahead === null)) return;
    adder?.focus();
    if (ahead !== null) void addTypedAhead(ahead);
  });

  /** Adds the text that was typed before the form loaded, one item per line. */
  async function addTypedAhead(ahead: string): Promise<void> {
    const lines = ahead.split('\n').filter((line) => line.trim() !== '');
    if (lines.length === 0) return;
    const typed = lines.map((text) => ({ text, done: false }));
    await go({ ...insertion(typed), announcement: '' });
    if (ahead.endsWith('\n')) write(null, 0);
  }

  async function go({ source, focus, announcement: said }: Move): Promise<void> {
    form.edit('items', () => source);
    form.announcement = said;
    await tick();
    write(focus.key, focus.at);
  }

  function write(key: string | null, at: number): void {
    const field = key === null ? adder : fieldOf(key, 'textarea');
    field?.focus();
    if (field instanceof HTMLTextAreaElement) field.setSelectionRange(at, at);
  }

  function fieldOf(key: string, of: 'textarea' | 'input'): HTMLElement | null | undefined {
    const row = [...(list?.children ?? [])].find(
      (child) => child instanceof HTMLElement && child.dataset['item'] === key,
    );
    return row?.querySelector<HTMLElement>(of);
  }

  async function toggle(item: ChecklistItem, of: 'textarea' | 'input'): Promise<void> {
    const place = shown.indexOf(item);
    const wasDone = isDone(item);
    // eslint-disable-next-line ringleaf/no-bare-text -- an id that is never shown
    form.editAndSave(`done ${item.key}`, (source) => setItemDone(source, item.key, !wasDone));
    form.announcement = t(wasDone ? 'undone' : 'done');
    await tick();
    // Derived state must not be read after the form has closed.
    if (list?.isConnected !== true || shown.some(({ key }) => key === item.key)) return;
    const next = shown[Math.min(place, shown.length - 1)];
    if (next === undefined) adder?.focus();
    else fieldOf(next.key, of)?.focus();
  }

  /** The first character typed creates an item, and the focus moves into that item. */
  async function add(event: Event & { currentTarget: HTMLTextAreaElement }): Promise<void> {
    if (event instanceof InputEvent && event.isComposing) return;
    const text = fromField(event.currentTarget.value, '');
    event.currentTarget.value = '';
    if (text.trim() === '') return;
    const id = form.newId();
    // eslint-disable-next-line ringleaf/no-bare-text -- an id that is never shown
    form.edit(`text ${JSON.stringify(id)}`, (source) => appendItems(source, [{ id, text, done: false }]));
    await tick();
    write(JSON.stringify(id), text.length);
  }

  function onadderkey(event: KeyboardEvent): void {
    const last = shown.at(-1);
    if (event.isComposing || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === 'Enter') event.preventDefault();
    if (last === undefined || (event.key !== 'ArrowUp' && event.key !== 'Backspace')) return;
    event.preventDefault();
    write(last.key, last.text.length);
  }

  /** Inserts items at the caret of the item with this key, or else at the end of the list. */
  function insertion(fresh: readonly PastedItem[], key: string | null = null, caret: Caret = { from: 0, to: 0 }): Move {
    const identified = fresh.map((item) => ({ ...item, id: form.newId() }));
    return paste(form.entry.text, items, key, caret, identified);
  }

  function pasteItems(event: ClipboardEvent, key?: string, caret?: Caret): void {
    const pasted = pastedItems(event.clipboardData?.getData('text/plain') ?? '');
    if (pasted === undefined || readOnly || (key !== undefined && key === removed)) return;
    event.preventDefault();
    void go(insertion(pasted, key, caret));
  }

  function clearDone(): void {
    form.edit('items', removeDone);
    form.announcement = t('itemsRemoved', { count: done });
    adder?.focus();
  }

  function drop(onto: string): void {
    const key = carried;
    carried = null;
    if (key === null || key === onto) return;
    const place = items.findIndex((item) => item.key === onto);
    form.edit('items', (source) => moveItem(source, key, place));
  }
</script>

{#snippet added(after: string | null)}
  {#each conflictMarks?.get(after) ?? [] as id (id)}
    <li {@attach conflict?.draw({ id })}></li>
  {/each}
  {#each form.marks.added.filter((one) => one.after === after) as { item } (item.key)}
    <RemoteItem {form} {item} />
  {/each}
{/snippet}

<section aria-label={t('checklist')} data-testid="checklist">
  <header class="inline-s">
    <div class="progress inline small-print">
      {#if items.length > 0}<Progress label={t('done')} {done} of={items.length} />{/if}
      <span data-testid="checklist-count">
        {items.length === 0 ? t('noItems') : t('progress', { done: String(done), count: String(items.length) })}
      </span>
    </div>
    {#if done > 0}
      <Button
        variant="ghost"
        aria-pressed={form.hidesDone}
        data-testid="hide-done"
        onclick={() => (form.hidesDone = !form.hidesDone)}
      >
        {#if form.hidesDone}
          <Eye aria-hidden="true" />{t('showDone')}
        {:else}
          <EyeOff aria-hidden="true" />{t('hideDone')}
        {/if}
      </Button>
      {#if !app.isReader}
        <Button variant="ghost" disabled={readOnly} data-testid="remove-done" onclick={clearDone}>
          <Sparkle aria-hidden="true" />{t('clearDone')}
        </Button>
      {/if}
    {/if}
  </header>
  <ul bind:this={list}>
    {@render added(null)}
    {#each shown as item, index (item.key)}
      <ChecklistRow
        {form}
        {item}
        isRemoved={item.key === removed}
        place={form.hidesDone ? items.indexOf(item) + 1 : index + 1}
        {items}
        {shown}
        {carried}
        {go}
        {write}
        onToggle={(of) => void toggle(item, of)}
        onPaste={(event, caret) => pasteItems(event, item.key, caret)}
        onCarry={(key) => (carried = key)}
        onDrop={() => drop(item.key)}
      />
      {@render added(item.key)}
    {/each}
  </ul>
  {#if !readOnly}
    <div class="adder">
      <Plus size={16} aria-hidden="true" />
      <textarea
        class="bare-input"
        bind:this={adder}
        rows="1"
        placeholder={t(items.length === 0 ? 'firstItem' : 'addItem')}
        aria-label={t('addItem')}
        data-testid="add-item"
        oninput={add}
        oncompositionend={add}
        onkeydown={onadderkey}
        onpaste={pasteItems}
      ></textarea>
    </div>
  {/if}
  {#if items.length === 0 && !readOnly}
    <p class="hint small-print">{t('checklistHint')}</p>
  {/if}
</section>
{#if fields.length > 0}
  <div class="beside"><RecordForm {form} {fields} title={t('otherFields')} /></div>
{/if}

<style>
  header {
    gap: var(--space-1);
    min-height: var(--control-height);
    padding-bottom: var(--space-3);
  }
  .progress {
    flex: 1;
    padding-left: 1.75rem;
    font-variant-numeric: tabular-nums;
  }
  .progress :global(progress) {
    width: 7rem;
    height: 0.375rem;
    background: var(--line);
  }
  .progress :global(progress::-webkit-progress-bar) {
    background: var(--line);
  }
  .adder {
    display: flex;
    gap: 0.625rem;
    padding: var(--space-2) var(--space-2) var(--space-2) 1.75rem;
    border-radius: var(--radius-m);
    color: var(--text-muted);
  }
  .adder:focus-within {
    background: var(--surface-hover);
  }
  .adder :global(svg) {
    flex: none;
    margin: 0.125rem 0.0625rem;
  }
  textarea {
    flex: 1;
    resize: none;
    field-sizing: content;
    line-height: 1.45;
  }
  textarea::placeholder {
    color: var(--text-faint);
  }
  .hint {
    padding: var(--space-2) 0 0 3.5rem;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    header {
      flex-wrap: wrap;
    }
    .progress {
      padding-left: 0.625rem;
    }
    .progress :global(progress) {
      display: none;
    }
    .adder {
      gap: 0;
      padding: 0;
    }
    .adder :global(svg) {
      width: 1.5rem;
      margin: 0.875rem 0.625rem;
    }
    textarea {
      padding: 0.625rem var(--space-1);
    }
  }
  .beside {
    margin-top: var(--space-6);
    padding-top: var(--space-5);
    border-top: 1px solid var(--line);
  }
</style>
