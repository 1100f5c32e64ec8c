/**
 * The rules of expiry, in the bucket `.ringleaf-expiry`, whose keys are bucket names. The register `rule` is `null`
 * once the rule has been removed. The register `dateField` names its field if that was a date column when the rule
 * was set. The register `siblings` repeats the rule if that also deletes keys with siblings, and `units` does if it also
 * reads times in units below a second. They stand apart because 0.10 ignored a rule with a further property.
 */
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { parseOrNull } from '../../base/formats/parse.ts';
import { integer, text } from '../../base/formats/schemas.ts';
import { t } from '../../shared/messages/errors.ts';
import { type Access, type Change, RegisterBucket } from '../../base/engine/register-bucket.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { type Path, pathKey } from '../../base/formats/registers.ts';
import { EXPIRY_BUCKET } from '../../base/formats/internal-buckets.ts';

export const RULES = new RegisterBucket(EXPIRY_BUCKET);

const FIELD_CHARS_MAX = 256;
const AFTER_S_MIN = 1;
/** A hundred years. */
const AFTER_S_MAX = 100 * 365 * 86_400;
const PATH = ['rule'];
const DATE_PATH = ['dateField'];
const SIBLINGS_PATH = ['siblings'];
const UNITS_PATH = ['units'];

export const field = v.pipe(text(FIELD_CHARS_MAX), v.nonEmpty('the name of a field'));
export const afterS = v.pipe(
  v.number('a number of seconds, such as 86400 for a day'),
  integer(AFTER_S_MIN, AFTER_S_MAX),
);
/** Strict, so that a rule that a later release has narrowed deletes nothing here. `team` is the team that set it. */
const stored = v.union([v.strictObject({ field, team: v.string() }), v.strictObject({ afterS, team: v.string() })]);

export type Rule = v.InferOutput<typeof stored> & {
  readonly isDate?: true;
  readonly siblings?: true;
  /** Release 0.10 or an earlier one set the rule, so a time in milliseconds never expires. */
  readonly secondsOnly?: true;
};
export type FieldRule = Extract<Rule, { readonly field: string }>;

/** A team that has never had a rule has not set up the bucket. */
export function mayHaveRules(engine: Pick<Engine, 'bucketSettings'>): boolean {
  return isSetUp(engine, EXPIRY_BUCKET);
}

export async function readRule(engine: KeyEngine, bucket: string, access: Access = {}): Promise<Rule | null> {
  const { registers, hasLaterFormat } = await RULES.read(engine, bucket, access);
  const own = registers.get(pathKey(PATH));
  const rule = hasLaterFormat ? null : parseOrNull(stored, own?.value);
  if (rule === null) return null;
  // The registers of an earlier rule can outlast it. Rules that were set apart can have the same stamp.
  const hasOption = (path: Path, value: unknown): boolean => {
    const option = registers.get(pathKey(path));
    return option?.stamp === own?.stamp && isDeepStrictEqual(option?.value, value);
  };
  const isDate = 'field' in rule && hasOption(DATE_PATH, rule.field);
  const siblings = hasOption(SIBLINGS_PATH, rule);
  const secondsOnly = 'field' in rule && !hasOption(UNITS_PATH, rule);
  return { ...rule, ...(isDate && { isDate }), ...(siblings && { siblings }), ...(secondsOnly && { secondsOnly }) };
}

/** @throws ApiError `NEEDS_UPDATE` for a later release's format. */
export async function writeRule(engine: KeyEngine, bucket: string, rule: Rule | null): Promise<void> {
  const dateField = rule?.isDate === true && 'field' in rule ? rule.field : null;
  const value = rule && { ...('field' in rule ? { field: rule.field } : { afterS: rule.afterS }), team: rule.team };
  const change: Change = (registers, stampAfter) => {
    const stamp = stampAfter(registers.get(pathKey(PATH))?.stamp);
    const changed = new Map(registers)
      .set(pathKey(PATH), { path: PATH, stamp, value })
      .set(pathKey(DATE_PATH), { path: DATE_PATH, stamp, value: dateField });
    if (rule?.siblings === true) changed.set(pathKey(SIBLINGS_PATH), { path: SIBLINGS_PATH, stamp, value });
    if (rule !== null && 'field' in rule && rule.secondsOnly !== true)
      changed.set(pathKey(UNITS_PATH), { path: UNITS_PATH, stamp, value });
    return changed;
  };
  await RULES.update(engine, bucket, change, { withQuorum: true });
}

/** Call this before a bucket becomes last-writer-wins. @throws ApiError `BAD_REQUEST`. */
export async function requireNoRule(engine: Engine, bucket: string): Promise<void> {
  if (mayHaveRules(engine) && (await readRule(engine, bucket, { withQuorum: true })) !== null)
    throw new ApiError('BAD_REQUEST', t.phrase('lwwWithExpiry'));
}
