/**
 * The rules of expiry, in the bucket `.ringleaf-expiry`, whose keys are bucket names. A value has one register, `rule`,
 * which is `null` once the rule has been removed.
 */
import * as v from 'valibot';
import { EXPIRY_BUCKET } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { parseOrNull } from '../../base/formats/parse.ts';
import { integer, text } from '../../base/formats/schemas.ts';
import { t } from '../../shared/messages/errors.ts';
import {
  type Access,
  readRegisters,
  REGISTER_SETTINGS,
  type RegisterEngine,
  setUpRegisters,
  writeRegisters,
} from '../columns/register-keys.ts';
import { encode, pathKey } from '../columns/registers.ts';

const FIELD_CHARS_MAX = 256;
/** A hundred years. */
const AFTER_S_MAX = 100 * 365 * 86_400;
const PATH = ['rule'];

export const field = v.pipe(text(FIELD_CHARS_MAX), v.nonEmpty('the name of a field'));
export const afterS = integer(1, AFTER_S_MAX);
/** Strict, so that a rule that a later release has narrowed deletes nothing here. `team` is the team that set it. */
const stored = v.union([v.strictObject({ field, team: v.string() }), v.strictObject({ afterS, team: v.string() })]);

export type Rule = v.InferOutput<typeof stored>;

/** A team that has never had a rule has not set up the bucket. */
export function mayHaveRules(engine: Pick<Engine, 'bucketSettings'>): boolean {
  return engine.bucketSettings(EXPIRY_BUCKET).n === REGISTER_SETTINGS.n;
}

export async function readRule(engine: RegisterEngine, bucket: string, access: Access = {}): Promise<Rule | null> {
  const { registers, hasLaterFormat } = await readRegisters(engine, { bucket: EXPIRY_BUCKET, key: bucket }, access);
  return hasLaterFormat ? null : parseOrNull(stored, registers.get(pathKey(PATH))?.value);
}

/** The team must have reached the level of expiry. @throws ApiError `NEEDS_UPDATE` for a later release's format. */
export function writeRule(engine: RegisterEngine, bucket: string, rule: Rule | null): Promise<void> {
  const name = { bucket: EXPIRY_BUCKET, key: bucket };
  const access = { withQuorum: true };
  return engine.keyOrder.run(name, async () => {
    await setUpRegisters(engine, EXPIRY_BUCKET);
    const { registers, context, hasLaterFormat } = await readRegisters(engine, name, access);
    if (hasLaterFormat)
      throw new ApiError('NEEDS_UPDATE', 'A later release of Ringleaf wrote this rule. Update this device.');
    const stamp = Math.max(Math.floor(engine.clock.wallMs()), (registers.get(pathKey(PATH))?.stamp ?? 0) + 1);
    const changed = new Map(registers).set(pathKey(PATH), { path: PATH, stamp, value: rule });
    await writeRegisters(engine, { ...name, text: encode(changed), context }, access);
  });
}

/** Call this before a bucket becomes last-writer-wins. @throws ApiError `BAD_REQUEST`. */
export async function requireNoRule(engine: Engine, bucket: string): Promise<void> {
  if (mayHaveRules(engine) && (await readRule(engine, bucket, { withQuorum: true })) !== null)
    throw new ApiError('BAD_REQUEST', t.phrase('lwwWithExpiry'));
}
