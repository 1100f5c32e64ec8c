/**
 * Decides from background rounds of anti-entropy when this member has recovered from lost stores
 * (`membership/lost-stores.ts`): it has synced with every remaining owner, or with one peer that had already recovered.
 */
import type { Kernel } from '../kernel/kernel.ts';
import { ask } from '../kernel/request-with-retry.ts';
import { runTask, type Task } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { MEMBERS_IN_LIST } from '../wire/limits.ts';
import type { ExchangeStatus } from './exchange.ts';

export interface RecoveryParts {
  /** Whether the peer has been online long enough for others to have synced with it. */
  readonly hasCaughtUp: (peer: MemberId) => boolean;
  /** Schedules another round over the fully replicated buckets. */
  readonly compareAgain: (peer: MemberId) => void;
}

/** The state of the recovery when a round began. */
export interface RoundStart {
  readonly peer: MemberId;
  /** The lost stores' revision. */
  readonly revision: number;
  readonly hasPeerRecovered: boolean;
}

export class LostStoreRecovery {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: RecoveryParts;
  /** Peers that reported having recovered, with the revision at that time. */
  readonly #recovered = new Map<MemberId, number>();

  constructor(kernel: Kernel, team: TeamState, parts: RecoveryParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  beginRound(peer: MemberId): RoundStart {
    const { revision } = this.#team.lostStores;
    return { peer, revision, hasPeerRecovered: this.#recovered.get(peer) === revision };
  }

  endRound({ peer, revision, hasPeerRecovered }: RoundStart, status: ExchangeStatus): void {
    const { lostStores } = this.#team;
    if (lostStores.count === 0) return;
    if (!this.#team.keepsAll('all')) {
      // A member that does not store everything waits until the owners have had time to sync with each other.
      const unsynced = [...lostStores.unsynced];
      if (lostStores.needsSync(peer) && unsynced.every((member) => this.#parts.hasCaughtUp(member)))
        for (const member of unsynced) lostStores.markSynced(member, revision);
    } else if (status !== 'complete') {
      if (lostStores.needsSync(peer)) this.#parts.compareAgain(peer);
    } else if (hasPeerRecovered) {
      lostStores.markAllSynced(revision);
    } else {
      runTask(this.#askIfRecovered(peer, revision));
      if (lostStores.needsSync(peer)) lostStores.markSynced(peer, revision);
    }
  }

  /** If the peer has recovered, one more round with it replaces syncing with the offline owners. */
  *#askIfRecovered(peer: MemberId, revision: number): Task {
    const { lostStores } = this.#team;
    const removed = [...lostStores.lost];
    if (removed.length > MEMBERS_IN_LIST) return;
    const reply = yield* ask(this.#kernel, peer, { kind: 'lost-stores', removed });
    if (reply?.kind !== 'lost-stores-reply' || !reply.isOver) return;
    if (revision !== lostStores.revision || lostStores.count === 0) return;
    this.#recovered.set(peer, revision);
    this.#parts.compareAgain(peer);
  }
}
