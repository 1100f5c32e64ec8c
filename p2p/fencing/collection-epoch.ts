/**
 * This store's progress in tombstone collection (`tombstones/collection-votes.ts`). It consists of two monotonic
 * epochs, each made durable before any peer relies on it:
 *
 *     readEpoch   tags every object read from this store, in memory and in flight
 *     minEpoch    objects tagged with a lower epoch are rejected
 *
 * A tombstone is dropped only after every member has raised first its `readEpoch`, while storing nothing older for the
 * key, and then its `minEpoch`. Safety therefore depends on no timeout: objects from a delayed frame, a slow disk, a
 * stuck request or a suspended fallback all carry an earlier epoch and are rejected.
 *
 * A store below another member's `minEpoch` missed a collection. It is a backup, a copy or an old VM snapshot, and may
 * contain deleted values whose tombstones are gone. Such a store is archived, and the member restarts with an empty
 * one. Since `minEpoch` is only a peer's claim, archiving requires this member's own signature for that epoch
 * (`signed-epochs.ts`). Writes that the store made in isolation are offered to the user (`own-writes.ts`).
 *
 *     sure     up to date; takes part normally
 *     blank    an empty store in an existing team; adopts both epochs from a sure member
 *     unsure   copied or restored; waits for a sure member, or for reports from all members
 *     behind   saw a `minEpoch` above its `readEpoch`, backed by its own signature; is archived
 *
 * If a peer reports a higher `minEpoch` for `UNSIGNED_BEATS` rounds and no such signature appears, the collectors did
 * not know this member, for example because a disk lost its admission. The member then raises its epoch and keeps its
 * data, which peers rejected until then.
 */
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { OwnWrites } from './own-writes.ts';
import { SignedEpochs } from './signed-epochs.ts';

/** Prefix of all meta rows that belong to tombstone collection. */
export const COLLECTION_ROWS = 'reaping/';
/** Stored outside the identity rows, so that it survives when the folder takes a new identity. */
export const EPOCH_ROW = 'reaping/horizon';

/** The epoch fields of a peer's gossip message. */
interface PeerEpochs {
  readonly raised: number;
  readonly minEpoch: number;
  readonly isSure: boolean;
}

/** Gossip rounds to wait for our signature. A peer that had it would have sent it well before. */
const UNSIGNED_BEATS = 10;

type EpochState = 'sure' | 'blank' | 'unsure' | 'behind';

