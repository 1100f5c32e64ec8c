/** Computes the outcome of the user's choices: either a plan to save or the open decisions, and always a preview. */
import type { Encoding } from '../../../../main/contract/index.ts';
import { cellOf, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
import type { Json } from '../../../../main/shared/merge/json-value.ts';
import { buildMergedText } from '../../../../main/shared/merge/merge-model.ts';
import { isItemDecision, typedItem } from '../checklists/items.ts';
import { encodeFile } from './file-encoding.ts';
import type { MergeModel } from './merge-model.ts';
import { chosenCell, needsReview, type Choices } from './resolution.ts';
import type { Column } from './siblings.ts';

export interface Value {
  readonly value: string;
  readonly encoding: Encoding;
  readonly contentType: string;
}

export type Plan =
  /** With `hasAllChanges`, no author is notified of a dropped change. A member cannot tell that from a file's bytes. */
  | ({ readonly do: 'put'; readonly hasAllChanges?: boolean } & Value)
  | { readonly do: 'delete' }
  /** The first column keeps the key; the others are written to new keys. */
  | { readonly do: 'split'; readonly columns: readonly Column[] };

export type Outcome =
  | { readonly ready: true; readonly plan: Plan; readonly preview: string }
  /** `open` has the ids of decisions whose choice is missing, invalid or marked for review, in document order. */
  | { readonly ready: false; readonly open: readonly string[]; readonly preview: string };

/** Marks an open decision in a preview. The view replaces it with a translated label. */
export const UNDECIDED = '⟨to be chosen⟩'; // eslint-disable-line ringleaf/no-bare-text -- a sentinel

export function computeMergeOutcome(model: MergeModel, choices: Choices): Outcome {
  const chosen = (decision: Decision): Cell | undefined => chosenCell(model, decision, choices);
  if (model.existence !== undefined && chosen(model.existence)?.is === 'deleted') {
    return { ready: true, plan: { do: 'delete' }, preview: '' };
  }
  const split = splitOf(model, choices);
  if (split !== undefined) return split;
  const open = model.decisions
    .filter((decision) => chosen(decision) === undefined || needsReview(choices[decision.id]))
    .map(({ id }) => id);
  const value = valueOf(model, (decision) => chosen(decision) ?? cellOf(markFor(decision)));
  if (open.length > 0) return { ready: false, open, preview: value?.value ?? '' };
  if (value === undefined) return { ready: true, plan: { do: 'delete' }, preview: '' };
  const stored = model.fileEncoding === undefined ? value : encodeFile(value, model.fileEncoding);
  return { ready: true, plan: { do: 'put', ...stored }, preview: value.value };
}

function splitOf(model: MergeModel, choices: Choices): Outcome | undefined {
  const { body, existence } = model;
  if (body.kind !== 'binary' || body.decision === undefined) return undefined;
  if (choices[body.decision.id]?.take !== 'all') return undefined;
  const columns = model.columns.filter((column) => !column.deleted);
  const open = existence !== undefined && chosenCell(model, existence, choices) === undefined ? [existence.id] : [];
  if (open.length > 0) return { ready: false, open, preview: '' };
  return { ready: true, plan: { do: 'split', columns }, preview: '' };
}

/** Returns `undefined` if the result is a deletion. */
function valueOf(model: MergeModel, cellFor: (decision: Decision) => Cell): Value | undefined {
  const living = model.columns.filter((column) => !column.deleted);
  const [first] = living;
  if (first === undefined) return undefined;
  const type = model.contentType === undefined ? undefined : cellFor(model.contentType);
  const contentType = type?.is === 'value' && typeof type.value === 'string' ? type.value : first.contentType;
  const { body } = model;
  if (body.kind === 'binary') {
    const bytes = bytesOf(body.decision, first, cellFor);
    const chosen = [...living, ...(model.base === undefined ? [] : [model.base])].find(
      ({ value, encoding }) => value === bytes.value && encoding === bytes.encoding,
    );
    return { ...bytes, contentType: body.decision === undefined ? contentType : (chosen?.contentType ?? contentType) };
  }
  const text = model.table?.write(cellFor) ?? buildMergedText({ ...model, body }, cellFor);
  if (text === undefined) return undefined;
  return { value: text, encoding: 'utf8', contentType };
}

function bytesOf(
  decision: Decision | undefined,
  first: Column,
  cellFor: (decision: Decision) => Cell,
): Omit<Value, 'contentType'> {
  const cell = decision === undefined ? undefined : cellFor(decision);
  const tagged = cell?.is === 'value' && typeof cell.value === 'string' ? cell.value : '';
  const at = tagged.indexOf(' ');
  if (at < 0 || tagged === UNDECIDED) return { value: first.value, encoding: first.encoding };
  return { value: tagged.slice(at + 1), encoding: tagged.slice(0, at) === 'base64' ? 'base64' : 'utf8' };
}

function markFor(decision: Decision): Json {
  if (isItemDecision(decision)) return typedItem(decision, { text: `${decision.label} ${UNDECIDED}`, done: false });
  return decision.kind === 'text' ? `${UNDECIDED}\n` : UNDECIDED;
}
