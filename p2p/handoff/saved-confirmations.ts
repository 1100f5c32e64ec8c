/**
 * Persists the confirmations that a leaving member has collected, so that it can meet its successors on different days
 * (TR-38).
 *
 * A confirmation names its owner's incarnation and boot. A newer record voids it, unless that record lists the boot as
 * intact (`fencing/intact-boots.ts`).
 */
import { COPIES_MAX, INCARNATION_MAX, MEMBER_BYTES_MAX, PARTITIONS_MAX } from '../bounds.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import { BOOT_TAG, listsBoot, tagOf } from '../fencing/intact-boots.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeRow } from '../membership/decode-each.ts';
import { RecordPersister } from '../membership/record-persister.ts';
import type { TeamState } from '../membership/team-state.ts';
import { EMPTY_ROOT } from '../repair/merkle-hash.ts';
import type { Roots } from '../repair/merkle-trees.ts';
import type { Scope } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';
import { bytes, type Decoded, float, struct, uint, wireList, wireText } from '../wire/schema.ts';

const ROW = 'self/leave-confirmations/2';
/** Version 1 has no boots. It is converted at the start. */
const ROW_1 = 'self/leave-confirmations/1';
const DAY_MS = 24 * 3_600_000;
/** An offline owner may have died. */
const LAPSES_AFTER_MS = 7 * DAY_MS;

const FIELDS_1 = {
  owner: wireText(MEMBER_BYTES_MAX),
  n: uint(COPIES_MAX),
  partition: uint(PARTITIONS_MAX),
  /** The leaving member's root, not the owner's. */
  root: bytes(EMPTY_ROOT.length),
  incarnation: uint(INCARNATION_MAX),
  rings: wireText(256),
  wallMs: float,
};
/** `boot` is empty if the owner's boot was unknown. */
const CONFIRMATION = struct({ ...FIELDS_1, boot: BOOT_TAG });
const CONFIRMATIONS_1 = wireList(struct(FIELDS_1), Number.MAX_SAFE_INTEGER);
const CONFIRMATIONS = wireList(CONFIRMATION, Number.MAX_SAFE_INTEGER);

type Saved = Decoded<typeof CONFIRMATION>;

/** The partitions in which a leaving member has keys. */
export type Holdings = ReadonlyMap<Scope, Roots>;

export class SavedConfirmations {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #persister: RecordPersister;
  readonly #saved = new Map<string, Saved>();
  /** The peers that have gossiped the same member records over their current connection. */
  readonly #inSync = new Set<MemberId>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.#persister = new RecordPersister(kernel, () => false);
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const earlier = decodeRow(this.#kernel, this.#team.self, remembered, ROW_1, CONFIRMATIONS_1) ?? [];
    const current = decodeRow(this.#kernel, this.#team.self, remembered, ROW, CONFIRMATIONS) ?? [];
    const converted = earlier.map((saved) => ({ ...saved, boot: '' }));
    for (const saved of [...current, ...converted]) this.#saved.set(nameOf(saved.owner, saved, saved.partition), saved);
    if (converted.length === 0) return;
    this.#persist();
    this.#persister.keep(ROW_1, undefined);
  }

  /** Whether the owner has confirmed the partition as it was at the last `retain`. */
  has(owner: MemberId, scope: Pick<Scope, 'n'>, partition: PartitionId): boolean {
    const saved = this.#saved.get(nameOf(owner, scope, partition));
    return saved !== undefined && this.#isValid(saved);
  }

  /** An owner that stays online confirms daily, so that its confirmation outlasts its next absence. */
  isDue(owner: MemberId, scope: Scope, partition: PartitionId): boolean {
    const saved = this.#saved.get(nameOf(owner, scope, partition));
    return saved?.boot !== this.#bootOf(owner) || this.#kernel.now.wallMs - saved.wallMs >= DAY_MS;
  }

  add(owner: MemberId, scope: Scope, roots: Roots): void {
    const incarnation = this.#team.roster.get(owner)?.incarnation;
    if (incarnation === undefined) return;
    const { wallMs } = this.#kernel.now;
    const common = { owner, n: scope.n, incarnation, boot: this.#bootOf(owner), rings: this.rings(), wallMs };
    for (const [partition, root] of roots)
      this.#saved.set(nameOf(owner, scope, partition), { ...common, partition, root });
    this.#persist();
  }

  /** Deletes the void confirmations, including those of partitions that have changed. */
  retain(held: Holdings): void {
    const byClass = new Map([...held].map(([{ n }, roots]) => [n, roots]));
    this.#delete(
      (saved) =>
        !this.#isValid(saved) || !bytesEqual(saved.root, byClass.get(saved.n)?.get(saved.partition) ?? EMPTY_ROOT),
    );
  }

  /** Call when the owner turns out to lack keys of the partition. */
  revoke(owner: MemberId, scope: Scope, partition: PartitionId): void {
    if (this.#saved.delete(nameOf(owner, scope, partition))) this.#persist();
  }

  /** The peer must confirm again, because it may have another disk. */
  peerConnected(peer: MemberId): void {
    this.#inSync.delete(peer);
    this.#delete(({ owner }) => owner === peer);
  }

  /** Records that a peer has the same facts as this member. */
  confirmFacts(peer: MemberId): void {
    this.#inSync.add(peer);
  }

  /** Until this holds, the peer may know of a record that voids a confirmation. */
  hasRecordsOf(peer: MemberId): boolean {
    return this.#inSync.has(peer);
  }

  /** Identifies the current and the future owners. Unlike the placement hash, it survives a new folder. */
  rings(): string {
    return `${this.#team.placement.version} ${this.#team.pendingPlacement.version}`;
  }

  hasSameStore({ owner, incarnation, boot }: Saved): boolean {
    const record = this.#team.roster.get(owner);
    return record?.status === 'up' && (record.incarnation === incarnation || listsBoot(record, boot));
  }

  /** After the clock was set back, the age is unknown. */
  hasLapsed(ageMs: number): boolean {
    return ageMs < 0 || ageMs >= LAPSES_AFTER_MS;
  }

  /** Before the first gossip over a connection, the latest known heartbeat may be that of an earlier boot. */
  #bootOf(owner: MemberId): string {
    return this.#inSync.has(owner) ? tagOf(this.#team.heartbeats.bootOf(owner)) : '';
  }

  #isValid(saved: Saved): boolean {
    const ageMs = this.#kernel.now.wallMs - saved.wallMs;
    return saved.rings === this.rings() && this.hasSameStore(saved) && !this.hasLapsed(ageMs);
  }

  #delete(isVoid: (saved: Saved) => boolean): void {
    const { size } = this.#saved;
    for (const [name, saved] of this.#saved) if (isVoid(saved)) this.#saved.delete(name);
    if (this.#saved.size < size) this.#persist();
  }

  #persist(): void {
    const writer = new ByteWriter();
    CONFIRMATIONS.write(writer, [...this.#saved.values()]);
    this.#persister.keep(ROW, this.#saved.size === 0 ? undefined : writer.finish());
  }
}

function nameOf(owner: MemberId, { n }: Pick<Scope, 'n'>, partition: PartitionId): string {
  return `${n}/${partition} ${owner}`;
}
