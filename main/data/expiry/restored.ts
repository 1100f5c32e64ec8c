/** Keeps the records that are brought back after their time, and lets an undo find those that expired after its job. */
import { type Command, EMPTY_CONTEXT, isExpiry, type Outcome, type ReadSibling, union } from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { allExpiredBy, keptMarks } from '../../base/formats/expiries.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { type Content, isIn, isLive } from '../../base/formats/versions.ts';
import { timeIn } from './field-time.ts';
import { mayHaveRules, readRule } from './rules.ts';

/** Marks each undelete and restore of a record whose time has passed. Other writes pass unchanged. */
export function markKeptTimes(command: Command, next: Engine): Promise<Outcome> {
  const isRestore = command.kind === 'put' && writeKind(command) === 'revive';
  return isRestore && mayHaveRules(next) ? markIfPassed(next, command) : next.execute(command);
}

async function markIfPassed(engine: Engine, put: Extract<Command, { readonly kind: 'put' }>): Promise<Outcome> {
  const ms = await timeUnderRule(engine, put.bucket, put);
  const hasPassed = ms !== undefined && ms <= engine.clock.wallMs();
  return engine.execute(hasPassed ? { ...put, past: union(put.past ?? EMPTY_CONTEXT, keptMarks(ms)) } : put);
}

/** The time in the field that the bucket's rule names, if there is one. */
export async function timeUnderRule(engine: Engine, bucket: string, content: Content): Promise<number | undefined> {
  const rule = await unlessRefused(readRule(engine, bucket));
  return rule && 'field' in rule ? timeIn(content, rule) : undefined;
}

/** The key's last values, newest first, if `siblings` show that only a rule has deleted it. */
export async function expiredVersions(
  keys: Keys,
  name: KeyName,
  siblings: readonly ReadSibling[],
): Promise<readonly ReadSibling[]> {
  if (siblings.length === 0 || !siblings.every(isExpiry)) return [];
  const { versions } = await keys.history(name);
  const last = versions.find(isLive);
  if (last === undefined) return [];
  const expiry = siblings.find(({ past }) => isIn(past, last));
  return [...new Set([last, ...(expiry === undefined ? [] : allExpiredBy(expiry, versions))])];
}
