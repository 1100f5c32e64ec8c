/**
 * Decides when a put leaves a hint (Dynamo, 2007, section 4.6). A hint is a copy of the object that waits for an owner
 * that lacks the write. `handoff/hinted-handoff.ts` delivers it.
 *
 * As in the paper, a fallback stores a hint with its copy, for the owner that the message names in `standsFor`. A
 * sloppy put uses a fallback if an owner is offline (`quorum/targets.ts`), fails or is late (`quorum/hedging.ts`).
 *
 * A small team has no fallbacks, and a strict put uses none. The coordinator therefore stores the remaining hints
 * itself, even if the put misses its quorum:
 *
 *     for an owner that                      when                                    method
 *     is offline, and has no fallback        in the write's own commit               claimOfflineOwners
 *     has not acknowledged, nor has its      replication ends, or `w=any` is         hintMissedOwners
 *       fallback                               acknowledged without another owner
 *     is pending, and has received a         after the hedge delay                   hintPendingOwner
 *       strict put but not committed it
 *
 * A pending owner gains the key once a join or leave completes (`pending-replicas.ts`). The coordinator stores hints
 * for at most three current owners, and for none of them if the key is a file part that it owns. Anti-entropy reaches
 * the others.
 */
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { ownersToHint } from '../quorum/hinted-owners.ts';
import { isPrimary, type Target } from '../quorum/targets.ts';
import type { Replica } from '../replica/replica.ts';
import type { MemberId } from '../types.ts';
import { isOwnedPart } from './part-writes.ts';
import type { Put } from './put.ts';

export class PutHints {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #replica: Replica;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, replica: Replica) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#replica = replica;
  }

  /** Returns the owners whose hints the caller must commit with the write, and records them as hinted. */
  claimOfflineOwners(put: Put): readonly MemberId[] {
    const { primaries } = this.#team.preferenceList(put.request.ref);
    const offline = primaries.filter((member) => this.#team.liveness(member) !== 'alive');
    if (offline.length === 0) return offline;
    const owners = this.#needingHints(put, offline, put.tally.outstanding());
    for (const owner of owners) put.hinted.add(owner);
    return owners;
  }

  /** Stores hints for the current and pending owners that have not acknowledged, if the local commit has succeeded. */
  hintMissedOwners(put: Put): void {
    const { request, tally, changed, readEpoch, pendingOwners, hinted } = put;
    if (changed === undefined || !tally.hasAnswered(this.#team.self)) return;
    // An object that predates the last tombstone collection may contain a deleted value.
    if (this.#fencing.epoch.isBefore(readEpoch)) return;
    const unanswered = tally.unanswered();
    if (unanswered.length === 0 && pendingOwners.size === 0) return;
    const lacksHint = (member: MemberId): boolean => !hinted.has(member);
    const missed = unanswered.filter(isPrimary).map(({ member }) => member);
    const current = this.#needingHints(put, missed.filter(lacksHint), tally.answered());
    const targets = [...new Set([...current, ...pendingOwners])].filter(lacksHint);
    if (targets.length === 0) return;
    for (const target of targets) hinted.add(target);
    // `readdress` takes the key's lock, since a later write may have stored newer hints.
    this.#replica.readdress(request.ref, changed.bytes, { readEpoch, targets }, ({ ok }) => {
      if (!ok) for (const target of targets) hinted.delete(target);
    });
  }

  /** Calls `onStored` only if the hint reaches the disk. */
  hintPendingOwner({ request, changed, readEpoch, hinted }: Put, owner: MemberId, onStored: () => void): void {
    if (changed === undefined) return;
    this.#replica.readdress(request.ref, changed.bytes, { readEpoch, targets: [owner] }, ({ ok }) => {
      if (!ok) return;
      hinted.add(owner);
      onStored();
    });
  }

  /** Deletes the put's hint for an owner that has stored the object after all. A newer hint stays. */
  dropHint({ request: { ref }, changed, hinted }: Put, target: MemberId): void {
    if (changed === undefined || !hinted.has(target)) return;
    this.#replica.afterWrites(ref, () =>
      this.#kernel.commit([{ kind: 'hint-done', target, ref, object: changed.bytes }], () => undefined),
    );
  }

  /** Selects the `owners` for which no peer among `targets` is a fallback, up to the limit. */
  #needingHints(
    { request, hinted }: Put,
    owners: readonly MemberId[],
    targets: readonly Target[],
  ): readonly MemberId[] {
    if (isOwnedPart(this.#team, request.ref)) return [];
    const lacksFallback = (owner: MemberId): boolean =>
      !targets.some(({ member, standsFor }) => standsFor === owner && member !== this.#team.self);
    return ownersToHint(owners.filter(lacksFallback), hinted.size);
  }
}
