/** Turns a database into declared columns and JSON records. */
import { asInferred } from '../../../sheets/columns/proposals.ts';
import { COLUMNS_MAX, NAME_CHARS_MAX } from '../../../../data/columns/validation.ts';
import type { ColumnSpec } from '../../../../contract/index.ts';
import { columnTypeOf } from '../../../../shared/fields/column-types.ts';
import { destinationOf } from '../../../../shared/html/escape.ts';
import type { Item } from '../../reader.ts';
import { referencesIn } from './cells.ts';
import { TEXT, typedColumn } from './columns.ts';
import { idIn, isUrl } from './layout.ts';
import type { Targets } from './page.ts';
import type { Row } from './rows.ts';
import type { Database, Place, Workspace } from './workspace.ts';

const BODY_LABEL = 'Text';

interface Column {
  readonly spec: ColumnSpec;
  /** `undefined` if the cell is empty. */
  readonly valueOf: (row: Row, record: Place, body: string | undefined) => unknown;
}

export async function* tableItems(database: Database, workspace: Workspace): AsyncIterable<Item> {
  const { bucket, records, names } = database;
  if (records.size === 0) return;
  const columns = [
    ...names.map((name) => columnOf(name, database, workspace)),
    ...textColumn(database, workspace),
    ...pageColumn(database, workspace),
  ];
  const specs = columns.map(({ spec }) => spec).filter(({ field }) => field.length <= NAME_CHARS_MAX);
  yield { kind: 'table', bucket, columns: specs.slice(0, COLUMNS_MAX) };
  for (const [rowIndex, [row, record]] of [...records].entries()) {
    const body = await workspace.readRowBody(row, record);
    // An object would move names that are numbers to the front.
    const members = columns.map(({ spec, valueOf }) => {
      const value = valueOf(row, record, body);
      return `  ${JSON.stringify(spec.field)}: ${value === undefined ? columnTypeOf(spec).blank : JSON.stringify(value)}`;
    });
    yield {
      kind: 'value',
      ...record,
      rowIndex,
      contentType: 'application/json',
      content: `{\n${members.join(',\n')}\n}`,
    };
  }
}

function columnOf(name: string, database: Database, workspace: Workspace): Column {
  const { block, rows, records, titleName, types } = database;
  const named = { field: name, label: name };
  const cellOf = (row: Row): string => row.cells.get(name) ?? '';
  if (name === titleName) {
    // The table shows the key as the title.
    const hidden = [...records].every(([{ title }, { key }]) => title === '' || title.normalize('NFC') === key);
    return { spec: { ...named, ...TEXT.proposal, ...(hidden && { hidden }) }, valueOf: cellOf };
  }
  const targetsOf = (row: Row, record: Place): Targets => {
    const pageFolder = workspace.layout.blocks.get(row.page?.id ?? '')?.folder;
    return workspace.targetsFrom(record, [block.folder, pageFolder ?? block.folder, '']);
  };
  const filled = [...records].filter(([row]) => cellOf(row) !== '');
  const isLocal = ([row, record]: readonly [Row, Place]): boolean =>
    (referencesIn(cellOf(row)) ?? []).some(
      ({ words, target }) => words !== '' || targetsOf(row, record).find(target) !== undefined,
    );
  if (filled.every(([row]) => referencesIn(cellOf(row)) !== undefined) && filled.some(isLocal)) {
    const multiple = filled.some(([row]) => (referencesIn(cellOf(row)) ?? []).length > 1);
    return {
      spec: { ...named, kind: 'file', ...(multiple && { multiple }) },
      valueOf: (row, record) => (cellOf(row) === '' ? undefined : linksOf(cellOf(row), targetsOf(row, record))),
    };
  }
  const { proposal, valueOf } = typedColumn(name, types.get(name), rows.map(cellOf).filter(Boolean));
  const spec = { ...named, ...(types.has(name) ? proposal : asInferred(proposal)) };
  return { spec, valueOf: (row) => (cellOf(row) === '' ? undefined : valueOf(cellOf(row))) };
}

/** Files and related rows are Markdown links, which backlinks and moves know. */
function linksOf(cell: string, targets: Targets): string {
  const links = (referencesIn(cell) ?? []).map(({ words, target }) => {
    const found = targets.find(target);
    if (found !== undefined) return fieldLink(words || found.title, found.address);
    targets.miss(target);
    const id = idIn(target);
    const url = isUrl(target) || id === undefined ? target : `https://www.notion.so/${id}`;
    return fieldLink(words, URL.canParse(url) ? destinationOf(url) : url.replaceAll('(', '%28').replaceAll(')', '%29'));
  });
  return links.join(' ');
}

function textColumn({ bodyField: field, names, rows }: Database, workspace: Workspace): readonly Column[] {
  if (field === undefined || !rows.some((row) => workspace.hasBody(row))) return [];
  const label = names.includes(BODY_LABEL) ? `${BODY_LABEL} (2)` : BODY_LABEL;
  return [{ spec: { field, label, kind: 'text', role: 'body', hidden: true }, valueOf: (_row, _record, body) => body }];
}

/** Links each record to the note with its row's text. */
function pageColumn({ pageField: field, rows }: Database, workspace: Workspace): readonly Column[] {
  if (!rows.some((row) => workspace.noteOfRow(row))) return [];
  const valueOf = (row: Row, record: Place): string | undefined => {
    const note = workspace.noteOfRow(row);
    return note && fieldLink(note.title, workspace.addressOf(record, note));
  };
  return [{ spec: { field, label: field, kind: 'file' }, valueOf }];
}

function fieldLink(words: string, address: string): string {
  return `[${words.replaceAll(/[\\[\]]/g, '\\$&')}](${address})`;
}
