/**
 * Fetches a key's earlier versions from peers. Each replica saw different versions replaced, so other owners are
 * queried in addition to the key's source. Each version is transferred only once.
 */
import type { CausalContext } from '../causality/causal-context.ts';
import { sameDot } from '../causality/dot.ts';
import { decodeSibling } from '../causality/object-codec.ts';
import { hasKnownParents } from '../causality/gapless-history.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { AddedVersion } from '../ports.ts';
import { decodeStored } from '../replica/object-summary.ts';
import type { Dot, KeyRef, MemberId } from '../types.ts';
import { HISTORY_REPLY_BYTES, OBJECTS_AT_ONCE, VERSIONS_IN_REPLY } from '../wire/limits.ts';
import type { VersionSources } from './version-sources.ts';

/** Most peers to query per key. More would mostly return duplicates. */
const SOURCES_MAX = 3;
/** Memory budget for versions waiting to be written with their keys. For a deleted key, they are most of its size. */
const GATHERED_BYTES = 32 * 1024 * 1024;
/** A whole batch of objects up to this size fits in memory. */
const SMALL_OBJECT_BYTES = 64 * 1024;

/** By key id. */
export type VersionsOfKeys = ReadonlyMap<string, readonly AddedVersion[]>;

/** A key received from a peer, whose history may be missing here. */
export interface Arrival {
  readonly ref: KeyRef;
  /** The contexts of its siblings' writers, or empty if unknown. */
  readonly seen: readonly CausalContext[];
  /** The key did not exist here before. */
  readonly isNew: boolean;
}

/** Reports that a source did not supply these keys' versions, and must be retried. */
type Missed = (source: MemberId, refs: readonly KeyRef[]) => void;

interface Gathering {
  /** For each key with missing versions, the dots already stored here. */
  readonly known: Map<string, readonly Dot[]>;
  readonly found: Map<string, AddedVersion[]>;
  /** Ids of the keys that exceeded the memory budget. Never includes the first key. */
  readonly left: Set<string>;
  /** Ids of the keys whose stored object was read, and is small. */
  readonly small: Set<string>;
  bytes: number;
}

export class VersionGathering {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #peers: VersionSources;
  readonly #miss: Missed;

  constructor(kernel: Kernel, team: TeamState, peers: VersionSources, miss: Missed) {
    this.#kernel = kernel;
    this.#team = team;
    this.#peers = peers;
    this.#miss = miss;
  }

  /**
   * Fetches the earlier versions of keys that are arriving.
   * @param from The keys' source.
   * @param done `left` lists the keys to gather again once the others are written. It never includes the first key.
   * `small` lists the keys whose objects may all be read at once.
   */
  gather(
    arrivals: readonly Arrival[],
    from: MemberId | undefined,
    done: (found: VersionsOfKeys, left: ReadonlySet<string>, small: ReadonlySet<string>) => void,
  ): void {
    const all: Gathering = { known: new Map(), found: new Map(), left: new Set(), small: new Set(), bytes: 0 };
    forEachLimit(
      arrivals,
      OBJECTS_AT_ONCE,
      (arrival, next) => this.#findMissing(arrival, all, next),
      () => {
        const asked = new Map<MemberId, KeyRef[]>();
        const lacking = arrivals.filter(({ ref }) => all.known.has(ref.id));
        if (from !== undefined && this.#peers.isPaused(from))
          this.#miss(
            from,
            lacking.map(({ ref }) => ref),
          );
        for (const arrival of lacking) {
          const sources = this.#sources(arrival, from);
          for (const source of sources) asked.set(source, [...(asked.get(source) ?? []), arrival.ref]);
          // The writer went offline right after the write.
          if (from === undefined && sources.length === 0)
            for (const owner of this.#otherHolders(arrival.ref).slice(0, SOURCES_MAX)) this.#miss(owner, [arrival.ref]);
        }
        forEachLimit(
          [...asked],
          1,
          ([source, ofSource], next) =>
            this.#fetchFrom(
              source,
              ofSource.filter(({ id }) => !all.left.has(id)),
              all,
              next,
            ),
          () => done(all.found, all.left, all.small),
        );
      },
    );
  }

