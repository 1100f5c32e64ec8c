/**
 * The simulator's ground truth: every attempted write, what its client had seen, and where it became durable. Causality
 * is tracked from the replies that clients received, not from contexts, so it does not depend on the code under test.
 */
import type { CausalContext } from '../../../p2p/causality/causal-context.ts';
import { covers, EMPTY_CONTEXT, union } from '../../../p2p/causality/causal-context.ts';
import { compareDots, dotName } from '../../../p2p/causality/dot.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import { NO_RETRY } from '../../../p2p/causality/replaced-writes.ts';
import { stampOf } from '../../../p2p/causality/stamp.ts';
import type { BucketSettings, Dot, KeyRef } from '../../../p2p/types.ts';
import { identityOf } from '../world/network.ts';
import { demand } from './violation.ts';

export interface WriteRecord {
  readonly id: string;
  readonly ref: KeyRef;
  /** `undefined` for a deletion. */
  readonly value: string | undefined;
  /** Ids of all writes that the client had seen, transitively. */
  readonly seen: ReadonlySet<string>;
  readonly dots: Map<string, WrittenDot>;
  /** True if the client supplied a write id, which identifies retries on other members. */
  hasId: boolean;
  /**
   * True if the write reached an up-to-date disk. A disk that missed a tombstone collection will be archived and does
   * not count.
   */
  isKept: boolean;
  isAcknowledged: boolean;
  /** True if the write was acknowledged without options, in a bucket without settings. */
  isAcknowledgedByDefault?: boolean;
  /** The owners that a reply named as holding the write. */
  owners: readonly string[];
  attempts: number;
  /** True if the write was also imported from a backup, as a separate write. */
  isImported?: boolean;
}

/** One dot of a write. A write that was retried on another member may have several. */
export interface WrittenDot {
  readonly dot: Dot;
  /** The timestamp assigned by the coordinator. */
  readonly stamp: number;
  /** When the dot first became durable on any disk. */
  readonly madeMs: number;
  /**
   * False if the dot was lost with a clone: it reached only the clone, or only the data folder that was later retired.
   */
  isWithMember: boolean;
}

/** True if the process's disk predates a tombstone collection. The process archives the disk once it learns of that. */
export type IsBehind = (process: string) => boolean;

/** True if, by `byMs`, some disk had collected a tombstone that has this dot or replaced it. */
export type IsForgotten = (keyId: string, dot: Dot, byMs?: number) => boolean;

export class History {
  readonly writes = new Map<string, WriteRecord>();
  /** Keys that were written, by id. */
  readonly keys = new Map<string, KeyRef>();
  /** All settings that a bucket ever had. */
  readonly settings = new Map<string, BucketSettings[]>();
  /** True while all writes come from clients, and none from backups. */
  knowsAll = true;
  readonly #writeOfDot = new Map<string, string>();
  readonly #writesOfKey = new Map<string, Set<WriteRecord>>();
  /** The context of each key on each disk, by process. */
  readonly #seen = new Map<string, CausalContext>();
  /** The same for keys that the disk has dropped. */
  readonly #dropped = new Map<string, CausalContext>();
  readonly #isForgotten: IsForgotten;
  readonly #isBehind: IsBehind;

  readonly #nowMs: () => number;

  constructor(isForgotten: IsForgotten = () => false, isBehind: IsBehind = () => false, nowMs: () => number = () => 0) {
    this.#isForgotten = isForgotten;
    this.#isBehind = isBehind;
    this.#nowMs = nowMs;
  }

