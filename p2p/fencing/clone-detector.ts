/**
 * Detects that this store is a clone, or is older than the state the team has seen.
 *
 * A boot is one opening of a store, identified by an increasing number and a random nonce. The heartbeats and
 * incarnations of a boot start above those of all earlier boots. If peers report a later boot than ours, this store is
 * not this member's newest state:
 *
 *     stale    A backup was restored or the folder was copied. The member jumps past the later boot, refetches
 *              its partitions (`handoff/partition-fetcher.ts`), and hands off nothing until that is done.
 *     cloned   The other boot is still running: it overtakes us again, or a peer rejects us because it sees two
 *              instances. This instance rejects writes and exchanges only gossip until the other has been
 *              silent for `CLONE_SILENCE_MS`.
 *
 * A heartbeat is evidence of either only if this member's own key signed that boot (`signed-boots.ts`). Without a
 * signature the member only jumps past the heartbeat, so that peers who accepted it still see progress.
 *
 *     clone A   heartbeat 5·10⁹+…   receives B's 6·10⁹+7 → jumps to 7·10⁹
 *     clone B   heartbeat 6·10⁹+…   receives A's 7·10⁹+1 → jumps to 8·10⁹; A sees that B is running
 *
 * No write is at risk in either case, because each boot writes under its own actor (`storage/identity.ts`).
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { HEARTBEATS_PER_BOOT, INCARNATIONS_PER_BOOT, BOOTS_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import type { CollectionEpoch } from './collection-epoch.ts';
import { SignedBoots } from './signed-boots.ts';

const FIRST_HEARTBEAT_RANGE = HEARTBEATS_PER_BOOT / 2;
/** A clone counts as stopped after this much silence. Must exceed the pause between its connection attempts. */
export const CLONE_SILENCE_MS = 60_000;
/**
 * Minimum interval between raising our heartbeat above a clone's, so that each clone keeps seeing the other's
 * heartbeats.
 */
const OVERTAKE_EVERY_MS = 20_000;
/** Most other boots to track. In practice there are only a handful. */
const OTHERS_MAX = 16;
/** Last night's backup repeats a boot number. It skips these incarnations, so that peers see a new record. */
const SKIPPED_AFTER_RESTORE = 100;
export const BOOT_ROW = 'self/life';

export class CloneDetector {
  /** The store may be older than an earlier state of this member. */
  isStale = false;
  /** Called when the store is found to be stale. */
  onStale: () => void = () => undefined;
  readonly proofs: SignedBoots;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #epoch: CollectionEpoch;
  /** Heartbeats of boots whose signature has not been received yet, by nonce. */
  readonly #claims = new Map<string, number>();
  /** Added to the store's boot count to get the current boot number. */
  #offset = 0;
  /** The part of the offset that is justified by this member's own signatures. */
  #knownOffset = 0;
  /**
   * For each other boot of this member, by nonce: its latest heartbeat, and our heartbeat when we raised it above that
   * boot's.
   */
  readonly #others = new Map<string, { latest: number; passedAt: number }>();
  #copySeenMs: number | undefined;
  #overtakenMs: number | undefined;

