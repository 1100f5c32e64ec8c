/**
 * Makes keys that differ the same on both sides: theirs are fetched, merged and, if they lacked
 * something, sent back; those that only we have are sent. A few at a time, and with a pause while
 * people's requests are under way.
 */
import { MalformedError } from '../bytes/byte-reader.ts';
import { bytesEqual, toHex } from '../bytes/bytes.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { batchesOf } from '../kernel/batches.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { AddedVersion } from '../ports.ts';
import { decodeStored } from '../replica/object-summary.ts';
import type { Replica } from '../replica/replica.ts';
import type { Scope } from '../ring/scope.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_FETCH } from '../wire/limits.ts';
import { briefOf } from './leaf-range.ts';
import type { Difference } from './merkle-diff.ts';
import type { Arrival } from './version-gathering.ts';
import { seenBy, type VersionTransfer } from './version-transfer.ts';

const ALONE = { keysInFetch: KEYS_IN_FETCH, fetches: 2, gifts: 16 };
/** While people are waiting: a fetch is worked on in one go, and they wait for its end, and for that of each beside it. */
const BESIDE_PEOPLE = { keysInFetch: 16, fetches: 1, gifts: 4 };
/** While people are waiting, so many times as long as a batch took is rested after it … */
const REST_TIMES = 4;
/** … but no longer than this: a batch that a slow peer held up is no sign of work here. */
const REST_MAX_MS = 250;

export interface RepairRequest {
  readonly peer: MemberId;
  readonly scope: Scope;
  /** Keys of the peer that we want. */
  readonly takes: readonly Difference[];
  /** Keys of ours that the peer is to have. */
  readonly gives: readonly Difference[];
  /** Does the peer keep this partition? Then it also gets what our merge added to its own. */
  readonly isTheirs: (difference: Difference) => boolean;
  /** Told of each once: is it the same on both sides now, as far as it was to be? */
  readonly onKey: (difference: Difference, isMended: boolean) => void;
}

/** An object, and the epoch of its holder when it was read there. */
interface Given {
  readonly ref: KeyRef;
  readonly object: Uint8Array;
  readonly readEpoch: number;
}

interface Taken extends Given {
  readonly difference: Difference;
  /** What others saw replaced. */
  readonly earlier: readonly AddedVersion[];
}

const NOTHING_CAME = { objects: [], readEpoch: 0 } as const;

