/** Extracts the text of documents that are zip archives of XML. Each paragraph or row becomes a line. */
import { cellToText } from '../../shared/fields/cell.ts';
import { Package } from '../sheets/workbook/package.ts';
import { readWorkbook } from '../sheets/read-workbook.ts';
import { TEXT_BYTES_MAX } from './kinds.ts';

/** The parts of a Word document or a presentation that have text, besides the main part. */
const TEXT_PARTS = new Set(['header', 'footer', 'footnotes', 'endnotes', 'comments', 'slide']);
const OFFICE_SPACES: Readonly<Record<string, string>> = { p: '\n', br: '\n', cr: '\n', tab: ' ', noBreakHyphen: '-' };
const OPEN_SPACES: Readonly<Record<string, string>> = { p: '\n', h: '\n', 'line-break': '\n', tab: ' ', s: ' ' };

export async function* officeText(bytes: Uint8Array): AsyncGenerator<string, void> {
  const archive = await Package.open(bytes);
  const main = await archive.mainPart();
  if (main === undefined) return;
  const others = [...(await archive.relationships(main)).values()].filter(({ type }) => TEXT_PARTS.has(type));
  for (const target of [main, ...others.map((other) => other.target)].filter((part) => archive.has(part))) {
    let text = '';
    await archive.parse(target, {
      close: (name, content) => void (text += name === 't' ? content : spaceFor(OFFICE_SPACES, name)),
      isDone: () => text.length > TEXT_BYTES_MAX,
    });
    yield text;
  }
}

export async function* openDocumentText(bytes: Uint8Array): AsyncGenerator<string, void> {
  let text = '';
  await (
    await Package.open(bytes)
  ).parse('content.xml', {
    open: (_, { 'form:current-value': typed }) => void (text += typed === undefined ? '' : `${typed}\n`),
    text: (piece) => void (text += piece),
    close: (name) => void (text += spaceFor(OPEN_SPACES, name)),
    isDone: () => text.length > TEXT_BYTES_MAX,
  });
  yield text;
}

export async function* workbookText(bytes: Uint8Array): AsyncGenerator<string, void> {
  const first = await readWorkbook(bytes);
  for (const name of first.workbook?.sheets ?? []) {
    const { rows } = name === first.workbook?.sheet ? first : await readWorkbook(bytes, name);
    yield `${name}\n`;
    for (const { cells } of rows) yield `${cells.map(cellToText).join(' ')}\n`;
  }
}

function spaceFor(spaces: Readonly<Record<string, string>>, element: string): string {
  return Object.hasOwn(spaces, element) ? (spaces[element] ?? '') : '';
}
