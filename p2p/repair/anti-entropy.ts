/**
 * Background repair with one peer (Dynamo, 2007, section 4.7), for each class of buckets with equal
 * `n`: what both keep of it is compared from the top down, and keys that differ are made the same.
 *
 *     we ── one hash over all shared partitions ──► peer ── same: done, a few bytes
 *     we ◄── a hash a group of partitions ───────── peer     when it differs
 *     we ◄── roots, leaves, keys in brief ───────── peer     each only under what differs
 *     theirs are fetched and merged, ours are sent
 *
 * A key is taken only where we are an owner, or have something of it; it is given only to owners. A
 * stale store (`fencing/clone-detector.ts`) only takes: what the others lack may have been deleted meanwhile.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Scope } from '../ring/scope.ts';
import { copiesOf } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';
import { MEMBERS_IN_LIST, PARTITIONS_IN_TREE } from '../wire/limits.ts';
import type { ExchangeTurns } from './exchange-turns.ts';
import type { KeyRepair } from './key-repair.ts';
import type { Difference, DifferingRoots, MerkleDiff } from './merkle-diff.ts';
import { EMPTY_ROOT, groupsOf, hashOfAll, LEAF_BYTES } from './merkle-hash.ts';
import type { MerkleTrees } from './merkle-trees.ts';

/** Partitions whose keys are compared together: bounds the memory of an exchange. */
const PARTITIONS_AT_ONCE = 32;
/** Between looks whether it is a peer's turn; once more as long at most. */
const TURN_MS = 1_000;
/** A person waits for a comparison: until the peer knows the same team, and has made keys the same with others. */
const TRIES_MAX = 20;

export interface ExchangeResult {
  readonly partitions: number;
  /** Keys. */
  readonly differing: number;
  readonly repaired: number;
  /** Not everything was compared: the peer did not answer, or had no turn for it. */
  readonly isCut?: true;
}

export interface PartitionOutcome {
  readonly partition: PartitionId;
  readonly differing: number;
  readonly repaired: number;
  /** We have everything now that the peer had. */
  readonly isTaken: boolean;
  /** The peer has everything now that we had. */
  readonly isGiven: boolean;
  /** The peer does not have all of it yet itself. */
  readonly isOwing: boolean;
  /** Ids of keys of ours that the peer did not have just so when we looked. */
  readonly unlike: ReadonlySet<string>;
}

export interface SyncRequest {
  readonly peer: MemberId;
  readonly scope: Scope;
  /** In order. */
  readonly partitions: readonly PartitionId[];
  readonly onPartition?: (outcome: PartitionOutcome) => void;
  /** Leave out, and say nothing of, what either side is fetching by itself: else each key would travel several times. */
  readonly skipsOwed?: boolean;
}

interface Round {
  readonly peer: MemberId;
  readonly scopes: readonly Scope[];
  readonly skipsOwed: boolean;
  /** How often a peer that cannot compare now is asked again. */
  readonly triesLeft: number;
}

export interface AntiEntropyParts {
  readonly trees: MerkleTrees;
  readonly walk: MerkleDiff;
  readonly repair: KeyRepair;
  /** Does this member own the partition without having all of it yet, and fetch it now? */
  readonly isFetching: (scope: Scope, partition: PartitionId) => boolean;
  /** The peer sees another team than we do. */
  readonly contact: (peer: MemberId) => void;
  readonly turns: ExchangeTurns;
  /** Hints are on their way to it from here. */
  readonly isHanding: (peer: MemberId) => boolean;
  /** Has it been there for long enough for others to have compared with it? */
  readonly isSettled: (peer: MemberId) => boolean;
}

interface Heard {
  /** The revision of the losses when the round began. */
  readonly losses: number;
  /** The peer had all that was left of them by then. */
  readonly hadAll: boolean;
  readonly isWhole: boolean;
}

type Done = (result: ExchangeResult, isComplete: boolean) => void;

const NOTHING: ExchangeResult = { partitions: 0, differing: 0, repaired: 0 };

export class AntiEntropy {
  lastRoundMs: number | undefined;
  differing = 0;
  repaired = 0;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #parts: AntiEntropyParts;
  /** A round with each peer at a time, and those that wait for it. */
  readonly #rounds = new Map<MemberId, (() => void)[]>();
  /** Peers to compare with in a moment: of everything, or only of what all members keep. */
  readonly #later = new Map<MemberId, 'everything' | 'of-all'>();

