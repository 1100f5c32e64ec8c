/** One worksheet as a table of the rows and columns that have a value. Its declared dimension is ignored. */
import { unless } from '../../../base/disk/local-file.ts';
import type { DeclaredRange, Sheet } from '../sheet.ts';
import { Grid, referenceOf, type Range } from '../workbook/grid.ts';
import { computesValue, hidesAddress, hidesLinkFormula, Omissions } from '../workbook/omissions.ts';
import { CellReader, positionOf, rangeOf, type CellContext } from './cells.ts';
import { relationshipId, type Package } from '../workbook/package.ts';

type Worksheet = Pick<Sheet, 'rows' | 'columns' | 'links' | 'comments' | 'ranges'>;

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readWorksheet(archive: Package, part: string, context: CellContext): Promise<Worksheet> {
  const relationships = await archive.relationships(part);
  const grid = new Grid();
  const merges: Range[] = [];
  const ranges: DeclaredRange[] = [];
  const omitted = new Omissions();
  const cells = new CellReader(context, (cell) => {
    grid.add(cell, computesValue(cell.formula));
    if (hidesLinkFormula(cell.formula, cell.value)) omitted.add('links', referenceOf(cell));
  });
  await archive.parse(part, {
    open(name, attributes, parent) {
      cells.open(name, attributes, parent);
      const { ref } = attributes;
      if (ref === undefined) return;
      const range = rangeOf(ref);
      if (range !== undefined && name === 'mergeCell') merges.push(range);
      if (range !== undefined && name === 'autoFilter' && parent === 'worksheet')
        ranges.push({ ...range, hasHeadings: true, isTable: false });
      const address = name === 'hyperlink' ? relationships.get(relationshipId(attributes))?.target : undefined;
      if (address !== undefined && hidesAddress(address, grid.valueAt(positionOf(ref)))) omitted.add('links', ref);
    },
    close: (name, text, parent) => cells.close(name, text, parent),
  });
  const commentsPart = relationships.values().find(({ type, target }) => type === 'comments' && archive.has(target));
  if (commentsPart !== undefined)
    await archive.parse(commentsPart.target, {
      open: (name, { ref }) => name === 'comment' && ref !== undefined && omitted.add('comments', ref),
    });
  for (const { type, target } of relationships.values())
    if (type === 'table') ranges.push(...(await readTableRanges(archive, target)));
  return { ...grid.finish(merges), ...omitted.toSheet(), ranges };
}

/** A missing or damaged table part is ignored, because the cells are complete without it. */
async function readTableRanges(archive: Package, part: string): Promise<readonly DeclaredRange[]> {
  const ranges: DeclaredRange[] = [];
  await archive
    .parse(part, {
      open(_name, { ref = '', headerRowCount }, parent) {
        const range = parent === '' ? rangeOf(ref) : undefined;
        if (range !== undefined) ranges.push({ ...range, hasHeadings: headerRowCount !== '0', isTable: true });
      },
    })
    .catch(unless('BAD_REQUEST'));
  return ranges;
}
