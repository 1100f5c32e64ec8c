/**
 * Reads many keys of a bucket from the local store, at a fraction of the cost of a `get` for each. It returns only
 * what such a `get` would return without asking a peer: the single value of a key that is on every device, or that this
 * device alone owns.
 */
import type { Fencing } from '../fencing/fencing.ts';
import type { Command, Outcome, ScannedValue } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { tokenOf, visibleSiblings } from '../replica/object-summary.ts';
import type { KeyRef } from '../types.ts';
import type { OwnCopies } from './own-copy.ts';

export function scan(
  { kernel, team, fencing }: { readonly kernel: Kernel; readonly team: TeamState; readonly fencing: Fencing },
  { replicaServer, owesKey }: OwnCopies,
  { bucket, keys }: Extract<Command, { readonly kind: 'scan' }>,
  respond: (outcome: Outcome) => void,
): void {
  const isEverywhere = team.buckets.settings(bucket).n === 'all';
  const ownsAlone = (ref: KeyRef): boolean => {
    const { primaries } = team.preferenceList(ref);
    return primaries.length === 1 && primaries[0] === team.self && !fencing.isQuarantined && !owesKey(ref);
  };
  const values = keys.map((): ScannedValue | undefined => undefined);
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
  for (const [at, key] of keys.entries()) {
    const ref = team.keyRef(bucket, key);
    if (!isEverywhere && !ownsAlone(ref)) continue;
    pending += 1;
    replicaServer.readHere(ref, (held) => {
      if (pending < 0) return;
      const object = typeof held === 'object' ? visibleSiblings(team, ref, held.object) : undefined;
      const only = object?.siblings.length === 1 ? object.siblings[0] : undefined;
      if (object !== undefined && only?.value !== undefined)
        values[at] = { value: only.value, contentType: only.contentType, token: () => tokenOf(team, ref, object) };
      onRead();
    });
  }
  onRead();
}
