/**
 * Collects the gets of one step, and sorts them into groups (`get-group.ts`) by bucket, owners and quorum. A group may
 * have a single key. Gets that cannot join one go to `GetCoordinator`.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_GROUP } from '../wire/limits.ts';
import { GetGroup, type GroupedGet, type GroupParts } from './get-group.ts';
import type { GetRequest } from './get-request.ts';

type SimilarGets = [GroupedGet, ...GroupedGet[]];

const run = (work: () => void): void => work();

export class GetGroups {
  readonly #parts: GroupParts;
  readonly #acceptsGroups: (peer: MemberId) => boolean;
  /** The sorted members of each list of primaries, as one string. */
  readonly #ownerNames = new WeakMap<readonly MemberId[], string>();
  #waiting: GroupedGet[] = [];

  constructor(parts: GroupParts, acceptsGroups: (peer: MemberId) => boolean) {
    this.#parts = parts;
    this.#acceptsGroups = acceptsGroups;
  }

  /** The get begins at the next `start`, within the current step. */
  add(request: GetRequest): void {
    const { kernel, gets } = this.#parts;
    if (request.policy.isThorough === true || request.ref.bucket === PARTS_BUCKET) return gets.coordinate(request);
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
      const groups: GetGroup[] = [];
      for (const similar of this.#split(waiting)) {
        if (this.#mayGroup(similar[0].request.ref)) groups.push(new GetGroup(this.#parts, similar));
        else for (const { within, request } of similar) within(() => this.#parts.gets.coordinate(request));
      }
      // That key may be a put, so every group reads before any answers.
      for (const group of groups) group.readLocal();
      for (const group of groups) group.start(queries);
    }
  }

  #split(gets: readonly GroupedGet[]): readonly SimilarGets[] {
    const groups: SimilarGets[] = [];
    const byOwners = new Map<string, SimilarGets[]>();
    for (const get of gets) {
      const { ref, r } = get.request;
      const owners = this.#ownersName(ref);
      const candidates = byOwners.get(owners) ?? [];
      const group = candidates.findLast(([{ request }]) => request.r === r && request.ref.bucket === ref.bucket);
      if (group !== undefined && group.length < KEYS_IN_GROUP) group.push(get);
      else {
        const newGroup: SimilarGets = [get];
        groups.push(newGroup);
        candidates.push(newGroup);
        byOwners.set(owners, candidates);
      }
    }
    return groups;
  }

  #ownersName(ref: KeyRef): string {
    const { primaries } = this.#parts.team.preferenceList(ref);
    let name = this.#ownerNames.get(primaries);
    if (name === undefined) this.#ownerNames.set(primaries, (name = primaries.toSorted().join()));
    return name;
  }

  #mayGroup(ref: KeyRef): boolean {
    const { team, gets } = this.#parts;
    const { primaries } = team.preferenceList(ref);
    if (team.isCopyOnly || primaries.length === 0 || !gets.planner.isStable(primaries)) return false;
    // `filter` visits every peer, so that all unknown ones are queried at once.
    return primaries.filter((member) => member !== team.self && !this.#acceptsGroups(member)).length === 0;
  }
}