  /** Peers that have all that lost stores left, and the revision of the losses when they said so. */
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
      if (peer !== undefined && !this.#rounds.has(peer) && !this.#parts.isHanding(peer))
        this.#inBackground(peer, this.#team.classes());
      this.start();
    });
  }

  /** A round in the background with somebody who has come, once the hints for either are there: nobody need compare what they bring. */
  meet(peer: MemberId): void {
    this.#compareLater(peer, 'everything');
  }

  /** Compares all that both keep of these scopes. Waits for a round with that peer that is running. */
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
      if (round.skipsOwed) this.#heard(peer, { losses, hadAll, isWhole: !isCut });
      this.#kernel.emit({ kind: 'trace', event: { kind: 'exchange', peer, partitions, differing, repaired } });
      done(result);
      for (const run of next) run();
    });
  }

  /** Reads count lost stores until this is done with every owner. Who does not keep everything waits until all can have done it among themselves. */
  #heard(peer: MemberId, { losses, hadAll, isWhole }: Heard): void {
    const { lostStores } = this.#team;
    if (lostStores.count === 0) return;
    const keepsAll = this.#team.keepsAll('all');
    if (keepsAll && isWhole && hadAll) return lostStores.heardAll(losses);
    if (keepsAll && isWhole) this.#askForAll(peer, losses);
    if (!lostStores.isUnheard(peer)) return;
    if (!keepsAll) {
      const unheard = [...lostStores.unheard];
      if (unheard.every((member) => this.#parts.isSettled(member)))
        for (const member of unheard) lostStores.heard(member, losses);
    } else if (isWhole) lostStores.heard(peer, losses);
    else this.#compareLater(peer, 'of-all');
  }

  /** One that has met those who are away now has what they had: then another comparison with it is enough. Earlier releases say nothing. */
  #askForAll(peer: MemberId, losses: number): void {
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

  /** Makes these partitions the same as the peer's, as far as each owns them. */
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

  /** In the background, what all members keep is made the same with one of them at a time. */
  #top(round: Round, scope: Scope, done: Done): void {
    const { turns } = this.#parts;
    if (!round.skipsOwed || !this.#team.isKeptByAll(scope)) this.#compare(round, scope, () => true, done);
    else if (turns.isBusy) {
      // The rest of the round did not wait.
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
      // One that is only doubted is soon alive again without a new connection, or down.
      if (liveness === 'down') return;
      const classes = this.#team.classes();
      if (liveness === 'suspect' || this.#rounds.has(peer) || this.#parts.isHanding(peer))
        this.#compareLater(peer, wanted);
      else
        this.#inBackground(
          peer,
          wanted === 'everything' ? classes : classes.filter((scope) => this.#team.isKeptByAll(scope)),
        );
    });
  }

  /** @param goesOn Asked once it is known that the peer differs. */
  #compare(round: Round, scope: Scope, goesOn: () => boolean, done: Done): void {
    const { peer, skipsOwed, triesLeft } = round;
    const shared = this.#team.sharedPartitions(this.#team.self, peer, copiesOf(scope));
    if (shared.length === 0) {
      done(NOTHING, true);
      return;
    }
    this.#parts.trees.roots(scope, shared, (roots) => {
      if (roots === undefined) {
        done(NOTHING, false);
        return;
      }
      const groups = groupsOf(shared);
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
      this.#mend(request, found, (mended) => {
        let sum = result;
        for (const partition of partitions) {
          const outcome = outcomeOf(partition, found, mended, roots);
          request.onPartition?.(outcome);
          sum = add(sum, { partitions: 1, differing: outcome.differing, repaired: outcome.repaired });
        }
        this.#keysOf(request, roots, waiting.slice(PARTITIONS_AT_ONCE), sum, done);
      });
    });
  }

  #mend({ peer, scope }: SyncRequest, found: readonly Difference[], done: (mended: Mended) => void): void {
    const n = copiesOf(scope);
    const isOurs = ({ partition }: Difference): boolean => this.#team.isOwner(this.#team.self, partition, n);
    const isSource = !this.#fencing.clones.isStale;
    const isTheirs = ({ partition }: Difference): boolean => isSource && this.#team.isOwner(peer, partition, n);
    const takes = found.filter(
      (difference) => difference.isTheirs && (difference.ours !== undefined || isOurs(difference)),
    );
    const gives = found.filter((difference) => !difference.isTheirs && isTheirs(difference));
    const mended: Mended = { wanted: new Set([...takes, ...gives]), done: new Set() };
    const onKey = (difference: Difference, isMended: boolean): void => {
      if (isMended) mended.done.add(difference);
    };
    this.#parts.repair.repair({ peer, scope, takes, gives, isTheirs, onKey }, () => done(mended));
  }
}

interface Mended {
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
  mended: Mended,
  { owing }: DifferingRoots,
): PartitionOutcome {
  const within = found.filter((difference) => difference.partition === partition);
  const wanted = within.filter((difference) => mended.wanted.has(difference));
  const left = within.filter((difference) => !mended.done.has(difference));
  return {
    partition,
    differing: wanted.length,
    repaired: wanted.filter((difference) => mended.done.has(difference)).length,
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
