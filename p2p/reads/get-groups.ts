/**
 * Collects the gets of one step into a group (`get-group.ts`) for each bucket, and sorts them by owners and quorum. A
 * group may have a single key. Gets that cannot join one go to `GetCoordinator`.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import { ownerSetName } from '../quorum/owner-sets.ts';
import type { BucketName, KeyRef } from '../types.ts';
import { KEYS_IN_GROUP } from '../wire/limits.ts';
import { GetGroup } from './get-group.ts';
import { type GetRequest, NEEDS_SINGLE_GET } from './get-request.ts';
import type { GroupedGet, GroupParts, SimilarGets } from './shared-gets.ts';

/** The gets of a future group. Those with `bytesMax` have their own, so that the bound holds. */
interface Sorted {
  readonly bucket: BucketName;
  readonly isBounded: boolean;
  readonly sets: SimilarGets[];
  readonly byOwners: Map<string, SimilarGets[]>;
}

const run = (work: () => void): void => work();

export class GetGroups {
  readonly #parts: GroupParts;
  #waiting: GroupedGet[] = [];

  constructor(parts: GroupParts) {
    this.#parts = parts;
  }

  /** The get begins at the next `start`, within the current step. */
  add(request: GetRequest): void {
    const { kernel } = this.#parts;
    if (request.policy.isThorough === true || request.ref.bucket === PARTS_BUCKET)
      return this.#coordinateAlone(request);
    this.#waiting.push({ request, within: kernel.reservations.bound(run) });
  }

  isWaiting({ bucket, key }: Pick<KeyRef, 'bucket' | 'key'>): boolean {
    return this.#waiting.some(({ request: { ref } }) => ref.key === key && ref.bucket === bucket);
  }

  /** @param queries With `at-once`, the requests to peers precede those of any later command. */
  start(queries: 'after-disk' | 'at-once' = 'after-disk'): void {
    // A get that is answered at once lets the next key of its batch begin.
    while (this.#waiting.length > 0) {
      const waiting = this.#waiting;
      this.#waiting = [];
      const groups = this.#sort(waiting).flatMap((sorted) => this.#groupOf(sorted) ?? []);
      // That key may be a put, so every group reads before any answers.
      for (const group of groups) group.readLocal();
      for (const group of groups) group.start(queries);
    }
  }

  /** Starts the gets that cannot join a group. Returns `undefined` if none is left. */
  #groupOf({ bucket, sets }: Sorted): GetGroup | undefined {
    const grouped: SimilarGets[] = [];
    for (const similar of sets) {
      if (this.#mayGroup(similar[0].request.ref)) grouped.push(similar);
      else for (const { within, request } of similar) within(() => this.#coordinateAlone(request));
    }
    return grouped.length === 0 ? undefined : new GetGroup(this.#parts, bucket, grouped);
  }

  #coordinateAlone(request: GetRequest): void {
    if (request.bytesMax === undefined) this.#parts.gets.coordinate(request);
    else request.respond(NEEDS_SINGLE_GET);
  }

  #sort(gets: readonly GroupedGet[]): readonly Sorted[] {
    const all: Sorted[] = [];
    for (const get of gets) {
      const { ref, r, expectsSloppyWrites, bytesMax } = get.request;
      const isBounded = bytesMax !== undefined;
      let sorted = all.findLast((known) => known.bucket === ref.bucket && known.isBounded === isBounded);
      if (sorted === undefined) all.push((sorted = { bucket: ref.bucket, isBounded, sets: [], byOwners: new Map() }));
      const owners = ownerSetName(this.#parts.team.preferenceList(ref).primaries);
      const candidates = sorted.byOwners.get(owners) ?? [];
      const set = candidates.findLast(
        ([{ request }]) => request.r === r && request.expectsSloppyWrites === expectsSloppyWrites,
      );
      if (set !== undefined && set.length < KEYS_IN_GROUP) set.push(get);
      else {
        const newSet: SimilarGets = [get];
        sorted.sets.push(newSet);
        candidates.push(newSet);
        sorted.byOwners.set(owners, candidates);
      }
    }
    return all;
  }

  #mayGroup(ref: KeyRef): boolean {
    const { team, gets } = this.#parts;
    const { primaries } = team.preferenceList(ref);
    return !team.isCopyOnly && primaries.length > 0 && gets.planner.isStable(primaries);
  }
}