  /** Determines whether a key has missing versions. It has none if its siblings' parents are stored here. */
  #findMissing({ ref, seen, isNew }: Arrival, { known, small }: Gathering, done: () => void): void {
    if (isNew) {
      known.set(ref.id, []);
      done();
      return;
    }
    this.#kernel.read(ref, (bytes) => {
      if (bytes !== undefined && bytes.length <= SMALL_OBJECT_BYTES) small.add(ref.id);
      const current = (bytes && decodeStored(bytes))?.siblings ?? [];
      this.#kernel.query({ kind: 'history', ref, bytesMax: HISTORY_REPLY_BYTES }, (kept) => {
        const versions = kept?.kind === 'history' ? kept.versions.map(decodeSibling) : [];
        const isComplete =
          !this.#team.isLatestOnly(ref.bucket) &&
          seen.length > 0 &&
          seen.every((one) => hasKnownParents({ seen: one }, [...current, ...versions]));
        if (!isComplete)
          known.set(
            ref.id,
            versions.map(({ dot }) => dot),
          );
        done();
      });
    });
  }

  /** For a key that already existed here, only its source is queried; the other owners keep their own history. */
  #sources({ ref, isNew }: Arrival, from: MemberId | undefined): readonly MemberId[] {
    const owners = this.#otherHolders(ref).filter((owner) => this.#team.liveness(owner) === 'alive');
    const sources = from === undefined ? owners : isNew ? [...new Set([from, ...owners])] : [from];
    return sources.filter((source) => !this.#peers.isPaused(source)).slice(0, SOURCES_MAX);
  }

  #otherHolders({ bucket, partition }: KeyRef): readonly MemberId[] {
    return this.#team
      .holdersOf(partition, this.#team.buckets.settings(bucket).n)
      .filter((owner) => owner !== this.#team.self && !this.#team.keepers.absent.has(owner));
  }

  #fetchFrom(source: MemberId, refs: readonly KeyRef[], all: Gathering, done: () => void): void {
    if (refs.length === 0) {
      done();
      return;
    }
    const keys = refs.map(({ bucket, key, id }) => ({
      bucket,
      key,
      known: [...(all.known.get(id) ?? []), ...(all.found.get(id) ?? []).map(({ dot }) => dot)].slice(
        -VERSIONS_IN_REPLY,
      ),
    }));
    requestWithRetry(this.#kernel, source, { kind: 'versions', keys }, (reply) => {
      this.#peers.recordResult(source, reply?.kind === 'versions-reply');
      if (reply?.kind !== 'versions-reply') {
        this.#miss(source, refs);
        done();
        return;
      }
      const received = reply.versions.map(({ of, sibling, keptAt }) => {
        const { dot, seen } = decodeSibling(sibling);
        return { id: refs[of]?.id ?? '', sibling, keptAt, dot, seen };
      });
      const before = all.bytes;
      for (const { id, ...version } of received) add(all, id, version);
      const last = reply.versions.at(-1)?.of;
      if (reply.isWhole || last === undefined || all.bytes === before) done();
      else if (all.bytes < GATHERED_BYTES || (last === 0 && bytesOf(all, refs[0]) < GATHERED_BYTES))
        this.#fetchFrom(source, refs.slice(last), all, done);
      else {
        // For a key that alone exceeds the budget, write what has arrived before fetching the rest.
        if (last === 0) this.#miss(source, refs.slice(0, 1));
        for (const { id } of refs.slice(Math.max(1, last))) {
          all.left.add(id);
          all.found.delete(id);
        }
        done();
      }
    });
  }
}

/** Ignores duplicates, and versions beyond what any replica retains. */
function add(all: Gathering, id: string, version: AddedVersion): void {
  const versions = all.found.get(id) ?? [];
  if (versions.length >= VERSIONS_IN_REPLY || versions.some(({ dot }) => sameDot(dot, version.dot))) return;
  versions.push(version);
  all.found.set(id, versions);
  all.bytes += version.sibling.length;
}

function bytesOf({ found }: Gathering, ref: KeyRef | undefined): number {
  return (found.get(ref?.id ?? '') ?? []).reduce((sum, { sibling }) => sum + sibling.length, 0);
}
