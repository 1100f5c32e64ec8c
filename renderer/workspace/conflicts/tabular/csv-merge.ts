/**
 * Merges the versions of a CSV file by the meaning of their cells. Only the window does so: members merge its lines as
 * any text's. The passages are in the base's spelling, and are written again in the chosen one when the file is saved.
 */
import { isCsv } from '../../../../main/shared/csv/separator.ts';
import { cellOf, decide, DELETED_CELL, sameCell } from '../../../../main/shared/merge/decision.ts';
import type { Cause, Cell, Decision, Verdict } from '../../../../main/shared/merge/decision.ts';
import { buildText, textIn, type Passage } from '../../../../main/shared/merge/text-merge.ts';
import type { MergeInput } from '../../../../main/shared/merge/versions.ts';
import type { TextStructure } from '../passages/note-structure.ts';
import { DisputedRow } from './csv-cells.ts';
import { fileText, formatOf, headerOf, passageLine, sourceRows, splitRows } from './csv-file.ts';
import type { CsvFormat } from './csv-file.ts';
import {
  editedRow,
  isAskedByCell,
  isMergedByCell,
  joinedRows,
  renumberedRows,
  runsOf,
  textOf,
  versionRows,
  versionWithAll,
  type EditedRow,
  type Run,
  type RunFormat,
} from './csv-runs.ts';
import { spellingChoiceOf, spellingsOf, type Spelling } from './csv-spelling.ts';
import { readVersions, typedRow, type MeantRow } from './csv-versions.ts';
import { t } from './messages.ts';
import type { RowDecision } from './row-decision.ts';
import { contentsOf } from './row-origins.ts';
import { changersOf, rowsIn, type Dispute } from './row-slots.ts';

type Rows = readonly MeantRow[];

export interface CsvTable {
  /** The separator of the passages. */
  readonly separator: string;
  readonly headings: readonly string[];
  /** The index of the last passage that has a version of the header. */
  readonly headerPassage: number;
  /** Present if the versions spell the same values differently. */
  readonly spelling?: RowDecision;
  /** The separator of the saved file. */
  separatorFor(cellFor: (decision: Decision) => Cell | undefined): string;
  /** The text of the saved file. */
  write(cellFor: (decision: Decision) => Cell): string;
}

interface CsvMerge {
  readonly passages: readonly Passage[];
  readonly table: CsvTable;
}

interface Layout {
  /** The format of the passages. */
  readonly shown: RunFormat;
  readonly headings: readonly string[];
  readonly hasHeader: (run: Run) => boolean;
}

