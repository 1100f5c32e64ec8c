/**
 * The spellings of a CSV file: its separator, and how it writes values that all versions agree on. Versions that do not
 * contradict each other share a spelling, and one decision chooses the spelling of the result.
 */
import { cellOf, decide, DELETED_CELL, type Cell } from '../../../../main/shared/merge/decision.ts';
import { inNotation, isSameNotation } from './cell-notation.ts';
import { cellSource, writtenCell, type WrittenCell } from './csv-file.ts';
import { meantRow, type CsvVersion, type Dialect, type MeantRow } from './csv-versions.ts';
import { t } from './messages.ts';
import type { RowDecision } from './row-decision.ts';
import type { Slot } from './row-slots.ts';

type Slots = readonly Slot<MeantRow>[];

export interface Spelling {
  readonly dialect: Dialect;
  /** The indexes of the versions that have it, and `BASE`. */
  readonly versions: readonly number[];
}

/** A row to write. Each cell comes from `row`, unless `edits` has another row for its column. */
export interface MergedRow {
  readonly row: MeantRow;
  readonly edits?: ReadonlyMap<string, MeantRow>;
}

/** A value that two versions spell differently. Without a column, they pad the row differently. */
interface Respelling {
  readonly slot: Slot<MeantRow>;
  readonly row: MeantRow;
  readonly column?: number;
}

export interface SpellingChoice {
  readonly decision: RowDecision;
  /** In the order of the spellings, the cell that stands for each. */
  readonly cells: readonly Cell[];
}

const BASE = -1;
/** Appends a cell's text to its meaning, so that the cell equals only those that are written alike. */
const AS_WRITTEN = '\0';
const EXAMPLES_MAX = 3;
const SEPARATOR_NAMES: Readonly<Record<string, string>> = { ',': 'comma', ';': 'semicolon', '\t': 'tab' };

/**
 * Any new spelling may be an edit, such as release `1.1` to `1.10`. If versions write different texts into a cell, or one
 * removes its row, the cell is therefore compared by its text. Versions that only respell it are left to the decision
 * about spelling.
 * @returns the replacement of each row with such a cell.
 */
export function comparedAsWritten(slots: Slots): ReadonlyMap<MeantRow, MeantRow> {
  const inserted = new Set(
    slots.flatMap(({ base, rows }) => (base ? [] : rows.flatMap((row, version) => (row ? version + row.written : [])))),
  );
  const apart = respelledApart(slots);
  const replaced = new Map<MeantRow, MeantRow>();
  for (const { base, rows } of slots) {
    if (base === undefined) continue;
    const changed = rows.filter((row) => row !== undefined).filter(({ written }) => written !== base.written);
    for (const row of changed) {
      const isRemoved = rows.some((other, version) => other === undefined && !inserted.has(version + row.written));
      const isLiteral = (text: string, column: number): boolean => {
        if (text === textAt(base, column)) return false;
        const rivals = changed.filter((other) => ![text, textAt(base, column)].includes(textAt(other, column)));
        const isEdit = (one: MeantRow): boolean => meaningAt(one, column) !== meaningAt(base, column);
        return isEdit(row) ? rivals.length > 0 : isRemoved || apart.has(row) || rivals.some(isEdit);
      };
      if (!row.values.some(isLiteral)) continue;
      const meanings = row.values.map(
        (text, at) => meaningAt(row, at) + (isLiteral(text, at) ? AS_WRITTEN + text : ''),
      );
      replaced.set(row, meantRow(row, meanings, row.dialect));
    }
  }
  return replaced;
}

/**
 * If several versions respell cells, no single spelling has all of them. Returns the respelled rows of each version that
 * keeps the base's notation and shares no respelled cell with another version.
 */
function respelledApart(slots: Slots): ReadonlySet<MeantRow> {
  const versions = (slots[0]?.rows ?? []).map((_, version) => [...allRespellings(slots, version, BASE)]);
  if (versions.filter(({ length }) => length > 0).length < 2) return new Set();
  const bySlot = Map.groupBy(versions.flat(), ({ slot }) => slot);
  const isOwn = ({ slot, row, column }: Respelling): boolean => {
    const [from, to] = [slot.base, row].map((one) => one?.dialect.columns[column ?? -1]);
    const isShared = bySlot.get(slot)?.some((other) => other.row !== row && other.column === column) === true;
    const hasSeparator = row.dialect.separator === slot.base?.dialect.separator;
    return hasSeparator && !isShared && from !== undefined && to !== undefined && isSameNotation(from, to);
  };
  return new Set(versions.flatMap((all) => (all.every(isOwn) ? all.map(({ row }) => row) : [])));
}

/** The base's spelling is first. */
export function spellingsOf(
  slots: Slots,
  base: CsvVersion,
  versions: readonly CsvVersion[],
): [Spelling, ...Spelling[]] {
  type Growing = Spelling & { readonly versions: number[] };
  const spellings: [Growing, ...Growing[]] = [{ dialect: base.dialect, versions: [BASE] }];
  for (const [version, { dialect }] of versions.entries()) {
    const shared = spellings.find(
      (spelling) =>
        spelling.dialect.separator === dialect.separator &&
        spelling.versions.every((other) => respellings(slots, other, version).length === 0),
    );
    if (shared === undefined) spellings.push({ dialect, versions: [version] });
    else shared.versions.push(version);
  }
  return spellings;
}

/**
 * Returns `undefined` if there is only one spelling. A respelling is kept without a question if it is the only one, and
 * if it alters nothing that the other versions have written.
 * @param isDeleted Whether each version is a deletion.
 */
