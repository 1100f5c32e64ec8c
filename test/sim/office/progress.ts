/**
 * Background work ends once the devices that its rule needs have met, however often they restarted.
 *
 *     O1  a join: the joiner has met a majority of each partition's owners, on any days            TR-6, TR-42
 *     O2  a leave: enough future owners of each of its keys have confirmed, and one is on          TR-3, TR-34, TR-38
 *     O3  a hint: its holder and its target are on                                                 HH-3
 *     O4  a standby's pull: an owner has been off for over a week, and another one is on
 */
import type { Placement } from '../../../p2p/ring/placement.ts';
import { classOf, toCopiesSetting } from '../../../p2p/ring/scope.ts';
import { successorsNeeded } from '../checkers/departures.ts';
import { Violation } from '../checkers/violation.ts';
import type { SimMember } from '../world/member.ts';
import type { PartTimeTeam } from './part-time-team.ts';
import { JOINER } from './schedule.ts';

const OVERTIME_MS = 60_000;
const POLL_MS = 1_000;
const LONG_ABSENT_DAYS = 8;

export class Progress {
  readonly #office: PartTimeTeam;
  readonly #lastOn = new Map<string, number>();
  /** The rings that the joiner has known. A transfer keeps the ring in which it began. */
  readonly #rings = new Map<string, Placement>();
  /** Each class, partition and complete source that the joiner has met since its placement last changed. */
  readonly #met = new Set<string>();
  #view = '';
  #date = 0;

  constructor(office: PartTimeTeam) {
    this.#office = office;
  }

  /** Records who is on. They must then stay on long enough for a transfer. */
  meet(date: number): void {
    this.#date = date;
    for (const { name, isRunning } of this.#office.members.values()) if (isRunning) this.#lastOn.set(name, date);
    if (!this.#office.isOnline(JOINER)) return;
    this.#followRing();
    for (const { name, node } of this.#office.online)
      for (const { scope, partition } of this.#gained())
        if (!node!.handoff.partitionFetcher.isPending(scope, partition))
          this.#met.add(`${scope.n} ${partition} ${name}`);
  }

  /** Keeps the devices on until all work that is due has ended. */
  finish(): void {
    for (let waitedMs = 0; ; waitedMs += POLL_MS) {
      const [open] = this.#office.online.flatMap(
        (member) => this.#join(member) ?? this.#leave(member) ?? this.#hint(member) ?? this.#pull(member) ?? [],
      );
      if (open === undefined) return;
      if (waitedMs >= OVERTIME_MS) throw open;
      this.#office.run(POLL_MS);
    }
  }

  #join({ name }: SimMember): Violation | undefined {
    if (this.#statusOf(name) !== 'joining') return undefined;
    this.#followRing();
    const { roster } = this.#office.core(name).team;
    for (const ring of this.#rings.values())
      for (const { scope, partition } of this.#gained()) {
        const { primaries } = ring.preferenceList(partition, toCopiesSetting(scope));
        const sources = primaries.filter((owner) => roster.isMember(owner));
        const met = sources.filter((source) => this.#met.has(`${scope.n} ${partition} ${source}`));
        if (met.length < sources.length && 2 * met.length <= primaries.length) return undefined;
      }
    return new Violation('O1', `${name} has met its sources, and is still joining`);
  }

  #leave({ name, disk, node }: SimMember): Violation | undefined {
    if (this.#statusOf(name) !== 'leaving') return undefined;
    const office = this.#office;
    const { team } = office.core(name);
    const { saved } = node!.handoff.partitionHandoff;
    const unsaved = new Set<string>();
    const missing = [...disk.objects.values()].flatMap(({ ref }) => {
      const { owners, needed } = successorsNeeded(team, ref);
      const current = team.preferenceList(ref).primaries.filter((owner) => owner !== name);
      const { n } = team.buckets.settings(ref.bucket);
      const isSaved = (owner: string): boolean => saved.has(owner, { n: classOf(n) }, ref.partition);
      const isMet = (owner: string): boolean => office.isOnline(owner) || isSaved(owner);
      const coversInterimRing =
        current.every((owner) => team.roster.get(owner)?.status !== 'leaving') ||
        current.filter(isMet).length >= needed ||
        owners.every((owner) => current.includes(owner) || isMet(owner));
      const counts = (owner: string): boolean =>
        office.isOnline(owner) &&
        this.#statusOf(owner) === 'up' &&
        !office.member(owner).node!.handoff.partitionFetcher.isKeyPending(ref);
      for (const owner of owners) if (n !== 'all' && counts(owner) && !isSaved(owner)) unsaved.add(owner);
      const isEnough = coversInterimRing && owners.filter((owner) => counts(owner) || isSaved(owner)).length >= needed;
      if (isEnough && owners.some(counts)) return [];
      return owners.filter((owner) => (isEnough || owners.every(isMet) ? !office.isOnline(owner) : !isMet(owner)));
    });
    if (unsaved.size > 0) return new Violation('O2', `${name} has saved no confirmation of [${[...unsaved].join()}]`);
    const named = node!.membership.members.departures.waitingFor();
    if (missing.length > 0 && missing.every((owner) => named.includes(owner))) return undefined;
    return new Violation('O2', `${name} waits for [${named.join()}], and needs [${[...new Set(missing)].join()}]`);
  }

  #hint({ name, disk }: SimMember): Violation | undefined {
    const target = this.#office.online.find((other) => (disk.hints.get(other.name)?.size ?? 0) > 0);
    return target && new Violation('O3', `${name} keeps a hint for ${target.name}`);
  }

  #pull({ name }: SimMember): Violation | undefined {
    const office = this.#office;
    const { team } = office.core(name);
    if (office.online.length < 2 || this.#statusOf(name) === 'leaving') return undefined;
    const isLongAbsent = (peer: string): boolean => this.#date - (this.#lastOn.get(peer) ?? 0) >= LONG_ABSENT_DAYS;
    // The absence of a device that nobody present has met begins when they hear of it.
    const missed = team.peers().find((peer) => peer !== JOINER && isLongAbsent(peer) && !team.keepers.absent.has(peer));
    if (missed !== undefined) return new Violation('O4', `${name} has not noticed the absence of ${missed}`);
    for (const ref of office.keys.values()) {
      if (!team.keepers.of(ref.partition, team.buckets.settings(ref.bucket).n).includes(name)) continue;
      const held = office.held(name, ref);
      const hasMore = (owner: string): boolean =>
        office.isOnline(owner) && [...office.held(owner, ref)].some((token) => !held.has(token));
      const source = team.preferenceList(ref).primaries.find(hasMore);
      if (source !== undefined) return new Violation('O4', `${name} has not pulled ${ref.key} from ${source}`);
    }
    return undefined;
  }

  #followRing(): void {
    const { team } = this.#office.core(JOINER);
    const view = team.placementHash().join();
    if (view !== this.#view) this.#met.clear();
    this.#view = view;
    this.#rings.set(team.placement.version, team.placement);
  }

  /** The partitions that the joiner will own. */
  #gained() {
    const { team } = this.#office.core(JOINER);
    return team
      .classes()
      .flatMap((scope) => Array.from({ length: team.partitions }, (_, partition) => ({ scope, partition })))
      .filter(({ scope, partition }) => team.isOwner(JOINER, partition, toCopiesSetting(scope)));
  }

  #statusOf(name: string): string | undefined {
    return this.#office.core(name).team.roster.get(name)?.status;
  }
}
