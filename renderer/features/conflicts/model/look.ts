/** One conflict at a glance: who wrote, and whether it merges by itself. */
import type { ConflictRow, ReadResult } from '../../../../main/contract/index.ts';
import { writersShort, writersWords } from '../../../client/writer.ts';
import { mergesByItself } from '../../../../main/shared/merge/merge-model.ts';
import { askedWords } from './asked.ts';
import { mergeModel, type MergeModel } from './merge-model.ts';
import { outcomeOf, type Plan } from './outcome.ts';

export interface Look {
  readonly row: ConflictRow;
  readonly read: ReadResult;
  readonly model: MergeModel;
  /** In short, and in full. */
  readonly authors: string;
  readonly authorsFull: string;
  /** Newest write, ISO 8601. */
  readonly newestAt: string;
  /** Decisions that need a person. */
  readonly questions: number;
  /** What they are about, in short. */
  readonly asked: readonly string[];
  /** Places that the rules settle. */
  readonly settled: number;
  /** The writes of a save, when nothing needs a person. */
  readonly plan: Plan | null;
}

export function lookAt(row: ConflictRow, read: ReadResult): Look {
  const model = mergeModel(read);
  const outcome = outcomeOf(model, {});
  const authors = model.columns.flatMap((column) => column.authors);
  return {
    row,
    read,
    model,
    authors: writersShort(authors),
    authorsFull: writersWords(authors),
    newestAt:
      authors
        .map((author) => author.at)
        .sort()
        .at(-1) ?? row.writtenAt,
    questions: outcome.ready ? 0 : outcome.open.length,
    asked: outcome.ready ? [] : model.decisions.filter(({ id }) => outcome.open.includes(id)).map(askedWords),
    settled: model.decisions.filter(({ verdict }) => verdict.state === 'auto').length,
    plan: outcome.ready && mergesByItself(model) ? outcome.plan : null,
  };
}

/** Tells a row from what it was before somebody wrote. */
export function rowId({ bucket, key, siblings, writtenAt }: ConflictRow): string {
  return JSON.stringify([bucket, key, siblings, writtenAt]);
}
