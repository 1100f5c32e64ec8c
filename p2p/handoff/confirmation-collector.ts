/**
 * While a leave waits, takes each online successor through the steps of the final check, and saves its confirmations
 * (TR-38). The member accepts writes meanwhile.
 *
 *     partition delivered ──► versions offered ──► same placement ──► saved
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { Task } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Roots } from '../repair/merkle-trees.ts';
import { isInScope, type Scope, toCopiesSetting } from '../ring/scope.ts';
import type { KeyRef, MemberId, PartitionId } from '../types.ts';
import type { Holdings, SavedConfirmations } from './saved-confirmations.ts';
import type { Successors } from './successors.ts';
import { OfferResult, type VersionOffers } from './version-offers.ts';

/** Offers read every history. An owner's next offer therefore waits this many times as long as its last took. */
const BACKOFF_FACTOR = 20;

interface CollectorParts {
  readonly saved: SavedConfirmations;
  readonly successors: Successors;
  readonly versions: VersionOffers;
  /** Starts gossip with the peer. */
  readonly contact: (peer: MemberId) => void;
  /** Whether the leave continues under the placement of the last round. */
  readonly isCurrent: () => boolean;
}

export class ConfirmationCollector {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: CollectorParts;
  readonly #backoffUntilMs = new Map<MemberId, number>();

  constructor(kernel: Kernel, team: TeamState, parts: CollectorParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  connectionChanged(peer: MemberId): void {
    this.#backoffUntilMs.delete(peer);
  }

  /** @param held The roots of the round that has just ended. */
  *collect(held: Holdings): Task {
    const { saved, contact } = this.#parts;
    const online = this.#team.alivePeers();
    // The leave is about to end, and would offer every version twice.
    if (online.length === this.#team.peers().length) return;
    for (const owner of online) {
      if (!saved.hasRecordsOf(owner)) contact(owner);
      const startMs = this.#kernel.now.nowMs;
      if (startMs < (this.#backoffUntilMs.get(owner) ?? startMs)) continue;
      for (const [scope, roots] of held)
        if (toCopiesSetting(scope) !== 'all') yield* this.#collectFrom(owner, scope, roots);
      this.#backoffUntilMs.set(owner, startMs + BACKOFF_FACTOR * (this.#kernel.now.nowMs - startMs));
    }
  }

  *#collectFrom(owner: MemberId, scope: Scope, roots: Roots): Task {
    const { saved, successors, versions, isCurrent } = this.#parts;
    // Checked again at the end, because a new connection voids the deliveries.
    const isComplete = (partition: PartitionId): boolean => successors.isComplete(owner, scope, partition);
    const due = new Map([...roots].filter(([one]) => isComplete(one) && saved.isDue(owner, scope, one)));
    if (due.size === 0) return;
    const offers = new OfferResult();
    const ownersOf = ({ bucket, partition }: KeyRef): readonly MemberId[] =>
      due.has(partition) && isInScope(scope, bucket, this.#team.buckets.settings(bucket)) ? [owner] : [];
    const hasFailed = (): boolean => offers.lacking.has(owner);
    if (!(yield* versions.offerAll({ ownersOf, first: new Set(), hasFailed }, offers))) return;
    if ((yield* successors.sharesPlacement(owner)) && isCurrent() && [...due.keys()].every(isComplete))
      saved.add(owner, scope, due);
  }
}
