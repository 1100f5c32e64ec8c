/**
 * The open key as a form: which form its text has, edits of it, and what is typed but cannot be
 * saved. The text of the entry stays the only truth: drafts, undo, saving and banners know nothing
 * of forms.
 */
import { SvelteMap } from 'svelte/reactivity';
import { FieldMemory, type ShownField } from '../forms/field-memory.ts';
import { renameField, type FieldKind, type RecordField } from '../../../main/shared/fields/record.ts';
import { withKept, type ChecklistItem } from '../forms/checklist.ts';
import { offsetOf, type FormPlace } from '../forms/places.ts';
import { shapeOf, type Shape } from '../forms/shape.ts';
import { withStaying } from '../forms/staying.ts';
import { NO_MARKS, type FormMarks } from '../text/form-marks.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import type { HeldText } from './drafts.ts';
import type { Entry } from './entry.svelte.ts';

export type FormEntry = Pick<
  Entry,
  | 'bucket'
  | 'key'
  | 'text'
  | 'contentType'
  | 'readOnly'
  | 'binary'
  | 'heldBack'
  | 'edit'
  | 'pause'
  | 'undo'
  | 'redo'
  | 'startedAs'
  | 'hurry'
  | 'setContentType'
  | 'heldTexts'
  | 'keepHeld'
>;

/** Text that is typed in a field while it is no value. */
export interface Held {
  readonly typed: string;
  readonly why: string;
  /** The name of its field. */
  readonly field?: string;
}

/** What others type in the same text. */
export interface FormCompany {
  readonly formMarks: FormMarks;
  readonly hasOthers: boolean;
  cursor: number | null;
}

const ID_LENGTH = 10;

export class Form {
  readonly entry: FormEntry;
  readonly #company: FormCompany | undefined;
  readonly #memory = new FieldMemory();
  /** Counts the kinds that people chose: a kind can change without the text. */
  #chosen = $state(0);
  /** The view that the person chose; a text without a form is shown as source all the same. */
  #view = $state<'form' | 'source' | null>(null);
  /** Said to ears when it changes. */
  said = $state('');
  hidesDone = $state(false);
  readonly #held = new SvelteMap<string, Held>();
  /** The items of the last reading. */
  #items: readonly ChecklistItem[] = [];
  #before: Shape['form'] = 'none';
  /** The item and the field that somebody is in here. What is done here may take them away, what others do may not. */
  #item = $state<string | null>(null);
  #field = $state<string | null>(null);
  /** As they are on the page. */
  #itemRows: readonly ChecklistItem[] = [];
  #fieldRows: readonly ShownField[] = [];