export function spellingChoiceOf(
  slots: Slots,
  spellings: readonly Spelling[],
  isDeleted: readonly boolean[],
  hasBase: boolean,
): SpellingChoice | undefined {
  const [original, respelled] = spellings;
  if (original === undefined || respelled === undefined) return undefined;
  const samples = samplesOf(slots, spellings).map(cellOf);
  const cells = isDeleted.map(
    (deleted, version) =>
      (!deleted && samples[spellings.findIndex((one) => one.versions.includes(version))]) || DELETED_CELL,
  );
  const base = hasBase ? samples[0] : undefined;
  const verdict = decide(base, cells);
  if (verdict === 'same') return undefined;
  const isAlteredBy = (version: number): boolean =>
    original.dialect.separator !== respelled.dialect.separator ||
    slots.some((slot) => {
      const row = slot.rows[version];
      if (row === undefined || row.content === slot.base?.content) return false;
      return (
        JSON.stringify(spelledCells(slot, { row }, respelled).map(({ value }) => value)) !== JSON.stringify(row.values)
      );
    });
  const spreads = original.versions.some((version) => isDeleted[version] === false && isAlteredBy(version));
  const decision: RowDecision = {
    id: 'spelling',
    kind: 'type',
    tabular: 'spelling',
    label: t('spelling'),
    cells,
    verdict: verdict.state === 'auto' && spreads ? { state: 'choose', why: 'interdependent' } : verdict,
    ...(base && { base }),
  };
  return { decision, cells: samples };
}

/**
 * Writes the cells of a row in a spelling. A value that a version with this spelling has in the slot is written as it
 * is there, and any other value in the notation of its column.
 */
export function spelledCells(
  slot: Slot<MeantRow> | undefined,
  { row, edits }: MergedRow,
  spelling: Spelling,
): readonly WrittenCell[] {
  const models = rowsWith(slot, spelling);
  const same = edits === undefined ? models.find(({ content }) => content === row.content) : undefined;
  const width =
    same?.values.length ?? Math.max(...[row, ...(edits?.values() ?? [])].map(({ values }) => values.length));
  return Array.from({ length: width }, (_, column) => {
    const origin = same ?? edits?.get(String(column)) ?? row;
    const meaning = meaningAt(origin, column);
    const candidates = models.includes(origin) ? [origin] : models;
    const model = candidates.find((one) => meaningAt(one, column) === meaning);
    return model === undefined ? convertedCell(origin, column, spelling.dialect) : writtenCell(model, column);
  });
}

function convertedCell(row: MeantRow, column: number, { separator, columns }: Dialect): WrittenCell {
  const { value: text, source } = writtenCell(row, column);
  const [from, to] = [row.dialect.columns[column], columns[column]];
  const [meaning = ''] = meaningAt(row, column).split(AS_WRITTEN);
  const value = from && to ? inNotation(text, meaning, from, to) : text;
  if (value === text && row.dialect.separator === separator) return { value, source };
  return { value, source: cellSource(value, separator) };
}

/** The first respelling in each of a few columns. */
function respellings(slots: Slots, one: number, other: number): readonly Respelling[] {
  const found = new Map<number | undefined, Respelling>();
  for (const respelling of allRespellings(slots, one, other))
    if (!found.has(respelling.column)) found.set(respelling.column, respelling);
  return [...found.values()].slice(0, EXAMPLES_MAX);
}

function* allRespellings(slots: Slots, one: number, other: number): Generator<Respelling, void> {
  for (const slot of slots) {
    const [row, rival] = [rowOf(slot, one), rowOf(slot, other)];
    if (row === undefined || rival === undefined) continue;
    for (const [column, value] of row.values.entries())
      if (value !== (rival.values[column] ?? '') && meaningAt(row, column) === meaningAt(rival, column))
        yield { slot, row, column };
    if (row.content === rival.content && row.values.length !== rival.values.length) yield { slot, row };
  }
}

/** Describes each spelling by the same examples, among which every two spellings differ. */
function samplesOf(slots: Slots, spellings: readonly Spelling[]): readonly string[] {
  const examples: Respelling[] = [];
  for (const [at, spelling] of spellings.entries()) {
    for (const earlier of spellings.slice(0, at)) {
      if (examples.some((example) => exampleIn(earlier, example) !== exampleIn(spelling, example))) continue;
      const pairs = earlier.versions.flatMap((one) => spelling.versions.map((other) => respellings(slots, one, other)));
      examples.push(...(pairs.find(({ length }) => length > 0) ?? []));
    }
  }
  const namesSeparator = new Set(spellings.map(({ dialect }) => dialect.separator)).size > 1;
  return spellings.map((spelling) => {
    const { separator } = spelling.dialect;
    const name = t('separator', { name: SEPARATOR_NAMES[separator] ?? 'other', separator });
    return [...(namesSeparator ? [name] : []), ...examples.map((example) => exampleIn(spelling, example))].join(' · ');
  });
}

function exampleIn(spelling: Spelling, { slot, row, column }: Respelling): string {
  const values = spelledCells(slot, { row }, spelling).map(({ value }) => value);
  return column === undefined ? values.join(spelling.dialect.separator) : (values[column] ?? '');
}

function rowsWith(slot: Slot<MeantRow> | undefined, { versions }: Spelling): readonly MeantRow[] {
  return versions.flatMap((version) => (slot && rowOf(slot, version)) ?? []);
}

function rowOf(slot: Slot<MeantRow>, version: number): MeantRow | undefined {
  return version === BASE ? slot.base : slot.rows[version];
}

function textAt({ values }: MeantRow, column: number): string {
  return values[column] ?? '';
}

function meaningAt({ cells }: MeantRow, column: number): string {
  return cells.get(String(column)) ?? '';
}
