<script lang="ts">
  import { GripVertical, X } from '@lucide/svelte';
  import { tick } from 'svelte';
  import PeopleHere from '../../../ui/people/PeopleHere.svelte';
  import { colorOf } from '../../../ui/people/hue.ts';
  import type { ChecklistItem } from '../../../content/forms/checklist.ts';
  import { setItemText } from '../../../content/forms/checklist-edits.ts';
  import {
    enter,
    positionText,
    removeItemAndRefocus,
    shift,
    type Caret,
    type Move,
  } from '../../../content/forms/checklist-moves.ts';
  import { remoteValuesOf } from '../../../content/text/form-marks.ts';
  import { fromField, toField } from '../../../../main/shared/fields/text-field.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Form } from './form.svelte.ts';
  import { syncText } from './sync-text.ts';
  import RemoteInput from './RemoteInput.svelte';
  import { t } from './messages.ts';
  import { modifierKey } from '../../../ui/keyboard/modifier-key.ts';

  interface Props {
    form: Form;
    item: ChecklistItem;
    /** A teammate removed this item while it had the focus. */
    isRemoved: boolean;
    /** The one-based position among all items, hidden ones included. */
    place: number;
    items: readonly ChecklistItem[];
    /** The visible items. */
    shown: readonly ChecklistItem[];
    carried: string | null;
    go: (move: Move) => Promise<void>;
    write: (key: string | null, at: number) => void;
    onToggle: (of: 'textarea' | 'input') => void;
    onPaste: (event: ClipboardEvent, caret: Caret) => void;
    onCarry: (key: string | null) => void;
    onDrop: () => void;
  }
  let { form, item, isRemoved, place, items, shown, carried, go, write, onToggle, onPaste, onCarry, onDrop }: Props =
    $props();

  const app = getApp();
  let field = $state<HTMLTextAreaElement>();
  let hasFocus = $state(false);
  let isOver = $state(false);
  const readOnly = $derived(form.entry.readOnly || isRemoved);
  const mark = $derived(form.marks.items.get(item.key));
  const isDone = $derived(mark?.done ?? item.done);
  const people = $derived(app.othersAmong(mark?.here ?? []));
  const label = $derived(item.text.trim() === '' ? t('emptyItem') : item.text);

  function onrowkey(event: KeyboardEvent): void {
    const by = event.key === 'ArrowUp' ? -1 : event.key === 'ArrowDown' ? 1 : undefined;
    const isCommand = event.ctrlKey || event.metaKey;
    if (readOnly || event.isComposing) return;
    if (event.altKey && by !== undefined) void move(event.target, by);
    else if (isCommand && event.shiftKey && event.key === 'Backspace')
      void go(removeItemAndRefocus(form.entry.text, shown, item.key, 'behind'));
    else if (isCommand && event.key === 'Enter') onToggle(event.target === field ? 'textarea' : 'input');
    else return;
    event.preventDefault();
  }

  /** Moves the item and keeps the focus in it. */
  async function move(target: EventTarget | null, by: 1 | -1): Promise<void> {
    const moved = shift(form.entry.text, items, shown, item.key, by);
    if (moved === undefined) return;
    form.edit('items', () => moved);
    await tick();
    // Props must not be read after the form has closed.
    if (!(target instanceof HTMLElement) || !target.isConnected) return;
    target.focus();
    form.announcement = positionText(items, item.key);
  }

  /** Resets the checkbox, so that it changes only when the list does. */
  function toggle(event: Event & { currentTarget: HTMLInputElement }): void {
    event.currentTarget.checked = isDone;
    if (!isRemoved) onToggle('input');
  }

  function onfieldkey(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }): void {
    if (event.isComposing || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (handleKey(event)) event.preventDefault();
  }

  function handleKey({ key, currentTarget: area }: KeyboardEvent & { currentTarget: HTMLTextAreaElement }): boolean {
    if (key === 'ArrowUp' || key === 'ArrowDown') return step(area, key === 'ArrowUp' ? -1 : 1);
    if (readOnly) return false;
    const isEmpty = area.value === '';
    if (key === 'Enter') void go(enter(form.entry.text, items, item.key, caretIn(area), form.newId()));
    else if (key === 'Backspace' && isEmpty) void go(removeItemAndRefocus(form.entry.text, shown, item.key, 'before'));
    else if (key === 'Delete' && isEmpty) void go(removeItemAndRefocus(form.entry.text, shown, item.key, 'behind'));
    else return false;
    return true;
  }

  /** Moves the focus to the previous or next item if the caret is at the edge of this one. */
  function step(area: HTMLTextAreaElement, by: 1 | -1): boolean {
    const next = shown[shown.indexOf(item) + by];
    const oneLine = area.scrollHeight < 1.9 * Number.parseFloat(getComputedStyle(area).lineHeight);
    const atEdge = area.selectionStart === (by < 0 ? 0 : area.value.length);
    if ((!oneLine && !atEdge) || (next === undefined && (by < 0 || readOnly))) return false;
    write(next?.key ?? null, Math.min(area.selectionStart, next?.text.length ?? 0));
    return true;
  }

  /** The selection as offsets into the stored text, which may use CR LF where the textarea has LF. */
  function caretIn(area: HTMLTextAreaElement): Caret {
    const at = (end: number): number => fromField(area.value.slice(0, end), item.text).length;
    return { from: at(area.selectionStart), to: at(area.selectionEnd) };
  }

  function startDrag(event: DragEvent & { currentTarget: HTMLElement }): void {
    event.dataTransfer?.setData('text/plain', item.text);
    const row = event.currentTarget.closest('li');
    if (row !== null) event.dataTransfer?.setDragImage(row, 12, 16);
    onCarry(item.key);
  }

  function over(event: DragEvent): void {
    if (carried === null) return;
    event.preventDefault();
    isOver = true;
  }
</script>

<!-- The key events bubble up from the checkbox and the textarea. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<li
  class={{
    done: isDone,
    gone: isRemoved || mark?.isRemoved,
    over: isOver && carried !== item.key,
    carried: carried === item.key,
  }}
  data-item={item.key}
  data-testid="checklist-item"
  style:--ink={people[0] === undefined ? undefined : colorOf(people[0])}
  onkeydown={onrowkey}
  ondragover={over}
  ondragleave={() => (isOver = false)}
  ondrop={(event) => {
    event.preventDefault();
    isOver = false;
    onDrop();
  }}
>
  <span class="item-people"><PeopleHere names={people} /></span>
  {#if readOnly}
    <span class="grip"></span>
  {:else}
    <span
      class="grip"
      draggable="true"
      role="presentation"
      title={t('dragItem')}
      ondragstart={startDrag}
      ondragend={() => onCarry(null)}
    >
      <GripVertical size={14} aria-hidden="true" />
    </span>
  {/if}
  <input
    type="checkbox"
    checked={isDone}
    disabled={form.entry.readOnly}
    aria-label={t('itemDone', { item: label })}
    data-testid="item-done"
    onchange={toggle}
  />
  <div class="words">
    <textarea
      bind:this={field}
      rows="1"
      {@attach syncText(toField(hasFocus ? item.text : (mark?.text ?? item.text)))}
      class={['bare-input', { theirs: !hasFocus && mark?.text !== undefined }]}
      onfocus={() => (hasFocus = true)}
      onblur={() => (hasFocus = false)}
      readonly={readOnly}
      aria-label={t('item', { position: String(place) })}
      data-testid="item-text"
      oninput={(event) => {
        const typed = fromField(event.currentTarget.value, item.text);
        // eslint-disable-next-line ringleaf/no-bare-text -- an id that is never shown
        form.edit(`text ${item.key}`, (source) => setItemText(source, item.key, typed), true);
      }}
      onkeydown={onfieldkey}
      onpaste={(event) => onPaste(event, caretIn(event.currentTarget))}
    ></textarea>
    <RemoteInput {isRemoved} beside={remoteValuesOf(mark, mark?.text, hasFocus)} />
  </div>
  {#if item.more.length > 0}
    <span class="more fine-print" title={t('extraFieldsTitle', { names: item.more.join(', ') })}>
      +{item.more.length}<span class="visually-hidden">{t('extraFields', { names: item.more.join(', ') })}</span>
    </span>
  {/if}
  {#if !readOnly}
    <button
      class="quiet-button remove-button"
      type="button"
      tabindex="-1"
      aria-label={t('removeItem', { item: label })}
      title={t('removeItemTitle', { mod: modifierKey() })}
      data-testid="item-remove"
      onclick={() => void go(removeItemAndRefocus(form.entry.text, shown, item.key, 'behind'))}
    >
      <X size={14} aria-hidden="true" />
    </button>
  {/if}
</li>

<style>
  li {
    position: relative;
    display: flex;
    align-items: flex-start;
    gap: 0.625rem;
    padding: var(--space-2);
    border-radius: var(--radius-m);
    /* Skips the layout of off-screen rows. Otherwise each keystroke would lay out the whole list. */
    contain-intrinsic-height: auto 2.25rem;
    content-visibility: auto;
  }
  li:hover,
  li:focus-within {
    background: var(--surface-hover);
  }
  .over::before {
    position: absolute;
    inset: 0 0 auto;
    height: 2px;
    border-radius: 1px;
    background: var(--accent);
    content: '';
  }
  .carried {
    opacity: 0.5;
  }
  .grip {
    display: grid;
    flex: none;
    align-items: center;
    width: 0.875rem;
    height: 1.25rem;
    margin-right: -0.125rem;
    color: var(--text-faint);
    opacity: 0;
    cursor: grab;
  }
  li:hover .grip,
  li:focus-within .grip {
    opacity: 1;
  }
  input {
    position: relative;
    flex: none;
    width: 1.125rem;
    height: 1.125rem;
    margin-top: 0.0625rem;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-s);
    appearance: none;
    background: var(--surface);
    cursor: pointer;
    transition: background-color var(--fast);
  }
  input:hover:not(:disabled) {
    border-color: var(--accent);
  }
  input:checked {
    border-color: var(--accent);
    background: var(--accent);
  }
  input:checked::after {
    position: absolute;
    inset: 0.1875rem 0.125rem;
    background: var(--on-accent);
    clip-path: polygon(14% 44%, 0 62%, 40% 100%, 100% 16%, 86% 0, 38% 70%);
    content: '';
  }
  input:disabled {
    cursor: default;
  }
  textarea {
    display: block;
    width: 100%;
    resize: none;
    field-sizing: content;
    line-height: 1.45;
    overflow-wrap: anywhere;
  }
  .words {
    flex: 1;
    min-width: 0;
  }
  .gone {
    opacity: 0.5;
    text-decoration: line-through;
  }
  .done textarea {
    color: var(--text-muted);
    text-decoration: line-through;
    text-decoration-color: color-mix(in oklab, currentcolor 55%, transparent);
  }
  .more {
    flex: none;
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-round);
  }
  button {
    flex: none;
    width: 1.25rem;
    height: 1.25rem;
  }
  li:hover button,
  li:focus-within button {
    opacity: 1;
  }
  /* On a phone, the checkbox is as tall as the row, and items cannot be dragged. */
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    li {
      gap: 0;
      padding: 0;
      contain-intrinsic-height: auto 2.75rem;
    }
    .grip {
      display: none;
    }
    input {
      width: 1.5rem;
      height: 1.5rem;
      margin: 0.625rem;
    }
    input::before {
      position: absolute;
      inset: -0.75rem;
      content: '';
    }
    input:checked::after {
      inset: 0.3125rem 0.25rem;
    }
    textarea {
      padding: 0.625rem var(--space-1);
    }
    .more {
      margin-top: 0.625rem;
    }
    button {
      display: none;
      width: 2.75rem;
      height: 2.75rem;
    }
    li:focus-within button {
      display: grid;
    }
  }
</style>
