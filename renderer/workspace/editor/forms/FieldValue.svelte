<script lang="ts">
  import { CalendarDays } from '@lucide/svelte';
  import type { ShownField } from '../../../content/forms/field-memory.ts';
  import { formatJsonError, parseSource } from '../../../../main/shared/merge/json-source.ts';
  import { kindNamed } from '../../../../main/shared/fields/kinds.ts';
  import { fieldPlainText, withField, type RecordField } from '../../../../main/shared/fields/record.ts';
  import { parseInput, type ParsedInput } from '../../../../main/shared/fields/field-input.ts';
  import { fromField, toField } from '../../../../main/shared/fields/text-field.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Form } from './form.svelte.ts';
  import { attachAll } from '../../../content/files/attach.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { pasteOwnCells } from '../../../ui/platform/clipboard-blocks.ts';
  import { remoteValuesOf } from '../../../content/text/form-marks.ts';
  import FieldPicture from '../../../content/files/FieldPicture.svelte';
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import Value from '../../../content/columns/values/Value.svelte';
  import type { ValueView } from '../../../content/columns/values/value-view.ts';
  import { expandShorthand } from './shorthand.ts';
  import { syncText } from './sync-text.ts';
  import FieldLinks from './FieldLinks.svelte';
  import RemoteInput from './RemoteInput.svelte';
  import { getUploads } from '../../../content/files/uploads.svelte.ts';
  import { t } from './messages.ts';
  import { dayPart, timePart } from '../../../../main/shared/time-of-day.ts';

  interface Props {
    form: Form;
    field: ShownField;
    /** A teammate removed this field while it had the focus. */
    isRemoved: boolean;
    /** The id under which the form keeps invalid input for this control. */
    place: string;
    whyId: string;
    /** Replaces the field's name and the conversions of its kind with those of a declared column. */
    column?: {
      readonly spec: ColumnSpec;
      /** A number or date as the table shows it. It covers the input, and stands beside it during typing. */
      readonly view: ValueView | undefined;
      readonly parse: (typed: string) => ParsedInput;
      readonly toInput: (field: RecordField) => string;
    };
  }
  let { form, field, isRemoved, place, whyId, column }: Props = $props();

  const app = getApp();
  const uploads = getUploads();
  let calendar = $state<HTMLInputElement>();
  const kind = $derived(kindNamed(field.shown));
  const isNumeric = $derived(kind.filter === 'numbers');
  const date = $derived(field.kind === 'date' ? field.text : '');
  const held = $derived(form.invalidAt(place));
  let hasFocus = $state(false);
  const mark = $derived(form.marks.fields.get(field.name));
  /** The field with teammates' unsaved input applied. */
  const now = $derived(mark?.field ?? field);
  const label = $derived(visible(column?.spec.label ?? field.name));
  const inputOf = $derived(column?.toInput ?? fieldPlainText);
  const remoteText = $derived(hasFocus ? undefined : mark?.field && inputOf(mark.field));
  /** A column stores `3/4/2027` in another spelling. The input keeps the typed one until it loses the focus. */
  let spelling = $state.raw<{ readonly typed: string; readonly written: string }>();
  const ownText = $derived(spelling?.written === field.written ? spelling.typed : inputOf(field));
  /** The value before the current typing, to which `+5` adds, and the value that this typing wrote last. */
  let typing: { readonly before: string; readonly written: string } | undefined;
  const formatted = $derived(
    held === undefined && remoteText === undefined && column?.view?.text !== ownText ? column?.view : undefined,
  );
  const readOnly = $derived(form.entry.isLocked(field.name) || isRemoved);
  const common = $derived({
    'aria-label': label,
    'aria-invalid': held !== undefined,
    'aria-describedby': held === undefined && column === undefined ? undefined : whyId,
    autocomplete: 'off',
    class: { theirs: remoteText !== undefined },
    onfocus: () => (hasFocus = true),
    onblur: () => ((hasFocus = false), endTyping()),
    placeholder: app.isReader ? undefined : t('noValue'),
    'data-testid': 'field-value',
  } as const);

  function write(written: string): void {
    const { name } = field;
    form.clearInvalid(place);
    form.edit(place, (source) => withField(source, name, written), true);
  }

  /** Resets the switch, so that it changes only when the record does. */
  function toggle(event: Event & { readonly currentTarget: HTMLInputElement }): void {
    const { name } = field;
    const wanted = String(event.currentTarget.checked);
    event.currentTarget.checked = now.written === 'true';
    if (!isRemoved) form.editAndSave(place, (source) => withField(source, name, wanted));
  }

  function writeLine(typed: string): void {
    const before = typing?.written === field.written ? typing.before : field.written;
    const expanded = expandShorthand(typed, field.shown, column?.spec, before);
    const parsed =
      expanded === undefined ? (column?.parse(typed) ?? parseInput(field.shown, typed)) : { written: expanded };
    if ('fault' in parsed) return form.setInvalid(place, typed, parsed.fault, field.name);
    const { written } = parsed;
    typing = { before, written };
    spelling = hasFocus && (column ?? expanded) !== undefined ? { typed, written } : undefined;
    write(written);
  }

  function endTyping(): void {
    spelling = undefined;
    typing = undefined;
  }

  function writeJson(typed: string): void {
    const parsed = parseSource(typed);
    if ('root' in parsed) write(fromField(typed, field.written).trim());
    else form.setInvalid(place, typed, formatJsonError(typed, parsed.fault), field.name);
  }

  /** Stores pasted or dropped files next to the record, and inserts a link to each at the caret. */
  function attachFiles(
    event: Event & { readonly currentTarget: HTMLTextAreaElement },
    data: DataTransfer | null,
  ): void {
    const files = [...(data?.files ?? [])];
    // Spreadsheets and word processors put an image of the copied text on the clipboard too. The text wins.
    const hasText = event.type === 'paste' && data?.types.includes('text/plain') === true;
    if (files.length === 0 || readOnly || hasText) return;
    event.preventDefault();
    const input = event.currentTarget;
    const { entry } = form;
    void attachAll({ client: app.client, uploads, notify }, entry, files, (markdown) => {
      if (!input.isConnected || form.entry !== entry || readOnly) return false;
      // Reads the caret now, because the user may have kept typing during the upload.
      const before = input.value.slice(0, input.selectionEnd);
      input.setRangeText(/\S$/.test(before) ? ` ${markdown}` : markdown, input.selectionEnd, input.selectionEnd, 'end');
      write(JSON.stringify(fromField(input.value, field.text)));
      return true;
    });
  }