/** Returns `undefined` unless several versions are CSV files. Without a base, rows are aligned to the first version. */
export function mergeCsv(input: MergeInput): CsvMerge | undefined {
  const living = input.columns.filter(({ deleted }) => !deleted);
  const [first, second] = living;
  if (input.kind !== 'text' || !first || !second || !living.some(({ contentType }) => isCsv(contentType)))
    return undefined;
  const pivot = input.base ?? first;
  const format = formatOf(pivot.value === '' ? first : pivot);
  const { base, versions } = readVersions(pivot.value, format.separator, input.columns);
  const header = headerOf(base.rows);
  const headings = header?.values ?? [];
  const edited = versions.map(({ rows }) => rows);
  const reheaded = edited.filter((rows) => headerOf(rows)?.content !== header?.content);
  if (reheaded.some((rows) => hasOtherColumns(base.rows, rows))) return wholeFile(input, pivot.value, format, headings);
  const headers = [base.rows, ...reheaded].flatMap((rows) => headerOf(rows) ?? []);
  const runs = runsOf(base.rows, edited, reheaded.length > 0 ? headers : []);
  const hasHeader = ({ slots }: Run): boolean => slots.flatMap(rowsIn).some((row) => headers.includes(row));
  const slots = runs.flatMap((run) => run.slots);
  const spellings = spellingsOf(slots, base, versions);
  const deletions = input.columns.map(({ deleted }) => deleted);
  const choice = spellingChoiceOf(slots, spellings, deletions, input.base !== undefined);
  const shown = { ...format, spelling: choice && spellings[0] };
  const { passages, disputedRows } = passagesOf(input, runs, { shown, headings, hasHeader });
  const chosenBy = (cellFor: (decision: Decision) => Cell | undefined): Spelling => {
    const cell = choice && cellFor(choice.decision);
    return spellings[choice?.cells.findIndex((one) => cell && sameCell(one, cell)) ?? 0] ?? spellings[0];
  };
  const table: CsvTable = {
    separator: format.separator,
    headings,
    headerPassage: runs.findLastIndex(hasHeader),
    ...(choice && { spelling: choice.decision }),
    separatorFor: (cellFor) => chosenBy(cellFor).dialect.separator,
    write(cellFor) {
      const spelling = chosenBy(cellFor);
      if (spelling === spellings[0]) {
        const rowFor = ({ byCell }: RowDecision): Cell | undefined => byCell && cellOf(byCell.write(cellFor));
        return fileText(
          buildText(passages, (decision) => rowFor(decision) ?? cellFor(decision)),
          format,
        );
      }
      const saved = { ...format, separator: spelling.dialect.separator, spelling };
      const texts = runs.map((run, at) => {
        const [passage, disputed] = [passages[at], disputedRows.get(run)];
        if (disputed !== undefined) return disputed.write(cellFor, saved);
        if (passage?.is !== 'decision') return textOf(run, versionRows(run), saved);
        const text = textIn(cellFor(passage.decision));
        // Rows that look alike in the base's spelling may differ in the chosen one.
        const owners = [...spelling.versions, undefined, ...versions.keys()];
        const offers = [...owners.map((version) => versionRows(run, version)), joinedRows(run)];
        const rows = offers.find((offer) => offer && textOf(run, offer, shown) === text);
        return textOf(
          run,
          rows ?? sourceRows(text, format.separator).map((row) => ({ row: typedRow(row, base.dialect) })),
          saved,
        );
      });
      return fileText(texts.join(''), saved);
    },
  };
  return { passages, table };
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

/** Each version is offered as it is written, whatever its separator. */
function wholeFile(input: MergeInput, base: string, format: CsvFormat, headings: readonly string[]): CsvMerge {
  const { separator, lineEnd } = format;
  const written = (text: string): string =>
    sourceRows(text, separator)
      .map(({ sources }) => passageLine(sources, separator, lineEnd))
      .join('');
  const compared = compare(
    input,
    written(base),
    input.columns.map(({ value }) => written(value)),
  );
  const decision: RowDecision | undefined = compared && {
    ...compared,
    id: 'rows[]',
    label: t('columns'),
    tabular: 'columns',
  };
  const passages: Passage[] = [decision ? { is: 'decision', decision } : { is: 'settled', text: written(base) }];
  const write: CsvTable['write'] = (cellFor) => fileText(buildText(passages, cellFor), format);
  return { passages, table: { separator, headings, headerPassage: 0, separatorFor: () => separator, write } };
}

function passagesOf(
  input: MergeInput,
  runs: readonly Run[],
  { shown: format, headings, hasHeader }: Layout,
): { readonly passages: readonly Passage[]; readonly disputedRows: ReadonlyMap<Run, DisputedRow> } {
  const disputedRows = new Map<Run, DisputedRow>();
  const causes = new Map<Dispute<MeantRow>, Cause>();
  const renumbered = renumberedRows(runs.flatMap(({ slots }) => slots));
  const isJoinable = (run: Run): boolean => !hasHeader(run) && isMergedByCell(run, renumbered);
  const passages = runs.map((run, index): Passage => {
    const { slots, dispute } = run;
    const text = textOf(run, versionRows(run), format);
    if (changersOf(slots[0]).length === 0) return { is: 'settled', text };
    const compared = compare(
      input,
      text,
      input.columns.map((_, version) => textOf(run, versionRows(run, version), format)),
    );
    if (compared === undefined) return { is: 'settled', text };
    const id = idOf(runs, index);
    if (dispute !== undefined && dispute.slots.length > slots.length && !causes.has(dispute))
      causes.set(dispute, { id, kind: 'line', line: rowsIn(slots[0])[0]?.values.find(Boolean) ?? '' });
    const cause = dispute && causes.get(dispute);
    const edited = input.base && !hasHeader(run) ? editedRow(run) : undefined;
    const byCell =
      edited && isAskedByCell(edited, renumbered)
        ? new DisputedRow(run, edited, { id, versions: input.columns, headings, shown: format })
        : undefined;
    if (byCell !== undefined) disputedRows.set(run, byCell);
    const decision: RowDecision = {
      ...compared,
      id,
      label: labelOf(run),
      tabular: hasHeader(run) ? 'header' : 'rows',
      ...(dispute &&
        input.base && {
          verdict: agreedVerdict(run, edited, compared.cells) ?? verdictOf(run, dispute, format, isJoinable(run)),
        }),
      ...(cause && { cause }),
      ...(byCell && { byCell }),
    };
    return { is: 'decision', decision };
  });
  return { passages, disputedRows };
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

/** Counting only the passages at one position keeps the id when a late version changes other rows. */
function idOf(runs: readonly Run[], index: number): string {
  const at = runs[index]?.slots[0].at ?? 0;
  let rank = 0;
  while (runs[index - rank - 1]?.slots[0].at === at) rank += 1;
  return `rows[${at},${rank}]`;
}

function labelOf({ slots }: Run): string {
  const [first, ...others] = slots.flatMap(({ at, base }) => (base === undefined ? [] : String(at + 1)));
  if (first === undefined) return t('newRows', { count: slots.length });
  const last = others.at(-1);
  return last === undefined ? t('row', { number: first }) : t('rows', { first, last });
}

/** A row needs no question if one version has everybody's changes. */
function agreedVerdict(run: Run, edited: EditedRow | undefined, cells: readonly Cell[]): Verdict | undefined {
  const take = edited && cells[versionWithAll(run, edited)];
  return take && { state: 'auto', rule: 'changed-alike', by: changersOf(run.slots[0]), take };
}

function verdictOf(run: Run, { why }: Dispute<MeantRow>, format: RunFormat, isJoinable: boolean): Verdict {
  const rows = joinedRows(run);
  if (rows === undefined) return { state: 'choose', why };
  const joined = cellOf(textOf(run, rows, format));
  return isJoinable
    ? { state: 'auto', rule: 'parts-changed', by: changersOf(run.slots[0]), take: joined }
    : { state: 'choose', why, joined };
}
