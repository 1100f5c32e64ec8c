/** Everything that readers need of a stored object: its siblings, its token, and its row in a listing. */
import { MalformedError } from '../bytes/byte-reader.ts';
import { contextToken } from '../causality/context-token.ts';
import { isLive, latestOnly, liveSiblings } from '../causality/key-object.ts';
import { decodeObject } from '../causality/object-codec.ts';
import { distinctWrites, replacedBy } from '../causality/replaced-writes.ts';
import type { KeyObject, StoredSibling } from '../causality/sibling.ts';
import { latestStamp } from '../causality/stamp.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { KeySummary } from '../ports.ts';
import type { KeyRef } from '../types.ts';

/** Bytes of this device's own disk that are no object are damage, whatever their checksum says. */
export function decodeStored(bytes: Uint8Array): KeyObject | undefined {
  try {
    return decodeObject(bytes);
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}

/**
 * What a key shows, of what is kept of it: all siblings, or in a last-writer-wins bucket the latest. It is
 * found anew at each reading, so a bucket whose setting changed shows at once what the new one says, and
 * nothing has to be written for it.
 */
export function visibleSiblings(team: TeamState, { bucket }: Pick<KeyRef, 'bucket'>, object: KeyObject): KeyObject {
  return team.isLatestOnly(bucket) ? latestOnly(object) : object;
}

/** A value may stand behind a deletion where only the latest write is shown: then the key is as good as missing. */
export function showsValue(team: TeamState, ref: Pick<KeyRef, 'bucket'>, object: KeyObject): boolean {
  return isLive(visibleSiblings(team, ref, object));
}

/** The token of a reading of `object`: what it covers, the newest writes of that, and the latest stamp. */
export function tokenOf(team: TeamState, ref: KeyRef, { context, siblings }: KeyObject): string {
  return contextToken(ref, context, team.seal, { stamp: latestStamp(siblings), writes: replacedBy(siblings) });
}

/** Several deletions and nothing else are no conflict: `siblings` counts what a person would see. */
export function summarize(object: KeyObject, hash: Uint8Array): KeySummary {
  const [first, ...others] = object.siblings;
  if (others.length === 0)
    return rowOf(first, { live: Number(first?.value !== undefined), siblings: object.siblings.length, hash });
  const writes = distinctWrites(object.siblings);
  const live = liveSiblings({ ...object, siblings: writes });
  const newest = (live.length > 0 ? live : writes).reduce<(typeof writes)[number] | undefined>(
    (best, next) => (best === undefined || next.writtenAt > best.writtenAt ? next : best),
    undefined,
  );
  return rowOf(newest, {
    live: live.length,
    siblings: live.length === 0 ? Math.min(1, writes.length) : writes.length,
    hash,
  });
}

function rowOf(
  newest: StoredSibling | undefined,
  { live, siblings, hash }: Pick<KeySummary, 'live' | 'siblings' | 'hash'>,
): KeySummary {
  return {
    live,
    siblings,
    contentType: newest?.contentType ?? '',
    size: newest?.value?.length ?? 0,
    writtenBy: newest?.writtenBy ?? '',
    writtenAt: newest?.writtenAt ?? 0,
    hash,
  };
}
