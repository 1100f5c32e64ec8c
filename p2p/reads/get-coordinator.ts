/**
 * Coordinates reads (Dynamo, 2007, section 4.5; Riak's get FSM). One replica is asked for the object,
 * the others for its clock hash, which is enough when they agree.
 *
 *     ask ─► replies ─► R of them, each with its object known ─► merge ─► answer
 *                └─► later ones too ─► all in, or time is up ─► read repair of those behind
 *
 * While all owners are there and the ring rests, only enough of them are asked, and the rest as soon as there is a
 * doubt: one is silent, refuses, has another state or none. Each eighth read asks all at once, so that
 * reading goes on to find replicas that are behind.
 *
 * A stand-in that holds nothing fills a place of the quorum, and is no evidence. So the evidence is
 * counted apart: owners that answered, and stand-ins that hold a copy.
 *
 *     a value is there   enough evidence ─► shown     less ─► shown as maybe stale, once no owner is awaited
 *     nothing is there   every owner that can be reached is awaited, then: all owners answered, none returned lately?
 *                          yes ─► not found         no ─► other members are asked for stray copies
 *                                                         ─► a value, or enough evidence: not found, or a refusal
 *
 * Enough is R, and so many owners that one of them has each acknowledged write (R + W > N). A read that asks for
 * one answer takes that one.
 */
import { toHex } from '../bytes/bytes.ts';
import { EMPTY_OBJECT, merge, superseded } from '../causality/key-object.ts';
import { clockHash, decodeObject, encodeObject } from '../causality/object-codec.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { laneOfBucket } from '../ports.ts';
import { mayHaveAlone } from '../quorum/absent-owners.ts';
import { Hedging } from '../quorum/hedging.ts';
import { overlapSize, quorumSize } from '../quorum/quorum-size.ts';
import { retryOnRingChange } from '../quorum/retry-on-ring-change.ts';
import { Tally } from '../quorum/tally.ts';
import type { Target } from '../quorum/targets.ts';
import { chooseTargets } from '../quorum/targets.ts';
import type { ReadRepair } from '../repair/read-repair.ts';
import { showsValue, visibleSiblings } from '../replica/object-summary.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import type { MemberId } from '../types.ts';
import type { GetRequest } from './get-request.ts';
import type { StrayCopy } from './stray-copies.ts';
import { findStrayCopies } from './stray-copies.ts';

export interface GetParts {
  readonly readRepair: ReadRepair;
  readonly replicaServer: ReplicaServer;
  /** Has this member been connected for long enough to have been given all hints for it? */
  readonly isSettled: (member: MemberId) => boolean;
}

/** Of so many reads one asks all owners, whether there is a doubt or not. */
const ALL_EVERY = 8;
/** An owner that answers later than this is not waited for alone. A few times what a busy one needs. */
const SPARE_AFTER_MS = 50;

/** `''` = the member keeps nothing of the key. */
type HashText = string;

interface Get {
  readonly request: GetRequest;
  readonly tally: Tally;
  /** Owners of whom one has each acknowledged write. */
  readonly overlap: number;
  /** Owners that were not asked yet. */
  spare: readonly Target[];
  readonly hashes: Map<MemberId, HashText>;
  readonly objects: Map<HashText, KeyObject>;
  readonly fetching: Set<HashText>;
  readonly requestIds: number[];
  readonly timers: ReturnType<Kernel['after']>[];
  readonly startedMs: number;
  /** Hash of the placement, as this member saw it at the beginning. */
  readonly placementHash: Uint8Array;
  /** The request has failed once already, on a view of the ring that was old. */
  readonly isSecond: boolean;
  /** Somebody said that it is not the one to ask. */
  isRefused: boolean;
  isAnswered: boolean;
  isSettled: boolean;
  /** The hedging time is over. */
  isHedged: boolean;
  /** The least epoch at which any of it was read. */
  readEpoch: number;
  /** The copy on this device of a key that it may not answer for. */
  own: KeyObject | undefined;
  /** Whether this device was looked at for a copy: at once where it is asked as others are. */
  look: 'not begun' | 'under way' | 'over';
  strays: readonly StrayCopy[];
  search: 'not begun' | 'under way' | 'over';
  stopSearch: () => void;
  /** The wait for silent owners, before a key counts as missing. */
  patience: 'not begun' | 'under way' | 'over';
}

