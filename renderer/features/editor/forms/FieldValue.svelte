<script lang="ts">
  import { CalendarDays } from '@lucide/svelte';
  import type { ShownField } from '../../forms/field-memory.ts';
  import { faultWords, parseSource } from '../../../../main/shared/merge/json-source.ts';
  import { dayFault, numberFault, setField } from '../../../../main/shared/fields/record.ts';
  import { fromField, toField } from '../../../../main/shared/fields/text-field.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Form } from '../form.svelte.ts';
  import { keepAllBeside } from '../../files/attach.ts';
  import { notify } from '../../../ui/notices.ts';
  import { pasteOwnCells } from '../../../ui/block.ts';
  import { besideOf, wordsOf } from '../../text/form-marks.ts';
  import FieldPicture from '../../files/FieldPicture.svelte';

  import { showing } from './showing.ts';
  import TheirWords from './TheirWords.svelte';
  import { getUploads } from '../../files/uploads.svelte.ts';

  interface Props {
    form: Form;
    field: ShownField;
    /** By somebody else, while one is in it. */
    isRemoved: boolean;
    /** Where what is typed is held while it is no value. */
    place: string;
    whyId: string;
  }
  let { form, field, isRemoved, place, whyId }: Props = $props();

  const app = getApp();
  const uploads = getUploads();
  let calendar = $state<HTMLInputElement>();
  const held = $derived(form.heldAt(place));
  let isWriting = $state(false);
  const mark = $derived(form.marks.fields.get(field.name));
  /** As it is with what others have typed and not saved. */
  const now = $derived(mark?.field ?? field);
  const words = $derived(isWriting ? undefined : mark?.field && wordsOf(mark.field));
  const readOnly = $derived(form.entry.readOnly || isRemoved);
  const common = $derived({
    'aria-label': visible(field.name),
    'aria-invalid': held !== undefined,
    'aria-describedby': held === undefined ? undefined : whyId,
    autocomplete: 'off',
    class: { theirs: words !== undefined },
    onfocus: () => (isWriting = true),
    onblur: () => (isWriting = false),
    'data-testid': 'field-value',
  } as const);

  function write(written: string): void {
    const { name } = field;
    form.release(place);
    form.edit(place, (source) => setField(source, name, written), true);
  }

  /** The switch shows what is in the record, and that alone. */
  function turn(event: Event & { readonly currentTarget: HTMLInputElement }): void {
    const { name } = field;
    const wanted = String(event.currentTarget.checked);
    event.currentTarget.checked = now.written === 'true';
    form.choose(place, (source) => setField(source, name, wanted));
  }

  function writeNumber(typed: string): void {
    const why = numberFault(typed);
    if (why === null) write(typed.trim());
    else form.hold(place, typed, why, field.name);
  }

  function writeJson(typed: string): void {
    const parsed = parseSource(typed);
    if ('root' in parsed) write(fromField(typed, field.written).slice(...ends(fromField(typed, field.written))));
    else form.hold(place, typed, faultWords(typed, parsed.fault), field.name);
  }

  /** Without the blanks around it. */
  function ends(text: string): [number, number] {
    return [text.length - text.trimStart().length, text.trimEnd().length];
  }

  /** Pictures and other files: kept beside the record, and named where the cursor is. */
  function take(event: Event & { readonly currentTarget: HTMLTextAreaElement }, data: DataTransfer | null): void {
    const files = [...(data?.files ?? [])];
    // Spreadsheets and word processors bring a picture of the words beside the words.
    const isWords = event.type === 'paste' && data?.types.includes('text/plain') === true;
    if (files.length === 0 || readOnly || isWords) return;
    event.preventDefault();
    const input = event.currentTarget;
    const { entry } = form;
    void keepAllBeside({ client: app.client, uploads, notify }, entry, files, (markdown) => {
      if (!input.isConnected || form.entry !== entry || readOnly) return false;
      // People write on while it is on its way.
      const before = input.value.slice(0, input.selectionEnd);
      input.setRangeText(/\S$/.test(before) ? ` ${markdown}` : markdown, input.selectionEnd, input.selectionEnd, 'end');
      write(JSON.stringify(fromField(input.value, field.text)));
      return true;
    });
  }

  /**
   * A date that is taken away leaves an empty text, which stays a date to fill in. It is typed as
   * text: the field that browsers have for dates takes what is typed in the order of their language,
   * and makes the year 61201 of 2026-12-01.
   */
  function writeDate(typed: string): void {
    const why = dayFault(typed);
    if (why === null) write(JSON.stringify(typed.trim()));
    else form.hold(place, typed, why, field.name);
  }
