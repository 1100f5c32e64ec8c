/**
 * Builds the element that is printed. The editor renders only the visible lines, so printing uses a separate element
 * with the whole value.
 */
import type { Shape } from '../../../content/forms/shape.ts';
import { fieldPlainText } from '../../../../main/shared/fields/record.ts';
import { visible } from '../../../../main/shared/visible.ts';

export interface Printable {
  /** Fetches what these texts need and the screen has not loaded yet. */
  load(texts: readonly string[]): Promise<void>;
  header(): string;
  /** Renders the open text, or another version of it. */
  render(text: string): readonly (HTMLElement | string)[];
  footer(): readonly HTMLElement[];
}

/** The styles of `[data-print-sheet]` are in base.css. */
export function printSheet(header: string, body: readonly (HTMLElement | string)[]): HTMLElement {
  const sheet = createElementWithText('article', '', createElementWithText('header', visible(header)), ...body);
  sheet.dataset['printSheet'] = '';
  for (const cell of sheet.querySelectorAll<HTMLElement>('td, th'))
    cell.toggleAttribute('data-whole', hasShortWords(cell.textContent));
  for (const table of sheet.querySelectorAll('table')) fitToPaper(table);
  return sheet;
}

/** Words up to this length, such as prices, are never broken in a table cell. Longer ones, such as URLs, may be. */
const WHOLE_WORD_CHARS_MAX = 16;

function hasShortWords(text: string): boolean {
  return text.split(/\s+/).every((word) => word.length <= WHOLE_WORD_CHARS_MAX);
}

/** The width that both A4 and Letter offer, at the font sizes in base.css. */
const PORTRAIT_EM = 48;
const LANDSCAPE_EM = 80;
/** The padding and borders of a cell with a choice in it. */
const CELL_PADDING_EM = 2.5;

/** Prints a wide table in landscape. Columns that still do not fit follow in further tables, beside the first column. */
function fitToPaper(table: HTMLTableElement): void {
  const [first = 0, ...widths] = leastWidths(table);
  if (widths.reduce((sum, width) => sum + width, first) <= PORTRAIT_EM) return;
  table.dataset['wide'] = '';
  const starts = [1];
  let used = first;
  for (const [at, width] of widths.entries()) {
    if (used + width > LANDSCAPE_EM) {
      starts.push(at + 1);
      used = first;
    }
    used += width;
  }
  if (starts.length === 1) return;
  table.replaceWith(...starts.map((from, at) => withColumns(table, from, starts[at + 1] ?? widths.length + 1)));
}

/** The width of each column's longest word, in em. The sheet has no layout before it is printed, so a canvas measures. */
function leastWidths(table: HTMLTableElement): readonly number[] {
  const fontPx = 12;
  const canvas = document.createElement('canvas').getContext('2d');
  if (canvas === null) return [];
  canvas.font = ['bold', `${fontPx}px`, getComputedStyle(document.body).fontFamily].join(' ');
  const columns: Set<string>[] = [];
  for (const { cells } of table.querySelectorAll('tr'))
    for (const [at, { textContent }] of [...cells].entries())
      for (const word of textContent.split(/[ \n]/))
        (columns[at] ??= new Set()).add(word.slice(0, WHOLE_WORD_CHARS_MAX).replace(/\d/g, '0'));
  return columns.map(
    (words) =>
      [...words].reduce((most, word) => Math.max(most, canvas.measureText(word).width), 0) / fontPx + CELL_PADDING_EM,
  );
}

function withColumns(table: HTMLTableElement, from: number, to: number): HTMLTableElement {
  const part = table.cloneNode(true) as HTMLTableElement;
  for (const { cells } of part.querySelectorAll('tr'))
    for (const [at, cell] of [...cells].entries()) {
      if (cell.colSpan > 1) cell.colSpan = to - from + 1;
      if (at > 0 && (at < from || at >= to)) cell.remove();
    }
  return part;
}

export function bodyOf(text: string, shape: Shape | null): readonly HTMLElement[] {
  if (shape?.form !== 'checklist') {
    const plain = createElementWithText('pre', '');
    // The versions of a conflict are compared by these elements.
    for (const line of text.split('\n')) plain.append(createElementWithText('span', line), '\n');
    plain.lastChild?.remove();
    plain.dataset['plain'] = '';
    return [plain];
  }
  const fields = shape.fields.flatMap((field) => [
    createElementWithText('dt', visible(field.name)),
    createElementWithText('dd', fieldPlainText(field)),
  ]);
  const record = createElementWithText('dl', '', ...fields);
  const items = shape.items.map((item) => {
    const line = createElementWithText('li', `${item.done ? '☑' : '☐'} ${item.text}`);
    line.dataset['done'] = String(item.done);
    return line;
  });
  return fields.length === 0
    ? [createElementWithText('ul', '', ...items)]
    : [createElementWithText('ul', '', ...items), record];
}

export function createElementWithText(
  name: string,
  text: string,
  ...children: readonly (Node | string)[]
): HTMLElement {
  const made = document.createElement(name);
  made.append(text, ...children);
  return made;
}
