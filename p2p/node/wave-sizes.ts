/**
 * Decides how many of the slots in `batch-queue.ts` a key takes, and so how large a wave is. A wave is spread over the
 * team, so it grows with the team, as far as its bytes are known to be few. It shrinks to what the link carries:
 *
 *     a get with `bytesMax`                          a quarter to one slot, by the team's size
 *     a small put, after a wave that was quick       the same
 *     a put that is large for the latest rate        its share of the bytes that a wave may have
 *     a read that may fetch a whole object           about six slots
 *     any other key                                  one slot
 */
import { PARTS_BUCKET } from '../buckets.ts';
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
/** A wave of puts should take this fraction of the default timeout at most, because single requests queue behind it. */
const SHARE_OF_TIMEOUT = 1 / 4;
/** The bytes of a wave while the rate is unknown: 34 ms at 1 Gbit/s. */
const UNMEASURED_WAVE_BYTES = 4 * 1024 * 1024;
/** A wave shrinks no further, since its time may be that of a slow disk or a long round trip. */
const WAVE_BYTES_MIN = 128 * 1024;

type Put = Extract<KeyCommand, { readonly kind: 'put' }>;

interface Wave {
  /** Returns the slots that the key takes until it is answered. */
  add(command: KeyCommand): number;
  answered(command: KeyCommand, outcome: Outcome): void;
}

interface PutBytes {
  readonly startedMs: number;
  /** Of the wave's puts, and of the earlier ones that were running when it started. */
  readonly bytes: number;
  readonly earlierBytes: number;
  readonly unansweredBytes: number;
}

export class WaveSizes {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #keys: Pick<CopyCache, 'keyRef'>;
  /** The rate at which the latest wave of puts reached other members. Only this lets a wave grow. */
  readonly #rate: WriteRate;
  /** The rate at which puts were answered, with any outcome. It bounds the bytes of a wave. */
  readonly #answerRate: WriteRate;
  #runningBytes = 0;

  constructor(kernel: Kernel, team: TeamState, keys: Pick<CopyCache, 'keyRef'>) {
    this.#kernel = kernel;
    this.#team = team;
    this.#keys = keys;
    this.#rate = new WriteRate(kernel);
    this.#answerRate = new WriteRate(kernel);
  }

  begin(): Wave {
    const startedMs = this.#kernel.now.nowMs;
    const members = this.#team.peers().length + 1;
    // The wave also waits for the puts that are still running.
    const earlierBytes = this.#runningBytes;
    let [puts, unanswered, replicated, bytes, unansweredBytes] = [0, 0, 0, earlierBytes, 0];
    return {
      add: (command) => {
        if (command.kind === 'put') {
          [puts, unanswered, bytes] = [puts + 1, unanswered + 1, bytes + transferBytes(command)];
          unansweredBytes += transferBytes(command);
          this.#runningBytes += transferBytes(command);
        }
        return this.slotsOf(command, members);
      },
      answered: (command, outcome) => {
        if (command.kind !== 'put') return;
        unanswered -= 1;
        unansweredBytes -= transferBytes(command);
        this.#runningBytes -= transferBytes(command);
        this.#measureAnswers({ startedMs, bytes, earlierBytes, unansweredBytes });
        // A write that only this device has acknowledged says nothing about the network.
        if (outcome.kind === 'written' && outcome.acks > 1) replicated += 1;
        // The time of a few puts is a round trip, and says nothing about the rate.
        if (unanswered === 0 && puts >= KEYS_IN_GROUP) this.#rate.record((bytes * replicated) / puts, startedMs);
      },
    };
  }

  slotsOf(command: KeyCommand, members: number): number {
    if (command.kind === 'import') return 1;
    if (command.kind === 'put')
      return Math.max(this.#leastSlots(command, members), this.#slotsAtRate(command), this.#slotsOnLink(command));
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

  /** Two puts run at once at any size, so that the link does not idle between them. File parts have their own pacer. */
  #slotsOnLink(put: Put): number {
    if (put.bucket === PARTS_BUCKET) return 0;
    const { batchKeysAtOnce } = this.#kernel.config;
    const slots = batchKeysAtOnce * Math.min(1 / 2, transferBytes(put) / this.#waveBytesMax);
    return Math.ceil(slots / SLOT_STEP) * SLOT_STEP;
  }

  /** A wave is measured before it ends if that changes the size of the waves that replace its answered keys. */
  #measureAnswers({ startedMs, bytes, earlierBytes, unansweredBytes }: PutBytes): void {
    if (2 * bytes < WAVE_BYTES_MIN) return;
    const { nowMs } = this.#kernel.now;
    const tookMs = Math.max(1, nowMs - startedMs);
    const isLate = tookMs > this.#waveMs;
    // Without a backlog, the wave is late because of a silent peer.
    if (isLate && this.#team.backlog.waitMs(nowMs - this.#waveMs / 2) === 0) return;
    if (isLate || unansweredBytes === 0) return this.#answerRate.record(bytes - unansweredBytes, startedMs);
    const ownBytes = bytes - earlierBytes - unansweredBytes;
    if ((ownBytes * this.#waveMs) / tookMs > this.#waveBytesMax) this.#answerRate.record(ownBytes, startedMs);
  }

  get #waveBytesMax(): number {
    return Math.max(WAVE_BYTES_MIN, this.#answerRate.bytesWithin(this.#waveMs) ?? UNMEASURED_WAVE_BYTES);
  }

  get #waveMs(): number {
    return this.#kernel.config.requestTimeoutMs * SHARE_OF_TIMEOUT;
  }
}
