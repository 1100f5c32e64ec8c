/**
 * Finds out which members currently have a key, and which siblings each has. Members return clock hashes, since equal
 * hashes imply equal siblings. An object is fetched only once per hash that differs from the local copy.
 *
 *     ada (local)   x:2           ben: 7f3a ✓ same    cleo: 7f3a ✓    dan: 51c0 → fetched once
 */
import { MalformedError } from '../bytes/byte-reader.ts';
import { toHex } from '../bytes/bytes.ts';
import { compareCopies } from '../causality/copy-comparison.ts';
import { dotName } from '../causality/dot.ts';
import { EMPTY_OBJECT, merge } from '../causality/key-object.ts';
import { clockHash, decodeObject } from '../causality/object-codec.ts';
import { distinctWrites } from '../causality/replaced-writes.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { PlacementOutcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { visibleSiblings } from '../replica/object-summary.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { HistoryReader } from './history-reader.ts';

export type Found = Pick<PlacementOutcome, 'holders' | 'dots' | 'silent' | 'causality'>;

interface LookupParts {
  readonly replicas: ReplicaServer;
  /** If given, the result includes version vectors. */
  readonly histories: HistoryReader | undefined;
}

/** The hash of a member that does not have the key. */
const NOTHING = '';

/** A single-use lookup. */
export class PlacementLookup {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: LookupParts;
  readonly #ref: KeyRef;
  readonly #done: (found: Found) => void;
  readonly #waiting: Set<MemberId>;
  /** Clock hashes, by the member that answered. */
  readonly #hashes = new Map<MemberId, string>();
  readonly #objects = new Map<string, KeyObject>();
  /** Members whose object has been requested. */
  readonly #tried = new Set<MemberId>();
  /** Hashes whose object is being fetched, from one member at a time. */
  readonly #fetching = new Set<string>();
  readonly #silent: MemberId[] = [];
  readonly #requestIds: number[] = [];
  #timer: ReturnType<Kernel['after']> | undefined;
  #isDone = false;

  constructor(kernel: Kernel, team: TeamState, parts: LookupParts, ref: KeyRef, done: (found: Found) => void) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
    this.#ref = ref;
    this.#done = done;
    const { n } = team.buckets.settings(ref.bucket);
    const { primaries, fallbacks } = team.placement.preferenceList(ref.partition, n);
    this.#waiting = new Set([team.self, ...primaries, ...fallbacks]);
  }

  start(): void {
    const others = [...this.#waiting].filter((member) => member !== this.#team.self);
    this.#timer = this.#kernel.after(this.#kernel.config.requestTimeoutMs / 2, () => this.#finish());
    this.#parts.replicas.readLocal(this.#ref, (held) => {
      if (typeof held === 'object') this.#objects.set(this.#hashOf(held.object), held.object);
      this.#answered(
        this.#team.self,
        typeof held === 'string' ? undefined : held === undefined ? NOTHING : this.#hashOf(held.object),
      );
    });
    for (const member of others) {
      this.#query(member, true, (reply) =>
        this.#answered(
          member,
          reply === undefined ? undefined : reply.hash === undefined ? NOTHING : toHex(reply.hash),
        ),
      );
    }
  }

  /** @param hash `undefined` if the member did not reply. */
  #answered(member: MemberId, hash: string | undefined): void {
    if (this.#isDone || !this.#waiting.delete(member)) return;
    if (hash === undefined) this.#silent.push(member);
    else this.#hashes.set(member, hash);
    this.#advance();
  }

  /**
   * After the local read, fetches the objects with unknown hashes. If one has changed or vanished, another member is
   * tried.
   */
  #advance(): void {
    if (!this.#waiting.has(this.#team.self)) {
      for (const [member, hash] of this.#hashes) {
        const isLacking = hash !== NOTHING && !this.#objects.has(hash) && !this.#fetching.has(hash);
        if (isLacking && !this.#tried.has(member)) this.#fetch(member, hash);
      }
    }
    if (this.#waiting.size === 0 && this.#fetching.size === 0) this.#finish();
  }

  #fetch(from: MemberId, hash: string): void {
    this.#fetching.add(hash);
    this.#tried.add(from);
    this.#query(from, false, (reply) => {
      this.#fetching.delete(hash);
      const object = reply?.object && this.#decoded(from, reply.object);
      if (object !== undefined && this.#hashOf(object) === hash) this.#objects.set(hash, object);
      this.#advance();
    });
  }

  #decoded(from: MemberId, bytes: Uint8Array): KeyObject | undefined {
    try {
      return decodeObject(bytes);
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      this.#kernel.emit({ kind: 'trace', event: { kind: 'rejected', from, reason: error.message } });
      return undefined;
    }
  }

  #query(
    member: MemberId,
    digest: boolean,
    done: (
      reply: { readonly hash: Uint8Array | undefined; readonly object: Uint8Array | undefined } | undefined,
    ) => void,
  ): void {
    const message = { kind: 'read', bucket: this.#ref.bucket, key: this.#ref.key, digest, asPrimary: false } as const;
    this.#requestIds.push(
      this.#kernel.request(member, 'quorum', message, (reply) =>
        done(reply?.kind === 'read-reply' && !reply.refused ? reply : undefined),
      ),
    );
  }

  #finish(): void {
    if (this.#isDone) return;
    this.#isDone = true;
    if (this.#timer !== undefined) this.#kernel.timers.cancel(this.#timer);
    for (const id of this.#requestIds) this.#kernel.forget(id);
    const held = [...this.#hashes].flatMap(([member, hash]) => {
      const object = this.#objects.get(hash);
      return object === undefined ? [] : [{ object, holder: { member, dots: dotsOf(object), durable: true } }];
    });
    const unknown = [...this.#hashes]
      .filter(([, hash]) => hash !== NOTHING && !this.#objects.has(hash))
      .map(([member]) => member);
    const objects = [...this.#objects.values()];
    const shown = visibleSiblings(this.#team, this.#ref, objects.reduce(merge, EMPTY_OBJECT));
    const found: Found = {
      holders: held.map(({ holder }) => holder),
      dots: dotsOf(shown),
      silent: [...this.#silent, ...unknown, ...this.#waiting],
    };
    const { histories } = this.#parts;
    if (histories === undefined) return this.#done(found);
    const members = found.holders.map(({ member }) => member);
    histories.retained(this.#ref, members, (earlier) => {
      const { causality, copies } = compareCopies(objects, distinctWrites(shown.siblings), earlier);
      const holders = held.map(({ object, holder }) => ({ ...holder, ...copies.get(object) }));
      this.#done({ ...found, holders, causality });
    });
  }

  #hashOf(object: KeyObject): string {
    return toHex(clockHash(this.#ref, object));
  }
}

function dotsOf(object: KeyObject): readonly string[] {
  return object.siblings.map(({ dot }) => dotName(dot));
}
