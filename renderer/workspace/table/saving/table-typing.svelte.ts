/** Live typing in a table: publishes the cell being edited, and shows other windows' unsaved typing in each record. */
import { offsetOf } from '../../../content/forms/places.ts';
import { formMarks, NO_MARKS, type FormMarks } from '../../../content/text/form-marks.ts';
import { TYPING_ALL_KEYS, TypingChannel, type TypingPorts } from '../../../content/text/typing-channel.svelte.ts';
import {
  NOTHING_TYPED,
  otherWindowTexts,
  unsavedOf,
  withSaved,
  type SavedText,
} from '../../../content/text/unsaved.ts';
import type { TableRow } from '../../../../main/shared/table/rows.ts';

/** A committed cell stays published this long, so that it does not flicker back before its save arrives. */
const LINGER_MS = 2_000;

export interface EditedCell {
  /** The saved record. */
  readonly row: TableRow;
  readonly column: string;
  /** The record's text with the typed value; unchanged while the input is invalid. */
  readonly text: string;
}

export class TableTyping {
  readonly #channel: TypingChannel;
  /** By key, the timers that withdraw committed cells. */
  readonly #lingering = new Map<string, ReturnType<typeof setTimeout>>();
  #cell: EditedCell | null = null;
  /** Like `#cell`, but kept after the cell is left. */
  #lastCell: EditedCell | null = null;
  #saved: readonly SavedText[] = [];

  constructor(ports: TypingPorts, bucket: string) {
    const keepAlive = (): void => {
      this.#channel.publish(TYPING_ALL_KEYS, NOTHING_TYPED);
      this.#publishCell();
    };
    this.#channel = new TypingChannel(ports, { bucket: () => bucket, isSubscribed: () => true, keepAlive });
    keepAlive();
  }

  close(): void {
    this.#channel.close();
    for (const key of [...this.#lingering.keys()]) this.#withdraw(key);
    if (this.#cell !== null) this.#withdraw(this.#cell.row.key);
    this.#withdraw(TYPING_ALL_KEYS);
  }

  marksIn({ key, text }: TableRow): FormMarks {
    const windows = this.#channel.others.filter((other) => other.key === key);
    if (windows.length === 0 || text === undefined) return NO_MARKS;
    return formMarks(text, text, otherWindowTexts(withSaved([], text, null), windows));
  }

  /** Call whenever the text in the cell editor changes. */
  update(cell: EditedCell): void {
    const { row } = cell;
    if (this.#cell !== null && this.#cell.row.key !== row.key) this.#withdraw(this.#cell.row.key);
    if (row.text !== undefined && row.text !== this.#saved[0]?.text) {
      // Keep the text from before this table's last save, because other windows may not have read that save yet.
      const isOwn = this.#lastCell?.row.key === row.key && this.#lastCell.text === row.text;
      this.#saved = withSaved(isOwn ? this.#saved : [], row.text, isOwn ? this.#channel.memberId : null);
    }
    this.#stopLingering(row.key);
    this.#cell = cell;
    this.#lastCell = cell;
    this.#channel.throttled(() => this.#publishCell());
  }

  /** Call when the cell editor closes. @param textOf A record's current text, which shows whether the cell was committed. */
  leave(textOf: (key: string) => string | undefined): void {
    const cell = this.#cell;
    if (cell === null) return;
    this.#cell = null;
    const { key } = cell.row;
    if (textOf(key) !== cell.text || cell.text === cell.row.text) return this.#withdraw(key);
    this.#channel.publish(key, unsavedOf(cell.text, this.#saved, this.#channel.memberId, null));
    const timer = setTimeout(() => this.#withdraw(key), LINGER_MS);
    this.#lingering.set(key, timer);
  }

  #publishCell(): void {
    if (this.#cell === null || this.#channel.others.length === 0) return;
    const { row, column, text } = this.#cell;
    const cursor = offsetOf(text, { field: column }, Infinity) ?? null;
    this.#channel.publish(row.key, unsavedOf(text, this.#saved, this.#channel.memberId, cursor));
  }

  #withdraw(key: string): void {
    this.#stopLingering(key);
    this.#channel.publish(key, null);
  }

  #stopLingering(key: string): void {
    clearTimeout(this.#lingering.get(key));
    this.#lingering.delete(key);
  }
}
