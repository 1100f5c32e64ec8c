/**
 * Stores that went without handing over what they had: those of removed devices, and those that began anew. Each took
 * its copies with it, so fewer owners are left with a write than acknowledged it.
 *
 *     w = 2     ada ✓    ben ✓    cleo    dan       a write is acknowledged
 *               lost     away     cleo    dan       two of three answer, and neither has it
 *
 * So a lost store counts as one more silent owner, until this device has compared everything with each owner that
 * stayed. All that is left of such writes is here then. Laptops may never be there at the same time, so it is as good to
 * compare with one that had done so before. Where other members take the place of a lost one, they fetch what it had
 * before they answer, and nothing is counted.
 */
import { MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Placement } from '../ring/placement.ts';
import type { MemberId } from '../types.ts';
import { decodeEach } from './decode-each.ts';
import type { Roster } from './roster.ts';

export const LOST_STORES_ROW = 'self/lost-stores';
const MEMBERS_MAX = 20_000;

interface Kept {
  readonly removed: ReadonlySet<MemberId>;
  readonly lost: ReadonlySet<MemberId>;
  readonly unheard: ReadonlySet<MemberId>;
  readonly machines: number;
}

const NOTHING: Kept = { removed: new Set(), lost: new Set(), unheard: new Set(), machines: 0 };

export class LostStores {
  /** Called after each loss: this device has to compare with everybody. */
  onLost: () => void = () => undefined;
  /** Counts losses. A comparison that began before the latest says nothing of it. */
  revision = 0;
  readonly #kernel: Kernel;
  readonly #self: MemberId;
  /** `undefined` until the first look at a store that an earlier release kept: what it recorded counts as settled. */
  #kept: Kept | undefined;
  #hasRow = false;

  constructor(kernel: Kernel, self: MemberId) {
    this.#kernel = kernel;
    this.#self = self;
  }

  /** @param isNew The store was just made: it has compared nothing with anybody. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[], isNew: boolean): void {
    const rows = remembered.filter(({ name }) => name === LOST_STORES_ROW).map(({ bytes }) => bytes);
    const [known] = decodeEach(this.#kernel, this.#self, rows, decodeKept);
    this.#hasRow = known !== undefined;
    this.#kept = known ?? (isNew ? NOTHING : undefined);
  }

  /** Lost stores that count. */
  get count(): number {
    return this.#kept?.lost.size ?? 0;
  }

  get lost(): Iterable<MemberId> {
    return this.#kept?.lost ?? [];
  }

  /** Has this device all that was left when these were removed? */
  isOver(removed: readonly MemberId[]): boolean {
    const kept = this.#kept;
    return kept?.lost.size === 0 && removed.every((member) => kept.removed.has(member));
  }

  /** Machines that there were before the first of these losses. */
  get machines(): number {
    return this.#kept?.machines ?? 0;
  }

  /** Has this device yet to compare with this owner? */
  isUnheard(member: MemberId): boolean {
    return this.#kept?.unheard.has(member) === true;
  }

  get unheard(): Iterable<MemberId> {
    return this.#kept?.unheard ?? [];
  }

  /** Before the disk has a removal: without a row, a start would take it for one that an earlier release recorded. */
  expectRemoval(): void {
    if (!this.#hasRow && this.#kept !== undefined) this.#keep(this.#kept);
  }

  /** @param before The ring until now. @param after The ring that follows from the records. */
  look(roster: Roster, before: Placement, after: Placement): void {
    const removed = new Set<MemberId>();
    for (const { member, status } of roster.records()) if (status === 'removed') removed.add(member);
    const kept = this.#kept ?? { ...NOTHING, removed };
    // Who had left before handed everything over, and who was still joining had acknowledged nothing alone.
    const isTaken = (member: MemberId): boolean => {
      const record = roster.get(member);
      return (
        !kept.removed.has(member) &&
        record !== undefined &&
        record.weight > 0 &&
        (record.said === 'up' || record.said === 'leaving')
      );
    };
    const staying = new Set(after.members.map(({ member }) => member));
    const begunAnew = before.members.filter(
      ({ member }) => !staying.has(member) && !removed.has(member) && roster.get(member)?.said === 'joining',
    );
    const lost = [...[...removed].filter(isTaken), ...begunAnew.map(({ member }) => member)];
    if (lost.length === 0) {
      const unheard = new Set([...kept.unheard].filter((member) => staying.has(member)));
      if (removed.size !== kept.removed.size || unheard.size < kept.unheard.size)
        this.#keep({ ...kept, removed, unheard });
      else this.#kept = kept;
      return;
    }
    staying.delete(this.#self);
    this.revision += 1;
    const machines = Math.max(before.machineCount, after.machineCount);
    this.#keep({
      removed,
      lost: new Set([...kept.lost, ...lost]),
      unheard: staying,
      machines: kept.lost.size === 0 ? machines : Math.min(kept.machines, machines),
    });
    this.onLost();
  }

  /** This device has all that the owner had. @param since The revision when the comparison began. */
  heard(member: MemberId, since: number): void {
    const kept = this.#kept;
    if (kept === undefined || since !== this.revision || !kept.unheard.has(member)) return;
    this.#keep({ ...kept, unheard: new Set([...kept.unheard].filter((other) => other !== member)) });
  }

  /** This device has all that one had for which these losses were over. @param since As above. */
  heardAll(since: number): void {
    if (this.#kept !== undefined && since === this.revision && this.count > 0)
      this.#keep({ ...this.#kept, unheard: new Set() });
  }

  #keep(kept: Kept): void {
    // Where nobody is left who may have more, nothing is in doubt.
    this.#kept = kept.unheard.size === 0 ? { ...NOTHING, removed: kept.removed } : kept;
    this.#hasRow = true;
    // What a disk refuses is written with the next change.
    this.#kernel.commit([{ kind: 'meta', name: LOST_STORES_ROW, bytes: encodeKept(this.#kept) }], () => undefined);
  }
}

function encodeKept({ removed, lost, unheard, machines }: Kept): Uint8Array {
  const writer = new ByteWriter().varint(machines);
  for (const members of [removed, lost, unheard]) {
    writer.varint(members.size);
    for (const member of members) writer.text(member, MEMBER_BYTES_MAX);
  }
  return writer.finish();
}

/** @throws MalformedError */
function decodeKept(bytes: Uint8Array): Kept {
  const reader = new ByteReader(bytes);
  const machines = reader.varint();
  const members = (): ReadonlySet<MemberId> =>
    new Set(Array.from({ length: reader.varint(MEMBERS_MAX) }, () => reader.text(MEMBER_BYTES_MAX)));
  const kept = { machines, removed: members(), lost: members(), unheard: members() };
  reader.end();
  return kept;
}
