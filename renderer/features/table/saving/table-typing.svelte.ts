/**
 * What others type in the records of a table before they save it, and what is typed in a cell here,
 * told to them. It is told as changes of the record's text, as from the record itself: so a table,
 * a form and a source of one record show each other's.
 */
import type { Api, ApiEvent, TypingWindow } from '../../../../main/contract/index.ts';
import { offsetOf } from '../../forms/places.ts';
import { formMarks, NO_MARKS, type FormMarks } from '../../text/form-marks.ts';
import { NOTHING_TYPED, textsOf, unsavedOf, withSaved, type SavedText } from '../../text/unsaved.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import type { TableRow } from '../rows.ts';
import type { App } from '../../../context/app.svelte.ts';
import type { Unsubscribe } from '../../../client/client.ts';
import { ALL_KEYS, REPEAT_MS, TELL_MS } from '../../editor/live-typing.svelte.ts';

/** A cell that is left is shown until its save has come to the others, so that it does not turn back for a moment. */
const SAVED_MS = 2_000;

export type TableTypingPorts = Pick<App, 'onEvent' | 'onReconnect' | 'status'> & {
  readonly client: Pick<Api, 'sayTyping'> | App['client'];
};

export interface TypedCell {
  /** The record as it is saved. */
  readonly row: TableRow;
  readonly column: string;
  /** The record with what is typed; the same while that is no value yet. */
  readonly text: string;
}

export class TableTyping {
  readonly #ports: TableTypingPorts;
  readonly #bucket: string;
  readonly #window = newWriteId();
  readonly #unsubscribes: readonly Unsubscribe[];
  readonly #repeating: ReturnType<typeof setInterval>;
  /** By key; `ALL_KEYS`: other tables. */
  #others = $state.raw<ReadonlyMap<string, readonly TypingWindow[]>>(new Map());
  #cell: TypedCell | null = null;
  /** The same, also when it has been left. */
  #last: TypedCell | null = null;
  #saved: readonly SavedText[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #leaving = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(ports: TableTypingPorts, bucket: string) {
    [this.#ports, this.#bucket] = [ports, bucket];
    this.#unsubscribes = [ports.onEvent((event) => this.#onEvent(event)), ports.onReconnect(() => this.#begin())];
    this.#repeating = setInterval(() => this.#repeat(), REPEAT_MS);
    this.#begin();
  }

  close(): void {
    clearInterval(this.#repeating);
    clearTimeout(this.#timer);
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    for (const [key, timer] of this.#leaving) {
      clearTimeout(timer);
      this.#say(key, null);
    }
    if (this.#cell !== null) this.#say(this.#cell.row.key, null);
    this.#say(ALL_KEYS, null);
  }

  /** What others make of a record. */
  marksIn({ key, text }: TableRow): FormMarks {
    const windows = this.#others.get(key);
    if (windows === undefined || text === undefined) return NO_MARKS;
    return formMarks(text, text, textsOf(withSaved([], text, null), windows));
  }

  /** Call when something is typed in a cell. */
  tell(cell: TypedCell): void {
    const { row } = cell;
    const before = this.#last;
    if (this.#cell !== null && this.#cell.row.key !== row.key) this.leave(() => undefined);
    if (row.text !== undefined && row.text !== this.#saved[0]?.text) {
      // What this table has just saved, others may not have read yet.
      const isOwn = before?.row.key === row.key && before.text === row.text;
      this.#saved = withSaved(isOwn ? this.#saved : [], row.text, isOwn ? this.#self : null);
    }
    clearTimeout(this.#leaving.get(row.key));
    this.#leaving.delete(row.key);
    this.#cell = this.#last = cell;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#sayCell();
    }, TELL_MS);
  }

  /** The cell is left. @param textOf The text that a record has here by now: with what was typed, or without. */
  leave(textOf: (key: string) => string | undefined): void {
    const cell = this.#cell;
    if (cell === null) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#cell = null;
    const { key } = cell.row;
    const now = textOf(key);
    if (now !== cell.text || now === cell.row.text) return this.#say(key, null);
    this.#say(key, unsavedOf(cell.text, this.#saved, this.#self, null));
    this.#leaving.set(
      key,
      setTimeout(() => {
        this.#leaving.delete(key);
        this.#say(key, null);
      }, SAVED_MS),
    );
  }

  get #self(): string {
    return this.#ports.status?.memberId ?? '';
  }

  #begin(): void {
    this.#others = new Map();
    this.#repeat();
  }

  #repeat(): void {
    this.#say(ALL_KEYS, NOTHING_TYPED);
    this.#sayCell();
  }

  #sayCell(): void {
    if (this.#cell === null || this.#others.size === 0) return;
    const { row, column, text } = this.#cell;
    this.#say(row.key, unsavedOf(text, this.#saved, this.#self, offsetOf(text, { field: column }, Infinity) ?? null));
  }

  #say(key: string, unsaved: TypingWindow['unsaved'] | null): void {
    const said = this.#ports.client.sayTyping({ bucket: this.#bucket, key, window: this.#window, unsaved });
    // Without it others see what is typed here once it is saved.
    said.then(
      (windows) => windows.forEach((one) => this.#isKnown(one) || this.#take(one)),
      () => undefined,
    );
  }

  #isKnown({ key, window }: TypingWindow): boolean {
    return this.#others.get(key)?.some((other) => other.window === window) === true;
  }

  #onEvent(event: ApiEvent): void {
    if (event.type !== 'typing' || event.bucket !== this.#bucket) return;
    const { key, member, window, unsaved } = event;
    this.#take({ key, member, window, unsaved });
  }

  #take({
    key,
    member,
    window,
    unsaved,
  }: Omit<TypingWindow, 'unsaved'> & { readonly unsaved: TypingWindow['unsaved'] | null }): void {
    if (window === this.#window) return;
    const rest = (this.#others.get(key) ?? []).filter((other) => other.window !== window);
    const next = new Map(this.#others);
    if (unsaved !== null) next.set(key, [...rest, { key, member, window, unsaved }]);
    else if (rest.length > 0) next.set(key, rest);
    else next.delete(key);
    this.#others = next;
  }
}
