/**
 * Tracks stores that disappeared without a handoff: those of devices that were removed, demoted to readers, or that
 * restarted empty.
 * Their copies are gone, so fewer owners have a write than acknowledged it.
 *
 *     w = 2     ada ✓    ben ✓    cleo    dan       a write is acknowledged
 *               lost     offline  cleo    dan       two of three reply, and neither has it
 *
 * A lost store therefore counts as one more silent owner until this device has fully synced with every remaining owner,
 * and so has all surviving writes. Laptops may never be online together, so syncing with one member that has already
 * done so also suffices. If other members replace the lost one, they fetch its data before replying, and no adjustment
 * is needed.
 */
import { MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Placement } from '../ring/placement.ts';
import type { MemberId } from '../types.ts';
import { decodeEach } from './decode-each.ts';
import { isEarlyLeave } from './member-record.ts';
import type { Roster } from './roster.ts';

export const LOST_STORES_ROW = 'self/lost-stores';
const MEMBERS_MAX = 20_000;

interface Kept {
  readonly removed: ReadonlySet<MemberId>;
  readonly lost: ReadonlySet<MemberId>;
  readonly unsynced: ReadonlySet<MemberId>;
  readonly machines: number;
}

const NOTHING: Kept = { removed: new Set(), lost: new Set(), unsynced: new Set(), machines: 0 };

export class LostStores {
  /** Called after each loss, to start syncing with every peer. */
  onLost: () => void = () => undefined;
  /** Counts losses. An exchange that began before the latest loss does not count. */
  revision = 0;
  readonly #kernel: Kernel;
  readonly #self: MemberId;
  /** `undefined` until the first update of a store from an older release, whose existing removals count as settled. */
  #kept: Kept | undefined;
  #hasRow = false;

  constructor(kernel: Kernel, self: MemberId) {
    this.#kernel = kernel;
    this.#self = self;
  }

  /** @param isNew The store was just created and has not synced with any peer. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[], isNew: boolean): void {
    const rows = remembered.filter(({ name }) => name === LOST_STORES_ROW).map(({ bytes }) => bytes);
    const [known] = decodeEach(this.#kernel, this.#self, rows, decodeKept);
    this.#hasRow = known !== undefined;
    this.#kept = known ?? (isNew ? NOTHING : undefined);
  }

  /** Number of unsettled losses. */
  get count(): number {
    return this.#kept?.lost.size ?? 0;
  }

  get lost(): Iterable<MemberId> {
    return this.#kept?.lost ?? [];
  }

  /** Whether this device has all data that survived the removal of these members. */
  isFinished(removed: readonly MemberId[]): boolean {
    const kept = this.#kept;
    return kept?.lost.size === 0 && removed.every((member) => kept.removed.has(member));
  }

  /** The number of machines before the first unsettled loss. */
  get machines(): number {
    return this.#kept?.machines ?? 0;
  }

  /** Whether this device still has to sync with the owner. */
  needsSync(member: MemberId): boolean {
    return this.#kept?.unsynced.has(member) === true;
  }

  get unsynced(): Iterable<MemberId> {
    return this.#kept?.unsynced ?? [];
  }

  /**
   * Call before a removal is persisted. Without this row, a restart would treat the removal as an older release's, and
   * thus as settled.
   */
  expectRemoval(): void {
    if (!this.#hasRow && this.#kept !== undefined) this.#persist(this.#kept);
  }

  /**
   * Detects losses after a membership change.
   * @param before The previous ring.
   * @param after The ring derived from the current records.
   */
  update(roster: Roster, before: Placement, after: Placement): void {
    const removed = new Set<MemberId>();
    for (const { member, status } of roster.records()) if (status === 'removed') removed.add(member);
    const kept = this.#kept ?? { ...NOTHING, removed };
    // A member that had left handed off everything, and one still joining had acknowledged nothing on its own.
    const isTaken = (member: MemberId): boolean => {
      const record = roster.get(member);
      return (
        !kept.removed.has(member) &&
        record !== undefined &&
        record.weight > 0 &&
        (record.said === 'up' || record.said === 'leaving')
      );
    };
    const hasStartedOver = (member: MemberId): boolean => {
      const record = roster.get(member);
      return record !== undefined && (record.said === 'joining' || isEarlyLeave(record));
    };
    const staying = new Set(after.members.map(({ member }) => member));
    const reset = before.members.filter(
      ({ member }) =>
        !staying.has(member) && !removed.has(member) && (hasStartedOver(member) || roster.access.isReader(member)),
    );
    const lost = [...[...removed].filter(isTaken), ...reset.map(({ member }) => member)];
    if (lost.length === 0) {
      const unsynced = new Set([...kept.unsynced].filter((member) => staying.has(member)));
      if (removed.size !== kept.removed.size || unsynced.size < kept.unsynced.size)
        this.#persist({ ...kept, removed, unsynced });
      else this.#kept = kept;
      return;
    }
    staying.delete(this.#self);
    this.revision += 1;
    const machines = Math.max(before.machineCount, after.machineCount);
    this.#persist({
      removed,
      lost: new Set([...kept.lost, ...lost]),
      unsynced: staying,
      machines: kept.lost.size === 0 ? machines : Math.min(kept.machines, machines),
    });
    this.onLost();
  }

  /**
   * Records a full sync with the owner.
   * @param since The revision at the start of the exchange.
   */
  markSynced(member: MemberId, since: number): void {
    const kept = this.#kept;
    if (kept === undefined || since !== this.revision || !kept.unsynced.has(member)) return;
    this.#persist({ ...kept, unsynced: new Set([...kept.unsynced].filter((other) => other !== member)) });
  }

  /**
   * Records a full sync with a member that had already settled these losses.
   * @param since The revision at the start of the exchange.
   */
  markAllSynced(since: number): void {
    if (this.#kept !== undefined && since === this.revision && this.count > 0)
      this.#persist({ ...this.#kept, unsynced: new Set() });
  }

  #persist(kept: Kept): void {
    // The losses are settled once no owner remains to sync with.
    this.#kept = kept.unsynced.size === 0 ? { ...NOTHING, removed: kept.removed } : kept;
    this.#hasRow = true;
    // If the commit fails, the next change rewrites the row.
    this.#kernel.commit([{ kind: 'meta', name: LOST_STORES_ROW, bytes: encodeKept(this.#kept) }], () => undefined);
  }
}

function encodeKept({ removed, lost, unsynced, machines }: Kept): Uint8Array {
  const writer = new ByteWriter().varint(machines);
  for (const members of [removed, lost, unsynced]) {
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
  const kept = { machines, removed: members(), lost: members(), unsynced: members() };
  reader.end();
  return kept;
}
