/** Views of a stored object: its visible siblings, its token and its index row. */
import { MalformedError } from '../bytes/byte-reader.ts';
import { contextToken } from '../causality/context-token.ts';
import { isExpiry } from '../causality/sibling.ts';
import { withoutUnmergedExpiries } from '../product/expiry.ts';
import { hasLiveValue, latestOnly, shownValues } from '../causality/key-object.ts';
import { asLastChanged } from '../product/last-change.ts';
import { decodeObject } from '../causality/object-codec.ts';
import { distinctWrites, writesForToken } from '../causality/replaced-writes.ts';
import type { KeyObject, StoredSibling } from '../causality/sibling.ts';
import { latestStamp } from '../causality/stamp.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { KeySummary } from '../ports.ts';
import type { KeyRef } from '../types.ts';

/** Returns `undefined` for undecodable bytes. They count as damage even if their checksum is valid. */
export function decodeStored(bytes: Uint8Array): KeyObject | undefined {
  try {
    return decodeObject(bytes);
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}

/**
 * The siblings that a read returns: all of them, or only the latest in a last-writer-wins bucket. This is decided at
 * read time, so a changed setting applies immediately, without rewriting data.
 */
export function visibleSiblings(team: TeamState, { bucket }: Pick<KeyRef, 'bucket'>, object: KeyObject): KeyObject {
  return team.isLatestOnly(bucket) ? latestOnly(object) : object;
}

/** Whether a read returns a value. In a last-writer-wins bucket, a later tombstone hides a stored value. */
export function showsValue(team: TeamState, ref: Pick<KeyRef, 'bucket'>, object: KeyObject): boolean {
  return hasLiveValue(visibleSiblings(team, ref, object));
}

/** The context token for a read of the object, with its newest writes and latest stamp. */
export function tokenOf(team: TeamState, ref: KeyRef, object: KeyObject): string {
  const { context, siblings } = object.siblings.some(isExpiry)
    ? withoutUnmergedExpiries(object, distinctWrites(object.siblings))
    : object;
  return contextToken(ref, context, team.seal, { stamp: latestStamp(siblings), writes: writesForToken(ref, siblings) });
}

/** Builds the index row. `siblings` counts what a user would see, so several tombstones alone are not a conflict. */
export function summarize(object: KeyObject, hash: Uint8Array): KeySummary {
  const [first, ...others] = object.siblings;
  if (others.length === 0)
    return rowOf(first && asLastChanged(first), {
      live: Number(first?.value !== undefined),
      siblings: object.siblings.length,
      hash,
    });
  const writes = distinctWrites(object.siblings);
  const live = shownValues(object);
  return rowOf(newestWrite(writes.map(asLastChanged)), {
    live: live.length,
    siblings: live.length === 0 ? Math.min(1, writes.length) : writes.length,
    hash,
  });
}

/** The newest value, or else the newest deletion. */
export function newestWrite(writes: readonly StoredSibling[]): StoredSibling | undefined {
  const live = writes.filter(({ value }) => value !== undefined);
  return (live.length > 0 ? live : writes).reduce<StoredSibling | undefined>(
    (best, next) => (best === undefined || next.writtenAt > best.writtenAt ? next : best),
    undefined,
  );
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