</script>

{#if kind.control === 'textarea'}
  <textarea
    {...common}
    rows="1"
    {@attach syncText(toField(remoteText ?? ownText))}
    readonly={readOnly}
    oninput={(event) => write(JSON.stringify(fromField(event.currentTarget.value, field.text)))}
    onpaste={(event) => attachFiles(event, event.clipboardData)}
    ondrop={(event) => attachFiles(event, event.dataTransfer)}
  ></textarea>
  <FieldLinks text={field.text} />
  <FieldPicture text={field.text} record={form.entry} />
{:else if kind.control === 'line' || kind.control === 'calendar'}
  <div class={['line', { covered: formatted !== undefined && !hasFocus }]}>
    <!-- A date uses a text input too. A browser's date input expects its locale's order, and turns a typed 2026-12-01
         into the year 61201. -->
    <input
      {...common}
      type="text"
      inputmode={isNumeric ? 'decimal' : undefined}
      placeholder={column === undefined ? kind.placeholder : common.placeholder}
      onkeydown={({ key }) => key === 'Enter' && endTyping()}
      {@attach syncText(held?.typed ?? remoteText ?? ownText)}
      readonly={readOnly}
      oninput={(event) => writeLine(event.currentTarget.value)}
      onpaste={isNumeric && column === undefined ? pasteOwnCells : undefined}
    />
    {#if kind.control === 'calendar' && !readOnly}
      <input
        class="cover-input"
        bind:this={calendar}
        type="date"
        tabindex="-1"
        aria-hidden="true"
        value={dayPart(date)}
        oninput={({ currentTarget: { value } }) => writeLine(value === '' ? '' : value + timePart(date))}
      />
      <button
        type="button"
        aria-label={t('chooseDay', { name: label })}
        title={t('calendar')}
        data-testid="field-calendar"
        onclick={() => calendar?.showPicker()}
      >
        <CalendarDays size={15} aria-hidden="true" />
      </button>
    {/if}
    {#if formatted !== undefined}
      <span class="formatted truncate" data-testid="column-formatted">
        <Value view={formatted} />
      </span>
    {/if}
  </div>
{:else if kind.control === 'switch'}
  <label class="flag">
    <input
      type="checkbox"
      role="switch"
      checked={now.written === 'true'}
      disabled={form.entry.isLocked(field.name)}
      aria-label={label}
      aria-describedby={common['aria-describedby']}
      data-testid="field-value"
      onchange={toggle}
    />
    <span aria-hidden="true">{now.kind === 'boolean' ? kind.format(now.written) : ''}</span>
  </label>
{:else if kind.control === 'none'}
  <p class="empty">{t('emptyField')}</p>
{:else}
  <textarea
    {...common}
    rows="1"
    class={['json', common.class]}
    spellcheck="false"
    {@attach syncText(held?.typed ?? toField(remoteText ?? field.written))}
    readonly={readOnly}
    oninput={(event) => writeJson(event.currentTarget.value)}
  ></textarea>
{/if}
<RemoteInput {isRemoved} beside={remoteValuesOf(mark, mark?.field && inputOf(mark.field), hasFocus)} />

<style>
  textarea,
  input:not([type='checkbox']) {
    width: 100%;
    min-height: var(--control-height);
    padding: 0.3125rem 0.625rem;
    border: 1px solid transparent;
    border-radius: var(--radius-m);
    background: none;
    line-height: 1.35;
  }
  textarea:hover,
  input:hover {
    border-color: var(--line-strong);
  }
  textarea:focus,
  input[type='text']:focus {
    background: var(--surface);
  }
  textarea {
    display: block;
    max-height: 24rem;
    resize: none;
    field-sizing: content;
    overflow-wrap: anywhere;
  }
  .line {
    position: relative;
    width: 100%;
    font-variant-numeric: tabular-nums;
  }
  .formatted {
    position: absolute;
    top: 50%;
    right: 2.75rem;
    max-width: 40%;
    color: var(--text-muted);
    translate: 0 -50%;
    pointer-events: none;
  }
  .covered .formatted {
    left: 0.6875rem;
    max-width: none;
    color: inherit;
  }
  .covered input {
    -webkit-text-fill-color: transparent;
  }
  @media (hover: hover) {
    .line:not(:hover, :focus-within) button {
      opacity: 0;
    }
  }
  /** This invisible input only anchors the date picker. */
  .line input[type='date'] {
    pointer-events: none;
  }
  .line button {
    position: absolute;
    inset: 0 0 0 auto;
    display: grid;
    place-items: center;
    width: 2rem;
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text-muted);
    cursor: pointer;
  }
  .line button:hover {
    color: var(--text);
  }
  .json {
    font-family: var(--font-mono);
    font-size: var(--size-s);
  }
  [aria-invalid='true'] {
    border-color: var(--danger);
  }
  .flag {
    display: inline-flex;
    align-items: center;
    gap: var(--space-2);
    min-height: var(--control-height);
    cursor: pointer;
  }
  [role='switch'] {
    position: relative;
    width: 2.125rem;
    height: 1.25rem;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-round);
    appearance: none;
    background: var(--surface);
    cursor: pointer;
    transition: background-color var(--fast);
  }
  [role='switch']::after {
    position: absolute;
    top: 0.15625rem;
    left: 0.1875rem;
    width: 0.75rem;
    height: 0.75rem;
    border-radius: 50%;
    background: var(--line-strong);
    content: '';
    transition: translate var(--fast);
  }
  [role='switch']:checked {
    border-color: var(--accent);
    background: var(--accent);
  }
  [role='switch']:checked::after {
    background: var(--on-accent);
    translate: 0.8125rem 0;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    textarea,
    input:not([type='checkbox']) {
      padding: 0.625rem;
    }
    .line button {
      width: 2.75rem;
    }
  }
  .empty {
    display: flex;
    align-items: center;
    min-height: var(--control-height);
    padding-left: 0.625rem;
    color: var(--text-muted);
    font-style: italic;
  }
</style>
