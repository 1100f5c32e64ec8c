/**
 * Serves peers' reads and writes of local keys. A member addressed as a primary refuses, rather than returning nothing,
 * if it is not an owner in its own view or has not fetched the partition yet. If it is not an owner, it also gossips
 * with the sender so that their views converge.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import { MalformedError } from '../bytes/byte-reader.ts';
import { clockHash, decodeObject } from '../causality/object-codec.ts';
import type { KeyObject } from '../causality/sibling.ts';
import { EMPTY_OBJECT } from '../causality/key-object.ts';
import { latestStamp } from '../causality/stamp.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Answer, Kernel, ReadFailure } from '../kernel/kernel.ts';
import type { Departures } from '../membership/departures.ts';
import type { TeamState } from '../membership/team-state.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';
import type { HintQuota } from './hint-quota.ts';
import { decodeStored, showsValue } from './object-summary.ts';
import { type Changed, joined, type Replica } from './replica.ts';

/** See `handoff/ring-confirmations.ts`. */
interface Confirmations {
  hasUninformedQuorum(ref: KeyRef): boolean;
  awaitQuorum(ref: KeyRef, withinMs: number, done: () => void): void;
  mayOverlookOwner(peer: MemberId, ref: KeyRef): boolean;
  mayThinkItOwns(peer: MemberId, ref: KeyRef): boolean;
}

export interface ReplicaServerParts {
  readonly replica: Replica;
  readonly isProvisional: (ref: KeyRef) => boolean;
  readonly confirmations: () => Confirmations;
  /** Fetches a key that this member owns but has not received yet. */
  readonly fetch: (ref: KeyRef, done: (isFetched: boolean) => void) => void;
  readonly damaged: (ref: KeyRef) => void;
  /** Handles an object delivered by repair, and fetches its earlier versions before `done`. */
  readonly onDelivered: (ref: KeyRef, object: KeyObject, from: MemberId, done: () => void) => void;
  readonly hintQuota: HintQuota;
  readonly departures: Departures;
  readonly contact: (peer: MemberId) => void;
}

interface GroupedCopy extends Changed {
  readonly ref: KeyRef;
}

/** Minimum interval between gossip contacts with one peer, since refusals come in bursts. */
const CONTACT_EVERY_MS = 200;