  /** True if the write is a deletion whose tombstone was collected, so it need not be visible anywhere. */
  isCollected({ ref, value, dots }: WriteRecord, byMs?: number): boolean {
    const lasting = lastingDots(dots);
    return (
      value === undefined && lasting.length > 0 && lasting.every(({ dot }) => this.#isForgotten(ref.id, dot, byMs))
    );
  }

  /**
   * True if `a` beats `b` under last-writer-wins. A collected tombstone, and the writes that it replaced, cannot beat a
   * write made after the tombstone was collected.
   */
  wins(a: WriteRecord, b: WriteRecord): boolean {
    const madeMs = Math.max(...[...b.dots.values()].map((dot) => dot.madeMs));
    const isForgotten = lastingDots(a.dots).every(({ dot }) => this.#isForgotten(a.ref.id, dot, madeMs));
    return isLaterDot(byStamp(a).at(-1), byStamp(b).at(-1)) && !isForgotten;
  }

  /** True if some dot of `a` may have replaced some dot of `b` while the bucket was last-writer-wins. */
  mayReplace(a: WriteRecord, b: WriteRecord): boolean {
    return a !== b && this.wasLatestOnly(a.ref.bucket) && isLaterDot(byStamp(a).at(-1), byStamp(b).at(0));
  }

  /** True if a later write may have replaced this one under last-writer-wins. */
  isReplaceable(write: WriteRecord): boolean {
    return this.writesOf(write.ref).some((other) => this.mayReplace(other, write));
  }

  /** True if the dot was replaced by a tombstone that has been collected. Such a dot must never reappear. */
  isReplacedByCollected(ref: KeyRef, dot: Dot): boolean {
    return this.#isForgotten(ref.id, dot);
  }

  begin(id: string, ref: KeyRef, value: string | undefined, seen: ReadonlySet<string>): WriteRecord {
    const known = this.writes.get(id);
    // In a scenario, repeating a put with the same id and value is a client retry.
    if (known?.ref.id === ref.id && known.value === value) return known;
    const write: WriteRecord = {
      id,
      ref,
      value,
      seen,
      dots: new Map(),
      hasId: false,
      isKept: false,
      isAcknowledged: false,
      owners: [],
      attempts: 0,
    };
    if (known !== undefined) this.#writesOfKey.get(known.ref.id)?.delete(known);
    this.writes.set(id, write);
    this.keys.set(ref.id, ref);
    this.#writesOfKey.set(ref.id, (this.#writesOfKey.get(ref.id) ?? new Set()).add(write));
    return write;
  }

  /** Records that these siblings are about to be imported from a backup. */
  imported(ref: KeyRef, siblings: readonly { readonly dot: string }[]): void {
    for (const { dot } of siblings) {
      const write = this.writeOf(ref, dot);
      write.attempts += 1;
      write.isImported = true;
    }
  }

  changeBucket(bucket: string, change: Partial<BucketSettings>): void {
    const all = this.settings.get(bucket) ?? [];
    const known = new Set(all.map((settings) => JSON.stringify(settings)));
    const added = all
      .map((settings) => ({ ...settings, ...change }))
      .filter((settings) => !known.has(JSON.stringify(settings)));
    all.push(...new Map(added.map((settings) => [JSON.stringify(settings), settings])).values());
  }

  /** True if the bucket was ever last-writer-wins, where a write may replace one that its writer had not seen. */
  wasLatestOnly(bucket: string): boolean {
    return this.#had(bucket, 'lww');
  }

  /** True if the bucket has used both `siblings` and `lww` resolution. */
  hasChanged(bucket: string): boolean {
    return this.#had(bucket, 'lww') && this.#had(bucket, 'siblings');
  }

  /** Records that a disk has made an object durable. */
  durable(process: string, ref: KeyRef, object: KeyObject): void {
    this.#seen.set(`${process} ${ref.id}`, union(this.seenBy(process, ref), object.context));
    for (const sibling of object.siblings) {
      const { dot, writeId, value } = sibling;
      const write = this.writes.get(nameOf(writeId));
      if (write === undefined && !this.knowsAll) continue;
      demand(write !== undefined, 'I6', () => `${process} holds a write that no client made: ${writeId}`);
      demand(write.ref.id === ref.id, 'I6', () => `${writeId} is under another key`);
      const name = dotName(dot);
      write.isKept ||= identityOf(process) === process && !this.#isBehind(process);
      const isOnce = writeId.startsWith(NO_RETRY);
      // Ignore an id that an import assigned, because the writes that replaced the original do not know it.
      write.hasId ||= !isOnce && write.isImported !== true;
      demand(
        !isOnce || write.isImported === true || write.dots.size === 0 || write.dots.has(name),
        'I4',
        () => `${writeId} was never retried, but got a second dot ${name}`,
      );
      const known = write.dots.get(name) ?? this.#learn(write, dot, stampOf(sibling));
      known.isWithMember ||= identityOf(process) === process;
      const text = value === undefined ? undefined : new TextDecoder().decode(value);
      demand(text === write.value, 'I6', () => `${writeId} has the value ${text}`);
    }
  }

  /** Marks as lost the key's dots that a retired data folder had and that exist on no other disk. */
  takenAway(keyId: string, known: CausalContext, isElsewhere: (dot: Dot) => boolean): void {
    for (const { dots } of this.#writesOfKey.get(keyId) ?? []) {
      for (const written of dots.values())
        if (covers(known, written.dot) && !isElsewhere(written.dot)) written.isWithMember = false;
    }
  }

  /** Records that the disk handed a key off and dropped it, so its earlier acknowledgements do not count. */
  gaveUp(process: string, keyId: string): void {
    const name = `${process} ${keyId}`;
    this.#dropped.set(name, this.everSeenBy(process, keyId));
    this.#seen.delete(name);
  }

  /** Like `seenBy`, but includes the dots of copies that the disk has dropped. */
  everSeenBy(process: string, keyId: string): CausalContext {
    const name = `${process} ${keyId}`;
    return union(this.#seen.get(name) ?? EMPTY_CONTEXT, this.#dropped.get(name) ?? EMPTY_CONTEXT);
  }

  /** Every dot of the key that the process's disk has ever had, even if the disk was lost since. */
  seenBy(process: string, ref: KeyRef): CausalContext {
    return this.#seen.get(`${process} ${ref.id}`) ?? EMPTY_CONTEXT;
  }

  writeOf(ref: KeyRef, dot: string): WriteRecord {
    const write = this.writes.get(this.#writeOfDot.get(`${ref.id} ${dot}`) ?? '');
    demand(write !== undefined, 'I6', () => `a read showed ${dot} of ${ref.key}, which no disk ever held`);
    return write;
  }

  /** The ids of the writes and of everything they had seen. */
  closure(writes: Iterable<WriteRecord>): Set<string> {
    const seen = new Set<string>();
    for (const write of writes) {
      seen.add(write.id);
      for (const other of write.seen) seen.add(other);
    }
    return seen;
  }

  /** The writes of a key, in the order they started. */
  writesOf({ id }: Pick<KeyRef, 'id'>): readonly WriteRecord[] {
    return [...(this.#writesOfKey.get(id) ?? [])];
  }

  /** The writes of the key that became durable on some disk and did not disappear with a clone. */
  effective(ref: KeyRef): readonly WriteRecord[] {
    return this.writesOf(ref).filter((write) => write.dots.size > 0 && !isGone(write));
  }

  /** The writes that any finished or unfinished write of the key had seen. */
  seenByWrites(ref: KeyRef): ReadonlySet<string> {
    const seen = new Set<string>();
    for (const write of this.#writesOfKey.get(ref.id) ?? []) for (const id of write.seen) seen.add(id);
    return seen;
  }

  #had(bucket: string, wanted: BucketSettings['resolution']): boolean {
    return this.settings.get(bucket)?.some(({ resolution }) => resolution === wanted) === true;
  }

  #learn(write: WriteRecord, dot: Dot, stamp: number): WrittenDot {
    const name = `${write.ref.id} ${dotName(dot)}`;
    const known = this.#writeOfDot.get(name) ?? write.id;
    demand(known === write.id, 'dots', () => `${dotName(dot)} names both ${known} and ${write.id}`);
    this.#writeOfDot.set(name, write.id);
    const written = { dot, stamp, madeMs: this.#nowMs(), isWithMember: false };
    write.dots.set(dotName(dot), written);
    return written;
  }
}

/**
 * True if losing the write is allowed, which is so in two cases:
 * - It reached only a clone that has stopped for good. A user could recover it by adding the clone as a new member, but
 *   the simulator does not.
 * - It was never acknowledged, and reached only a disk that was archived for missing a tombstone collection.
 */
export function isGone({ dots, isKept, isAcknowledged }: WriteRecord): boolean {
  return dots.size > 0 && (lastingDots(dots).length === 0 || (!isKept && !isAcknowledged));
}

/** The dots that did not disappear with a clone. */
export function lastingDots(dots: WriteRecord['dots']): readonly WrittenDot[] {
  return [...dots.values()].filter(({ isWithMember }) => isWithMember);
}

function isLaterDot(x: WrittenDot | undefined, y: WrittenDot | undefined): boolean {
  return x !== undefined && (y === undefined || compareStamps(x, y) > 0);
}

/** The write's lasting dots, earliest first. */
function byStamp({ dots }: WriteRecord): readonly WrittenDot[] {
  return [...lastingDots(dots)].sort(compareStamps);
}

function compareStamps(x: WrittenDot, y: WrittenDot): number {
  return x.stamp - y.stamp || compareDots(x.dot, y.dot);
}

/** Strips the prefix that marks an id as generated by the engine and not supplied by the client. */
export function nameOf(writeId: string): string {
  return writeId.startsWith(NO_RETRY) ? writeId.slice(NO_RETRY.length) : writeId;
}

/** True if the write may exist twice, because its client retried with the same id, possibly on another member. */
export function isRepeated({ dots, attempts }: WriteRecord): boolean {
  return dots.size > 1 || attempts > 1;
}
