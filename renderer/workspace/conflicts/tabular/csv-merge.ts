/** Merges the versions of a CSV file row by row. Only the window does so: members merge its lines as any text's. */
import { cellOf, decide, DELETED_CELL } from '../../../../main/shared/merge/decision.ts';
import type { Cause, Cell, Verdict } from '../../../../main/shared/merge/decision.ts';
import type { Passage } from '../../../../main/shared/merge/text-merge.ts';
import type { MergeInput } from '../../../../main/shared/merge/versions.ts';
import type { TextStructure } from '../passages/note-structure.ts';
import { formatOf, headerOf, isCsv, passageLine, sourceRows, splitRows } from './csv-file.ts';
import type { CsvFormat, SourceRow } from './csv-file.ts';
import { t } from './messages.ts';
import type { RowDecision } from './row-decision.ts';
import { contentsOf } from './row-origins.ts';
import { alignRows, cellSources, changersOf, rowsIn, type Dispute, type Slot } from './row-slots.ts';

type Rows = readonly SourceRow[];

export interface CsvTable extends CsvFormat {
  readonly headings: readonly string[];
  /** The index of the last passage that has a version of the header. */
  readonly headerPassage: number;
}

interface CsvMerge {
  readonly passages: readonly Passage[];
  readonly table: CsvTable;
}

/** Neighbouring slots that make one passage. */
interface Run {
  readonly slots: [Slot<SourceRow>, ...Slot<SourceRow>[]];
  readonly dispute: Dispute<SourceRow> | undefined;
}

/** Returns `undefined` unless several versions are CSV files. Without a base, rows are aligned to the first version. */
export function mergeCsv(input: MergeInput): CsvMerge | undefined {
  const living = input.columns.filter(({ deleted }) => !deleted);
  const [first, second] = living;
  if (input.kind !== 'text' || !first || !second || !living.some(({ contentType }) => isCsv(contentType)))
    return undefined;
  const pivot = input.base ?? first;
  const format = formatOf(pivot.value === '' ? first : pivot);
  const base = sourceRows(pivot.value, format.separator);
  const versions = input.columns.map(({ deleted, value }) => (deleted ? base : sourceRows(value, format.separator)));
  const header = headerOf(base);
  const table = { ...format, headings: header?.values ?? [], headerPassage: 0 };
  const reheaded = versions.filter((rows) => headerOf(rows)?.content !== header?.content);
  if (reheaded.some((rows) => hasOtherColumns(base, rows)))
    return { table, passages: [wholeFile(input, format, base, versions)] };
  const headers = [base, ...reheaded].flatMap((rows) => headerOf(rows) ?? []);
  const runs = runsOf(base, versions, reheaded.length > 0 ? headers : []);
  const hasHeader = ({ slots }: Run): boolean => slots.flatMap(rowsIn).some((row) => headers.includes(row));
  const causes = new Map<Dispute<SourceRow>, Cause>();
  const passages = runs.map((run, index): Passage => {
    const { slots, dispute } = run;
    const text = textOf(run, format, (slot) => slot.base);
    const compared = compare(
      input,
      text,
      [...versions.keys()].map((version) => textOf(run, format, ({ rows }) => rows[version])),
    );
    if (compared === undefined) return { is: 'settled', text };
    const { at } = slots[0];
    // Counting only the passages at this position keeps the id when a late version changes other rows.
    let rank = 0;
    while (runs[index - rank - 1]?.slots[0].at === at) rank += 1;
    const id = `rows[${at},${rank}]`;
    if (dispute !== undefined && dispute.slots.length > slots.length && !causes.has(dispute))
      causes.set(dispute, { id, kind: 'line', line: rowsIn(slots[0])[0]?.values.find(Boolean) ?? '' });
    const cause = dispute && causes.get(dispute);
    const decision: RowDecision = {
      ...compared,
      id,
      label: labelOf(run),
      tabular: hasHeader(run) ? 'header' : 'rows',
      ...(dispute && input.base && { verdict: verdictOf(run, dispute, format) }),
      ...(cause && { cause }),
    };
    return { is: 'decision', decision };
  });
  return { passages, table: { ...table, headerPassage: runs.findLastIndex(hasHeader) } };
}

