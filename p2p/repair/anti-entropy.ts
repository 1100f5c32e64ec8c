/**
 * Anti-entropy with one peer (Dynamo, 2007, section 4.7). For each class of buckets with equal `n`, the shared
 * partitions are compared top-down, and differing keys are repaired.
 *
 *     we ── one hash over all shared partitions ──► peer     if equal: done, in a few bytes
 *     we ◄── one hash per group of partitions ───── peer     otherwise
 *     we ◄── roots, leaves, key hashes ──────────── peer     each only where the level above differs
 *     their keys are fetched and merged, ours are sent
 *
 * A key is fetched only if we own it or already have a copy, and is sent only to owners. A stale store
 * (`fencing/clone-detector.ts`) only fetches, because keys that peers lack may have been deleted.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Scope } from '../ring/scope.ts';
import { toCopiesSetting } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';
import { MEMBERS_IN_LIST, PARTITIONS_IN_TREE } from '../wire/limits.ts';
import type { ExchangeTurns } from './exchange-turns.ts';
import type { KeyRepair } from './key-repair.ts';
import type { Difference, DifferingRoots, MerkleDiff } from './merkle-diff.ts';
import { EMPTY_ROOT, splitPartitionRuns, hashOfAll } from './merkle-hash.ts';
import { LEAF_BYTES } from '../ports.ts';
import type { MerkleTrees } from './merkle-trees.ts';

/** Partitions whose keys are compared together: bounds the memory of an exchange. */
const PARTITIONS_AT_ONCE = 32;
/** Retry interval while either side is busy with another exchange. Jitter may double it. */
const TURN_MS = 1_000;
/** Retries for a user-requested repair, while the peer has another view or is busy with other exchanges. */
const TRIES_MAX = 20;

export interface ExchangeResult {
  readonly partitions: number;
  /** Number of keys that differed. */
  readonly differing: number;
  readonly repaired: number;
  /** The comparison is incomplete: the peer did not reply, or was busy. */
  readonly isCut?: true;
}

interface RoundSummary {
  readonly member: MemberId;
  readonly differing: number;
  readonly repaired: number;
  readonly complete: boolean;
}

export type RepairStatus = Readonly<Pick<AntiEntropy, 'lastRoundMs' | 'last' | 'differing' | 'repaired'>>;

export interface PartitionOutcome {
  readonly partition: PartitionId;
  readonly differing: number;
  readonly repaired: number;
  /** We now have everything that the peer had. */
  readonly isTaken: boolean;
  /** The peer now has everything that we had. */
  readonly isGiven: boolean;
  /** The peer is itself still fetching this partition. */
  readonly isOwing: boolean;
  /** Ids of our keys that differed on the peer at the time of the comparison. */
  readonly unlike: ReadonlySet<string>;
}

export interface SyncRequest {
  readonly peer: MemberId;
  readonly scope: Scope;
  /** Sorted. */
  readonly partitions: readonly PartitionId[];
  readonly onPartition?: (outcome: PartitionOutcome) => void;
  /**
   * Skip partitions that either side is already fetching, so that keys are not sent several times. They get no outcome.
   */
  readonly skipsOwed?: boolean;
}

interface Round {
  readonly peer: MemberId;
  readonly scopes: readonly Scope[];
  readonly skipsOwed: boolean;
  /** Remaining retries if the peer cannot compare yet. */
  readonly triesLeft: number;
}

export interface AntiEntropyParts {
  readonly trees: MerkleTrees;
  readonly walk: MerkleDiff;
  readonly repair: KeyRepair;
  /** Whether this member is currently fetching the partition. */
  readonly isFetching: (scope: Scope, partition: PartitionId) => boolean;
  /** Starts gossip with a peer whose view of the team differs from ours. */
  readonly contact: (peer: MemberId) => void;
  readonly turns: ExchangeTurns;
  /** Whether comparing with the peer would send keys twice, because hints or other transfers are under way. */
  readonly isDeferred: (peer: MemberId) => boolean;
  /** Whether the peer has been online long enough for others to have synced with it. */
  readonly isSettled: (peer: MemberId) => boolean;
}

interface RoundReport {
  /** The lost stores' revision when the round began. */
  readonly losses: number;
  /** Whether the peer had already recovered from those lost stores. */
  readonly hadAll: boolean;
  readonly isWhole: boolean;
}

type Done = (result: ExchangeResult, isComplete: boolean) => void;

const NOTHING: ExchangeResult = { partitions: 0, differing: 0, repaired: 0 };

