/**
 * Converts between rows and the titles that people type and read. A title comes from the title column, or else the key.
 *
 * A slash in a key separates folders, so a key stores the slash of a title as U+2215 DIVISION SLASH. That character is
 * valid in file names, and looks like a slash in mirrors and exports.
 */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { titleColumn } from '../columns/roles.ts';
import { visible } from '../visible.ts';

type Values = Readonly<Record<string, unknown>>;

export const TITLE_SLASH = '\u2215';
const HIDDEN_EXTENSION = /(?<=[^/])\.(?:md|json)$/i;
/** The suffix that separates rows or attachments with the same title. A copy's number or an extension may follow. */
export const SUFFIX = /(?<=[^/]) ~[\da-f]{12}(?= |(?:\.\w+)?$)/;
/** The suffixes and stored slashes in a text that quotes keys. */
export const KEY_MARKS = / ~[\da-f]{12}\b|\u2215/g;
const SUFFIX_DIGITS = 12;

export function titleOfRow(key: string, columns: readonly ColumnSpec[], values: Values): string {
  return titleCell(columns, values) ?? shownTitle(key);
}

/** The row's text in the title column, on one line, or `undefined` if it has none. */
export function titleCell(columns: readonly ColumnSpec[], values: Values): string | undefined {
  const column = titleColumn(columns);
  const value = column && values[column.field];
  return typeof value === 'string' || typeof value === 'number' ? oneLine(String(value)) || undefined : undefined;
}

/** Finds the rows of one table by their titles. */
export class RowTitles {
  readonly #titles: ReadonlyMap<string, string>;
  readonly #byTitle = new Map<string, string[]>();

  constructor(rows: Iterable<readonly [key: string, title: string]>) {
    this.#titles = new Map(rows);
    for (const [key, title] of this.#titles) {
      const folded = foldedTitle(title);
      const keys = this.#byTitle.get(folded) ?? [];
      keys.push(key);
      this.#byTitle.set(folded, keys);
    }
  }

  entries(): readonly (readonly [key: string, title: string])[] {
    return [...this.#titles];
  }

  /** Returns `undefined` if no row has the key. */
  titleOf(key: string): string | undefined {
    return this.#titles.get(key);
  }

  /** The keys of the rows with this title. Letter case counts; spacing and the kind of slash do not. */
  titled(text: string): readonly string[] {
    const title = plainTitle(text);
    return this.#inAnyCase(text).filter((key) => plainTitle(this.#titles.get(key) ?? '') === title);
  }

  /**
   * The keys that a text can mean; several if it is ambiguous. A title comes first, because a retitled row keeps its
   * key. Then comes a key, and then a title in another letter case.
   */
  find(text: string): readonly string[] {
    const titled = this.titled(text);
    if (titled.length > 0) return titled;
    const typed = text.trim().normalize('NFC');
    const key = [text, ...slashSpellings(typed)].find((one) => this.#titles.has(one));
    return key === undefined ? this.#inAnyCase(text) : [key];
  }

  #inAnyCase(text: string): readonly string[] {
    return this.#byTitle.get(foldedTitle(text)) ?? [];
  }
}

/** Removes the differences that `RowTitles.find` ignores. */
export function foldedTitle(text: string): string {
  return plainTitle(text).toLowerCase();
}

/** Removes the differences of spacing, Unicode form and kind of slash. */
export function plainTitle(text: string): string {
  return oneLine(text).normalize('NFC');
}

function oneLine(text: string): string {
  return withSlashes(text).replaceAll(/\s+/g, ' ').trim();
}

/** The suffix that `shownTitle` hides, made of the first of these hex digits. */
export function hiddenSuffix(digits: string): string {
  return ` ~${digits.slice(0, SUFFIX_DIGITS)}`;
}

/** Puts a hidden suffix before a file's extension, in place of any that the name has. */
export function suffixedFile(key: string, digits: string): string {
  const name = plainFileName(key).replace(/(?<=.)(?:\.\w+)?$/s, (extension) => hiddenSuffix(digits) + extension);
  return key.slice(0, key.lastIndexOf('/') + 1) + name;
}

export function withoutSuffix(key: string): string {
  return key.replace(SUFFIX, '');
}

/** The name under which a file is saved or opened: its key without the folder and the hidden suffix. */
export function plainFileName(key: string): string {
  return withoutSuffix(key.slice(key.lastIndexOf('/') + 1));
}

/** The key segment that stores a typed title. */
export function storedTitle(typed: string): string {
  return typed.normalize('NFC').replaceAll('/', TITLE_SLASH);
}

/** Restores the typed slashes in a key or in the path of a folder. */
export function withSlashes(stored: string): string {
  return stored.replaceAll(TITLE_SLASH, '/');
}

/** The keys that a text can mean, best first. The window stores a title's slashes, while an import may keep them. */
export function slashSpellings(text: string): readonly string[] {
  return [text, storedTitle(text), withSlashes(text)];
}

/** A key, or the end of one, with its typed slashes and without `.md`, `.json` or the hidden suffix. */
export function shownTitle(key: string): string {
  return withSlashes(withoutSuffix(key.replace(HIDDEN_EXTENSION, '')));
}

/** A text that quotes keys, such as a path, a link or a message, as people read it. */
export function withoutKeyMarks(text: string): string {
  return text.replaceAll(KEY_MARKS, (mark) => (mark === TITLE_SLASH ? '/' : ''));
}

/** Like `shownTitle`, and safe to display. */
export function visibleTitle(key: string): string {
  return visible(shownTitle(key));
}

/** The key after a change of its title. It keeps its folder and its hidden extension. */
export function retitled(key: string, typed: string): string {
  const folder = key.slice(0, key.lastIndexOf('/') + 1);
  if (typed === shownTitle(key.slice(folder.length) || key)) return key;
  const extension = HIDDEN_EXTENSION.exec(key)?.[0] ?? '';
  return folder + storedTitle(typed) + (typed.endsWith(extension) ? '' : extension);
}

/** Like `retitled`, for a row, whose title is its whole key. An imported "Tube 26/28" has a real slash. */
export function retitledRow(key: string, typed: string): string {
  const folder = key.slice(0, key.lastIndexOf('/') + 1);
  const staysInFolder = typed.length > folder.length && typed.startsWith(withSlashes(folder));
  return staysInFolder ? retitled(key, typed.slice(folder.length)) : retitled(key.slice(folder.length), typed);
}