export function csvStructure({ separator, headings, headerPassage }: CsvTable): TextStructure {
  return {
    enclosureOf: (passage, from = 0) => ({
      is: 'csv',
      separator,
      headings: passage <= headerPassage && from === 0 ? [] : headings,
    }),
    linesOf: (text) => splitRows(text, separator),
    headingOf: () => undefined,
    lastHeadingIn: () => undefined,
  };
}

/** Whether a changed header comes with other columns or rewritten rows, among which another version's rows would not fit. */
function hasOtherColumns(base: Rows, rows: Rows): boolean {
  const contents = new Set(contentsOf(rows));
  const kept = base.filter(({ content }) => contents.has(content));
  return headerOf(base)?.values.length !== headerOf(rows)?.values.length || kept.length < base.length / 2;
}

function wholeFile(
  input: MergeInput,
  { separator, lineEnd }: CsvFormat,
  base: Rows,
  versions: readonly Rows[],
): Passage {
  const written = (rows: Rows): string => rows.map(({ sources }) => passageLine(sources, separator, lineEnd)).join('');
  const compared = compare(input, written(base), versions.map(written));
  if (compared === undefined) return { is: 'settled', text: written(base) };
  const decision: RowDecision = { ...compared, id: 'rows[]', label: t('columns'), tabular: 'columns' };
  return { is: 'decision', decision };
}

/** Returns `undefined` if no version differs. */
function compare(
  input: MergeInput,
  before: string,
  texts: readonly string[],
): Omit<RowDecision, 'id' | 'label'> | undefined {
  const base = input.base && cellOf(before);
  const cells = input.columns.map(({ deleted }, version) => (deleted ? DELETED_CELL : cellOf(texts[version])));
  const verdict = decide(base, cells);
  return verdict === 'same' ? undefined : { kind: 'text', cells, verdict, ...(base && { base }) };
}

function labelOf({ slots }: Run): string {
  const [first, ...others] = slots.flatMap(({ at, base }) => (base === undefined ? [] : String(at + 1)));
  if (first === undefined) return t('newRows', { count: slots.length });
  const last = others.at(-1);
  return last === undefined ? t('row', { number: first }) : t('rows', { first, last });
}

function runsOf(base: Rows, versions: readonly Rows[], guarded: Rows): readonly Run[] {
  const { slots, disputes } = alignRows(base, versions, guarded);
  const kindOf = (slot: Slot<SourceRow>): unknown => disputes.get(slot) ?? changersOf(slot).join();
  const runs: Run[] = [];
  for (const slot of slots) {
    const last = runs.at(-1);
    if (last !== undefined && kindOf(last.slots[0]) === kindOf(slot)) last.slots.push(slot);
    else runs.push({ slots: [slot], dispute: disputes.get(slot) });
  }
  return runs;
}

/** Rows with equal values get one spelling, preferably the base's, so a program's way of quoting is no change. */
function textOf({ slots }: Run, format: CsvFormat, pick: (slot: Slot<SourceRow>) => SourceRow | undefined): string {
  return slots
    .map((slot) => {
      const row = rowsIn(slot).find(({ content }) => content === pick(slot)?.content);
      return row === undefined ? '' : lineIn(slot, row.sources, format);
    })
    .join('');
}

function lineIn({ base }: Slot<SourceRow>, sources: readonly string[], { separator, lineEnd }: CsvFormat): string {
  return passageLine(sources, separator, base === undefined || base.lineEnd === '' ? lineEnd : base.lineEnd);
}

function verdictOf(run: Run, dispute: Dispute<SourceRow>, format: CsvFormat): Verdict {
  const joined = joinedRows(run, dispute, format);
  return { state: 'choose', why: dispute.why, ...(joined && { joined }) };
}

/** The result of "Keep both": all new rows, or one row with everybody's cells. */
function joinedRows(run: Run, dispute: Dispute<SourceRow>, format: CsvFormat): Cell | undefined {
  if (dispute.slots.length > 1 && dispute.slots.every(({ base }) => base === undefined))
    return cellOf(textOf(run, format, (slot) => rowsIn(slot)[0]));
  const [slot] = run.slots;
  const [edited, before = []] = [cellSources(dispute), slot.base?.sources];
  if (edited === undefined || rowsIn(slot).some((row) => row.hasStrayQuote || row.sources.length !== before.length))
    return undefined;
  const sources = before.map((source, column) => edited.get(String(column))?.sources[column] ?? source);
  return cellOf(lineIn(slot, sources, format));
}
