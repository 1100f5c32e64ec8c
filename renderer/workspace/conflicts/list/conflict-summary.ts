/** The summary of a conflict for the list: its authors and its open questions. */
import type { Api, ConflictRow } from '../../../../main/contract/index.ts';
import { mergeModel, withColumns, type MergeModel, type MergeRead } from '../model/merge-model.ts';
import { questionsOf, type Question } from '../model/questions.ts';
import type { Author } from '../model/siblings.ts';

export interface ConflictSummary {
  readonly row: ConflictRow;
  readonly read: MergeRead;
  readonly model: MergeModel;
  readonly authors: readonly Author[];
  /** The questions that need the user. */
  readonly questions: readonly Question[];
}

export const READS_AT_ONCE = 4;

export async function readSummary(
  api: Pick<Api, 'get' | 'schema'>,
  row: ConflictRow,
): Promise<ConflictSummary | 'unavailable'> {
  const read = await withColumns(api, row, api.get({ bucket: row.bucket, key: row.key })).catch(() => null);
  if (read === null) return 'unavailable';
  const model = mergeModel(read, read.specs, read.periods);
  return {
    row,
    read,
    model,
    authors: model.columns.flatMap(({ authors }) => authors),
    questions: questionsOf(model).filter(({ isAutomatic }) => !isAutomatic),
  };
}

export function isAutoMergeable(summary: ConflictSummary | 'unavailable' | undefined): boolean {
  return typeof summary === 'object' && summary.questions.length === 0 && summary.read.siblings.length > 1;
}
