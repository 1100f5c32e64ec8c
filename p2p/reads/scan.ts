/**
 * Reads many listed keys from the local store, at a fraction of the cost of a `get` for each. It returns a key's single
 * value if the local copy has the hash that the listing gave. The value is then as recent as the listing.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import { clockHash } from '../causality/object-codec.ts';
import type { Command, Outcome, ScannedValue } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { tokenOf, visibleSiblings } from '../replica/object-summary.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import { uncachedKeyRef } from '../ring/position.ts';

export function coordinateScan(
  { kernel, team }: { readonly kernel: Kernel; readonly team: TeamState },
  replicaServer: ReplicaServer,
  { bucket, entries }: Extract<Command, { readonly kind: 'scan' }>,
  respond: (outcome: Outcome) => void,
): void {
  const values = entries.map((): ScannedValue | undefined => undefined);
  // The loop counts as one read, so that the answer cannot precede its end.
  let pending = 1;
  const answer = (): void => {
    pending = -1;
    kernel.timers.cancel(timer);
    respond({ kind: 'scanned', values });
  };
  const onRead = (): void => {
    pending -= 1;
    if (pending === 0) answer();
  };
  // Peers may be quicker than a stalled disk.
  const timer = kernel.after(kernel.config.hedgeAfterMs, answer);
  entries.forEach(({ key, hash }, at) => {
    const ref = uncachedKeyRef(bucket, key, team.partitions);
    pending += 1;
    replicaServer.readLocal(ref, (held) => {
      if (pending < 0) return;
      const isListed = typeof held === 'object' && bytesEqual(clockHash(ref, held.object), hash);
      const object = isListed ? visibleSiblings(team, ref, held.object) : undefined;
      const only = object?.siblings.length === 1 ? object.siblings[0] : undefined;
      if (object !== undefined && only?.value !== undefined)
        values[at] = { value: only.value, contentType: only.contentType, token: () => tokenOf(team, ref, object) };
      onRead();
    });
  });
  onRead();
}