export class CollectionEpoch {
  readEpoch = 0;
  minEpoch = 0;
  /** The store was copied or restored, and has not been checked against the team since. */
  wasRestored = false;
  /** The highest `minEpoch` that the team has reported to this store as a reader's copy, and when it last did. */
  teamMinEpoch = 0;
  teamReportedMs = Number.NEGATIVE_INFINITY;
  /** Called when this store is confirmed not to have missed a tombstone collection (state `sure`). */
  onSure: () => void = () => undefined;
  readonly proofs: SignedEpochs;
  readonly ownWrites: OwnWrites;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  #state: EpochState = 'sure';
  /** The target of a raise that may not be durable yet. */
  #pendingEpoch = 0;
  /** The latest boot, by the store's count, in which the state became `sure`. */
  #lastSureBoot = 0;
  /** The `minEpoch` that each peer reported before this store reached the `sure` state. */
  readonly #peerMinEpochs = new Map<MemberId, number>();
  /** When each peer began reporting a `minEpoch` above our epoch without our signature. */
  readonly #unsigned = new Map<MemberId, number>();
  /** When each peer that is not sure last reported to this store as a reader's copy. */
  readonly #unsureReportMs = new Map<MemberId, number>();
  #isCatchingUp = false;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.proofs = new SignedEpochs(kernel, team);
    this.ownWrites = new OwnWrites(kernel, team);
  }

  get state(): EpochState {
    return this.#state;
  }

  /** Whether the store may serve and accept data. */
  get isSure(): boolean {
    return this.#state === 'sure';
  }

  /**
   * Call before any other commit.
   * @param isNew The store is empty and joins an existing team.
   */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[], isNew: boolean): void {
    this.proofs.start(remembered);
    this.ownWrites.start(remembered);
    const row = remembered.find(({ name }) => name === EPOCH_ROW);
    if (row !== undefined) this.#restore(row.bytes);
    else if (isNew) this.#state = 'blank';
    this.wasRestored = this.#kernel.identity.restoredAt > this.#lastSureBoot;
    if (this.wasRestored && this.#state !== 'blank') this.#state = 'unsure';
    if (this.#state === 'blank') this.flush();
  }

  /** Call when the roster is loaded or may have changed. The only member of a team is always in the `sure` state. */
  refresh(): void {
    this.ownWrites.tick();
    if (this.isSure || this.#state === 'behind') return;
    if (this.#team.peers().length === 0) this.#becomeSure();
  }

  /** Call when the store is found to be older than the state the team has seen. */
  markUnsure(): void {
    if (this.isSure) this.#state = 'unsure';
  }

  /** Handles the epochs reported by a peer. */
  receive(from: MemberId, { raised, minEpoch, isSure }: PeerEpochs): void {
    if (this.#state === 'behind') return;
    this.proofs.receive(from, raised, isSure);
    const signed = this.proofs.epochOf(this.#team.self);
    if (this.#state === 'blank' && isSure) {
      this.minEpoch = Math.max(this.minEpoch, minEpoch);
      // An empty store has no old data, so it can adopt any epoch that this member signed with a previous store.
      this.readEpoch = Math.max(this.readEpoch, raised, signed);
      this.#becomeSure();
      return;
    }
    if (minEpoch > this.readEpoch && signed >= minEpoch && this.#state !== 'blank') {
      this.#fallBehind(from);
      return;
    }
    // A reader's copy routinely misses collections. `read-only-members/reader-role.ts` then aligns it.
    if (this.#team.isCopyOnly) return this.#receiveAsCopy(from, minEpoch, isSure);
    if (isSure && minEpoch <= this.readEpoch) this.ownWrites.recordContact(from);
    this.#catchUp(from, minEpoch);
    if (this.isSure) return;
    this.#peerMinEpochs.set(from, minEpoch);
    // If no member is in the `sure` state, the store with the highest epoch defines the team's state.
    const isLatest = this.#team.peers().every((peer) => (this.#peerMinEpochs.get(peer) ?? Infinity) <= this.readEpoch);
    if ((isSure && minEpoch <= this.readEpoch) || isLatest) this.#becomeSure();
  }

  /** If no peer is sure, as when all were readers, a promoted device goes by the reports of all of them. */
  #receiveAsCopy(from: MemberId, minEpoch: number, isSure: boolean): void {
    const { access, self } = this.#team;
    if (!isSure && access.isReader(self)) return;
    const { nowMs } = this.#kernel.now;
    if (minEpoch > this.teamMinEpoch) this.#kernel.activity.record();
    this.teamMinEpoch = Math.max(this.teamMinEpoch, minEpoch);
    if (isSure) this.#unsureReportMs.delete(from);
    else this.#unsureReportMs.set(from, nowMs);
    const times = this.#team.peers().map((peer) => this.#unsureReportMs.get(peer) ?? Number.NEGATIVE_INFINITY);
    const reportedMs = isSure ? nowMs : Math.min(nowMs, ...times);
    if (reportedMs <= this.teamReportedMs) return;
    this.teamReportedMs = reportedMs;
    this.#becomeSure();
  }

  /**
   * Raises our epoch if the team collected tombstones without knowing this member. Peers would otherwise reject our
   * data forever.
   */
  #catchUp(from: MemberId, minEpoch: number): void {
    if (minEpoch <= this.readEpoch || this.#state === 'blank') {
      this.#unsigned.delete(from);
      return;
    }
    const { config, now } = this.#kernel;
    const sinceMs = this.#unsigned.get(from) ?? now.nowMs;
    this.#unsigned.set(from, sinceMs);
    if (this.#isCatchingUp || now.nowMs - sinceMs < UNSIGNED_BEATS * config.gossipIntervalMs) return;
    this.#isCatchingUp = true;
    this.raise(minEpoch, () => {
      this.#isCatchingUp = false;
    });
  }

  /** Whether an object with this read epoch was read before the last tombstone collection that this member sealed. */
  isBefore(readEpoch: number): boolean {
    return readEpoch < this.minEpoch;
  }

  /** The highest epoch raised here, durable or not. */
  get highest(): number {
    return Math.max(this.readEpoch, this.#pendingEpoch);
  }

  /** `epoch` must exceed `highest`, so that having an epoch proves that the store took part in raising it. */
  raise(epoch: number, done: (isDurable: boolean) => void): void {
    this.#pendingEpoch = epoch;
    this.flush((isDurable) => {
      if (isDurable) this.readEpoch = Math.max(this.readEpoch, epoch);
      if (isDurable) this.proofs.sign(epoch);
      done(isDurable);
    });
  }

  /** Rejects older objects immediately, and calls `done` once the new minimum is durable. */
  seal(epoch: number, done: (isDurable: boolean) => void): void {
    this.minEpoch = Math.max(this.minEpoch, epoch);
    this.flush(done);
  }

  /** Persists the epochs. Calls `done` once all earlier commits are durable too. */
  flush(done: (isDurable: boolean) => void = () => undefined): void {
    const isBlank = this.#state === 'blank' ? 1 : 0;
    const bytes = new ByteWriter()
      .varint(this.highest)
      .varint(this.minEpoch)
      .varint(this.#lastSureBoot)
      .u8(isBlank)
      .finish();
    this.#kernel.commit([{ kind: 'meta', name: EPOCH_ROW, bytes }], ({ ok }) => done(ok));
  }

  #becomeSure(): void {
    if (this.isSure) return;
    this.#state = 'sure';
    this.#lastSureBoot = this.#kernel.identity.boots;
    this.#peerMinEpochs.clear();
    this.flush((isDurable) => {
      if (isDurable && this.readEpoch > 0) this.proofs.sign(this.readEpoch);
    });
    this.#kernel.notify(() => ({ kind: 'members' }));
    this.onSure();
  }

  /** @param of The peer that reported the higher `minEpoch`. */
  #fallBehind(of: MemberId): void {
    this.#state = 'behind';
    this.#kernel.emit({ kind: 'trace', event: { kind: 'behind' } });
    this.#kernel.notify(() => ({ kind: 'members' }));
    this.#kernel.emit({ kind: 'set-aside', writes: this.ownWrites.since(of) });
  }

  #restore(bytes: Uint8Array): void {
    const reader = new ByteReader(bytes);
    this.readEpoch = reader.varint();
    this.minEpoch = reader.varint();
    this.#lastSureBoot = reader.varint();
    if (reader.flag()) this.#state = 'blank';
  }
}