export class AntiEntropy {
  lastRoundMs: number | undefined;
  last: RoundSummary | undefined;
  differing = 0;
  repaired = 0;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #parts: AntiEntropyParts;
  /** The peers with a running round, and the rounds queued behind each. */
  readonly #rounds = new Map<MemberId, (() => void)[]>();
  /** Peers with a scheduled round, over all buckets or only fully replicated ones. */
  readonly #later = new Map<MemberId, 'everything' | 'of-all'>();

  /** Peers that reported having recovered from the lost stores, with the revision at that time. */
  readonly #whole = new Map<MemberId, number>();

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, parts: AntiEntropyParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#parts = parts;
  }

  get keysMoved(): number {
    return this.#parts.repair.moved;
  }

  start(): void {
    this.#kernel.after(this.#kernel.config.exchangeIntervalMs, () => {
      const peers = this.#team.alivePeers();
      const peer = peers[this.#kernel.random.uint32() % Math.max(1, peers.length)];
      if (peer !== undefined && !this.#rounds.has(peer) && !this.#parts.isDeferred(peer))
        this.#inBackground(peer, this.#team.classes());
      this.start();
    });
  }

  /**
   * Schedules a background round with a peer that came online. It waits for hinted handoff, which makes much of the
   * comparison unnecessary.
   */
  scheduleRound(peer: MemberId): void {
    this.#compareLater(peer, 'everything');
  }

  /** Compares all shared partitions in these scopes, after any running round with that peer. */
  round(peer: MemberId, scopes: readonly Scope[], done: (result: ExchangeResult) => void): void {
    this.#round({ peer, scopes, skipsOwed: false, triesLeft: TRIES_MAX }, done);
  }

  #inBackground(peer: MemberId, scopes: readonly Scope[]): void {
    this.#round({ peer, scopes, skipsOwed: true, triesLeft: 0 }, () => undefined);
  }

  #round(round: Round, done: (result: ExchangeResult) => void): void {
    const { peer } = round;
    const losses = this.#team.lostStores.revision;
    const hadAll = this.#whole.get(peer) === losses;
    const waiting = this.#rounds.get(peer);
    if (waiting !== undefined) {
      waiting.push(() => this.#round(round, done));
      return;
    }
    this.#rounds.set(peer, []);
    this.#scopes(round, NOTHING, (result) => {
      const next = this.#rounds.get(peer) ?? [];
      this.#rounds.delete(peer);
      this.lastRoundMs = this.#kernel.now.wallMs;
      const { partitions, differing, repaired, isCut = false } = result;
      this.last = { member: peer, differing, repaired, complete: !isCut };
      if (round.skipsOwed) this.#recordRound(peer, { losses, hadAll, isWhole: !isCut });
      this.#kernel.emit({ kind: 'trace', event: { kind: 'exchange', peer, partitions, differing, repaired } });
      done(result);
      for (const run of next) run();
    });
  }

  /**
   * Records a round's progress in recovering from lost stores. A member that does not store everything just waits until
   * the owners have had time to sync with each other.
   */
  #recordRound(peer: MemberId, { losses, hadAll, isWhole }: RoundReport): void {
    const { lostStores } = this.#team;
    if (lostStores.count === 0) return;
    const keepsAll = this.#team.keepsAll('all');
    if (keepsAll && isWhole && hadAll) return lostStores.markAllSynced(losses);
    if (keepsAll && isWhole) this.#queryLostStores(peer, losses);
    if (!lostStores.needsSync(peer)) return;
    if (!keepsAll) {
      const unheard = [...lostStores.unheard];
      if (unheard.every((member) => this.#parts.isSettled(member)))
        for (const member of unheard) lostStores.markSynced(member, losses);
    } else if (isWhole) lostStores.markSynced(peer, losses);
    else this.#compareLater(peer, 'of-all');
  }

  /**
   * Asks whether the peer has settled the losses. If so, one more round with it replaces syncing with the offline
   * owners. Older releases do not reply.
   */
  #queryLostStores(peer: MemberId, losses: number): void {
    const { lostStores } = this.#team;
    const removed = [...lostStores.lost];
    if (removed.length > MEMBERS_IN_LIST) return;
    requestWithRetry(this.#kernel, peer, { kind: 'lost-stores', removed }, (reply) => {
      if (
        reply?.kind !== 'lost-stores-reply' ||
        !reply.isOver ||
        losses !== lostStores.revision ||
        lostStores.count === 0
      )
        return;
      this.#whole.set(peer, losses);
      this.#compareLater(peer, 'of-all');
    });
  }

  /** Syncs these partitions with the peer, in each direction as far as the receiver owns them. */
  sync(request: SyncRequest, done: Done): void {
    this.#rootsOf(request, request.partitions, NOTHING, (result, isComplete) => {
      this.differing += result.differing;
      this.repaired += result.repaired;
      done(result, isComplete);
    });
  }

  #scopes(round: Round, result: ExchangeResult, done: (result: ExchangeResult) => void): void {
    const [scope, ...scopes] = round.scopes;
    if (scope === undefined) {
      done(result);
      return;
    }
    this.#top(round, scope, (ofScope, isComplete) => {
      const sum = add(result, ofScope);
      if (isComplete) this.#scopes({ ...round, scopes }, sum, done);
      else done({ ...sum, isCut: true });
    });
  }

  /** Background rounds over fully replicated buckets sync with one peer at a time. */
  #top(round: Round, scope: Scope, done: Done): void {
    const { turns } = this.#parts;
    if (!round.skipsOwed || !this.#team.isKeptByAll(scope)) this.#compare(round, scope, () => true, done);
    else if (turns.isBusy) {
      // The rest of the round continues without this scope.
      this.#compareLater(round.peer, 'of-all');
      done({ ...NOTHING, isCut: true }, true);
    } else {
      this.#compare(
        round,
        scope,
        () => turns.begin(round.peer),
        (result, isComplete) => {
          turns.end(round.peer);
          done(result, isComplete);
        },
      );
    }
  }

  #compareLater(peer: MemberId, what: 'everything' | 'of-all'): void {
    const waiting = this.#later.get(peer);
    if (waiting !== 'everything') this.#later.set(peer, what);
    if (waiting !== undefined) return;
    this.#kernel.after(TURN_MS + (this.#kernel.random.uint32() % TURN_MS), () => {
      const wanted = this.#later.get(peer) ?? what;
      this.#later.delete(peer);
      const liveness = this.#team.liveness(peer);
      // A suspected peer is retried, since it may recover without reconnecting.
      if (liveness === 'down') return;
      const classes = this.#team.classes();
      if (liveness === 'suspect' || this.#rounds.has(peer) || this.#parts.isDeferred(peer))
        this.#compareLater(peer, wanted);
      else
        this.#inBackground(
          peer,
          wanted === 'everything' ? classes : classes.filter((scope) => this.#team.isKeptByAll(scope)),
        );
    });
  }

  /** @param goesOn Decides whether to continue, once the peer is known to differ. */
  #compare(round: Round, scope: Scope, goesOn: () => boolean, done: Done): void {
    const { peer, skipsOwed, triesLeft } = round;
    const shared = this.#team.sharedPartitions(this.#team.self, peer, toCopiesSetting(scope));
    if (shared.length === 0) {
      done(NOTHING, true);
      return;
    }
    this.#parts.trees.roots(scope, shared, (roots) => {
      if (roots === undefined) {
        done(NOTHING, false);
        return;
      }
      const groups = splitPartitionRuns(shared);
      const hashes = groups.map((group) => hashOfAll(group.map((partition) => roots.get(partition) ?? EMPTY_ROOT)));
      requestWithRetry(
        this.#kernel,
        peer,
        { kind: 'tree-top', scope, view: this.#team.placementHash(), top: hashOfAll(hashes) },
        (reply) => {
          const verdict = reply?.kind === 'tree-top-reply' ? reply.verdict : undefined;
          const compared = { ...NOTHING, partitions: shared.length };
          if (verdict === 'same') done(compared, true);
          else if (reply?.kind === 'tree-top-reply' && verdict === 'differs') {
            if (!goesOn()) return done({ ...compared, isCut: true }, true);
            const partitions = groups.filter((_, index) => !sameAt(reply.groups, index, hashes)).flat();
            let taken = 0;
            const onPartition = ({ isTaken }: PartitionOutcome): void => void (taken += Number(isTaken));
            this.sync({ peer, scope, partitions, skipsOwed, onPartition }, (result, isComplete) => {
              const isLeft = skipsOwed && taken < partitions.length;
              done({ ...result, partitions: shared.length, ...(isLeft && { isCut: true }) }, isComplete);
            });
          } else {
            if (verdict === 'other-view') this.#parts.contact(peer);
            if (verdict === 'other-view' && triesLeft > 0) {
              this.#kernel.after(TURN_MS, () =>
                this.#compare({ ...round, triesLeft: triesLeft - 1 }, scope, goesOn, done),
              );
              return;
            }
            done({ ...NOTHING, isCut: true }, verdict === 'other-view');
          }
        },
      );
    });
  }

  #rootsOf(request: SyncRequest, waiting: readonly PartitionId[], result: ExchangeResult, done: Done): void {
    const partitions = waiting.slice(0, PARTITIONS_IN_TREE);
    if (partitions.length === 0) {
      done(result, true);
      return;
    }
    this.#parts.walk.roots(request.peer, request.scope, partitions, (roots) => {
      if (roots === undefined) {
        done(result, false);
        return;
      }
      const differing = new Set(roots.differing);
      for (const partition of partitions)
        if (!differing.has(partition)) request.onPartition?.(sameOutcome(partition, roots));
      const sum = { ...result, partitions: result.partitions + partitions.length - differing.size };
      const isSkipped = (partition: PartitionId): boolean =>
        request.skipsOwed === true &&
        ((roots.isFetching && roots.owing.has(partition)) || this.#parts.isFetching(request.scope, partition));
      const walked = roots.differing.filter((partition) => !isSkipped(partition));
      this.#keysOf(request, roots, walked, sum, (after, isComplete) => {
        if (isComplete) this.#rootsOf(request, waiting.slice(PARTITIONS_IN_TREE), after, done);
        else done(after, false);
      });
    });
  }

  #keysOf(
    request: SyncRequest,
    roots: DifferingRoots,
    waiting: readonly PartitionId[],
    result: ExchangeResult,
    done: Done,
  ): void {
    const partitions = waiting.slice(0, PARTITIONS_AT_ONCE);
    if (partitions.length === 0) {
      done(result, true);
      return;
    }
    this.#parts.walk.differences(request.peer, request.scope, partitions, (found) => {
      if (found === undefined) {
        done(result, false);
        return;
      }
      this.#repair(request, found, (repairs) => {
        let sum = result;
        for (const partition of partitions) {
          const outcome = outcomeOf(partition, found, repairs, roots);
          request.onPartition?.(outcome);
          sum = add(sum, { partitions: 1, differing: outcome.differing, repaired: outcome.repaired });
        }
        this.#keysOf(request, roots, waiting.slice(PARTITIONS_AT_ONCE), sum, done);
      });
    });
  }

  #repair({ peer, scope }: SyncRequest, found: readonly Difference[], done: (repairs: Repairs) => void): void {
    const n = toCopiesSetting(scope);
    const isOurs = ({ partition }: Difference): boolean => this.#team.isOwner(this.#team.self, partition, n);
    const isSource = !this.#fencing.clones.isStale;
    const isTheirs = ({ partition }: Difference): boolean => isSource && this.#team.isOwner(peer, partition, n);
    const takes = found.filter(
      (difference) => difference.isTheirs && (difference.ours !== undefined || isOurs(difference)),
    );
    const gives = found.filter((difference) => !difference.isTheirs && isTheirs(difference));
    const repairs: Repairs = { wanted: new Set([...takes, ...gives]), done: new Set() };
    const onKey = (difference: Difference, isRepaired: boolean): void => {
      if (isRepaired) repairs.done.add(difference);
    };
    this.#parts.repair.repair({ peer, scope, takes, gives, isTheirs, onKey }, () => done(repairs));
  }
}

