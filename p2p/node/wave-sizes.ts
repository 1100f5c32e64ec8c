/**
 * Decides how many of the slots in `batch-queue.ts` a key takes, and so how large a wave is. A wave is spread over the
 * team, so it grows with the team, as far as its bytes are known to be few:
 *
 *     a get with `bytesMax`                          a quarter to one slot, by the team's size
 *     a small put, after a wave that was quick       the same
 *     a read that may fetch a whole object           about six slots
 *     any other key                                  one slot
 */
import type { KeyCommand, Outcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { CopyCache } from '../reads/copy-cache.ts';
import { GROUPED_BYTES_MAX } from '../replica/replica.ts';
import { KEYS_IN_GROUP } from '../wire/limits.ts';
import { transferBytes, WriteRate } from '../writes/write-rate.ts';

/** So many of the largest values fit in a peer's send queue, which drops what exceeds 24 MiB. */
export const FULL_READS_PER_PEER = 16;
/** By default, a wave then holds the largest batch. */
const GROWTH_MAX = 4;
/** Fractions of a slot are multiples of this, so that their sums are exact. */
const SLOT_STEP = 1 / 16;

type Put = Extract<KeyCommand, { readonly kind: 'put' }>;

interface Wave {
  /** Returns the slots that the key takes until it is answered. */
  add(command: KeyCommand): number;
  answered(command: KeyCommand, outcome: Outcome): void;
}

export class WaveSizes {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #keys: Pick<CopyCache, 'keyRef'>;
  /** Of the latest wave of puts. */
  readonly #rate: WriteRate;
  #runningBytes = 0;

  constructor(kernel: Kernel, team: TeamState, keys: Pick<CopyCache, 'keyRef'>) {
    this.#kernel = kernel;
    this.#team = team;
    this.#keys = keys;
    this.#rate = new WriteRate(kernel);
  }

  begin(): Wave {
    const startedMs = this.#kernel.now.nowMs;
    const members = this.#team.peers().length + 1;
    // The wave also waits for the puts that are still running.
    let [puts, unanswered, replicated, bytes] = [0, 0, 0, this.#runningBytes];
    return {
      add: (command) => {
        if (command.kind === 'put') {
          [puts, unanswered, bytes] = [puts + 1, unanswered + 1, bytes + transferBytes(command)];
          this.#runningBytes += transferBytes(command);
        }
        return this.slotsOf(command, members);
      },
      answered: (command, outcome) => {
        if (command.kind !== 'put') return;
        unanswered -= 1;
        this.#runningBytes -= transferBytes(command);
        // A write that only this device has acknowledged says nothing about the network.
        if (outcome.kind === 'written' && outcome.acks > 1) replicated += 1;
        // The time of a few puts is a round trip, and says nothing about the rate.
        if (unanswered === 0 && puts >= KEYS_IN_GROUP) this.#rate.record((bytes * replicated) / puts, startedMs);
      },
    };
  }

  slotsOf(command: KeyCommand, members: number): number {
    if (command.kind === 'import') return 1;
    if (command.kind === 'put') return Math.max(this.#leastSlots(command, members), this.#slotsAtRate(command));
    if (command.kind === 'get' && command.bytesMax !== undefined) return this.#leastSlots(command, members);
    // A key that is stored here is read from peers by its hash. Any other may come whole, from one of its owners.
    const { primaries } = this.#team.preferenceList(this.#keys.keyRef(command.bucket, command.key));
    if (primaries.includes(this.#team.self)) return 1;
    const alive = primaries.filter((member) => this.#team.liveness(member) === 'alive').length;
    return Math.ceil(this.#kernel.config.batchKeysAtOnce / (FULL_READS_PER_PEER * Math.max(1, alive)));
  }

  #leastSlots({ bucket }: KeyCommand, members: number): number {
    const { n } = this.#team.buckets.settings(bucket);
    if (n === 'all' || members <= n) return 1;
    return members <= 2 * n ? 1 / 2 : 1 / GROWTH_MAX;
  }

  /** A grown wave has no more bytes than an ordinary wave of the largest grouped values, and ends well within its timeout. */
  #slotsAtRate(put: Put): number {
    const { batchKeysAtOnce, requestTimeoutMs } = this.#kernel.config;
    const bytesMax = this.#rate.bytesWellWithin(put.timeoutMs ?? requestTimeoutMs);
    const slots = Math.max(
      (batchKeysAtOnce * transferBytes(put)) / bytesMax,
      (put.value?.length ?? 0) / GROUPED_BYTES_MAX,
    );
    return Math.min(1, Math.ceil(slots / SLOT_STEP) * SLOT_STEP);
  }
}
