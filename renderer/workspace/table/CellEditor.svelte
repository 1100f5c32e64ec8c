<script lang="ts">
  import { untrack } from 'svelte';
  import { readDate } from '../../../main/shared/meaning/values.ts';
  import { systemNotation } from '../../../main/shared/fields/notation.ts';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import type { CellEditing } from './saving/cell-editing.svelte.ts';
  import { pasteOwnCells } from '../../ui/platform/clipboard-blocks.ts';
  import CalendarButton from '../../content/columns/controls/CalendarButton.svelte';
  import { dateFormat } from '../../ui/format/date-format.ts';
  import { t as cellText } from './cells/messages.ts';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';
  import { dayPart, timePart } from '../../../main/shared/time-of-day.ts';

  interface Props {
    editing: CellEditing;
    label: string;
    /** A declared column reads numbers in the system's notation, which is how other programs receive them. */
    isDeclared: boolean;
    onLeave: (event?: KeyboardEvent) => void;
    onFill: () => void;
  }
  let { editing, label, isDeclared, onLeave, onFill }: Props = $props();
  const id = $props.id();

  let calendar = $state<CalendarButton>();
  /** An operator was typed after a literal, as in `-3+5`. Deleting the operator makes the input literal again. */
  let extendsLiteral = false;
  const date = $derived(
    editing.control === 'calendar'
      ? (readDate(editing.expanded?.text ?? '', { notation: systemNotation() }) ?? '')
      : '',
  );

  /** Shows the meaning of a shorthand before it is saved. */
  const hint = $derived.by(() => {
    const { text, amount } = editing.expanded ?? { text: '' };
    if (editing.validationError !== null || editing.selectedCells > 1) return '';
    if (amount !== undefined) return cellText(amount < 0 ? 'takes' : 'adds', { amount: Math.abs(amount), sum: text });
    if (text === '' || text === editing.typed) return '';
    if (date === '') return `= ${text}`;
    return dateFormat({ dateStyle: 'full', timeZone: 'UTC' }).format(new Date(dayPart(date)));
  });

  const COMMIT_KEYS = ['Enter', 'Tab', 'ArrowUp', 'ArrowDown'];

  function onkeydown(event: KeyboardEvent): void {
    // Ignores keys that belong to an IME composition.
    if (event.isComposing) return;
    const hasModifier = event.ctrlKey || event.metaKey;
    if (hasModifier && event.key === 'Enter') {
      event.preventDefault();
      return onFill();
    }
    if (hasModifier) return;
    if (event.altKey && event.key === 'ArrowDown' && calendar !== undefined) {
      event.preventDefault();
      return calendar.open();
    }
    if (event.key === 'Escape') editing.cancel();
    else if (!COMMIT_KEYS.includes(event.key)) return;
    else if (!editing.commit()) return event.preventDefault();
    event.preventDefault();
    onLeave(event);
  }

  function onpaste(event: ClipboardEvent & { readonly currentTarget: HTMLInputElement }): void {
    if (event.currentTarget.selectionStart === 0) editing.isLiteral = true;
    if (!isDeclared) pasteOwnCells(event);
  }

  /** Typing at the start of the input begins a new value, which may be a shorthand. */
  function onbeforeinput(event: InputEvent & { readonly currentTarget: HTMLInputElement }): void {
    if (event.inputType === 'insertFromPaste') return;
    if (event.currentTarget.selectionStart === 0) [editing.isLiteral, extendsLiteral] = [false, false];
    else if (editing.isLiteral && /^[-+]/.test(event.data ?? '')) [editing.isLiteral, extendsLiteral] = [false, true];
  }

  function oninput({ currentTarget }: { readonly currentTarget: HTMLInputElement }): void {
    editing.validationError = null;
    if (extendsLiteral && !/.[-+]/.test(currentTarget.value)) [editing.isLiteral, extendsLiteral] = [true, false];
  }

  /** Enter saves the day, because a calendar also reports the days that the user passes with the arrow keys. */
  function pickDay(picked: string): void {
    [editing.typed, editing.validationError] = [picked === '' ? '' : picked + timePart(date), null];
  }

  /** Focuses the input with the caret at the end. */
  function focus(input: HTMLInputElement): void {
    if (!editing.isComposed) input.focus();
    const end = untrack(() => editing.typed?.length ?? 0);
    input.setSelectionRange(end, end);
  }
</script>

<input
  class="inset-focus"
  type="text"
  bind:value={() => editing.typed ?? '', (typed) => (editing.typed = typed)}
  {onkeydown}
  onblur={() => editing.commit() && onLeave()}
  {oninput}
  onfocus={() => (editing.isComposed = false)}
  {onpaste}
  {onbeforeinput}
  aria-label={label}
  aria-invalid={editing.validationError !== null}
  aria-describedby={editing.validationError === null ? undefined : `${id}-fault`}
  autocomplete="off"
  data-testid="cell-editor"
  {@attach focus}
/>
{#if editing.control === 'calendar'}<CalendarButton bind:this={calendar} day={dayPart(date)} onPick={pickDay} />{/if}
<div class={hint === '' ? 'visually-hidden' : 'hint cell-note'} aria-live="polite" data-testid="cell-hint">{hint}</div>
{#if editing.validationError === null && editing.selectedCells > 1}
  <!-- The button must not take the focus, because a blur would save the input to this cell only. -->
  <button
    type="button"
    class="cell-note"
    tabindex="-1"
    data-testid="cell-fill"
    onpointerdown={(event) => event.preventDefault()}
    onmousedown={(event) => (event.preventDefault(), event.stopPropagation())}
    onclick={onFill}
  >
    <Message parts={t.rich('fillAll', { count: editing.selectedCells })}>
      {#snippet keys()}<Kbd keys={['Mod', 'Enter']} />{/snippet}
    </Message>
  </button>
{/if}
{#if editing.validationError !== null}
  <div class="fault cell-note"><ErrorText id="{id}-fault" error={editing.validationError} testid="cell-fault" /></div>
{/if}

<style>
  input {
    display: block;
    width: 100%;
    height: calc(var(--row-height) - 1px);
    padding: 0 var(--space-3);
    border: 0;
    background: var(--surface-raised);
    text-align: inherit;
  }
  input[aria-invalid='true'] {
    box-shadow: inset 0 0 0 2px var(--danger);
  }
  button {
    color: var(--text-muted);
    cursor: pointer;
  }
  button:hover {
    color: var(--text);
  }
  .hint {
    color: var(--text-muted);
    pointer-events: none;
  }
  .fault {
    max-width: 18rem;
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--danger);
  }
</style>
