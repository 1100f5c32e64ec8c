/** Tells the fields of a record's conflict that a user has to decide from those that merge automatically. */
import type { DisputedFields } from '../../contract/data/records.ts';
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { withField } from '../fields/record.ts';
import { fieldsOfText } from '../fields/resolved-record.ts';
import { automaticModelOf, takenAutomatically } from './auto-merge.ts';
import { ABSENT } from './decision.ts';
import { decisionsIn } from './json-merge.ts';
import { canonical, parseLossless } from './json-value.ts';
import { buildMergedText } from './merge-model.ts';
import type { Period } from './periods.ts';
import type { Version } from './versions.ts';

/**
 * Returns `undefined` if the conflict is about more than fields.
 * @param versions The last one supplies the disputed values of `merged`.
 */
export function disputedFieldsOf(
  versions: readonly Version[],
  base: Version,
  specs: readonly ColumnSpec[] = [],
  periods: readonly Period[] = [],
): DisputedFields | undefined {
  const model = automaticModelOf(versions, base, specs, periods);
  const { body, contentType } = model;
  const newest = versions.at(-1)?.value;
  if (body.kind !== 'json' || typeof newest !== 'string' || contentType?.verdict.state === 'choose') return undefined;
  if (body.tree.is === 'settled') return { disputed: [], merged: newest };
  if (body.tree.is !== 'object') return undefined;
  const taken = takenAutomatically(model, false);
  const { members } = body.tree;
  const disputed = members
    .filter(([, tree]) => decisionsIn(tree).some((decision) => taken(decision) === undefined))
    .map(([field]) => field);
  const built = buildMergedText({ ...model, body }, (decision) => taken(decision) ?? decision.base ?? ABSENT);
  const [own, values] = [newest, built ?? '{}'].map(
    (text) => new Map(fieldsOfText(text)?.map(({ name, written }) => [name, written])),
  );
  const merged = members
    .filter(([field]) => !disputed.includes(field) && !isSameJson(own?.get(field), values?.get(field)))
    .reduce((text, [field]) => withField(text, field, values?.get(field)), newest);
  return { disputed, merged };
}

/** Whether two JSON texts differ in formatting at most. `undefined` stands for a missing field. */
export function isSameJson(a: string | undefined, b: string | undefined): boolean {
  if (a === b || a === undefined || b === undefined) return a === b;
  const [first, second] = [parseLossless(a), parseLossless(b)];
  return first !== undefined && second !== undefined && canonical(first) === canonical(second);
}
