/** Chooses one sheet of an XLSX file and reads it (ECMA-376, part 1, 18.2). */
import { ApiError } from '../../../contract/api-error.ts';
import { isEmpty } from '../../../shared/fields/cell.ts';
import type { Sheet } from '../sheet.ts';
import { CellReader, isTrue, type CellContext } from './cells.ts';
import { numberFormatsOf, readDeclaredFormats } from './number-formats.ts';
import { contentOfWidths, defaultSheet, sheetNamed, type Content } from '../workbook/sheet-choice.ts';
import { damaged, relationshipId, type Package, type Relationship } from '../workbook/package.ts';
import { decodeText, readSharedStrings } from './strings.ts';
import { readWorksheet } from './worksheet.ts';
import { t } from '../../../shared/messages/sheets.ts';

interface SheetEntry {
  readonly name: string;
  readonly part: string;
  readonly isHidden: boolean;
  /** The sheet is a single chart, and has no cells. */
  readonly isChart: boolean;
}

/**
 * @param wanted The name of the sheet. The default is the first visible list.
 * @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`.
 */
export async function readXlsx(archive: Package, wanted: string | undefined): Promise<Sheet> {
  const { entries, context } = await readWorkbookPart(archive);
  const filled: (SheetEntry & { readonly content: Content })[] = [];
  for (const entry of entries) {
    const content = await classifySheet(archive, entry.part, context);
    if (content !== 'nothing') filled.push({ ...entry, content });
  }
  const chosen = wanted === undefined ? defaultSheet(filled) : sheetNamed(wanted, entries);
  if (chosen === undefined) return { rows: [], isTyped: true };
  return {
    ...(await readWorksheet(archive, chosen.part, context)),
    isTyped: true,
    workbook: { sheet: chosen.name, sheets: filled.map(({ name }) => name) },
  };
}

export async function readWorkbookPart(
  archive: Package,
  { listsCharts = false } = {},
): Promise<{ readonly entries: readonly SheetEntry[]; readonly context: CellContext }> {
  const partOf = (
    relationships: ReadonlyMap<string, Relationship>,
    type: string,
    usualName: string,
  ): string | undefined =>
    [relationships.values().find((relationship) => relationship.type === type)?.target, usualName].find(
      (part) => part !== undefined && archive.has(part),
    );
  const part = partOf(await archive.relationships(''), 'officeDocument', 'xl/workbook.xml');
  if (part === undefined && archive.has('xl/_rels/workbook.xml.rels'))
    throw damaged(t.phrase('causePartMissing', { part: 'xl/workbook.xml' }));
  if (part === undefined) throw new ApiError('BAD_REQUEST', t.phrase('isOtherArchive'));
  if (part.endsWith('.bin')) throw new ApiError('BAD_REQUEST', t.phrase('isXlsb'));
  const relationships = await archive.relationships(part);
  const entries: SheetEntry[] = [];
  let is1904 = false;
  await archive.parse(part, {
    open(element, attributes, parent) {
      if (parent === '' && element !== 'workbook') throw new ApiError('BAD_REQUEST', t.phrase('isDocument'));
      if (element === 'workbookPr' && parent === 'workbook') is1904 = isTrue(attributes.date1904);
      if (element !== 'sheet' || parent !== 'sheets') return;
      const name = decodeText(attributes.name ?? '');
      const id = relationshipId(attributes);
      const relationship = relationships.get(id);
      // Macro modules are listed as sheets without an id.
      if (relationship === undefined && id !== '') throw damaged(t.phrase('causeSheetMissing', { sheet: name }));
      const isChart = relationship?.type === 'chartsheet';
      if (relationship?.type === 'worksheet' || (isChart && listsCharts))
        entries.push({ name, part: relationship.target, isHidden: /hidden/i.test(attributes.state ?? ''), isChart });
    },
  });
  const stringsPart = partOf(relationships, 'sharedStrings', 'xl/sharedStrings.xml');
  const stylesPart = partOf(relationships, 'styles', 'xl/styles.xml');
  const strings = stringsPart === undefined ? [] : await readSharedStrings(archive, stringsPart);
  const declaredFormats = stylesPart === undefined ? [] : await readDeclaredFormats(archive, stylesPart);
  return { entries, context: { strings, formats: numberFormatsOf(declaredFormats), declaredFormats, is1904 } };
}

/** Classifies a sheet, and stops parsing as soon as it proves to be a list. */
async function classifySheet(archive: Package, part: string, context: CellContext): Promise<Content> {
  const widths = new Map<number, number>();
  const cells = new CellReader(context, ({ row, value }) => {
    if (!isEmpty(value)) widths.set(row, (widths.get(row) ?? 0) + 1);
  });
  const isList = (): boolean => contentOfWidths([...widths.values()]) === 'list';
  await archive.parse(part, { open: cells.open.bind(cells), close: cells.close.bind(cells), isDone: isList });
  return contentOfWidths([...widths.values()]);
}