export class GetCoordinator {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #parts: GetParts;
  readonly #hedging: Hedging<Get>;
  #reads = 0;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, parts: GetParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#parts = parts;
    this.#hedging = new Hedging(kernel, team, {
      ask: (get, { member }) => this.#ask(get, member, false),
      hedged: (get) => this.#fetchUnseen(get),
      evaluate: (get) => this.#evaluate(get),
      wantsAll: false,
    });
  }

  coordinate(request: GetRequest, isSecond = false): void {
    const overlap = overlapSize(
      this.#team.buckets.settings(request.ref.bucket).w,
      this.#team.preferenceList(request.ref).primaries.length,
    );
    const { tally, spare } = this.#firstAsked(request, overlap);
    const get: Get = {
      request,
      tally,
      overlap,
      spare,
      hashes: new Map(),
      objects: new Map([['', EMPTY_OBJECT]]),
      fetching: new Set(),
      requestIds: [],
      timers: [],
      startedMs: this.#kernel.now.nowMs,
      placementHash: this.#team.placementHash(),
      isSecond,
      isRefused: false,
      isAnswered: false,
      isSettled: false,
      isHedged: false,
      readEpoch: this.#fencing.epoch.readEpoch,
      own: undefined,
      look: tally.isOutstanding(this.#team.self) ? 'over' : 'not begun',
      strays: [],
      search: 'not begun',
      stopSearch: () => undefined,
      patience: 'not begun',
    };
    get.timers.push(this.#kernel.after(request.timeoutMs, () => this.#settle(get)));
    if (spare.length > 0) get.timers.push(this.#kernel.after(SPARE_AFTER_MS, () => this.#askSpare(get)));
    this.#hedging.begin(get);
    const targets = tally.outstanding();
    const whole = targets.find(({ member }) => member === this.#team.self) ?? targets[0];
    for (const { member } of targets) this.#ask(get, member, member !== whole?.member);
    this.#evaluate(get);
  }

  /** This device first, the others in turn. */
  #firstAsked(request: GetRequest, overlap: number): Pick<Get, 'tally' | 'spare'> {
    const targets = this.#targetsOf(request);
    const { primaries } = this.#team.preferenceList(request.ref);
    const tallyOf = (asked: readonly Target[]): Tally =>
      new Tally(asked, quorumSize(request.r, primaries.length), (member) => this.#team.machineOf(member), 'places');
    this.#reads += 1;
    const isAtRest =
      targets.length === primaries.length &&
      targets.every(({ member, role }) => role === 'primary' && this.#team.liveness(member) === 'alive');
    const isSure =
      isAtRest &&
      this.#team.pendingPlacement === this.#team.placement &&
      !this.#fencing.isQuarantined &&
      this.#team.lostStores.count === 0;
    if (request.isThorough || !isSure || this.#reads % ALL_EVERY === 0) return { tally: tallyOf(targets), spare: [] };
    const others = targets.filter(({ member }) => member !== this.#team.self);
    const turn = this.#reads % Math.max(1, others.length);
    const inTurn = [
      ...targets.filter(({ member }) => member === this.#team.self),
      ...others.slice(turn),
      ...others.slice(0, turn),
    ];
    const tally = tallyOf([]);
    const wanted = tally.needed === 1 ? 1 : Math.max(tally.needed, overlap);
    let asked = 0;
    // Members on one machine count once: then more of them are needed.
    for (const target of inTurn) {
      if (asked >= wanted && tally.verdict() !== 'impossible') break;
      tally.add(target);
      asked += 1;
    }
    return { tally, spare: inTurn.slice(asked) };
  }

  #askSpare(get: Get): void {
    const { spare } = get;
    if (spare.length === 0) return;
    get.spare = [];
    for (const target of spare) {
      get.tally.add(target);
      this.#ask(get, target.member, true);
    }
  }

  #ask(get: Get, member: MemberId, digest: boolean): void {
    const { ref } = get.request;
    const asPrimary = get.tally.isPrimary(member);
    if (member === this.#team.self) {
      const answer = (mayAnswer: boolean): void =>
        this.#parts.replicaServer.readHere(ref, (held) => {
          if (typeof held !== 'string' && mayAnswer) {
            this.#replied(get, member, undefined, held?.object);
            return;
          }
          if (typeof held !== 'string') get.own = held?.object;
          this.#refused(get, member);
        });
      if (this.#fencing.isQuarantined || !asPrimary) answer(!this.#fencing.isQuarantined);
      else this.#parts.replicaServer.complete(ref, answer);
      return;
    }
    const message = { kind: 'read', bucket: ref.bucket, key: ref.key, digest, asPrimary } as const;
    const id = this.#kernel.request(member, laneOfBucket(ref.bucket), message, (reply) => {
      if (reply?.kind !== 'read-reply') this.#failed(get, member);
      else if (reply.refused) this.#refused(get, member);
      else {
        const object = reply.object && decodeObject(reply.object);
        get.readEpoch = Math.min(get.readEpoch, reply.readEpoch);
        this.#replied(get, member, reply.hash, object);
      }
    });
    get.requestIds.push(id);
  }

  #replied(get: Get, member: MemberId, hash: Uint8Array | undefined, object: KeyObject | undefined): void {
    if (get.isSettled) return;
    const known = object === undefined ? hash : clockHash(get.request.ref, object);
    const text = known === undefined ? '' : toHex(known);
    if (object !== undefined) get.objects.set(text, object);
    const said = get.hashes.get(member);
    if (said !== undefined && said !== text) get.fetching.delete(said);
    get.hashes.set(member, text);
    if (text === '' || !isOneState(get.hashes)) this.#askSpare(get);
    for (const [other, otherText] of get.hashes) {
      if (get.objects.has(otherText)) get.tally.answer(other);
      else this.#fetchWhole(get, other, otherText);
    }
    this.#evaluate(get);
  }

  #fetchUnseen(get: Get): void {
    for (const [member, hash] of get.hashes) if (!get.objects.has(hash)) this.#fetchWhole(get, member, hash);
  }

  /** A digest that nobody's object explains: ask its sender, once the awaited object is in. */
  #fetchWhole(get: Get, member: MemberId, hash: HashText): void {
    const awaitsWhole = !get.isHedged && get.objects.size === 1 && get.tally.isOutstanding(this.#team.self);
    if (awaitsWhole || get.fetching.has(hash)) return;
    get.fetching.add(hash);
    this.#ask(get, member, false);
  }

  /** It is no owner by its own view, has not fetched the key yet, or cannot read its record. */
  #refused(get: Get, member: MemberId): void {
    get.isRefused = true;
    this.#failed(get, member);
  }

  #failed(get: Get, member: MemberId): void {
    if (get.isSettled) return;
    const hash = get.hashes.get(member);
    if (hash !== undefined) get.fetching.delete(hash);
    get.hashes.delete(member);
    this.#askSpare(get);
    this.#hedging.failed(get, member);
    this.#fetchUnseen(get);
    this.#evaluate(get);
  }

  #evaluate(get: Get): void {
    if (!get.isAnswered) this.#judge(get);
    if (get.isAnswered && !get.tally.isAwaiting) this.#settle(get);
  }

  #judge(get: Get): void {
    const verdict = get.tally.verdict();
    if (verdict === 'pending') return;
    if (verdict === 'impossible') {
      if (!this.#awaitsOwnDisk(get) && (get.isHedged || !this.#awaitsOwner(get))) this.#unreachable(get);
      return;
    }
    const isSure = this.#isSure(get);
    if (!isSure && !get.isHedged && this.#awaitsOwner(get)) return;
    const kept = this.#merged(get);
    if (showsValue(this.#team, get.request.ref, kept) && !get.request.isThorough) this.#answer(get, kept);
    else this.#judgeMissing(get, kept, isSure);
  }

  /** A key that seems to be missing: who may have it all the same is asked first. */
  #judgeMissing(get: Get, kept: KeyObject, isSure: boolean): void {
    const { isThorough, acceptsMiss } = get.request;
    const isVouched = isSure || (acceptsMiss && this.#evidence(get) >= get.tally.needed);
    if ((isThorough || get.patience !== 'over') && this.#awaitsOwner(get)) this.#waitPatiently(get);
    else if (this.#hasUnseenCopy(get)) return;
    else if (get.look !== 'over') this.#lookHere(get);
    else if (isVouched && this.#isWhole(get)) this.#answer(get, this.#withStrays(get, kept));
    else if (get.search !== 'over') this.#seek(get);
    else if (isVouched || showsValue(this.#team, get.request.ref, this.#withStrays(get, kept)))
      this.#answer(get, this.#withStrays(get, kept));
    else this.#unreachable(get);
  }

  /** No acknowledged write can be missed. What a stand-in holds is no word on what it does not. */
  #isSure(get: Get): boolean {
    const { tally, overlap } = get;
    if (this.#evidence(get) < tally.needed) return false;
    if (tally.needed === 1) return true;
    return (
      tally.acksOf(({ role }) => role === 'primary') >= overlap &&
      (this.#team.lostStores.count === 0 || !this.#mayMiss(get, this.#silentOwners(get)))
    );
  }

  /** Owners that answered, and stand-ins that hold something. */
  #evidence({ tally, hashes }: Get): number {
    return tally.acksOf(({ member, role }) => role === 'primary' || hashes.get(member) !== '');
  }

  /** This device may have the only copy to show, and a refusal says how many owners answered. A disk that hangs is not waited for. */
  #awaitsOwnDisk({ tally, isHedged }: Get): boolean {
    return !isHedged && tally.isOutstanding(this.#team.self);
  }

  /** An owner that can be reached has not answered yet. */
  #awaitsOwner({ tally }: Get): boolean {
    return tally
      .outstanding()
      .some(({ member, role }) => role === 'primary' && this.#team.liveness(member) === 'alive');
  }

  /** Waits as long as a probe takes to tell whether it hears us: a slow disk must not hold up each read of a missing key. */
  #waitPatiently(get: Get): void {
    if (get.patience !== 'not begun') return;
    get.patience = 'under way';
    const { config, now } = this.#kernel;
    const untilMs = get.startedMs + config.hedgeAfterMs + config.probeTimeoutMs;
    get.timers.push(
      this.#kernel.after(Math.max(0, untilMs - now.nowMs), () => {
        get.patience = 'over';
        this.#evaluate(get);
      }),
    );
  }

  /** Somebody has told the hash of a copy that nobody has shown yet. */
  #hasUnseenCopy(get: Get): boolean {
    return [...get.hashes.values()].some((hash) => !get.objects.has(hash));
  }

  /** Every owner has answered, and no hint for one of them is on its way. */
  #isWhole({ request: { ref }, tally }: Get): boolean {
    return this.#team
      .preferenceList(ref)
      .primaries.every((member) => tally.hasAnswered(member) && this.#parts.isSettled(member));
  }

  /** This device may stand in for an owner whose disk has refused the record, and is not asked otherwise. */
  #lookHere(get: Get): void {
    if (get.look !== 'not begun') return;
    get.look = 'under way';
    const end = (): void => {
      if (get.look === 'over') return;
      get.look = 'over';
      this.#evaluate(get);
    };
    // A disk that hangs is not waited for.
    get.timers.push(this.#kernel.after(this.#kernel.config.hedgeAfterMs, end));
    this.#parts.replicaServer.readHere(get.request.ref, (held) => {
      if (typeof held !== 'string') get.own ??= held?.object;
      end();
    });
  }

  #seek(get: Get): void {
    if (get.search !== 'not begun') return;
    get.search = 'under way';
    get.stopSearch = findStrayCopies(this.#kernel, this.#team, this.#fencing, {
      ref: get.request.ref,
      hasAnswered: (member) => get.tally.hasAnswered(member),
      withinMs: this.#kernel.config.hedgeAfterMs + this.#kernel.config.probeTimeoutMs,
      done: (strays) => {
        get.strays = strays;
        get.search = 'over';
        this.#evaluate(get);
      },
    });
  }

  #withStrays({ own = EMPTY_OBJECT, strays }: Get, kept: KeyObject): KeyObject {
    return [own, ...strays.map(({ object }) => object)].reduce(merge, kept);
  }

  #answer(get: Get, kept: KeyObject): void {
    if (get.isAnswered) return;
    get.isAnswered = true;
    const object = visibleSiblings(this.#team, get.request.ref, kept);
    const { needed } = get.tally;
    get.request.respond({
      kind: 'reading',
      object,
      hidden: object === kept ? [] : superseded(kept, object),
      replies: this.#replies(get),
      needed,
      evidence: this.#evidence(get),
      away: this.#away(get),
    });
  }

  /** Who answers in a moment is not away, though a read that asks for one answer does not wait for it. */
  #away(get: Get): readonly MemberId[] {
    const { tally, spare, isHedged, isSettled } = get;
    const silent = this.#silentOwners(get);
    if (!this.#mayMiss(get, silent)) return [];
    // The request's time is over: nobody is awaited any more.
    if (isSettled) return silent;
    const awaited = new Set([...spare, ...(isHedged ? [] : tally.outstanding())].map(({ member }) => member));
    const away = silent.filter((member) => !awaited.has(member) || this.#team.liveness(member) !== 'alive');
    return this.#mayMiss(get, away) ? away : [];
  }

  #silentOwners({ request: { ref }, tally }: Get): readonly MemberId[] {
    return this.#team.preferenceList(ref).primaries.filter((member) => !tally.hasAnswered(member));
  }

  /** May a write have been acknowledged by these alone? */
  #mayMiss({ request: { ref } }: Get, silent: readonly MemberId[]): boolean {
    return mayHaveAlone(
      this.#team,
      this.#team.buckets.settings(ref.bucket),
      this.#team.preferenceList(ref).primaries,
      silent,
    );
  }

  /** All whose copies the reading was made of. */
  #replies({ tally, own, strays }: Get): readonly Target[] {
    const holders = [...(own === undefined ? [] : [this.#team.self]), ...strays.map(({ member }) => member)].filter(
      (member) => !tally.hasAnswered(member),
    );
    return [
      ...tally.answered(),
      ...holders.map((member): Target => ({
        member,
        role: tally.isPrimary(member) ? 'primary' : 'fallback',
        standsFor: undefined,
      })),
    ];
  }

  #unreachable(get: Get): void {
    if (get.isAnswered) return;
    const isAlone = this.#fencing.isQuarantined || this.#team.alivePeers().length === 0;
    if (
      !isAlone &&
      retryOnRingChange(this.#kernel, this.#team, get, (timeoutMs) =>
        this.coordinate({ ...get.request, timeoutMs }, true),
      )
    ) {
      get.isAnswered = true;
      return;
    }
    const { acceptsStale, isThorough } = get.request;
    const isAnsweredByOthers = get.tally.answered().some(({ member }) => member !== this.#team.self);
    if (acceptsStale && (get.isRefused || isAnsweredByOthers)) {
      // An owner is there that has not fetched everything: what it has is better than nothing.
      if (get.isRefused && get.search !== 'over' && !get.isSettled) {
        this.#seek(get);
        return;
      }
      const all = this.#withStrays(get, this.#merged(get));
      if (showsValue(this.#team, get.request.ref, all) || (isThorough && all.siblings.length > 0)) {
        this.#answer(get, all);
        return;
      }
    }
    get.isAnswered = true;
    const acks = this.#evidence(get);
    // If the key seems to be missing, more than a quorum is needed: every owner that can be reached.
    const needed = Math.max(get.tally.needed, get.tally.needed === 1 ? 1 : get.overlap, acks + 1);
    get.request.respond({ kind: 'unreachable', needed, acks, durable: 0, silent: this.#silentOwners(get) });
  }

  #settle(get: Get): void {
    if (get.isSettled) return;
    get.isSettled = true;
    this.#hedging.end(get);
    get.stopSearch();
    this.#unreachable(get);
    this.#repair(get);
  }

  /** Primaries that answered with less get the whole. */
  #repair(get: Get): void {
    const answered = get.tally.answered();
    if (answered.length === get.hashes.size && isOneState(get.hashes)) return;
    if (new Set(answered.map(({ member }) => get.hashes.get(member))).size < 2) return;
    const {
      request: { ref },
      readEpoch,
    } = get;
    const object = this.#merged(get);
    const merged = toHex(clockHash(ref, object));
    const behind = answered
      .filter(({ member, role }) => role === 'primary' && get.hashes.get(member) !== merged)
      .map(({ member }) => member);
    if (behind.length === 0) return;
    this.#parts.readRepair.give(behind, { ref, bytes: encodeObject(object), readEpoch });
  }

  #merged(get: Get): KeyObject {
    // Nearly always: what all of them hold is here once.
    const [first] = get.hashes.values();
    const only = first !== undefined && isOneState(get.hashes) ? get.objects.get(first) : undefined;
    if (only !== undefined && get.tally.acks > 0) return only;
    const objects = get.tally
      .answered()
      .map(({ member }) => get.objects.get(get.hashes.get(member) ?? '') ?? EMPTY_OBJECT);
    return objects.reduce(merge, EMPTY_OBJECT);
  }

  /** This device counts when primaries are away: its own writes must be readable. */
  #targetsOf(request: GetRequest): readonly Target[] {
    const list = this.#team.preferenceList(request.ref);
    const targets = chooseTargets(list, (member) => this.#team.liveness(member), request.sloppy);
    const away = list.primaries.find((member) => this.#team.liveness(member) !== 'alive');
    if (!request.sloppy || away === undefined || targets.some(({ member }) => member === this.#team.self))
      return targets;
    return [...targets, { member: this.#team.self, role: 'fallback', standsFor: away }];
  }
}

/** All who said what they hold hold the same. */
function isOneState(hashes: ReadonlyMap<MemberId, HashText>): boolean {
  let first: HashText | undefined;
  for (const hash of hashes.values()) {
    if (first !== undefined && hash !== first) return false;
    first = hash;
  }
  return true;
}
