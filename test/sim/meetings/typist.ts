/** A person who takes minutes, and who trusts the editor to keep the cursor in place. */
import assert from 'node:assert/strict';
import { trimmed, type Splice } from '../../../main/shared/merge/changes.ts';
import { addRow, cellOffset, setCell, writtenOffset } from '../../../renderer/content/text/table-splices.ts';
import { cellAt, parseMarkdownTable, type Table } from '../../../renderer/content/text/table-text.ts';
import { applySplices } from '../../../renderer/content/text/unsaved.ts';
import type { SeededRandom } from '../world/random.ts';
import type { SimulatedWindow } from './window.ts';

export const SECTIONS = ['Bullets', 'Numbers', 'Tasks', 'Paragraphs', 'Table'] as const;
export type Section = (typeof SECTIONS)[number];

/** Few words, so that people often type the same letters at one place. */
const WORDS = ['Call', 'Call', 'Order', 'the', '"tubes"', 'für', 'Tom'];
const UNDO_STEPS_MAX = 20;

/** A word or number, identified by the text around it. */
export interface Place {
  readonly before: string;
  readonly after: string;
  readonly isCell?: boolean;
}

export function wordingAt(text: string, { before, after }: Place): string {
  const start = text.indexOf(before) + before.length;
  assert.ok(start >= before.length && text.includes(after, start), `"${before}…${after}" is broken in\n${text}`);
  return text.slice(start, text.indexOf(after, start));
}

export class Typist {
  readonly window: SimulatedWindow;
  /** The finished items, as they must stand in the note. */
  readonly items: { readonly section: Section; readonly text: string }[] = [];
  readonly #name: string;
  readonly #random: SeededRandom;
  readonly #keyMs: number;

  constructor(name: string, window: SimulatedWindow, random: SeededRandom) {
    this.window = window;
    this.#name = name;
    this.#random = random;
    this.#keyMs = random.between(80, 220);
  }

  pause(fromMs: number, toMs: number): Promise<void> {
    return new Promise((resolve) => setTimeout(resolve, this.#random.between(fromMs, toMs)));
  }

  /** Adds items at the end of a section. */
  async write(section: Section): Promise<void> {
    const { window } = this;
    const end = window.text.indexOf('\n\n## ', window.text.indexOf(`## ${section}`));
    window.select(section === 'Table' ? end - 2 : end);
    await this.pause(100, 800);
    for (let count = this.#random.between(1, 2); count > 0; count -= 1) await this.#addItem(section);
    if (!this.#random.chance(0.15)) return;
    await this.#takeBack(async () => {
      await this.#startItem(section);
      await this.#type('No', section);
    });
  }

  /** Retypes either the whole word or its wrong letters. */
  async correct(wrong: string, right: string): Promise<void> {
    const { window } = this;
    const start = window.text.indexOf(wrong);
    if (start < 0) return;
    const whole = { from: start, to: start + wrong.length, insert: right };
    const isWhole = this.#random.chance(0.5);
    const { from, to, insert } = isWhole ? whole : trimmed(window.text, whole);
    window.select(isWhole ? from : to, to);
    for (let left = isWhole ? 0 : to - from; left > 0; left -= 1) await this.#key(() => window.backspace());
    for (const letter of insert) await this.#key(() => window.type(letter));
  }

  /**
   * Changes a word to `wording` by one of four habits, and watches it meanwhile.
   * @returns the word after each key. The keys stop early if the word is locked, or changed by a teammate.
   */
  async reword(place: Place, wording: string): Promise<readonly string[]> {
    const { window } = this;
    let shown = wordingAt(window.text, place);
    const habit = this.#random.pick(['overtype', 'erase', 'erase and think', 'letters']);
    const whole = { from: 0, to: shown.length, insert: wording };
    const { from, to, insert } = habit === 'letters' ? trimmed(shown, whole) : whole;
    const tail = shown.slice(to);
    const erased = Array.from({ length: to - from }, (_, count) => shown.slice(0, to - count - 1));
    const typed = Array.from(insert, (_, count) => wording.slice(0, from + count + 1));
    const states: string[] = [];
    let end = to;
    for (const head of [...(habit === 'overtype' ? [] : erased), ...typed]) {
      if (window.isLocked || wordingAt(window.text, place) !== shown) break;
      const start = window.text.indexOf(place.before) + place.before.length;
      const kept = habit === 'overtype' && head.length === 1 ? 0 : Math.min(end, head.length);
      window.select(start + kept, start + end);
      if (place.isCell === true)
        this.#editTable('input.type', (table, row, column) => ({
          splices: setCell(table, row, column, head + tail),
          row,
          column,
          offset: head.length,
        }));
      else window.type(head.slice(kept));
      [shown, end] = [head + tail, head.length];
      states.push(shown);
      await (habit === 'erase and think' && head === '' ? this.pause(500, 4_000) : this.#key(() => undefined));
    }
    return states;
  }

