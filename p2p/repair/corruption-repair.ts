/**
 * A record that turned out to be damaged is fetched from the key's other owners and written anew.
 * The Merkle leaf still counts what the record was, so whoever compares would take it for whole, and
 * give up a copy for its sake. So the leaf of what no owner can give is counted anew: then whoever else
 * has the key brings it.
 *
 * What nobody else has stays as it is, refused, and is tried again whenever it is come across.
 */
import { MalformedError } from '../bytes/byte-reader.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef } from '../types.ts';
import type { MerkleTrees } from './merkle-trees.ts';

/** Keys being mended at once; what is found beyond it is found again. */
const MENDING_MAX = 64;
/** Damaged records remembered by name; one beyond it counts anew each time. */
const DAMAGED_MAX = 10_000;

export interface DamageCounts {
  /** Records found damaged since the start. */
  readonly found: number;
  /** Records of these that were written anew since. */
  readonly mended: number;
  /** Damaged still: refused, never served. */
  readonly refused: number;
}

export interface CorruptionRepairParts {
  readonly replica: Replica;
  readonly trees: MerkleTrees;
  /** Called when a record is found damaged: own writes that it held may live on elsewhere. */
  readonly lost: () => void;
}

export class CorruptionRepair {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: CorruptionRepairParts;
  readonly #damaged = new Set<string>();
  readonly #mending = new Set<string>();
  #found = 0;
  #mended = 0;

  constructor(kernel: Kernel, team: TeamState, parts: CorruptionRepairParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  get counts(): DamageCounts {
    return { found: this.#found, mended: this.#mended, refused: this.#damaged.size };
  }

  found(ref: KeyRef): void {
    const isNew = !this.#damaged.has(ref.id);
    if (isNew) {
      if (this.#damaged.size < DAMAGED_MAX) this.#damaged.add(ref.id);
      this.#found += 1;
      this.#parts.lost();
      this.#kernel.emit({ kind: 'trace', event: { kind: 'damaged', key: ref.key } });
    }
    this.#mend(ref, () => {
      if (isNew && this.#damaged.has(ref.id)) this.#uncount(ref);
    });
  }

  /** It was found damaged, and this device is the only one of its team: nobody can have another copy. */
  isLost({ id }: KeyRef): boolean {
    return this.#damaged.has(id) && this.#team.peers().length === 0;
  }

  /** The record was written anew, or dropped. */
  replaced(ref: KeyRef): void {
    if (!this.#damaged.delete(ref.id)) return;
    this.#mended += 1;
    this.#kernel.emit({ kind: 'trace', event: { kind: 'mended', key: ref.key } });
  }

  #uncount({ partition, leaf }: KeyRef): void {
    this.#kernel.commit([{ kind: 'recount', partition, leaf }], () => this.#parts.trees.changed(partition));
  }

  #mend(ref: KeyRef, done: () => void): void {
    if (this.#mending.has(ref.id) || this.#mending.size >= MENDING_MAX) return;
    this.#mending.add(ref.id);
    const { bucket, key, partition } = ref;
    const owners = this.#team.ownersOf(partition, this.#team.buckets.settings(bucket).n);
    const others = owners.filter((member) => member !== this.#team.self && this.#team.liveness(member) === 'alive');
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
        this.#mending.delete(ref.id);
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
