/**
 * Groups the versions in a cause's question into sides. The merge law accepts the changes of one side together, so
 * choosing a side drops only the versions that contradict it. A *party* is a largest group of versions that agree. A
 * *bystander* is a version in every party: no side names it, and every answer keeps its changes.
 *
 *   Ann renames a heading │ Ben edits below it │ Cy edits below it      →   Ann · Ben and Cy
 */
import { cellKey, joinedOf, sameCell, type CauseSide, type Cell, type Decision } from './decision.ts';
import type { FormatLaw } from './format-law.ts';
import { unlawfulLines } from './merge-law.ts';
import { isBlankLine, normalizeLineContent } from './outline.ts';
import { splitLinesWithEndings } from './text-diff.ts';

type Columns = readonly number[];

export interface PartialMerges {
  readonly format: FormatLaw;
  /** A passage with the changes of only these versions, or the original if they overlap. */
  readonly cellOf: (decision: Decision, columns: Columns) => Cell;
  /** The lines of the whole text, given each passage. */
  readonly linesOf: (cellFor: (decision: Decision) => Cell) => readonly string[];
}

/** Returns the sides of each decision whose cause has versions that agree, or lines that every answer keeps. */
export function causeSides(
  decisions: readonly Decision[],
  merges: PartialMerges,
): ReadonlyMap<Decision, readonly CauseSide[]> {
  const caused = decisions.filter(
    ({ cause, cells }) => cause !== undefined && (cells.length > 2 || cause.kind === 'name'),
  );
  return new Map(
    [...Map.groupBy(caused, ({ cause }) => cause?.id).values()].flatMap((group) => sidesOf(group, merges)),
  );
}

function sidesOf(group: readonly Decision[], merges: PartialMerges): readonly [Decision, readonly CauseSide[]][] {
  const keyOf = (columns: Columns): string => group.map((one) => cellKey(merges.cellOf(one, columns))).join('\n');
  // The order follows the texts, so that a draft's choice of a side survives new dots.
  const changers = [...(group[0]?.cells.keys() ?? [])]
    .filter((column) => group.some((one) => !sameCell(merges.cellOf(one, [column]), merges.cellOf(one, []))))
    .sort((a, b) => (keyOf([a]) < keyOf([b]) ? -1 : 1));
  const variants = [...Map.groupBy(changers, (column) => keyOf([column])).values()];
  const parties = partiesOf(variants, (columns) => agree(group, columns, merges));
  const widened = withOtherNames(group, parties, merges);
  if (parties.length === variants.length && widened === undefined) return [];
  const cellOf = widened ?? merges.cellOf;
  const bystanders = changers.filter((column) => parties.length > 1 && parties.every((one) => one.includes(column)));
  return group.map((decision) => [
    decision,
    [
      ...parties.map((party) => ({
        columns: party.filter((column) => !bystanders.includes(column)).sort((a, b) => a - b),
        cell: cellOf(decision, party),
        isOriginal: false,
      })),
      { columns: [], cell: cellOf(decision, bystanders), isOriginal: true },
    ],
  ]);
}

/** Extends `cellOf` by the definitions that were inserted beside a doubled name; `undefined` if there are none. */
function withOtherNames(
  group: readonly Decision[],
  parties: readonly Columns[],
  { cellOf, linesOf, format }: PartialMerges,
): PartialMerges['cellOf'] | undefined {
  if (group[0]?.cause?.kind !== 'name') return undefined;
  const result = linesOf((one) => joinedOf(one.verdict) ?? cellOf(one, []));
  const insertions = group.filter(({ base }) => linesIn(base).length === 0);
  const kept = new Map(insertions.map((one) => [one, format.independentLines(result, linesIn(joinedOf(one.verdict)))]));
  if ([...kept.values()].flat().length === 0) return undefined;
  const widened = (decision: Decision, columns: Columns): Cell => {
    const [own, others = []] = [cellOf(decision, columns), kept.get(decision)];
    if (others.length === 0) return own;
    const wanted = new Set([...linesIn(own), ...others].map((line) => line.trimEnd()));
    const lines = linesIn(joinedOf(decision.verdict)).filter((line) => isBlankLine(line) || wanted.has(line.trimEnd()));
    return { is: 'value', value: lines.join('') };
  };
  const isValid = (columns: Columns): boolean =>
    format.accepts(linesOf((one) => widened(one, group.includes(one) ? columns : [])));
  return [[], ...parties].every(isValid) ? widened : undefined;
}

function linesIn(cell: Cell | undefined): readonly string[] {
  return cell?.is === 'value' && typeof cell.value === 'string' ? splitLinesWithEndings(cell.value) : [];
}

/** Each variant is in at least one party, and no party could take a further variant. */
function partiesOf(variants: readonly Columns[], agrees: (columns: Columns) => boolean): readonly Columns[] {
  const parties: Columns[][] = [];
  for (const first of variants) {
    if (parties.some((party) => party.includes(first))) continue;
    const party = [first];
    for (const other of variants) if (other !== first && agrees([...party, other].flat())) party.push(other);
    parties.push(party);
  }
  return parties.map((party) => party.flat());
}

/** Checks the group's changes alone, and again among all changes, because the cause may be a separate question. */
function agree(group: readonly Decision[], columns: Columns, { cellOf, linesOf, format }: PartialMerges): boolean {
  const isAboutFormat = group.some(({ cause }) => cause?.kind === 'name' || cause?.kind === 'json');
  if (isAboutFormat && !format.accepts(linesOf((one) => cellOf(one, group.includes(one) ? columns : [])))) return false;
  const violations = (isApplied: (decision: Decision) => boolean): ReadonlyMap<string, unknown> => {
    const textOf = (some: Columns): readonly string[] => linesOf((one) => cellOf(one, isApplied(one) ? some : []));
    return unlawfulLines(
      textOf([]),
      columns.map((column) => textOf([column])),
      textOf(columns),
    );
  };
  if (violations((one) => group.includes(one)).size > 0) return false;
  const unlawful = violations(() => true);
  return group
    .flatMap(({ cells }) => cells)
    .flatMap((cell) => (cell.is === 'value' && typeof cell.value === 'string' ? cell.value.split('\n') : []))
    .every((line) => !unlawful.has(normalizeLineContent(line)));
}
