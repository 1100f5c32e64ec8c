/**
 * How far this store has taken part in tombstone collection (`tombstones/collection-votes.ts`). Two epochs that only
 * rise, each on disk before anybody counts on it:
 *
 *     readEpoch   goes with every object that is read here from then on, in memory and in flight
 *     minEpoch    objects that were read before somebody raised to it are refused here
 *
 * A tombstone is dropped only after every member has raised first its `readEpoch`, while it held nothing older of the
 * key, and then its `minEpoch`. So no timeout has to be long enough: a late frame, a slow disk, a request that hangs and
 * a fallback that slept all bring objects of an earlier epoch, which are refused.
 *
 * A store below the `minEpoch` of another member was not there when the team collected: it is a backup, a copy, or an old
 * state of a virtual machine, and may hold deleted values whose deletion nobody remembers. It is set aside, and this
 * member begins anew with an empty one. This needs a proof that it was there, signed by itself (`signed-epochs.ts`),
 * because a minimum is only what one member says. What it wrote alone meanwhile is offered to people (`own-writes.ts`).
 *
 *     blank    an empty store in an existing team: takes over both epochs of a member that is sure
 *     unsure   copied or restored: waits for a member that is sure, or until all were heard
 *     behind   heard a `minEpoch` above its own `readEpoch`, and has signed that it was there: is set aside
 *
 * If such a minimum is told for `UNSIGNED_BEATS` and nobody shows that signature, those who collected did not know this
 * member, as after a disk lost its admission. Then it raises its epoch and keeps what it has, which others refused until then.
 */
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { OwnWrites } from './own-writes.ts';
import { SignedEpochs } from './signed-epochs.ts';

/** All of a store's part in tombstone collection. */
export const COLLECTION_ROWS = 'reaping/';
/** Not among the rows of a member's own identity: a folder that takes a new identity keeps it. */
export const EPOCH_ROW = 'reaping/horizon';

/** The part of a member's beat that is about collection epochs. */
interface Told {
  readonly raised: number;
  readonly minEpoch: number;
  readonly isSure: boolean;
}

/** By then, whoever tells a minimum epoch would long have shown what this member signed. */
const UNSIGNED_BEATS = 10;

type EpochState = 'sure' | 'blank' | 'unsure' | 'behind';

export class CollectionEpoch {
  readEpoch = 0;
  minEpoch = 0;
  /** The store was copied or put back, and it is not known yet what that means. */
  wasRestored = false;
  /** Called when this member may take part. */
  onSure: () => void = () => undefined;
  readonly proofs: SignedEpochs;
  readonly ownWrites: OwnWrites;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  #state: EpochState = 'sure';
  /** The epoch that is being raised to, until it is durable. */
  #rising = 0;
  /** The latest opening, by the store's count, of which it is known where it stands. */
  #settledBoots = 0;
  /** Minimum epochs of those who are not sure themselves. */
  readonly #heard = new Map<MemberId, number>();
  /** Since when members tell a minimum above our epoch that we have not signed. */
  readonly #unsigned = new Map<MemberId, number>();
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

  /** It may speak of what it holds, and take more. */
  get isSure(): boolean {
    return this.#state === 'sure';
  }