</script>

{#if field.shown === 'text'}
  <textarea
    {...common}
    rows="1"
    {@attach showing(toField(words ?? field.text))}
    readonly={readOnly}
    oninput={(event) => write(JSON.stringify(fromField(event.currentTarget.value, field.text)))}
    onpaste={(event) => take(event, event.clipboardData)}
    ondrop={(event) => take(event, event.dataTransfer)}></textarea>
  <FieldPicture text={field.text} record={form.entry} />
{:else if field.shown === 'number'}
  <input
    {...common}
    type="text"
    inputmode="decimal"
    class={['number', common.class]}
    {@attach showing(held?.typed ?? words ?? field.written)}
    readonly={readOnly}
    oninput={(event) => writeNumber(event.currentTarget.value)}
    onpaste={pasteOwnCells}
  />
{:else if field.shown === 'date'}
  <div class="date">
    <input
      {...common}
      type="text"
      placeholder="2026-12-01"
      {@attach showing(held?.typed ?? words ?? field.text)}
      readonly={readOnly}
      oninput={(event) => writeDate(event.currentTarget.value)}
    />
    {#if !readOnly}
      <input
        bind:this={calendar}
        type="date"
        tabindex="-1"
        aria-hidden="true"
        value={field.text}
        oninput={(event) => writeDate(event.currentTarget.value)}
      />
      <button
        type="button"
        aria-label={`Choose a day for ${visible(field.name)}`}
        title="Calendar"
        data-testid="field-calendar"
        onclick={() => calendar?.showPicker()}
      >
        <CalendarDays size={15} aria-hidden="true" />
      </button>
    {/if}
  </div>
{:else if field.shown === 'yes-no'}
  <label class="flag">
    <input
      type="checkbox"
      role="switch"
      checked={now.written === 'true'}
      disabled={form.entry.readOnly}
      aria-label={visible(field.name)}
      data-testid="field-value"
      onchange={turn}
    />
    <span aria-hidden="true">{now.written === 'true' ? 'Yes' : 'No'}</span>
  </label>
{:else if field.shown === 'empty'}
  <p class="empty">Empty. Choose a kind to fill it in.</p>
{:else}
  <textarea
    {...common}
    rows="1"
    class={['json', common.class]}
    spellcheck="false"
    {@attach showing(held?.typed ?? toField(words ?? field.written))}
    readonly={readOnly}
    oninput={(event) => writeJson(event.currentTarget.value)}></textarea>
{/if}
<TheirWords {isRemoved} beside={besideOf(mark, mark?.field && wordsOf(mark.field), isWriting)} />

<style>
  textarea,
  input:not([type='checkbox']) {
    width: 100%;
    min-height: var(--control-height);
    padding: 0.3125rem 0.625rem;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    line-height: 1.35;
  }
  textarea:hover,
  input:hover {
    border-color: var(--line-strong);
  }
  textarea {
    display: block;
    max-height: 24rem;
    resize: none;
    field-sizing: content;
    overflow-wrap: anywhere;
  }
  .number,
  .date {
    max-width: 14rem;
    font-variant-numeric: tabular-nums;
  }
  .date {
    position: relative;
  }
  /** Opens its calendar at its place; nobody types in it. */
  .date input[type='date'] {
    position: absolute;
    inset: 0;
    opacity: 0;
    pointer-events: none;
  }
  .date button {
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
  .date button:hover {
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
    .date button {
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