interface Repairs {
  readonly wanted: ReadonlySet<Difference>;
  readonly done: Set<Difference>;
}

function sameOutcome(partition: PartitionId, { owing }: DifferingRoots): PartitionOutcome {
  return {
    partition,
    differing: 0,
    repaired: 0,
    isTaken: true,
    isGiven: true,
    isOwing: owing.has(partition),
    unlike: new Set(),
  };
}

function outcomeOf(
  partition: PartitionId,
  found: readonly Difference[],
  repairs: Repairs,
  { owing }: DifferingRoots,
): PartitionOutcome {
  const within = found.filter((difference) => difference.partition === partition);
  const wanted = within.filter((difference) => repairs.wanted.has(difference));
  const left = within.filter((difference) => !repairs.done.has(difference));
  return {
    partition,
    differing: wanted.length,
    repaired: wanted.filter((difference) => repairs.done.has(difference)).length,
    isTaken: !left.some(({ isTheirs }) => isTheirs),
    isGiven: !left.some(({ ours }) => ours !== undefined),
    isOwing: owing.has(partition),
    unlike: new Set(within.flatMap(({ ours }) => ours?.id ?? [])),
  };
}

function add(a: ExchangeResult, b: ExchangeResult): ExchangeResult {
  return {
    partitions: a.partitions + b.partitions,
    differing: a.differing + b.differing,
    repaired: a.repaired + b.repaired,
    ...((a.isCut ?? b.isCut) && { isCut: true }),
  };
}

function sameAt(groups: Uint8Array, index: number, hashes: readonly Uint8Array[]): boolean {
  return bytesEqual(groups.subarray(index * LEAF_BYTES, (index + 1) * LEAF_BYTES), hashes[index] ?? EMPTY_ROOT);
}
