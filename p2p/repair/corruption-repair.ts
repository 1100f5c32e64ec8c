/**
 * Repairs a damaged record by fetching it from the key's other owners. Until then its Merkle leaf still includes the
 * record, so a peer could consider it intact and drop its own copy. If no owner can supply it, the leaf is therefore
 * recounted, and anti-entropy fetches it from any member that has it.
 *
 * A record with no other copy stays unreadable, and is retried whenever it is encountered.
 */
import { MalformedError } from '../bytes/byte-reader.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, PartitionId } from '../types.ts';
import type { MerkleTrees } from './merkle-trees.ts';

/** Most concurrent repairs. Skipped records will be found again. */
const REPAIRS_MAX = 64;
/** Most damaged keys to track. Further ones are counted each time they are found. */
const DAMAGED_MAX = 10_000;

export interface DamageCounts {
  /** Records found damaged since the start. */
  readonly found: number;
  /** How many of them have been repaired. */
  readonly mended: number;
  /** Records that are still damaged, and are never served. */
  readonly refused: number;
}

export interface CorruptionRepairParts {
  readonly replica: Replica;
  readonly trees: MerkleTrees;
  /** Called when a record is found damaged. Writes that this device made to it may still exist on other members. */
  readonly lost: () => void;
  /** Called once the leaf no longer includes a record that could not be repaired. */
  readonly recounted: (partition: PartitionId) => void;
}

export class CorruptionRepair {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: CorruptionRepairParts;
  readonly #damaged = new Set<string>();
  readonly #repairing = new Set<string>();
  #found = 0;
  #repaired = 0;

  constructor(kernel: Kernel, team: TeamState, parts: CorruptionRepairParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  get counts(): DamageCounts {
    return { found: this.#found, mended: this.#repaired, refused: this.#damaged.size };
  }

  found(ref: KeyRef): void {
    const isNew = !this.#damaged.has(ref.id);
    if (isNew) {
      if (this.#damaged.size < DAMAGED_MAX) this.#damaged.add(ref.id);
      this.#found += 1;
      this.#parts.trees.changed(ref);
      this.#parts.lost();
      this.#kernel.emit({ kind: 'trace', event: { kind: 'damaged', key: ref.key } });
    }
    this.#repair(ref, () => {
      if (!this.#damaged.has(ref.id)) return;
      // The team may have collected the key without this reader. If it has not, the reader fetches the key again.
      if (this.#team.isCopyOnly) this.#dropDamaged(ref);
      else if (isNew) this.#recount(ref);
    });
  }

  isDamaged({ id }: KeyRef): boolean {
    return this.#damaged.has(id);
  }

  /** Whether the record is damaged and this device has no peers that could have a copy. */
  isLost(ref: KeyRef): boolean {
    return this.isDamaged(ref) && this.#team.peers().length === 0;
  }

  /** Call when a damaged record has been rewritten or dropped. */
  replaced(ref: KeyRef): void {
    if (!this.#damaged.delete(ref.id)) return;
    this.#repaired += 1;
    this.#kernel.emit({ kind: 'trace', event: { kind: 'mended', key: ref.key } });
  }

  /** No intact record has the empty hash, so only a damaged one is dropped. */
  #dropDamaged(ref: KeyRef): void {
    this.#parts.replica.drop(ref, { hash: new Uint8Array(), isKept: () => false, alsoDamaged: true }, () => undefined);
  }

  #recount({ partition, leaf }: KeyRef): void {
    this.#kernel.commit([{ kind: 'recount', partition, leaf }], () => {
      this.#parts.trees.changed({ partition, leaf });
      this.#parts.recounted(partition);
    });
  }

  #repair(ref: KeyRef, done: () => void): void {
    if (this.#repairing.has(ref.id) || this.#repairing.size >= REPAIRS_MAX) return;
    this.#repairing.add(ref.id);
    const { bucket, key, partition } = ref;
    const holders = this.#team.holdersOf(partition, this.#team.buckets.settings(bucket).n);
    const others = holders.filter((member) => member !== this.#team.self && this.#team.liveness(member) === 'alive');
    forEachLimit(
      others,
      others.length,
      (member, next) => {
        requestWithRetry(
          this.#kernel,
          member,
          { kind: 'read', bucket, key, digest: false, asPrimary: false },
          (reply) => {
            if (reply?.kind === 'read-reply' && reply.object !== undefined)
              this.#merge(ref, member, reply, reply.object, next);
            else next();
          },
        );
      },
      () => {
        this.#repairing.delete(ref.id);
        done();
      },
    );
  }

  #merge(
    ref: KeyRef,
    from: string,
    { readEpoch }: { readonly readEpoch: number },
    object: Uint8Array,
    next: () => void,
  ): void {
    try {
      this.#parts.replica.merge(ref, object, { readEpoch }, next);
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      this.#kernel.emit({ kind: 'trace', event: { kind: 'rejected', from, reason: error.message } });
      next();
    }
  }
}
