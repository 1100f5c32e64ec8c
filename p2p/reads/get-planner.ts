/**
 * Chooses the replicas that a get queries. The paper queries all N. While all owners are online and the ring is stable,
 * a get starts with only as many as it needs, and keeps the rest as spares. Every eighth get queries all owners, so
 * that read repair keeps finding stale replicas.
 */
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { overlapSize, quorumSize } from '../quorum/quorum-size.ts';
import { Tally } from '../quorum/tally.ts';
import { chooseTargets, type Target } from '../quorum/targets.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { GetPlan, GetRequest } from './get-request.ts';
import { conclusiveOwnerCount } from './read-decision.ts';

/** One in this many gets queries all owners. */
const QUERY_ALL_EVERY = 8;

/** The gets of a group share a turn, so that they query few peers. */
export interface Turn {
  readonly count: number;
  /** The peers that earlier plans of this turn have chosen. */
  readonly queried: MemberId[];
}

export class GetPlanner {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  #planCount = 0;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
  }

  nextTurn(): Turn {
    this.#planCount += 1;
    return { count: this.#planCount, queried: [] };
  }

  plan(request: GetRequest, turn = this.nextTurn()): GetPlan {
    const team = this.#team;
    const { primaries } = team.preferenceList(request.ref);
    const overlap = overlapSize(team.buckets.settings(request.ref.bucket).w, primaries.length);
    const targets = this.#targetsOf(request);
    const isHealthy = targets.length === primaries.length && this.isStable(primaries);
    const queriesAll = request.policy.isThorough === true || !isHealthy || turn.count % QUERY_ALL_EVERY === 0;
    const tally = this.createTally(queriesAll ? targets : [], quorumSize(request.r, primaries.length));
    const spare = queriesAll ? [] : addNeededTargets(tally, this.#inQueryOrder(targets, turn), overlap);
    for (const { member } of tally.outstanding()) if (!turn.queried.includes(member)) turn.queried.push(member);
    return {
      r: request.r,
      tally,
      overlap,
      spare,
      startedMs: this.#kernel.now.nowMs,
      placement: team.placement,
      placementHash: team.placementHash(),
      readEpoch: this.#fencing.epoch.readEpoch,
    };
  }

  /** Whether these owners are all alive, and neither the ring nor any store is in doubt. */
  isStable(primaries: readonly MemberId[]): boolean {
    return (
      primaries.every((member) => this.#team.liveness(member) === 'alive') &&
      this.#team.pendingPlacement === this.#team.placement &&
      !this.#fencing.isQuarantined &&
      this.#team.lostStores.count === 0
    );
  }

  createTally(targets: readonly Target[], needed: number): Tally {
    return new Tally(targets, needed, (member) => this.#team.machineOf(member), 'places');
  }

  /** The target to ask for the object. The others send only a clock hash. */
  objectSource(targets: readonly Target[]): Target | undefined {
    return targets.find(({ member }) => member === this.#team.self) ?? this.#slowLast(targets)[0];
  }

  /** Includes this device while an owner is offline, so that it can read its own writes, unless it is read-only. */
  #targetsOf({ ref, sloppy }: GetRequest): readonly Target[] {
    const team = this.#team;
    const list = team.preferenceList(ref);
    const chosen = chooseTargets(list, (member) => team.liveness(member), sloppy);
    const standsFor = sloppy ? list.primaries.find((member) => team.liveness(member) !== 'alive') : undefined;
    const targets = standsFor === undefined ? chosen : this.#withStandbys(ref, chosen);
    if (team.isCopyOnly) return targets.filter(({ member }) => member !== team.self);
    if (standsFor === undefined || targets.some(({ member }) => member === team.self)) return targets;
    return [...targets, { member: team.self, role: 'fallback', standsFor }];
  }

  /** Adds the online standbys as fallbacks, first for the last offline owner, which is least likely to have one. */
  #withStandbys(ref: KeyRef, targets: readonly Target[]): readonly Target[] {
    const isOnline = (member: MemberId): boolean => this.#team.liveness(member) === 'alive';
    const offline = this.#team.preferenceList(ref).primaries.filter((member) => !isOnline(member));
    const added = this.#team.keepers
      .of(ref.partition, this.#team.buckets.settings(ref.bucket).n)
      .filter((keeper) => isOnline(keeper) && !targets.some(({ member }) => member === keeper))
      .map((member, at): Target => ({ member, role: 'fallback', standsFor: offline.at(-1 - (at % offline.length)) }));
    return [...targets, ...added];
  }

  /** This device first, then the peers that the turn queries anyway, the others round-robin, and slow peers last. */
  #inQueryOrder(targets: readonly Target[], { count, queried }: Turn): readonly Target[] {
    const others = targets.filter(({ member }) => member !== this.#team.self);
    const first = count % Math.max(1, others.length);
    const rank = ({ member }: Target): number => (queried.includes(member) ? queried.indexOf(member) : queried.length);
    return [
      ...targets.filter(({ member }) => member === this.#team.self),
      ...this.#slowLast([...others.slice(first), ...others.slice(0, first)].sort((a, b) => rank(a) - rank(b))),
    ];
  }

  #slowLast(targets: readonly Target[]): readonly Target[] {
    return this.#team.slowPeers.last(targets, ({ member }) => member);
  }
}

/** Adds owners to the tally until their replies would be conclusive, and returns the rest. */
function addNeededTargets(tally: Tally, owners: readonly Target[], overlap: number): readonly Target[] {
  const wanted = conclusiveOwnerCount(tally.needed, overlap);
  let added = 0;
  // Members on the same machine count once, so more targets may be needed.
  for (const owner of owners) {
    if (added >= wanted && tally.verdict() !== 'impossible') break;
    tally.add(owner);
    added += 1;
  }
  return owners.slice(added);
}
