/** Writes small XLSX files with formulas. */
import { columnLetters } from '../../../../../main/shared/csv/column-letters.ts';
import { zipWith } from '../file-text/documents.ts';

/** Rows by sheet, with `|` between cells. `=A1→5` is a formula with its result, `'007` is text, and `<…` or `cm=…` is a cell's XML. */
export type Sheets = Readonly<Record<string, readonly string[]>>;

const SCHEMAS = 'http://schemas.openxmlformats.org';
const RELATIONS = `${SCHEMAS}/officeDocument/2006/relationships`;
const NAMESPACES = `xmlns="${SCHEMAS}/spreadsheetml/2006/main" xmlns:r="${RELATIONS}"`;

export function workbookWith(sheets: Sheets): Uint8Array<ArrayBuffer> {
  const list = Object.keys(sheets).map((name, at) => `<sheet name="${name}" sheetId="${at + 1}" r:id="r${at}"/>`);
  const parts = Object.values(sheets).map((rows, at) => [
    `xl/sheet${at}.xml`,
    `<worksheet ${NAMESPACES}><sheetData>${rows.map(rowXml).join('')}</sheetData></worksheet>`,
  ]);
  return zipWith({
    '[Content_Types].xml': `<Types xmlns="${SCHEMAS}/package/2006/content-types"><Override PartName="/xl/workbook.xml"
      ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/></Types>`,
    '_rels/.rels': relationships('officeDocument', ['xl/workbook.xml']),
    'xl/_rels/workbook.xml.rels': relationships(
      'worksheet',
      list.map((_, at) => `sheet${at}.xml`),
    ),
    'xl/workbook.xml': `<workbook ${NAMESPACES}><sheets>${list.join('')}</sheets></workbook>`,
    ...Object.fromEntries(parts),
  });
}

function relationships(type: string, targets: readonly string[]): string {
  const all = targets.map((target, at) => `<Relationship Id="r${at}" Type="${RELATIONS}/${type}" Target="${target}"/>`);
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${all.join('')}</Relationships>`;
}

function rowXml(row: string, index: number): string {
  const cells = row.split('|').map((text, at) => text && `<c r="${columnLetters(at)}${index + 1}"${cellXml(text)}</c>`);
  return `<row r="${index + 1}">${cells.join('')}</row>`;
}

function cellXml(text: string): string {
  if (text.startsWith('<')) return `>${text}`;
  if (text.startsWith('cm=')) return ` ${text}`;
  if (Number.isFinite(Number(text))) return `><v>${text}</v>`;
  if (!text.startsWith('=')) return ` t="inlineStr"><is><t>${text.replace(/^'/, '')}</t></is>`;
  const [formula, result] = text.slice(1).split('→');
  return `${result === '' ? ' t="str"' : ''}><f>${formula}</f>${result === undefined ? '' : `<v>${result}</v>`}`;
}
