/**
 * Merges versions automatically if they have a common base and their edits do not overlap. It never merges an edit with
 * a deletion, two edits of the same line or field, or binary values, and rejects results that break the rules of
 * merge-law.ts or format-law.ts.
 *
 * The result depends only on the key and its versions, not on their arrival order or on the merging member. Members
 * that merge concurrently therefore write the same bytes.
 */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { withCurrentNames } from '../columns/renamed-record.ts';
import { isCsv } from '../csv/separator.ts';
import { bodyFieldOf } from './body-field.ts';
import { multiValueColumns } from './cell-values.ts';
import { ABSENT, type Cell, type Decision } from './decision.ts';
import { modelOf, buildMergedText, UNDECLARED, type MergeModel } from './merge-model.ts';
import type { Period } from './periods.ts';
import { areRivalStocktakings, groupAgreeing } from './stocktakings.ts';
import { columnOf, isProse, mergeKindOf, representativeOf, type Version } from './versions.ts';

export { isProse };

export interface Merged {
  readonly value: string;
  readonly contentType: string;
}

/**
 * Returns `undefined` if there is nothing to merge or a user has to decide.
 * @param specs The declared columns of a record's folder.
 */
export function autoMerge(
  versions: readonly Version[],
  base: Version | undefined,
  specs: readonly ColumnSpec[] = [],
  periods: readonly Period[] = [],
  key?: string,
): Merged | undefined {
  if (versions.length < 2 || base === undefined || [base, ...versions].some(({ deleted }) => deleted)) return undefined;
  // The merge law would count equal texts as one version.
  const files = versions.filter(({ contentType }) => isCsv(contentType));
  if ([...Map.groupBy(files, ({ value }) => value).values()].some((equal) => areRivalStocktakings(equal, base)))
    return undefined;
  const model = automaticModelOf(versions, base, specs, periods, key);
  const contentType = typeIn(model);
  const isNote = model.kind === 'text' && [base, ...versions].every((version) => isProse(version.contentType));
  const text = textIn(model, isNote);
  return text === undefined || contentType === undefined ? undefined : { value: text, contentType };
}

/** Merges two values, and answers each question with `preferred`. Returns `undefined` for binary values. */
export function mergePreferring(
  preferred: Version,
  other: Version,
  base: Version,
  specs: readonly ColumnSpec[],
): string | undefined {
  // Columns are in the order of their dots.
  const versions = [preferred, other].map((version, at) => ({ ...version, dot: `:${at}` }));
  const model = automaticModelOf(versions, base, specs, []);
  const { body } = model;
  const taken = takenAutomatically(model, isProse(preferred.contentType));
  if (body.kind === 'binary') return undefined;
  return buildMergedText({ ...model, body }, (decision) => taken(decision) ?? decision.cells[0] ?? ABSENT);
}

export function automaticModelOf(
  versions: readonly Version[],
  base: Version,
  specs: readonly ColumnSpec[],
  periods: readonly Period[],
  key?: string,
): MergeModel {
  const kind = mergeKindOf([base, ...versions]);
  const current = (version: Version): Version => (kind === 'json' ? withCurrentNames(version, specs) : version);
  const before = current(base);
  const columns = groupAgreeing(versions.map(current), kind, before, specs).map((group) =>
    columnOf(representativeOf(group, before), kind),
  );
  return modelOf(
    { kind, key, columns, base: columnOf(before, kind) },
    { ...UNDECLARED, body: bodyFieldOf(specs), multiValue: multiValueColumns(specs), periods },
  );
}

/** The result of each decision; `undefined` if a user has to decide. */
export function takenAutomatically({ body }: MergeModel, isNote: boolean): (decision: Decision) => Cell | undefined {
  return ({ verdict, kind }) => {
    if (verdict.state === 'auto') return verdict.take;
    const isRecordBody = body.kind === 'json' && kind === 'text';
    return (isNote || isRecordBody) && verdict.why === 'changed-differently' ? verdict.joined : undefined;
  };
}

function textIn(model: MergeModel, isNote: boolean): string | undefined {
  const { body, decisions } = model;
  const taken = takenAutomatically(model, isNote);
  if (body.kind === 'binary' || decisions.some((decision) => taken(decision) === undefined)) return undefined;
  return buildMergedText({ ...model, body }, (decision) => taken(decision) ?? ABSENT);
}

/** The merged content type; `undefined` if versions changed it differently. */
function typeIn({ contentType, columns: [first] }: MergeModel): string | undefined {
  if (contentType === undefined) return first?.contentType;
  const { verdict } = contentType;
  return verdict.state === 'auto' && verdict.take.is === 'value' && typeof verdict.take.value === 'string'
    ? verdict.take.value
    : undefined;
}
