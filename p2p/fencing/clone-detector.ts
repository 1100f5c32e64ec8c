/**
 * Detects that this store is cloned or older than the team remembers.
 *
 * A boot is one opening of a store. It has a number that rises and a random nonce. Heartbeats and incarnations of a boot
 * begin above those of all earlier boots. If others have heard of a later boot than ours, this store is not its own newest state:
 *
 *     stale    a backup was restored, or the folder was copied. The store fetches all that it should keep
 *              (`handoff/partition-fetcher.ts`), hands nothing on until then, and goes on above the later boot.
 *     cloned   the other boot goes on: it passes the number above which we have gone, or a member refuses us because it
 *              sees two runs. This one then takes no writes and exchanges only gossip, until the other has been
 *              silent for `QUIET_MS`.
 *
 * A heartbeat shows either only if this member's own key signed that boot (`signed-boots.ts`). Without a signature, this
 * member merely goes on above it, for those who believe it.
 *
 *     clone A   beats 5·10⁹+…            hears B's 6·10⁹+7 → goes on at 7·10⁹
 *     clone B   beats 6·10⁹+…, hears A's 7·10⁹+1 → goes on at 8·10⁹; A hears that: B is running
 *
 * No write is at risk in either case: each boot writes under an actor of its own (`storage/identity.ts`).
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { HEARTBEATS_A_BOOT, INCARNATIONS_A_BOOT, BOOTS_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import type { CollectionEpoch } from './collection-epoch.ts';
import { SignedBoots } from './signed-boots.ts';

const STARTS = HEARTBEATS_A_BOOT / 2;
/** Longer than the pause between two attempts of the other copy to be let in anywhere. */
export const QUIET_MS = 60_000;
/** Two copies overtake each other no more often than this, so that both keep hearing of the other. */
const OVERTAKE_EVERY_MS = 20_000;
/** Other boots remembered: a person starts a handful. */
const OTHERS_MAX = 16;
export const BOOT_ROW = 'self/life';

export class CloneDetector {
  /** The disk may hold an older state than the one that this member had before. */
  isStale = false;
  /** Called when it turns out so. */
  onStale: () => void = () => undefined;
  readonly proofs: SignedBoots;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #epoch: CollectionEpoch;
  /** Heartbeats of boots for which nobody has shown a signature yet. */
  readonly #claims = new Map<string, number>();
  /** Added to the store's own number of openings. */
  #offset = 0;
  /** The part of it that follows from what this member's key has signed. */
  #knownOffset = 0;
  /** For each other boot, by its nonce: its latest heartbeat, and the one by which we passed it. */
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
    if (this.#epoch.wasRestored) this.#becomeStale('its folder was copied or put back');
  }

