/**
 * What others keep of a key's earlier versions, fetched from each of them. Each replica saw other versions replaced, so
 * others than the one that gave the key are asked as well, and name what they have only once.
 */
import type { CausalContext } from '../causality/causal-context.ts';
import { sameDot } from '../causality/dot.ts';
import { decodeSibling } from '../causality/object-codec.ts';
import { isExplained } from '../causality/unbroken.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { AddedVersion } from '../ports.ts';
import { decodeStored } from '../replica/object-summary.ts';
import type { Dot, KeyRef, MemberId } from '../types.ts';
import { HISTORY_REPLY_BYTES, OBJECTS_AT_ONCE, VERSIONS_IN_REPLY } from '../wire/limits.ts';
import type { KnownQuestion } from './known-question.ts';

/** Of one key: each has what another may lack, and more would say the same again. */
const SOURCES_MAX = 3;
/** Versions in memory until they are written with their keys: of a deleted record they are all that is large. */
const GATHERED_BYTES = 32 * 1024 * 1024;

/** By key id. */
export type VersionsOfKeys = ReadonlyMap<string, readonly AddedVersion[]>;

/** A key that comes from another device, with a past that may be lacking here. */
export interface Arrival {
  readonly ref: KeyRef;
  /** What the writers of its siblings had seen; empty: that is not known. */
  readonly seen: readonly CausalContext[];
  /** Nothing of the key was here before. */
  readonly isNew: boolean;
}

/** They did not give what they keep of these keys, and are to be asked again. */
type Missed = (source: MemberId, refs: readonly KeyRef[]) => void;

interface Gathering {
  /** Versions that are here already, of keys that lack others. */
  readonly known: Map<string, readonly Dot[]>;
  readonly found: Map<string, AddedVersion[]>;
  /** Ids of keys for which there was no room: never the first. */
  readonly left: Set<string>;
  bytes: number;
}

export class VersionGathering {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #peers: KnownQuestion;
  readonly #miss: Missed;

  constructor(kernel: Kernel, team: TeamState, peers: KnownQuestion, miss: Missed) {
    this.#kernel = kernel;
    this.#team = team;
    this.#peers = peers;
    this.#miss = miss;
  }

  /**
   * What others keep of keys that are about to be here, or have just come. @param from The one that gives them.
   * @param done `left`: ids of keys that are to be gathered anew, once the others are written. The first key is none of them.
   */
  gather(
    arrivals: readonly Arrival[],
    from: MemberId | undefined,
    done: (found: VersionsOfKeys, left: ReadonlySet<string>) => void,
  ): void {
    const all: Gathering = { known: new Map(), found: new Map(), left: new Set(), bytes: 0 };
    forEachLimit(
      arrivals,
      OBJECTS_AT_ONCE,
      (arrival, next) => this.#look(arrival, all, next),
      () => {
        const asked = new Map<MemberId, KeyRef[]>();
        const lacking = arrivals.filter(({ ref }) => all.known.has(ref.id));
        if (from !== undefined && this.#peers.isKnownTo(from) === false)
          this.#miss(
            from,
            lacking.map(({ ref }) => ref),
          );
        for (const arrival of lacking) {
          const sources = this.#sources(arrival, from);
          for (const source of sources) asked.set(source, [...(asked.get(source) ?? []), arrival.ref]);
          // Whoever wrote it went right after.
          if (from === undefined && sources.length === 0)
            for (const owner of this.#otherOwners(arrival.ref).slice(0, SOURCES_MAX)) this.#miss(owner, [arrival.ref]);
        }
        // All at once: each may be of an earlier release.
        for (const source of asked.keys()) this.#peers.ask(source);
        forEachLimit(
          [...asked],
          1,
          ([source, theirs], next) =>
            this.#ask(
              source,
              theirs.filter(({ id }) => !all.left.has(id)),
              all,
              next,
            ),
          () => done(all.found, all.left),
        );
      },
    );
  }

  /** Nobody is asked about a key of which the writes before these are here. */
  #look({ ref, seen, isNew }: Arrival, { known }: Gathering, done: () => void): void {
    if (isNew) {
      known.set(ref.id, []);
      done();
      return;
    }
    this.#kernel.read(ref, (bytes) => {
      const current = (bytes && decodeStored(bytes))?.siblings ?? [];
      this.#kernel.query({ kind: 'history', ref, bytesMax: HISTORY_REPLY_BYTES }, (kept) => {
        const versions = kept?.kind === 'history' ? kept.versions.map(decodeSibling) : [];
        const isWhole =
          !this.#team.isLatestOnly(ref.bucket) &&
          seen.length > 0 &&
          seen.every((one) => isExplained({ seen: one }, [...current, ...versions]));
        if (!isWhole)
          known.set(
            ref.id,
            versions.map(({ dot }) => dot),
          );
        done();
      });
    });
  }

  /** Who else keeps a key that is here will go on to keep what it saw replaced. */
  #sources({ ref, isNew }: Arrival, from: MemberId | undefined): readonly MemberId[] {
    const owners = this.#otherOwners(ref).filter((owner) => this.#team.liveness(owner) === 'alive');
    const sources = from === undefined ? owners : isNew ? [...new Set([from, ...owners])] : [from];
    return sources.filter((source) => this.#peers.isKnownTo(source) !== false).slice(0, SOURCES_MAX);
  }

  #otherOwners({ bucket, partition }: KeyRef): readonly MemberId[] {
    return this.#team
      .ownersOf(partition, this.#team.buckets.settings(bucket).n)
      .filter((owner) => owner !== this.#team.self);
  }

  #ask(source: MemberId, refs: readonly KeyRef[], all: Gathering, done: () => void): void {
    if (refs.length === 0) {
      done();
      return;
    }
    this.#peers.whenHeard(source, (isKnown) => {
      if (isKnown) this.#request(source, refs, all, done);
      else {
        this.#miss(source, refs);
        done();
      }
    });
  }

  #request(source: MemberId, refs: readonly KeyRef[], all: Gathering, done: () => void): void {
    const keys = refs.map(({ bucket, key, id }) => ({
      bucket,
      key,
      known: [...(all.known.get(id) ?? []), ...(all.found.get(id) ?? []).map(({ dot }) => dot)],
    }));
    requestWithRetry(this.#kernel, source, { kind: 'versions', keys }, (reply) => {
      if (reply?.kind !== 'versions-reply') {
        this.#miss(source, refs);
        done();
        return;
      }
      const news = reply.versions.map(({ of, sibling, keptAt }) => {
        const { dot, seen } = decodeSibling(sibling);
        return { id: refs[of]?.id ?? '', sibling, keptAt, dot, seen };
      });
      const before = all.bytes;
      for (const { id, ...version } of news) add(all, id, version);
      const last = reply.versions.at(-1)?.of;
      if (reply.isWhole || last === undefined || all.bytes === before) done();
      else if (all.bytes < GATHERED_BYTES || (last === 0 && bytesOf(all, refs[0]) < GATHERED_BYTES))
        this.#ask(source, refs.slice(last), all, done);
      else {
        // Of a key that has more than that, what has come is written before the rest is asked for.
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

/** What a peer says again, or beyond what anybody keeps, is no news. */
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
