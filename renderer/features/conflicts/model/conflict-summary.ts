/**
 * The summary of a conflict for the list: its authors, its open decisions, and whether it can be merged automatically.
 */
import type { ConflictRow, ReadResult } from '../../../../main/contract/index.ts';
import { writersShort, writersText } from '../../../client/writer.ts';
import { isFullyAutomatic } from '../../../../main/shared/merge/merge-model.ts';
import { mergeModel, type MergeModel } from './merge-model.ts';
import { outcomeOf, type Plan } from './outcome.ts';
import type { Cell, Decision } from '../../../../main/shared/merge/decision.ts';
import { variantsOf } from './variants.ts';
import { t } from '../messages.ts';

export interface ConflictSummary {
  readonly row: ConflictRow;
  readonly read: ReadResult;
  readonly model: MergeModel;
  /** Short author names. `authorsFull` includes their devices. */
  readonly authors: string;
  readonly authorsFull: string;
  /** Time of the newest write, ISO 8601. */
  readonly newestAt: string;
  /** The number of decisions that need the user. */
  readonly questions: number;
  /** A short description of each of those decisions. */
  readonly questionTexts: readonly string[];
  /** The number of decisions with an automatic result. */
  readonly settled: number;
  /** The write that merges the key; `null` if the user has to decide. */
  readonly plan: Plan | null;
}

export function summarizeConflict(row: ConflictRow, read: ReadResult): ConflictSummary {
  const model = mergeModel(read);
  const outcome = outcomeOf(model, {});
  const authors = model.columns.flatMap((column) => column.authors);
  return {
    row,
    read,
    model,
    authors: writersShort(authors),
    authorsFull: writersText(authors),
    newestAt:
      authors
        .map((author) => author.at)
        .sort()
        .at(-1) ?? row.writtenAt,
    questions: outcome.ready ? 0 : outcome.open.length,
    questionTexts: outcome.ready ? [] : model.decisions.filter(({ id }) => outcome.open.includes(id)).map(questionText),
    settled: model.decisions.filter(({ verdict }) => verdict.state === 'auto').length,
    plan: outcome.ready && isFullyAutomatic(model) ? outcome.plan : null,
  };
}

/** An id that changes when the key is written. */
export function rowId({ bucket, key, siblings, writtenAt }: ConflictRow): string {
  return JSON.stringify([bucket, key, siblings, writtenAt]);
}

/** Values are shortened, so that a long one cannot hide the others. */
const CHARS_MAX = 60;

function questionText(decision: Decision): string {
  const { kind, label } = decision;
  if (kind === 'existence') return t('askExistence');
  if (kind === 'whole') return t('askFile');
  const changed = variantsOf(decision).filter(({ unchanged }) => !unchanged);
  const options = changed.map(({ cell }) => optionText(cell, kind === 'text'));
  return `${label}: ${options.join(` ${t('or')} `)}`;
}

function optionText(cell: Cell, isQuoted: boolean): string {
  if (cell.is !== 'value') return t('leftOut');
  const line = (typeof cell.value === 'string' ? cell.value : JSON.stringify(cell.value)).trim().replace(/\s+/g, ' ');
  if (line === '') return t('empty');
  const text = line.length > CHARS_MAX ? `${line.slice(0, CHARS_MAX)}…` : line;
  return isQuoted ? t('quoted', { text }) : text;
}