  tick(task: string): void {
    const at = this.window.text.indexOf(`[ ] ${task}`);
    if (at < 0) return;
    this.window.select(at + '[ ] '.length);
    this.window.press('Mod-Enter');
  }

  async #addItem(section: Section): Promise<void> {
    const words = Array.from({ length: this.#random.between(1, 3) }, () => this.#random.pick(WORDS)).join(' ');
    const tag = `${this.#name}${this.items.length}`;
    await this.#startItem(section);
    if (this.#random.chance(0.3)) await this.pause(500, 3_000);
    await this.#type(words, section);
    if (this.#random.chance(0.2)) await this.#takeBack(() => this.#type(' oops', section));
    if (section === 'Table') this.#editTable('select', (_, row) => ({ splices: [], row, column: 1, offset: 0 }));
    await this.#type(section === 'Table' ? tag : ` ${tag}`, section);
    this.items.push({ section, text: section === 'Table' ? `${words} | ${tag}` : `${words} ${tag}` });
  }

  async #startItem(section: Section): Promise<void> {
    if (section === 'Paragraphs') await this.#key(() => this.window.press('Enter'));
    await this.#key(() =>
      section === 'Table'
        ? this.#editTable('input.table', (table, row) => ({
            splices: addRow(table, row),
            row: row + 1,
            column: 0,
            offset: 0,
          }))
        : this.window.press('Enter'),
    );
  }

  /** Types with typos and pauses. A cell has its own input, which keeps a space that was typed last. */
  async #type(letters: string, section: Section): Promise<void> {
    let space = '';
    const inCell = (change: (value: string) => string): void =>
      this.#editTable('input.type', (table, row, column) => {
        const value = change(cellAt(table, row, column) + space);
        space = value.slice(value.trimEnd().length);
        return { splices: setCell(table, row, column, value), row, column, offset: value.length };
      });
    const type = (letter: string): Promise<void> =>
      this.#key(() => (section === 'Table' ? inCell((value) => value + letter) : this.window.type(letter)));
    for (const letter of letters) {
      if (this.#random.chance(0.04)) {
        await type('q');
        await this.pause(100, 1_500);
        await this.#key(() => (section === 'Table' ? inCell((value) => value.slice(0, -1)) : this.window.backspace()));
      }
      await type(letter);
      if (letter === ' ' && this.#random.chance(0.15)) await this.pause(500, 3_000);
    }
  }

  /** Makes edits, and undoes them after a pause in which they may be saved. */
  async #takeBack(edit: () => Promise<void>): Promise<void> {
    const { undo } = this.window.app;
    await this.pause(600, 900);
    const before = undo.last;
    await edit();
    await this.pause(200, 4_000);
    for (let left = UNDO_STEPS_MAX; undo.last !== before; left -= 1)
      await this.#key(() =>
        assert.ok(left > 0 && this.window.undo(), `${this.#name} cannot undo in\n${this.window.text}`),
      );
  }

  #editTable(
    userEvent: string,
    edit: (table: Table, row: number, column: number) => ReturnType<typeof cellOffset> & { splices: readonly Splice[] },
  ): void {
    const { text, cursor } = this.window;
    const start = text.indexOf('|');
    const parse = (source: string): Table => parseMarkdownTable(source) ?? assert.fail(`broken table:\n${source}`);
    const table = parse(text.slice(start, text.indexOf('\n\n', start)));
    const focus = cellOffset(table, cursor - start);
    const { splices, row, column, offset } = edit(table, focus.row, focus.column);
    const anchor = start + (writtenOffset(parse(applySplices(table.text, splices)), row, column, offset) ?? 0);
    const changes = splices.map((one) => trimmed(text, { ...one, from: start + one.from, to: start + one.to }));
    this.window.dispatch({ changes, selection: { anchor }, userEvent });
  }

  #key(press: () => void): Promise<void> {
    press();
    return this.pause(this.#keyMs >> 1, this.#keyMs * 2);
  }
}