  readonly isJson = $derived.by(() => languageOf(this.entry.contentType) === 'json' && !this.entry.binary);
  readonly shape = $derived.by(() => {
    const shape = this.isJson ? shapeOf(this.entry.text, this.#before) : null;
    this.#before = shape?.form ?? 'none';
    if (shape?.form !== 'checklist') return shape;
    this.#items = withKept(this.#items, shape.items);
    return { ...shape, items: this.#items };
  });
  readonly hasForm = $derived(this.shape !== null && (this.shape.form !== 'none' || this.shape.is === 'blank'));
  readonly view = $derived.by(() => (this.hasForm && (this.#view ?? this.#first) === 'form' ? 'form' : 'source'));

  constructor(entry: FormEntry, company?: FormCompany) {
    this.entry = entry;
    this.#company = company;
  }

  /** What others have typed in it and not saved, and where they are. */
  get marks(): FormMarks {
    return this.#company?.formMarks ?? NO_MARKS;
  }

  /** Others see where one is, also after items came in above. `null`: elsewhere. */
  stand(at: { readonly place: FormPlace; readonly caret: number } | null): void {
    if (this.#company === undefined) return;
    this.#company.cursor =
      at === null || !this.#company.hasOthers ? null : (offsetOf(this.entry.text, at.place, at.caret) ?? null);
  }

  /** `null`: in none. Unlike `stand`, also while another window has the focus. */
  writeIn(place: FormPlace | null): void {
    this.#item = place !== null && 'item' in place ? place.item : null;
    this.#field = place !== null && 'field' in place ? place.field : null;
  }

  get #first(): 'form' | 'source' {
    return this.entry.startedAs === 'json' ? 'source' : 'form';
  }

  /** False: something typed here is no value yet, and would be lost. */
  show(view: 'form' | 'source'): boolean {
    if (view === this.view) return true;
    if (this.entry.heldBack !== null || (view === 'form' && !this.hasForm)) return false;
    this.#view = view;
    return true;
  }

  /** Somebody writes in the source: it stays, though the text become one that has a form. */
  keepSource(): void {
    this.#view = 'source';
  }

  /** `what` names the place; typing on there is one step back. */
  edit(what: string, change: (source: string) => string, typing = false): void {
    const { entry } = this;
    const after = entry.readOnly ? entry.text : change(entry.text);
    if (after === entry.text) return;
    this.writeIn(null);
    entry.edit(after, what, typing);
  }

  /** One click is all of a change: it is saved at once. */
  choose(what: string, change: (source: string) => string): void {
    this.edit(what, change);
    this.entry.hurry();
  }

  /** Items with the one that others have removed while somebody is in it; without those that are hidden. */
  shownItems(items: readonly ChecklistItem[]): readonly ChecklistItem[] {
    this.#itemRows = withStaying(this.#itemRows, items, this.#item ?? undefined);
    return this.hidesDone ? this.#itemRows.filter(({ key, done }) => !done || key === this.#item) : this.#itemRows;
  }

  /** Fields with the places and kinds that they have on the page, and the one that others have removed while somebody is in it. */
  shownFields(fields: readonly RecordField[]): readonly ShownField[] {
    void this.#chosen;
    const shown = this.#memory.show(fields);
    const isThere = shown.some(({ name }) => name === this.#field);
    this.#fieldRows = withStaying(
      this.#fieldRows,
      shown,
      isThere ? undefined : this.#fieldRows.find(({ name }) => name === this.#field)?.key,
    );
    return this.#fieldRows;
  }

  /** A field is shown as this kind from now on; `change` gives it a value of the kind. */
  turnField(name: string, kind: FieldKind, change: (source: string) => string): void {
    this.#memory.choose(name, kind);
    this.edit('fields', change);
    this.#chosen += 1;
  }

  renameField(place: string, name: string, next: string): void {
    this.#memory.rename(name, next);
    for (const [at, held] of this.#held) if (held.field === name) this.#held.set(at, { ...held, field: next });
    if (this.entry.heldBack !== null) this.#keepHeld();
    this.edit(place, (source) => renameField(source, name, next), true);
  }

  /** The writing goes on elsewhere: the next letter is a step of its own. */
  pause(): void {
    this.entry.pause();
  }

  /** Discards typed text that is no value yet first. */
  undo(): boolean {
    if (this.entry.heldBack === null) return this.#turned(this.entry.undo(), 'Undone');
    this.release(...this.#held.keys());
    this.said = 'Undone';
    return true;
  }

  redo(): boolean {
    return this.#turned(this.entry.redo(), 'Done again');
  }

  heldAt(place: string): Held | undefined {
    return this.entry.heldBack === null ? undefined : this.#held.get(place);
  }

  /** Keeps what is typed at a place while it is no value. */
  hold(place: string, typed: string, why: string, field?: string): void {
    if (this.entry.heldBack === null) this.#held.clear();
    this.#held.set(place, { typed, why, ...(field !== undefined && { field }) });
    this.entry.heldBack = why;
    this.#keepHeld();
  }

  /**
   * What was typed before the record was closed or another version was opened, and is no value yet, stands in its fields again.
   * @returns what has no field any more: it delays no save.
   */
  takeUp(fields: readonly ShownField[]): readonly HeldText[] {
    // Another version may have those fields.
    if (this.entry.readOnly) return [];
    const { heldTexts } = this.entry;
    const keys = new Map(fields.map(({ name, key }) => [name, key]));
    for (const { field, part, typed, why } of heldTexts) {
      const place = `${part} of ${keys.get(field)}`;
      if (keys.has(field) && this.heldAt(place)?.typed !== typed) this.hold(place, typed, why, field);
    }
    const lost = [...this.#held].flatMap(([place, { field }]) =>
      field === undefined || keys.has(field) ? [] : [place],
    );
    if (this.entry.heldBack === null) this.entry.keepHeld([]);
    else if (lost.length > 0) this.release(...lost);
    return heldTexts.filter(({ field }) => !keys.has(field));
  }

  #keepHeld(): void {
    this.entry.keepHeld(
      [...this.#held].flatMap(([place, { typed, why, field }]) =>
        field === undefined ? [] : [{ field, part: place.slice(0, place.indexOf(' ')), typed, why }],
      ),
    );
  }

  release(...places: readonly string[]): void {
    for (const place of places) this.#held.delete(place);
    if (this.entry.heldBack === null) return;
    this.entry.heldBack = [...this.#held.values()].at(-1)?.why ?? null;
    this.#keepHeld();
  }

  /** Unlike any other, on whatever device it is made. */
  newId(): string {
    const bytes = crypto.getRandomValues(new Uint8Array(ID_LENGTH));
    return [...bytes].map((byte) => (byte % 36).toString(36)).join('');
  }

  #turned(at: number | undefined, said: string): boolean {
    if (at === undefined) return false;
    this.writeIn(null);
    this.said = said;
    return true;
  }
}
