/**
 * The form view of the open key: its shape, its edits and its invalid inputs. The entry's text remains the single
 * source of truth, so drafts, undo and saving need no special case for forms.
 */
import { SvelteMap } from 'svelte/reactivity';
import { FieldMemory, type ShownField } from '../../../content/forms/field-memory.ts';
import { renameField, type FieldKind, type RecordField } from '../../../../main/shared/fields/record.ts';
import { reuseUnchanged, type ChecklistItem } from '../../../content/forms/checklist.ts';
import { offsetOf, type FormPlace } from '../../../content/forms/places.ts';
import { shapeOf } from '../../../content/forms/shape.ts';
import { keepFocusedRow } from '../../../content/forms/focused-row.ts';
import { NO_MARKS, type FormMarks } from '../../../content/text/form-marks.ts';
import { languageOf } from '../../../../main/shared/content-type.ts';
import type { InvalidInput } from '../drafts/drafts.ts';
import type { Entry } from '../entry/entry.svelte.ts';
import type { Printable } from '../text/print-sheet.ts';
import { t } from '../messages.ts';

export type FormEntry = Pick<
  Entry,
  | 'bucket'
  | 'key'
  | 'text'
  | 'contentType'
  | 'readOnly'
  | 'isLocked'
  | 'disputed'
  | 'binary'
  | 'invalidReason'
  | 'edit'
  | 'endUndoStep'
  | 'undo'
  | 'redo'
  | 'startedAs'
  | 'autosaveNow'
  | 'setContentType'
  | 'invalidInputs'
  | 'storeInvalidInputs'
>;

/** Text in an input that is not a valid value. */
export interface InvalidText {
  readonly typed: string;
  readonly why: string;
  readonly field?: string;
}

/** The part of live typing that a form uses. */
export interface FormCollaborators {
  readonly formMarks: FormMarks;
  readonly hasOthers: boolean;
  cursor: number | null;
}

const ID_LENGTH = 10;

export class Form {
  readonly entry: FormEntry;
  readonly #collaborators: FormCollaborators | undefined;
  readonly #memory = new FieldMemory();
  /** Incremented when the user chooses a field's kind, which can change without the text changing. */
  #kindChanges = $state(0);
  /** The view that the user chose. A text without a form is always shown as source. */
  #view = $state<'form' | 'source' | null>(null);
  /** The latest announcement for screen readers. */
  announcement = $state('');
  /** Set while a record's page is shown. */
  printable: Printable | undefined;
  hidesDone = $state(false);
  readonly #invalid = new SvelteMap<string, InvalidText>();
  /** The items of the last parse. */
  #items: readonly ChecklistItem[] = [];
  /** The focused item and field. They stay on screen when someone else removes them, but not when the user does. */
  #item = $state<string | null>(null);
  #field = $state<string | null>(null);
  /** The rows currently on screen. */
  #itemRows: readonly ChecklistItem[] = [];
  #fieldRows: readonly ShownField[] = [];

