/** Finds the files among a key's siblings and retained versions, and the devices that could know of more. */
import type { KeyName } from '../../contract/index.ts';
import { mayHoldWrites } from '../../base/engine/access.ts';
import { executeWithRetry, expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { expect } from '../../base/engine/outcomes.ts';
import { type Manifest, manifestsIn } from '../../base/formats/manifest.ts';
import type { Parts, Reach } from './parts.ts';
import { HOUR_MS } from '../../shared/time-of-day.ts';

export interface SweeperInit {
  readonly engine: Engine;
  readonly parts: Parts;
  readonly self: string;
  /** Whether some writer is not known to write its notes at home. */
  readonly hasOlderWriter: () => boolean;
  /** The time by which notes age. It is unaffected by a clock that temporarily runs a month ahead. */
  readonly earliestMs: () => number;
}

export interface KeyVersions {
  /** The siblings, and then the earlier versions, newest first. */
  readonly manifests: readonly Manifest[];
  /** The replicas that did not report their history. */
  readonly silent: readonly string[];
  /** False if a replica has more versions than it could send. */
  readonly isWhole: boolean;
}

/** How long an interrupted upload can be resumed. */
export const RESUMABLE_MS = 30 * 24 * HOUR_MS;
/** With more offline devices, nothing is collected, because a note must list them all. */
export const UNHEARD_MAX = 1_000;
/** Members with these statuses no longer write. Joining and leaving members may have used a file while offline. */
const GONE: ReadonlySet<string> = new Set(['left', 'removed']);

/**
 * Reads the siblings before the history, so that a version that is replaced in between is not missed.
 * @param how `sloppy: false` requires the quorum from the key's owners.
 * @throws ApiError `QUORUM_UNREACHABLE`.
 */
export async function versionsUnder(
  engine: Pick<Engine, 'execute' | 'clock'>,
  { bucket, key }: KeyName,
  r: 'one' | 'quorum',
  { isPrompt = false, ...how }: Reach & { readonly sloppy?: false } = {},
): Promise<KeyVersions> {
  const policy = isPrompt ? 'prompt' : 'available';
  const get = { kind: 'get', bucket, key, r, policy, ...how } as const;
  const { siblings } = await expectWithRetry(engine, get, 'read');
  const history = { kind: 'history', bucket, key, withOlder: true, policy, ...(r === 'one' && { r }) } as const;
  const past = await executeWithRetry(engine, history);
  // The reachable owners have no trace of the key, not even a tombstone.
  if (past.kind === 'unreachable' && past.silent !== undefined && past.silent.length > 0)
    return { manifests: manifestsIn(siblings), silent: past.silent, isWhole: true };
  const { versions, silent, isWhole } = expect(past, 'history');
  return { manifests: manifestsIn([...siblings, ...versions]), silent, isWhole };
}

/** Returns the members that are offline and may still write. */
export function offlineMembers({ engine, self }: SweeperInit): Set<string> {
  return new Set(
    engine
      .members()
      .filter(({ record, liveness }) => !GONE.has(record.status) && liveness !== 'alive' && record.member !== self)
      .filter(mayHoldWrites)
      .map(({ record }) => record.member),
  );
}

/**
 * Returns the members that a collection still waits for. A member that has left unseen may have handed its writes to
 * only a few others (TR-34), so every absent member takes its place.
 */
export function stillUnheard(
  { engine }: SweeperInit,
  noted: readonly string[],
  absent: ReadonlySet<string>,
): { readonly unheard: readonly string[]; readonly isChanged: boolean } {
  const hasLeft = engine.members().some(({ record }) => record.said === 'left' && noted.includes(record.member));
  const unheard = hasLeft ? [...absent] : noted.filter((member) => absent.has(member));
  return { unheard, isChanged: hasLeft || unheard.length < noted.length };
}