export class KeyRepair {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #replica: Replica;
  readonly #versions: VersionTransfer;
  /** Keys that were moved in either direction, since the start. */
  moved = 0;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, replica: Replica, versions: VersionTransfer) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#replica = replica;
    this.#versions = versions;
  }

  repair(request: RepairRequest, done: () => void): void {
    const { keysInFetch, fetches, gifts } = this.#kernel.servesPeople ? BESIDE_PEOPLE : ALONE;
    const wasRefused = (difference: Difference): boolean => this.#replica.reserve.wasRefused(stateOf(difference));
    for (const difference of request.takes.filter(wasRefused)) request.onKey(difference, false);
    const takes = request.takes.filter((difference) => !wasRefused(difference));
    forEachLimit(
      batchesOf(takes, keysInFetch),
      fetches,
      (batch, next) => this.#takeAll(request, batch, this.#paced(next)),
      () => {
        forEachLimit(
          request.gives,
          gifts,
          (difference, next) => this.#give(request, difference, this.#paced(next)),
          done,
        );
      },
    );
  }

  #takeAll(request: RepairRequest, batch: readonly Difference[], done: () => void): void {
    const waiting = new Map(batch.map((difference) => [nameOf(difference), difference]));
    const { peer, scope } = request;
    const keys = batch.map(({ partition, leaf, brief }) => ({ partition, leaf, brief }));
    requestWithRetry(this.#kernel, peer, { kind: 'fetch-keys', scope, keys }, (reply) => {
      const { objects, readEpoch } = reply?.kind === 'fetch-keys-reply' ? reply : NOTHING_CAME;
      const taken = objects.flatMap(({ bucket, key, object }) => {
        const ref = this.#team.keyRef(bucket, key);
        const name = nameOf({ ...ref, brief: briefOf(ref.position) });
        const difference = waiting.get(name);
        waiting.delete(name);
        return difference === undefined ? [] : [{ ref, object, readEpoch, difference }];
      });
      const withPast = taken.flatMap((one) => this.#withPast(one));
      this.#versions.gathering.gather(withPast, peer, (earlier, left) => {
        const whole = taken.filter(({ ref }) => !left.has(ref.id));
        for (const { ref, difference } of taken)
          if (left.has(ref.id)) waiting.set(nameOf({ ...ref, brief: briefOf(ref.position) }), difference);
        forEachLimit(
          whole,
          KEYS_IN_FETCH,
          (one, next) => this.#take(request, { ...one, earlier: earlier.get(one.ref.id) ?? [] }, next),
          () => {
            if (waiting.size === 0) done();
            else if (waiting.size < batch.length) this.#takeAll(request, [...waiting.values()], done);
            else {
              for (const difference of batch) request.onKey(difference, false);
              done();
            }
          },
        );
      });
    });
  }

  #take(
    request: RepairRequest,
    { ref, object: incoming, readEpoch, earlier, difference }: Taken,
    next: () => void,
  ): void {
    const settle = (isMended: boolean): void => {
      this.moved += Number(isMended);
      request.onKey(difference, isMended);
      next();
    };
    try {
      this.#replica.merge(ref, incoming, { readEpoch, earlier }, (result, changed) => {
        if (!result.ok && result.isReserve) this.#replica.reserve.noteRefused(stateOf(difference));
        if (!result.ok || bytesEqual(changed.bytes, incoming) || !request.isTheirs(difference)) settle(result.ok);
        else this.#push(request.peer, { ref, object: changed.bytes, readEpoch: this.#fencing.epoch.readEpoch }, settle);
      });
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      this.#kernel.emit({ kind: 'trace', event: { kind: 'rejected', from: request.peer, reason: error.message } });
      settle(false);
    }
  }

  /** What is malformed is told of when it is merged. */
  #withPast({ ref, object: bytes, difference: { ours } }: Omit<Taken, 'earlier'>): readonly Arrival[] {
    const object = decodeStored(bytes);
    return object !== undefined && this.#versions.mayHavePast(ref, object)
      ? [{ ref, seen: seenBy(object), isNew: ours === undefined }]
      : [];
  }

  #give(request: RepairRequest, difference: Difference, next: () => void): void {
    const settle = (isMended: boolean): void => {
      this.moved += Number(isMended);
      request.onKey(difference, isMended);
      next();
    };
    const { ours } = difference;
    if (ours === undefined) {
      settle(false);
      return;
    }
    const { readEpoch } = this.#fencing.epoch;
    this.#replica.reserve.readFor(request.peer, ours, (object) => {
      if (object === undefined) settle(false);
      else this.#push(request.peer, { ref: ours, object, readEpoch }, settle);
    });
  }

  #push(peer: MemberId, { ref, object, readEpoch }: Given, done: (isDurable: boolean) => void): void {
    if (!this.#replica.reserve.fitsAt(peer, object)) return done(false);
    const { bucket, key } = ref;
    requestWithRetry(
      this.#kernel,
      peer,
      { kind: 'replicate', bucket, key, object, standsFor: undefined, asPrimary: false, readEpoch },
      (reply) => {
        done(reply?.kind === 'replicate-reply' && reply.durable);
      },
    );
  }

  /** While people's requests come in, repair works a fifth of the time; the busier all are, the longer it takes and rests. */
  #paced(next: () => void): () => void {
    const { foreground, now } = this.#kernel;
    return () => {
      const tookMs = this.#kernel.now.nowMs - now.nowMs;
      if (this.#kernel.foreground === foreground || tookMs <= 0) next();
      else this.#kernel.after(Math.min(REST_MAX_MS, REST_TIMES * tookMs), next);
    };
  }
}

/** Names the peer's state of a key. */
function stateOf(difference: Difference): string {
  return `${nameOf(difference)}/${toHex(difference.theirHash ?? new Uint8Array())}`;
}

function nameOf({ partition, leaf, brief }: Pick<Difference, 'partition' | 'leaf' | 'brief'>): string {
  return `${partition}/${leaf}/${toHex(brief)}`;
}