export class ReplicaServer {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #parts: ReplicaServerParts;
  readonly #contactedMs = new Map<MemberId, number>();

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, parts: ReplicaServerParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#parts = parts;
  }

  read(from: MemberId, { id, bucket, key, digest, asPrimary }: MessageOf<'read'>, answer: Answer): void {
    const ref = this.#team.keyRef(bucket, key);
    const { readEpoch } = this.#fencing.epoch;
    const refuse = (): void =>
      answer({ kind: 'read-reply', id, refused: true, hash: undefined, object: undefined, readEpoch });
    const reply = (mayAnswer: boolean): void => {
      if (!mayAnswer) {
        refuse();
        return;
      }
      const isProvisional = asPrimary && (this.isProvisional(ref) || this.mayOverlookOwner(from, ref));
      this.readLocal(ref, (held) => {
        if (typeof held === 'string') {
          refuse();
          return;
        }
        const hash = isProvisional ? new Uint8Array() : held && clockHash(ref, held.object);
        const object = digest && !isProvisional ? undefined : held?.bytes;
        answer({ kind: 'read-reply', id, refused: false, hash, object, readEpoch });
      });
    };
    if (!asPrimary) reply(true);
    else if (!this.isOwner(from, ref)) reply(false);
    else {
      this.ensureFetched(ref, (isFetched) => {
        if (!isFetched) this.#kernel.emit({ kind: 'trace', event: { kind: 'refused', from, key: ref.key } });
        reply(isFetched);
      });
    }
  }

  /**
   * Reads the local copy, and reports damage for repair. During a ring change it waits for pending writes, as
   * `writes/pending-replicas.ts` requires. It also waits before reporting a key as missing, since peers may already
   * show a write that the local disk has yet to commit.
   */
  readLocal(ref: KeyRef, done: (held: Changed | ReadFailure | undefined) => void): void {
    const { replica } = this.#parts;
    const readLater = (): void => replica.afterWrites(ref, () => this.readNow(ref, done));
    if (this.isRingChanging) readLater();
    else if (replica.isWriting(ref))
      this.readNow(ref, (held) =>
        typeof held === 'string' || (held && showsValue(this.#team, ref, held.object)) ? done(held) : readLater(),
      );
    else this.readNow(ref, done);
  }

  /** Whether the ring is changing, or changed so recently that a write from that period may still be running. */
  get isRingChanging(): boolean {
    const { config, now } = this.#kernel;
    const { placement, pendingPlacement, ringChangedMs } = this.#team;
    return pendingPlacement !== placement || now.nowMs - ringChangedMs < config.requestTimeoutMaxMs;
  }

  /** Like `readLocal`, but never waits for a write. */
  readNow(ref: KeyRef, done: (held: Changed | ReadFailure | undefined) => void): void {
    this.#kernel.read(ref, (bytes, failure) => {
      const object = bytes && decodeStored(bytes);
      const readFailure = failure ?? (bytes !== undefined && object === undefined ? 'damaged' : undefined);
      if (readFailure === 'damaged') this.#parts.damaged(ref);
      done(readFailure ?? (bytes && object && { bytes, object }));
    });
  }

  /** Whether the local copy proves no overlap with a write quorum. A file's parts never change, and need none. */
  isProvisional(ref: KeyRef): boolean {
    return ref.bucket !== PARTS_BUCKET && this.#parts.isProvisional(ref);
  }

  /** Whether the peer may read the key in a former ring. If so, this member gossips its view to the peer. */
  mayOverlookOwner(peer: MemberId, ref: KeyRef): boolean {
    if (!this.#parts.confirmations().mayOverlookOwner(peer, ref) || !this.#needsOverlap(ref)) return false;
    this.contact(peer);
    return true;
  }

  /** Whether a quorum of this member and the write's coordinator may be disjoint from a read quorum of another ring. */
  #mayBeOverlooked(coordinator: MemberId, ref: KeyRef): boolean {
    const confirmations = this.#parts.confirmations();
    const isInDoubt = confirmations.hasUninformedQuorum(ref) || confirmations.mayThinkItOwns(coordinator, ref);
    return isInDoubt && this.#needsOverlap(ref);
  }

  /** Whether the bucket's writes need a majority of the owners. A replica does not learn a request's own options. */
  #needsOverlap(ref: KeyRef): boolean {
    const { sloppy, w } = this.#team.buckets.settings(ref.bucket);
    const { length } = this.#team.preferenceList(ref).primaries;
    return !sloppy && length > 1 && 2 * quorumSize(w, length) > length;
  }

  /** Reports whether this member may answer as the key's primary, fetching the key first if necessary. */
  ensureFetched(ref: KeyRef, done: (isFetched: boolean) => void): void {
    this.#parts.fetch(ref, done);
  }

  replicate(from: MemberId, message: MessageOf<'replicate'>, answer: Answer): void {
    const { id, bucket, key, object, standsFor, asPrimary, readEpoch } = message;
    const ref = this.#team.keyRef(bucket, key);
    if (this.#parts.departures.isClosed) {
      answer(leavingReply(id));
      return;
    }
    if (standsFor !== undefined) {
      this.#storeAsFallback(from, ref, { ...message, standsFor }, answer);
      return;
    }
    const notOwner = asPrimary && !this.isOwner(from, ref);
    this.#parts.replica.merge(ref, object, { readEpoch, mayCount: true }, (result) => {
      const acknowledge = (counts = true): void =>
        answer({ kind: 'replicate-reply', id, durable: result.ok, notOwner: notOwner || !counts });
      if (!result.ok || notOwner) acknowledge();
      else if (asPrimary) this.#checkOverlap(from, ref, acknowledge);
      // A repairing peer may drop its own copy once we acknowledge, so fetch its versions first.
      else this.#parts.onDelivered(ref, decodeObject(object), from, () => acknowledge());
    });
  }

  /** Reports whether this owner's copy counts towards the write's quorum. Waits as long as a probe takes. */
  #checkOverlap(from: MemberId, ref: KeyRef, done: (counts: boolean) => void): void {
    if (!this.#mayBeOverlooked(from, ref)) return done(true);
    const { hedgeAfterMs, probeTimeoutMs } = this.#kernel.config;
    this.contact(from);
    this.#parts
      .confirmations()
      .awaitQuorum(ref, hedgeAfterMs + probeTimeoutMs, () => done(!this.#mayBeOverlooked(from, ref)));
  }

  /** Acknowledges a group only if this member owns and has stored all its copies. */
  replicateGroup(
    from: MemberId,
    { id, bucket, copies, readEpoch }: MessageOf<'replicate-group'>,
    answer: Answer,
  ): void {
    const { replica, departures } = this.#parts;
    if (departures.isClosed) return answer(leavingReply(id));
    let durable = true;
    let pending = 1;
    const refs: KeyRef[] = [];
    const done = ({ ok }: { readonly ok: boolean }): void => {
      durable &&= ok;
      pending -= 1;
      if (pending > 0) return;
      durable &&= refs.every((ref) => !this.#mayBeOverlooked(from, ref));
      answer({ kind: 'replicate-reply', id, durable, notOwner: false });
    };
    const writeAlone = ({ ref, bytes }: GroupedCopy): void => {
      pending += 1;
      replica.merge(ref, bytes, { readEpoch, mayCount: true }, done);
    };
    const keys: GroupedCopy[] = [];
    for (const { key, object: bytes } of copies) {
      const ref = this.#team.keyRef(bucket, key);
      const object = decodeStored(bytes);
      refs.push(ref);
      if (object === undefined || !this.isOwner(from, ref)) durable = false;
      else if (replica.tryLock(ref)) keys.push({ ref, bytes, object });
      else writeAlone({ ref, bytes, object });
    }
    for (const { ref, object } of keys) {
      this.#kernel.clock.observe(latestStamp(object.siblings));
      replica.transits.record(ref, object.context, 'received');
    }
    replica.writeGroup({
      keys,
      mayWrite: () => !this.#fencing.epoch.isBefore(readEpoch),
      change: ({ object, bytes }, before) =>
        before === EMPTY_OBJECT ? { object, bytes, hintTargets: [] } : { ...joined(before, object), hintTargets: [] },
      writeAlone,
      done,
    });
  }

  /** Stores a write as a fallback, with a hint, if the quota allows. */
  #storeAsFallback(
    from: MemberId,
    ref: KeyRef,
    { id, object, standsFor, readEpoch }: MessageOf<'replicate'> & { readonly standsFor: MemberId },
    answer: Answer,
  ): void {
    this.#parts.hintQuota.take(object.length, (release) => {
      if (release === undefined) {
        this.#kernel.emit({ kind: 'trace', event: { kind: 'hints-full', from, target: standsFor } });
        answer({ kind: 'hints-full-reply', id });
        return;
      }
      if (this.#parts.departures.isClosed) {
        release();
        answer(leavingReply(id));
        return;
      }
      try {
        this.#parts.replica.merge(ref, object, { readEpoch, standsFor, mayCount: true }, (result) => {
          release();
          answer({ kind: 'replicate-reply', id, durable: result.ok, notOwner: false });
        });
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
        this.#kernel.emit({ kind: 'trace', event: { kind: 'rejected', from, reason: error.message } });
        release();
        answer();
      }
    });
  }

  /** Records a refusal if this member is not an owner. */
  isOwner(from: MemberId, ref: KeyRef): boolean {
    if (this.#team.isOwner(this.#team.self, ref.partition, this.#team.buckets.settings(ref.bucket).n)) return true;
    this.refuse(from, ref);
    return false;
  }

  /** Records a refusal by a non-owner, and gossips this member's view to the sender. */
  refuse(from: MemberId, ref: KeyRef): void {
    this.#kernel.emit({ kind: 'trace', event: { kind: 'refused', from, key: ref.key } });
    this.contact(from);
  }

  /** Starts gossip with the peer, unless that has just happened. */
  contact(peer: MemberId): void {
    const { nowMs } = this.#kernel.now;
    if (nowMs - (this.#contactedMs.get(peer) ?? -CONTACT_EVERY_MS) < CONTACT_EVERY_MS) return;
    this.#contactedMs.set(peer, nowMs);
    this.#parts.contact(peer);
  }
}

/** The reply of a member that has closed to leave: not stored, and not an owner. */
function leavingReply(id: number): MessageOf<'replicate-reply'> {
  return { kind: 'replicate-reply', id, durable: false, notOwner: true };
}
