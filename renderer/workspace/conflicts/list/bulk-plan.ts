/** Decides what a bulk merge does with one conflict: the write, and the values that it keeps and discards. */
import type { ConflictRow, RecordMerge } from '../../../../main/contract/index.ts';
import { sameCell, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
import { writerShort } from '../../../client/writer.ts';
import type { MergeModel } from '../model/merge-model.ts';
import { computeMergeOutcome } from '../model/outcome.ts';
import { answersFrom } from '../model/questions.ts';
import { chosenCell } from '../model/resolution.ts';
import type { Author } from '../model/siblings.ts';
import type { ConflictSummary } from './conflict-summary.ts';

export interface PlannedMerge {
  readonly row: ConflictRow;
  readonly write: RecordMerge;
  readonly changes: readonly PlannedChange[];
}

export interface PlannedChange {
  readonly decision: Decision;
  /** `undefined` for the content of an item that the merge deletes. */
  readonly kept: Cell | undefined;
  readonly discarded: readonly { readonly cell: Cell; readonly authors: readonly Author[] }[];
}

export type SkipReason = 'unavailable' | 'resolved' | 'no-version' | 'several-versions' | 'open-questions';

/** @param person The person whose version answers the open questions. With `null`, nobody answers them. */
export function planMerge(summary: ConflictSummary | 'unavailable', person: string | null): PlannedMerge | SkipReason {
  if (summary === 'unavailable') return summary;
  const { row, read, model, questions } = summary;
  if (read.siblings.length < 2) return 'resolved';
  const [column, ...others] = model.columns.flatMap(({ authors }, index) =>
    authors.some((author) => writerShort(author) === person) ? [index] : [],
  );
  if (person !== null && questions.length > 0) {
    if (column === undefined) return 'no-version';
    if (others.length > 0) return 'several-versions';
  }
  // Two people who each took one from a count entered the same number. A preview could not show the lost change.
  if (model.decisions.some(({ verdict }) => verdict.state === 'choose' && verdict.why === 'same-number'))
    return 'open-questions';
  const choices = column === undefined ? {} : answersFrom(model, {}, column);
  const outcome = computeMergeOutcome(model, choices);
  if (!outcome.ready) return 'open-questions';
  const { plan } = outcome;
  if (plan.do === 'split') return 'open-questions';
  const merge =
    plan.do === 'put' ? { value: plan.value, encoding: plan.encoding, contentType: plan.contentType } : null;
  const changes = model.decisions.map((decision) => {
    const kept = merge === null && decision.kind !== 'existence' ? undefined : chosenCell(model, decision, choices);
    return { decision, kept, discarded: discardedValues(model, decision, kept) };
  });
  const write = { bucket: row.bucket, key: row.key, context: read.context, merge };
  return { row, write: merge === null ? { ...write, withPictures: true } : write, changes };
}

/** The changes that the result lacks, each value once. An automatic result contains every change. */
function discardedValues(model: MergeModel, decision: Decision, kept: Cell | undefined): PlannedChange['discarded'] {
  const { kind, base, cells, verdict } = decision;
  if (verdict.state === 'auto' && kept !== undefined) return [];
  // A side contains the changes of all its versions, and of the versions that dispute nothing.
  const joined = (decision.sides ?? [])
    .filter(({ cell, isOriginal }) => kept !== undefined && (isOriginal || sameCell(cell, kept)))
    .flatMap(({ columns }) => columns.map((column) => cells[column]));
  const isDiscarded = (cell: Cell): boolean =>
    kind === 'existence'
      ? cell.is !== kept?.is
      : cell.is !== 'deleted' && ![base, kept, ...joined].some((other) => other !== undefined && sameCell(cell, other));
  return cells
    .filter((cell, index) => isDiscarded(cell) && cells.findIndex((other) => sameCell(cell, other)) === index)
    .map((cell) => ({
      cell,
      authors: cells.flatMap((other, index) => (sameCell(cell, other) ? (model.columns[index]?.authors ?? []) : [])),
    }));
}
