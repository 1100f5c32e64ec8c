/**
 * Keeps a merge from putting the end of a period before its start. If 9:00–17:00 becomes 14:00–17:00 in one version and
 * 9:00–12:00 in another, each field has one change, but nobody has written 14:00–12:00.
 */
import { fieldsOfText } from '../fields/resolved-record.ts';
import { byStart, spanOf } from '../table/bookings.ts';
import type { Cell, Decision } from './decision.ts';

/** The two fields that a calendar reads as the start and the end of a row. */
export interface Period {
  readonly start: string;
  readonly end: string;
}

/** The part of a `TableSchema` that determines its periods. */
interface Calendars {
  readonly columns: readonly { readonly field: string; readonly kind: string; readonly deleted?: boolean }[];
  readonly views: readonly { readonly layout: string; readonly by?: unknown; readonly until?: unknown }[];
}

/** A calendar that names no start uses the first date column. */
export function periodsOf(schema: Calendars | undefined): readonly Period[] {
  const { columns = [], views = [] } = schema ?? {};
  const isStored = (field: unknown): field is string =>
    typeof field === 'string' &&
    !columns.some((spec) => spec.field === field && (spec.deleted === true || spec.kind === 'formula'));
  const firstDate = columns.find(({ kind, deleted }) => kind === 'date' && deleted !== true)?.field;
  return views.flatMap(({ layout, by: start = firstDate, until: end }) =>
    layout === 'calendar' && isStored(start) && isStored(end) && start !== end ? [{ start, end }] : [],
  );
}

export function isReversed(start: unknown, end: unknown): boolean {
  return spanOf(start, end)?.isReversed === true;
}

/**
 * The periods that are reversed in a merged record, unless a version with the same start or end is reversed too.
 * @param versions The JSON texts that `merged` combines.
 */
export function reversedByMerge(
  merged: string,
  versions: readonly string[],
  periods: readonly Period[],
): readonly Period[] {
  return periods.filter((period) => {
    const [start, end] = datesIn(merged, period);
    const isCause = (version: string): boolean => {
      const [ownStart, ownEnd] = datesIn(version, period);
      return (ownStart === start || ownEnd === end) && isReversed(ownStart, ownEnd);
    };
    return isReversed(start, end) && !versions.some(isCause);
  });
}

function datesIn(record: string, { start, end }: Period): readonly unknown[] {
  const fields = fieldsOfText(record);
  return [start, end].map((field): unknown =>
    JSON.parse(fields?.find(({ name }) => name === field)?.written ?? 'null'),
  );
}

/**
 * Turns the start and the end of a period into one question if deciding them separately could reverse it. If two such
 * periods share a field, the remaining field of the second becomes a question of its own.
 * @param decisions A record's decisions by field.
 */
export function withPeriodsAsked(
  decisions: ReadonlyMap<string, Decision>,
  periods: readonly Period[],
): ReadonlyMap<string, Decision> {
  for (const fields of periods) {
    const [start, end] = [decisions.get(fields.start), decisions.get(fields.end)];
    if (start === undefined || end === undefined || !canReverse(start, end)) continue;
    const pair = (start.period ?? end.period) === undefined && { period: { start: start.id, end: end.id } };
    const ask = (decision: Decision): Decision => {
      const why = decision.verdict.state === 'choose' ? decision.verdict.why : 'interdependent';
      return { ...decision, ...pair, verdict: { state: 'choose', why } };
    };
    // A question has more outcomes than an automatic decision, so the other periods are checked again.
    return withPeriodsAsked(
      new Map(decisions).set(fields.start, ask(start)).set(fields.end, ask(end)),
      periods.filter((other) => other !== fields),
    );
  }
  return decisions;
}

/** Ignores the values of versions that are reversed already, because the merge is not the cause there. */
function canReverse(start: Decision, end: Decision): boolean {
  const valuesOf = ({ cells, base }: Decision): unknown[] => [...cells, base].map(valueIn);
  const ends = valuesOf(end);
  const isInOrder = valuesOf(start).map((value, at) => !isReversed(value, ends[at]));
  const outcomesOf = (decision: Decision): unknown[] => {
    const { verdict } = decision;
    const values = valuesOf(decision).filter((_, at) => isInOrder[at]);
    return verdict.state === 'auto' ? values.filter((value) => value === valueIn(verdict.take)) : values;
  };
  const latest = outcomesOf(start)
    .flatMap((value) => spanOf(value, undefined) ?? [])
    .sort(byStart)
    .at(-1);
  return latest !== undefined && outcomesOf(end).some((value) => isReversed(latest.firstDay + latest.startTime, value));
}

function valueIn(cell: Cell | undefined): unknown {
  return cell?.is === 'value' ? cell.value : undefined;
}
