/**
 * The summary of a conflict for the list: its authors, its open decisions, and whether it can be merged automatically.
 */
import type { ColumnSpec, ConflictRow, ReadResult } from '../../../../main/contract/index.ts';
import { writersShort, writersText } from '../../../client/writer-lists.ts';
import { isFullyAutomatic } from '../../../../main/shared/merge/merge-model.ts';
import { mergeModel, mergeTitle, type MergeModel } from '../model/merge-model.ts';
import { computeMergeOutcome, type Plan } from '../model/outcome.ts';
import type { Decision } from '../../../../main/shared/merge/decision.ts';

export interface ConflictSummary {
  readonly row: ConflictRow;
  readonly read: ReadResult;
  readonly model: MergeModel;
  /** Safe to display. */
  readonly title: string;
  /** Short author names. `authorsFull` includes their devices. */
  readonly authors: string;
  readonly authorsFull: string;
  /** Time of the newest write, ISO 8601. */
  readonly newestAt: string;
  /** The decisions that need the user. */
  readonly questions: readonly Decision[];
  /** The number of decisions with an automatic result. */
  readonly settled: number;
  /** The write that merges the key; `null` if the user has to decide. */
  readonly plan: Plan | null;
}

export function summarizeConflict(row: ConflictRow, read: ReadResult, specs: readonly ColumnSpec[]): ConflictSummary {
  const model = mergeModel(read, specs);
  const outcome = computeMergeOutcome(model, {});
  const authors = model.columns.flatMap((column) => column.authors);
  return {
    row,
    read,
    model,
    title: mergeTitle(row.key, model, specs),
    authors: writersShort(authors),
    authorsFull: writersText(authors),
    newestAt:
      authors
        .map((author) => author.at)
        .sort()
        .at(-1) ?? row.writtenAt,
    questions: outcome.ready ? [] : model.decisions.filter(({ id }) => outcome.open.includes(id)),
    settled: model.decisions.filter(({ verdict }) => verdict.state === 'auto').length,
    plan: outcome.ready && isFullyAutomatic(model) ? outcome.plan : null,
  };
}

/** An id that changes when the key is written. */
export function rowId({ bucket, key, siblings, writtenAt }: ConflictRow): string {
  return JSON.stringify([bucket, key, siblings, writtenAt]);
}