  /** Before anything else is committed. @param isNew The store was never in a team that others began. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[], isNew: boolean): void {
    this.proofs.start(remembered);
    this.ownWrites.start(remembered);
    const row = remembered.find(({ name }) => name === EPOCH_ROW);
    if (row !== undefined) this.#recall(row.bytes);
    else if (isNew) this.#state = 'blank';
    this.wasRestored = this.#kernel.identity.restoredAt > this.#settledBoots;
    if (this.wasRestored && this.#state !== 'blank') this.#state = 'unsure';
    if (this.#state === 'blank') this.flush();
  }

  /** The roster is read, or has changed: who is alone has nobody to be behind. */
  settle(): void {
    this.ownWrites.settle();
    if (this.isSure || this.#state === 'behind') return;
    if (this.#team.peers().length === 0) this.#becomeSure();
  }

  /** The store turns out to be older than what the team remembers of it. */
  doubt(): void {
    if (this.isSure) this.#state = 'unsure';
  }

  /** A member has told how far it is. */
  heard(from: MemberId, { raised, minEpoch, isSure }: Told): void {
    if (this.#state === 'behind') return;
    this.proofs.heard(from, raised, isSure);
    const signed = this.proofs.epochOf(this.#team.self);
    if (this.#state === 'blank' && isSure) {
      this.minEpoch = Math.max(this.minEpoch, minEpoch);
      // Where nothing is, nothing is older than what this member signed with a store that it had before.
      this.readEpoch = Math.max(this.readEpoch, raised, signed);
      this.#becomeSure();
      return;
    }
    if (minEpoch > this.readEpoch && signed >= minEpoch && this.#state !== 'blank') {
      this.#fallBehind(from);
      return;
    }
    if (isSure && minEpoch <= this.readEpoch) this.ownWrites.heard(from);
    this.#catchUp(from, minEpoch);
    if (this.isSure) return;
    this.#heard.set(from, minEpoch);
    // When nobody is sure, the latest of all stores is the team's.
    const isLatest = this.#team.peers().every((peer) => (this.#heard.get(peer) ?? Infinity) <= this.readEpoch);
    if ((isSure && minEpoch <= this.readEpoch) || isLatest) this.#becomeSure();
  }

  /** Nobody refuses for ever what this member brings, because it was not known when the team collected. */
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

  /** Was it read before a collection that is sealed here? */
  isBefore(readEpoch: number): boolean {
    return readEpoch < this.minEpoch;
  }

  /** No epoch that was begun here is above it. */
  get highest(): number {
    return Math.max(this.readEpoch, this.#rising);
  }

  /** To an epoch above `highest`: a store that is at it was there when it was raised. */
  raise(epoch: number, done: (isDurable: boolean) => void): void {
    this.#rising = epoch;
    this.flush((isDurable) => {
      if (isDurable) this.readEpoch = Math.max(this.readEpoch, epoch);
      if (isDurable) this.proofs.sign(epoch);
      done(isDurable);
    });
  }

  /** Refuses from now on; `done` when that outlives the process. */
  seal(epoch: number, done: (isDurable: boolean) => void): void {
    this.minEpoch = Math.max(this.minEpoch, epoch);
    this.flush(done);
  }

  /** `done` when all that was committed before is on disk as well. */
  flush(done: (isDurable: boolean) => void = () => undefined): void {
    const isBlank = this.#state === 'blank' ? 1 : 0;
    const bytes = new ByteWriter()
      .varint(this.highest)
      .varint(this.minEpoch)
      .varint(this.#settledBoots)
      .u8(isBlank)
      .finish();
    this.#kernel.commit([{ kind: 'meta', name: EPOCH_ROW, bytes }], ({ ok }) => done(ok));
  }

  #becomeSure(): void {
    if (this.isSure) return;
    this.#state = 'sure';
    this.#settledBoots = this.#kernel.identity.boots;
    this.#heard.clear();
    this.flush((isDurable) => {
      if (isDurable && this.readEpoch > 0) this.proofs.sign(this.readEpoch);
    });
    this.#kernel.notify(() => ({ kind: 'members' }));
    this.onSure();
  }

  /** @param of Whoever told it. */
  #fallBehind(of: MemberId): void {
    this.#state = 'behind';
    this.#kernel.emit({ kind: 'trace', event: { kind: 'behind' } });
    this.#kernel.notify(() => ({ kind: 'members' }));
    this.#kernel.emit({ kind: 'set-aside', writes: this.ownWrites.since(of) });
  }

  #recall(bytes: Uint8Array): void {
    const reader = new ByteReader(bytes);
    this.readEpoch = reader.varint();
    this.minEpoch = reader.varint();
    this.#settledBoots = reader.varint();
    if (reader.flag()) this.#state = 'blank';
  }
}