  /** The roster is read: who is alone in the team has nobody to be behind. */
  settle(): void {
    if (this.#team.peers().length === 0) this.isStale = false;
  }

  /** The least incarnation of a record of this boot. */
  get firstIncarnation(): number {
    return this.#knownNumber * INCARNATIONS_A_BOOT;
  }

  /** No device is started as often as the others say: somebody made it up, and we could not go on above it. */
  isCredible(heartbeat: number): boolean {
    return heartbeat / HEARTBEATS_A_BOOT < BOOTS_MAX + 1;
  }

  /** Somebody has this of our heartbeat, from the boot `nonce`. */
  heard(from: MemberId, heartbeat: number, nonce: string): void {
    const { identity } = this.#kernel;
    const { heartbeats, self } = this.#team;
    if (nonce === identity.bootNonce || heartbeat <= heartbeats.of(self) || !this.isCredible(heartbeat)) return;
    const number = Math.floor(heartbeat / HEARTBEATS_A_BOOT);
    if (this.proofs.isProven(nonce, number)) {
      this.#believe(heartbeat, nonce);
      return;
    }
    put(this.#claims, nonce, Math.max(heartbeat, this.#claims.get(nonce) ?? 0));
    this.proofs.ask(from, nonce, number);
    if (!this.#isTooSoon) this.#overtake(number + 1);
  }

  #proven(nonce: string): void {
    const heartbeat = this.#claims.get(nonce);
    const isShown = heartbeat !== undefined && this.proofs.isProven(nonce, Math.floor(heartbeat / HEARTBEATS_A_BOOT));
    if (!isShown) return;
    this.#claims.delete(nonce);
    this.#believe(heartbeat, nonce);
  }

  /** It is of another boot of this member, which may be over or not. */
  #believe(heartbeat: number, nonce: string): void {
    const { heartbeats, self } = this.#team;
    const other = this.#others.get(nonce);
    const isAlive = other !== undefined && heartbeat > other.passedAt;
    if (isAlive && heartbeat > other.latest) this.seenCopy('another run of this member is heard');
    if (other === undefined) this.#becomeStale('the team has heard a later life of it');
    const number = Math.floor(heartbeat / HEARTBEATS_A_BOOT);
    if (number >= this.#number && (!this.isCloned || !this.#isTooSoon)) this.#overtake(number + 1);
    this.#knownOffset = this.#offset;
    this.#keep();
    put(this.#others, nonce, { latest: heartbeat, passedAt: other?.passedAt ?? heartbeats.of(self) });
  }

  get #isTooSoon(): boolean {
    return this.#overtakenMs !== undefined && this.#kernel.now.nowMs - this.#overtakenMs < OVERTAKE_EVERY_MS;
  }

  /** A peer that connects is shown which boot of this member it has met. */
  met(peer: MemberId): void {
    this.proofs.show(peer, this.#number);
  }

  /** A record of this member came back that this store has not signed. */
  recordSeen(incarnation: number): void {
    const number = Math.floor(incarnation / INCARNATIONS_A_BOOT);
    if (number <= this.#knownNumber || number > BOOTS_MAX) return;
    this.#becomeStale('the team has a later record of it');
    this.#overtake(Math.max(number + 1, this.#number));
    this.#knownOffset = this.#offset;
    this.#keep();
  }

  /** There are two of us. */
  seenCopy(reason: string): void {
    if (!this.isCloned) {
      this.#kernel.emit({ kind: 'trace', event: { kind: 'copied', reason } });
      this.#kernel.notify(() => ({ kind: 'members' }));
    }
    this.#copySeenMs = this.#kernel.now.nowMs;
  }

  /** At each beat: the other may have been stopped. */
  watch(): void {
    const { now } = this.#kernel;
    const { detector } = this.#team;
    if (this.#copySeenMs === undefined || now.nowMs - this.#copySeenMs < QUIET_MS) return;
    if (!this.#team.peers().some((member) => detector.isConnected(member))) return;
    this.#copySeenMs = undefined;
    this.#others.clear();
    this.#kernel.emit({ kind: 'trace', event: { kind: 'alone-again' } });
    this.#kernel.notify(() => ({ kind: 'members' }));
  }

  /** All that this member is to keep has been fetched. */
  caughtUp(): void {
    if (!this.isStale || this.isCloned) return;
    this.isStale = false;
    this.#keep();
    this.#kernel.emit({ kind: 'trace', event: { kind: 'caught-up' } });
  }

  get #number(): number {
    return this.#kernel.identity.boots + this.#offset;
  }

  /** Above all boots that this member's key has signed. */
  get #knownNumber(): number {
    return this.#kernel.identity.boots + this.#knownOffset;
  }

  /** Two copies that were started together would beat in step, and neither hear of a later one. */
  get #firstHeartbeat(): number {
    const [a = 0, b = 0, c = 0, d = 0] = sha256(utf8Encode(this.#kernel.identity.bootNonce));
    return this.#number * HEARTBEATS_A_BOOT + (((a * 256 + b) * 65_536 + c * 256 + d) % STARTS);
  }

  #becomeStale(reason: string): void {
    // A store that was opened for the first time has nothing to be older than.
    if (this.isStale || (this.#kernel.identity.boots === 1 && !this.#epoch.wasRestored)) return;
    this.isStale = true;
    this.#epoch.doubt();
    this.#keep();
    this.#kernel.emit({ kind: 'trace', event: { kind: 'stale', reason } });
    this.onStale();
  }

  #overtake(number: number): void {
    this.#offset = number - this.#kernel.identity.boots;
    this.#overtakenMs = this.#kernel.now.nowMs;
    this.#team.heartbeats.merge(this.#team.self, this.#firstHeartbeat, this.#kernel.identity.bootNonce);
    this.proofs.showAll(number);
    this.#keep();
  }

  #restore(bytes: Uint8Array): void {
    const reader = new ByteReader(bytes);
    const offset = reader.varint();
    this.#offset = offset > BOOTS_MAX ? 0 : offset;
    this.isStale = reader.flag();
    // Rows of before end here: all that they went above was believed.
    this.#knownOffset = reader.left === 0 ? this.#offset : reader.varint();
  }

  #keep(): void {
    const bytes = new ByteWriter()
      .varint(Math.max(0, this.#offset))
      .u8(this.isStale ? 1 : 0)
      .varint(Math.max(0, this.#knownOffset))
      .finish();
    this.#kernel.commit([{ kind: 'meta', name: BOOT_ROW, bytes }], () => undefined);
  }
}

/** The oldest boot goes if there are too many. */
function put<V>(boots: Map<string, V>, nonce: string, value: V): void {
  const [oldest] = boots.keys();
  if (!boots.has(nonce) && boots.size >= OTHERS_MAX && oldest !== undefined) boots.delete(oldest);
  boots.set(nonce, value);
}
