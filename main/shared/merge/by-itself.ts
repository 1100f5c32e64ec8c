/**
 * What is merged without asking anybody: versions that come from one common version and do not
 * overlap. Never an edit against a deletion, two edits of one line or field, a value that is not
 * text, or a result that breaks the law of merge-law.ts.
 *
 * The result depends on the versions alone, not on who merges or in which order they came: members
 * that merge at the same time make the same bytes.
 */
import { ABSENT, type Cell, type Decision } from './decision.ts';
import { modelOf, textOf, type MergeModel } from './merge-model.ts';
import { alike, columnOf, kindOf, speltIn, type Version } from './versions.ts';

/** Lines of which each stands for itself; in other texts, neighbours may belong together. */
const PROSE = /^text\/(plain|markdown)\b/i;

export function isProse(contentType: string): boolean {
  return PROSE.test(contentType);
}

export interface Merged {
  readonly value: string;
  readonly contentType: string;
}

/** `undefined`: there is nothing to merge, or people have to decide. */
export function mergedByItself(versions: readonly Version[], base: Version | undefined): Merged | undefined {
  if (versions.length < 2 || base === undefined || [base, ...versions].some(({ deleted }) => deleted)) return undefined;
  const kind = kindOf([base, ...versions]);
  const columns = alike(versions, kind).map((group) => columnOf(speltIn(group, base), kind));
  const model = modelOf({ kind, columns, base: columnOf(base, kind) });
  const contentType = typeIn(model);
  const isNote = kind === 'text' && [base, ...versions].every((version) => isProse(version.contentType));
  const text = textIn(model, isNote);
  return text === undefined || contentType === undefined ? undefined : { value: text, contentType };
}

function textIn(model: MergeModel, isNote: boolean): string | undefined {
  const { body, decisions } = model;
  const taken = ({ verdict }: Decision): Cell | undefined => {
    if (verdict.state === 'auto') return verdict.take;
    return isNote && verdict.why === 'changed-differently' ? verdict.joined : undefined;
  };
  if (body.kind === 'binary' || decisions.some((decision) => taken(decision) === undefined)) return undefined;
  return textOf({ ...model, body }, (decision) => taken(decision) ?? ABSENT);
}

/** `undefined`: several chose another one each. */
function typeIn({ contentType, columns: [first] }: MergeModel): string | undefined {
  if (contentType === undefined) return first?.contentType;
  const { verdict } = contentType;
  return verdict.state === 'auto' && verdict.take.is === 'value' && typeof verdict.take.value === 'string'
    ? verdict.take.value
    : undefined;
}