  constructor(kernel: Kernel, team: TeamState, readEpoch: CollectionEpoch) {
    this.#kernel = kernel;
    this.#team = team;
    this.#epoch = readEpoch;
    this.proofs = new SignedBoots(kernel, team, (boot) => this.#proven(boot));
  }

  get isCloned(): boolean {
    return this.#copySeenMs !== undefined;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const { identity } = this.#kernel;
    const { heartbeats, self } = this.#team;
    const row = remembered.find(({ name }) => name === BOOT_ROW);
    if (row !== undefined) this.#restore(row.bytes);
    heartbeats.merge(self, this.#firstHeartbeat, identity.bootNonce);
    if (this.#epoch.wasRestored) this.#becomeStale('the data folder was copied or restored');
  }

  /** Call once the roster is loaded. The only member of a team cannot be stale. */
  clearStaleIfAlone(): void {
    if (this.#team.peers().length === 0) this.isStale = false;
  }

  /** The lowest incarnation that a record of this boot may have. */
  get firstIncarnation(): number {
    return this.#knownNumber * INCARNATIONS_PER_BOOT + (this.#epoch.wasRestored ? SKIPPED_AFTER_RESTORE : 0);
  }

  /**
   * Rejects heartbeats with an impossibly high boot number. They are forged, and overtaking them would exhaust the
   * counter.
   */
  isCredible(heartbeat: number): boolean {
    return heartbeat / HEARTBEATS_PER_BOOT < BOOTS_MAX + 1;
  }

  /** Handles a heartbeat that a peer attributes to this member's boot `nonce`. */
  receiveHeartbeat(from: MemberId, heartbeat: number, nonce: string): void {
    const { identity } = this.#kernel;
    const { heartbeats, self } = this.#team;
    if (nonce === identity.bootNonce || heartbeat <= heartbeats.of(self) || !this.isCredible(heartbeat)) return;
    const number = Math.floor(heartbeat / HEARTBEATS_PER_BOOT);
    if (this.proofs.isProven(nonce, number)) {
      this.#acceptProven(heartbeat, nonce);
      return;
    }
    put(this.#claims, nonce, Math.max(heartbeat, this.#claims.get(nonce) ?? 0));
    this.proofs.requestProof(from, nonce, number);
    if (!this.#isTooSoon) this.#overtake(number + 1);
  }

  #proven(nonce: string): void {
    const heartbeat = this.#claims.get(nonce);
    const isProven =
      heartbeat !== undefined && this.proofs.isProven(nonce, Math.floor(heartbeat / HEARTBEATS_PER_BOOT));
    if (!isProven) return;
    this.#claims.delete(nonce);
    this.#acceptProven(heartbeat, nonce);
  }

  /** Handles a proven heartbeat from another boot of this member, which may still be running. */
  #acceptProven(heartbeat: number, nonce: string): void {
    const { heartbeats, self } = this.#team;
    const other = this.#others.get(nonce);
    const isAlive = other !== undefined && heartbeat > other.passedAt;
    if (isAlive && heartbeat > other.latest) this.markCloned('received a heartbeat from a clone of this member');
    if (other === undefined) this.#becomeStale('a peer has seen a later boot of this member');
    const number = Math.floor(heartbeat / HEARTBEATS_PER_BOOT);
    if (number >= this.#number && (!this.isCloned || !this.#isTooSoon)) this.#overtake(number + 1);
    this.#knownOffset = this.#offset;
    this.#persist();
    put(this.#others, nonce, { latest: heartbeat, passedAt: other?.passedAt ?? heartbeats.of(self) });
  }

  get #isTooSoon(): boolean {
    return this.#overtakenMs !== undefined && this.#kernel.now.nowMs - this.#overtakenMs < OVERTAKE_EVERY_MS;
  }

  /** Sends the current signed boot to a newly connected peer. */
  peerConnected(peer: MemberId): void {
    this.proofs.sendTo(peer, this.#number);
  }

  /** Handles a record of this member that this store did not sign. */
  recordSeen(incarnation: number): void {
    const number = Math.floor(incarnation / INCARNATIONS_PER_BOOT);
    if (number <= this.#knownNumber || number > BOOTS_MAX) return;
    this.#becomeStale('a peer has a newer record of this member');
    this.#overtake(Math.max(number + 1, this.#number));
    this.#knownOffset = this.#offset;
    this.#persist();
  }

  /** Records evidence that a clone of this member is running. */
  markCloned(reason: string): void {
    if (!this.isCloned) {
      this.#kernel.emit({ kind: 'trace', event: { kind: 'copied', reason } });
      this.#kernel.notify(() => ({ kind: 'members' }));
    }
    this.#copySeenMs = this.#kernel.now.nowMs;
  }

  /** Called every gossip round. Clears the cloned state once the other instance has been silent long enough. */
  watch(): void {
    const { now } = this.#kernel;
    const { detector } = this.#team;
    if (this.#copySeenMs === undefined || now.nowMs - this.#copySeenMs < CLONE_SILENCE_MS) return;
    if (!this.#team.others().some((member) => detector.isConnected(member))) return;
    this.#copySeenMs = undefined;
    this.#others.clear();
    this.#kernel.emit({ kind: 'trace', event: { kind: 'alone-again' } });
    this.#kernel.notify(() => ({ kind: 'members' }));
  }

  /** Call when all of this member's partitions have been refetched. */
  caughtUp(): void {
    if (!this.isStale || this.isCloned) return;
    this.isStale = false;
    this.#persist();
    this.#kernel.emit({ kind: 'trace', event: { kind: 'caught-up' } });
  }

  get #number(): number {
    return this.#kernel.identity.boots + this.#offset;
  }

  /** The boot number justified by signatures: above every other boot that this member's key is known to have signed. */
  get #knownNumber(): number {
    return this.#kernel.identity.boots + this.#knownOffset;
  }

  /**
   * Adds an offset derived from the nonce. Otherwise two clones started together would count in lockstep, and neither
   * would see a higher heartbeat.
   */
  get #firstHeartbeat(): number {
    const [a = 0, b = 0, c = 0, d = 0] = sha256(utf8Encode(this.#kernel.identity.bootNonce));
    return this.#number * HEARTBEATS_PER_BOOT + (((a * 256 + b) * 65_536 + c * 256 + d) % FIRST_HEARTBEAT_RANGE);
  }

  #becomeStale(reason: string): void {
    // A store on its first boot cannot be stale.
    if (this.isStale || (this.#kernel.identity.boots === 1 && !this.#epoch.wasRestored)) return;
    this.isStale = true;
    this.#epoch.markUnsure();
    this.#persist();
    this.#kernel.emit({ kind: 'trace', event: { kind: 'stale', reason } });
    this.onStale();
  }

  #overtake(number: number): void {
    this.#offset = number - this.#kernel.identity.boots;
    this.#overtakenMs = this.#kernel.now.nowMs;
    this.#team.heartbeats.merge(this.#team.self, this.#firstHeartbeat, this.#kernel.identity.bootNonce);
    this.proofs.sendToAll(number);
    this.#persist();
  }

  #restore(bytes: Uint8Array): void {
    const reader = new ByteReader(bytes);
    const offset = reader.varint();
    this.#offset = offset > BOOTS_MAX ? 0 : offset;
    this.isStale = reader.flag();
    // Older rows lack this field; their whole offset counts as proven.
    this.#knownOffset = reader.left === 0 ? this.#offset : reader.varint();
  }

  #persist(): void {
    const bytes = new ByteWriter()
      .varint(Math.max(0, this.#offset))
      .u8(this.isStale ? 1 : 0)
      .varint(Math.max(0, this.#knownOffset))
      .finish();
    this.#kernel.commit([{ kind: 'meta', name: BOOT_ROW, bytes }], () => undefined);
  }
}

/** Evicts the oldest boot when the map is full. */
function put<V>(boots: Map<string, V>, nonce: string, value: V): void {
  const [oldest] = boots.keys();
  if (!boots.has(nonce) && boots.size >= OTHERS_MAX && oldest !== undefined) boots.delete(oldest);
  boots.set(nonce, value);
}