  readonly isJson = $derived.by(() => languageOf(this.entry.contentType) === 'json' && !this.entry.binary);
  readonly shape = $derived.by(() => {
    // A merge or another device may have removed the last item of a bare array.
    const shape = this.isJson ? shapeOf(this.entry.text, 'checklist') : null;
    if (shape?.form !== 'checklist') return shape;
    this.#items = reuseUnchanged(this.#items, shape.items);
    return { ...shape, items: this.#items };
  });
  readonly hasForm = $derived(this.shape !== null && (this.shape.form !== 'none' || this.shape.is === 'blank'));
  readonly view = $derived.by(() => (this.hasForm && (this.#view ?? this.#initialView) === 'form' ? 'form' : 'source'));

  constructor(entry: FormEntry, company?: FormCollaborators) {
    this.entry = entry;
    this.#collaborators = company;
  }

  /** @returns a function that withdraws it. */
  printAs(printable: Printable): () => void {
    this.printable = printable;
    return () => {
      if (this.printable === printable) this.printable = undefined;
    };
  }

  /** Other people's unsaved edits and cursors. */
  get marks(): FormMarks {
    return this.#collaborators?.formMarks ?? NO_MARKS;
  }

  /** Publishes the cursor as an offset in the text; `null` if it is outside the form. */
  publishCursor(at: { readonly place: FormPlace; readonly caret: number } | null): void {
    if (this.#collaborators === undefined) return;
    this.#collaborators.cursor =
      at === null || !this.#collaborators.hasOthers ? null : (offsetOf(this.entry.text, at.place, at.caret) ?? null);
  }

  /** Records the focused item or field. Unlike the published cursor, it stays set while the window is inactive. */
  setFocus(place: FormPlace | null): void {
    this.#item = place !== null && 'item' in place ? place.item : null;
    this.#field = place !== null && 'field' in place ? place.field : null;
  }

  get #initialView(): 'form' | 'source' {
    return this.entry.startedAs === 'json' ? 'source' : 'form';
  }

  /** @returns false if the text has no form, or if switching would lose an invalid input. */
  show(view: 'form' | 'source'): boolean {
    if (view === this.view) return true;
    if (this.entry.invalidReason !== null || (view === 'form' && !this.hasForm)) return false;
    this.#view = view;
    return true;
  }

  /** Stays in the source view even if the user's typing turns the text into a form. */
  keepSource(): void {
    this.#view = 'source';
  }

  /** `what` names the edited part. With `typing`, consecutive edits of that part form one undo step. */
  edit(what: string, change: (source: string) => string, typing = false): void {
    const { entry } = this;
    const after = entry.isLocked() ? entry.text : change(entry.text);
    if (after === entry.text) return;
    this.setFocus(null);
    entry.edit(after, what, typing);
  }

  /** Applies a one-click edit and saves it immediately. */
  editAndSave(what: string, change: (source: string) => string): void {
    this.edit(what, change);
    this.entry.autosaveNow();
  }

  /** The visible items, plus the focused one if someone else has removed it. */
  shownItems(items: readonly ChecklistItem[]): readonly ChecklistItem[] {
    this.#itemRows = keepFocusedRow(this.#itemRows, items, this.#item ?? undefined);
    return this.hidesDone ? this.#itemRows.filter(({ key, done }) => !done || key === this.#item) : this.#itemRows;
  }

  /** The fields in their on-screen order and kinds, plus the focused one if someone else has removed it. */
  shownFields(fields: readonly RecordField[]): readonly ShownField[] {
    void this.#kindChanges;
    const shown = this.#memory.show(fields);
    const isThere = shown.some(({ name }) => name === this.#field);
    this.#fieldRows = keepFocusedRow(
      this.#fieldRows,
      shown,
      isThere ? undefined : this.#fieldRows.find(({ name }) => name === this.#field)?.key,
    );
    return this.#fieldRows;
  }

  /** Changes a field's kind. `change` converts its value. */
  changeKind(name: string, kind: FieldKind, change: (source: string) => string): void {
    this.#memory.choose(name, kind);
    this.edit('fields', change);
    this.#kindChanges += 1;
  }

  renameField(place: string, name: string, next: string): void {
    this.#memory.rename(name, next);
    for (const [at, held] of this.#invalid) if (held.field === name) this.#invalid.set(at, { ...held, field: next });
    if (this.entry.invalidReason !== null) this.#storeInvalidInputs();
    this.edit(place, (source) => renameField(source, name, next), true);
  }

  endUndoStep(): void {
    this.entry.endUndoStep();
  }

  /** Discards invalid inputs if there are any, and otherwise undoes the last edit. */
  undo(): boolean {
    if (this.entry.invalidReason === null) return this.#announceUndo(this.entry.undo(), t('undone'));
    this.clearInvalid(...this.#invalid.keys());
    this.announcement = t('undone');
    return true;
  }

  redo(): boolean {
    return this.#announceUndo(this.entry.redo(), t('redone'));
  }

  invalidAt(place: string): InvalidText | undefined {
    return this.entry.invalidReason === null ? undefined : this.#invalid.get(place);
  }

  /** Keeps an invalid input, which blocks saving until it is released. */
  setInvalid(place: string, typed: string, why: string, field?: string): void {
    if (this.entry.invalidReason === null) this.#invalid.clear();
    this.#invalid.set(place, { typed, why, ...(field !== undefined && { field }) });
    this.entry.invalidReason = why;
    this.#storeInvalidInputs();
  }

  /**
   * Puts the draft's invalid inputs back into their fields.
   * @returns the inputs whose field no longer exists. They do not block saving.
   */
  restoreInvalid(fields: readonly Pick<ShownField, 'name' | 'key'>[]): readonly InvalidInput[] {
    // The missing fields may exist in another sibling.
    if (this.entry.readOnly) return [];
    const { invalidInputs } = this.entry;
    const keys = new Map(fields.map(({ name, key }) => [name, key]));
    for (const { field, part, typed, why } of invalidInputs) {
      // eslint-disable-next-line ringleaf/no-bare-text -- The id of an input, never displayed.
      const place = `${part} of ${keys.get(field)}`;
      if (keys.has(field) && this.invalidAt(place)?.typed !== typed) this.setInvalid(place, typed, why, field);
    }
    const lost = [...this.#invalid].flatMap(([place, { field }]) =>
      field === undefined || keys.has(field) ? [] : [place],
    );
    if (this.entry.invalidReason === null) this.entry.storeInvalidInputs([]);
    else if (lost.length > 0) this.clearInvalid(...lost);
    return invalidInputs.filter(({ field }) => !keys.has(field));
  }

  #storeInvalidInputs(): void {
    this.entry.storeInvalidInputs(
      [...this.#invalid].flatMap(([place, { typed, why, field }]) =>
        field === undefined ? [] : [{ field, part: place.slice(0, place.indexOf(' ')), typed, why }],
      ),
    );
  }

  clearInvalid(...places: readonly string[]): void {
    for (const place of places) this.#invalid.delete(place);
    if (this.entry.invalidReason === null) return;
    this.entry.invalidReason = [...this.#invalid.values()].at(-1)?.why ?? null;
    this.#storeInvalidInputs();
  }

  /** A random item id that is unique across devices. */
  newId(): string {
    const bytes = crypto.getRandomValues(new Uint8Array(ID_LENGTH));
    return [...bytes].map((byte) => (byte % 36).toString(36)).join('');
  }

  #announceUndo(at: number | undefined, said: string): boolean {
    if (at === undefined) return false;
    this.setFocus(null);
    this.announcement = said;
    return true;
  }
}
