/**
 * Compares a reader's copy with one owner's, over the partitions that the owner has complete. Every pass fetches what
 * the reader lacks. Passes differ in what they do with a key of which the reader has more than the owner:
 *
 *     follow      nothing while the owner may be behind (`surplus-keys.ts`), and then as in an alignment
 *     hand over   send it the writes of other members, and keep this device's own
 *     align       keep what has to be kept, then replace the key with the owner's
 */
import { covers, difference as uncovered } from '../causality/causal-context.ts';
import { EMPTY_OBJECT, holdsDot } from '../causality/key-object.ts';
import { clockHash, decodeObject, decodeSibling, encodeSibling } from '../causality/object-codec.ts';
import type { KeyObject, StoredSibling } from '../causality/sibling.ts';
import { newestFirst } from '../causality/version-order.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { batchesOf } from '../kernel/batches.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import { mapTasks, runTask, type Task, wait } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { KeyRepair } from '../repair/key-repair.ts';
import type { Difference, MerkleDiff } from '../repair/merkle-diff.ts';
import { hashOfAll } from '../repair/merkle-hash.ts';
import { decodeStored } from '../replica/object-summary.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import type { Replica } from '../replica/replica.ts';
import type { Scope } from '../ring/scope.ts';
import type { KeyRef, MemberId, PartitionId } from '../types.ts';
import { HISTORY_REPLY_BYTES, OBJECTS_AT_ONCE, PARTITIONS_IN_TREE } from '../wire/limits.ts';
import type { KeptWriteHints } from './kept-writes.ts';
import type { SurplusKeys } from './surplus-keys.ts';

/** Which of the writes that the team lacks are kept. */
export type KeepPolicy = 'none' | 'own' | 'all';

export interface Pass {
  readonly kind: 'follow' | 'hand-over' | 'align';
  readonly keeps: KeepPolicy;
  readonly peer: MemberId;
  readonly scope: Scope;
  /** Sorted. */
  readonly partitions: readonly PartitionId[];
  /** False once the pass must change nothing more, because this device is no reader any more. */
  readonly isWanted: () => boolean;
  /** Called for each partition that is done. */
  readonly onPartition: (partition: PartitionId) => void;
}

export interface ReaderSyncParts {
  readonly walk: MerkleDiff;
  readonly repair: KeyRepair;
  readonly replica: Replica;
  readonly replicaServer: ReplicaServer;
  readonly kept: KeptWriteHints;
  readonly surplus: SurplusKeys;
}

type Done = (isDone: boolean) => void;

/** The owner's copy of a key. */
interface RemoteCopy extends KeyObject {
  readonly bytes: Uint8Array | undefined;
  readonly readEpoch: number;
}

const PARTITIONS_AT_ONCE = 32;

export class ReaderSync {
  /** Partitions compared, keys to fetch and keys fetched, since the start. */
  readonly counts = { exchanged: 0, differing: 0, repaired: 0 };
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #parts: ReaderSyncParts;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, parts: ReaderSyncParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#parts = parts;
  }

  run(pass: Pass, done: () => void): void {
    const { peer, scope, partitions } = pass;
    if (partitions.length === 0) return done();
    const compare = (): void =>
      forEachLimit(
        batchesOf(partitions, PARTITIONS_IN_TREE),
        1,
        (some, next) => runTask(this.#compare(pass, some), next),
        done,
      );
    if (pass.kind === 'follow') return compare();
    // A reader shares no partition with its peer, so `same` only says that the peer has the same view and is not stale.
    const probe = { kind: 'tree-top', scope, view: this.#team.placementHash(), top: hashOfAll([]) } as const;
    requestWithRetry(this.#kernel, peer, probe, (reply) =>
      reply?.kind === 'tree-top-reply' && reply.verdict !== 'other-view' ? compare() : done(),
    );
  }

  /**
   * Whether the team has these writes of the local copy. A reader asks an owner, because its copy may have got them
   * back from another device that was demoted.
   */
  isInTeam({ bucket, key, partition }: KeyRef, siblings: readonly StoredSibling[], done: Done): void {
    if (!this.#team.isCopyOnly) return done(true);
    const owners = this.#team.ownersOf(partition, this.#team.buckets.settings(bucket).n);
    const owner = this.#team.alivePeers().find((peer) => owners.includes(peer));
    if (owner === undefined || this.#team.handingOver().length > 0) return done(false);
    requestWithRetry(this.#kernel, owner, { kind: 'read', bucket, key, digest: false, asPrimary: true }, (reply) => {
      const remote =
        reply?.kind === 'read-reply' && reply.object !== undefined ? decodeStored(reply.object) : undefined;
      done(remote !== undefined && siblings.every(({ dot }) => covers(remote.context, dot)));
    });
  }

  *#compare(pass: Pass, partitions: readonly PartitionId[]): Task {
    const { walk } = this.#parts;
    const roots = yield* walk.roots(pass.peer, pass.scope, partitions);
    if (roots === undefined) return;
    this.counts.exchanged += partitions.length;
    const differing = new Set(roots.differing);
    const isComplete = (partition: PartitionId): boolean => !roots.pendingOnPeer.has(partition);
    for (const partition of partitions.filter(isComplete)) if (!differing.has(partition)) pass.onPartition(partition);
    for (const group of batchesOf(roots.differing.filter(isComplete), PARTITIONS_AT_ONCE)) {
      if (!pass.isWanted()) return;
      const failed = new Set<PartitionId>();
      yield* walk.differences(pass, group, {
        onWindow: (found) => this.#syncWindow(pass, found, failed),
        onPartition: (partition) => {
          if (!failed.has(partition)) pass.onPartition(partition);
        },
      });
    }
  }

  /** Adds to `failed` the partitions that need another pass. */
  *#syncWindow(pass: Pass, found: readonly Difference[], failed: Set<PartitionId>): Task {
    const { peer, scope } = pass;
    const isCompared = (key: Difference): boolean =>
      pass.kind === 'follow'
        ? pass.keeps === 'none' && this.#parts.surplus.isSurplus(peer, key)
        : key.localRef !== undefined;
    const compared = new Set(found.filter(isCompared));
    const held = [...compared].flatMap(({ localRef }) => localRef ?? []);
    const toPull = found.filter((key) => key.peerHasKey && !compared.has(key));
    this.counts.differing += toPull.length;
    const reconciled = yield* mapTasks(held, OBJECTS_AT_ONCE, (ref) =>
      wait<boolean>((done) => this.#reconcile(pass, ref, done)),
    );
    for (const [index, { partition }] of held.entries()) if (!reconciled[index]) failed.add(partition);
    const onKey = ({ partition }: Difference, isPulled: boolean): void => {
      this.counts.repaired += Number(isPulled);
      // A key that could not be fetched, as on a full disk, holds up neither a handover nor an alignment.
      if (pass.kind === 'follow' && !isPulled) failed.add(partition);
    };
    yield* wait((done) =>
      this.#parts.repair.repair({ peer, scope, toPull, toPush: [], peerOwnsPartition: () => false, onKey }, done),
    );
  }

  #reconcile(pass: Pass, ref: KeyRef, done: Done): void {
    const { bucket, key } = ref;
    // The local copy is read first, so that a write which arrives in between is not taken for one that the team lacks.
    this.#parts.replicaServer.readLocal(ref, (held) => {
      if (typeof held !== 'object') return done(held !== 'unreadable');
      const read = { kind: 'read', bucket, key, digest: false, asPrimary: true } as const;
      requestWithRetry(this.#kernel, pass.peer, read, (reply) => {
        // An owner whose record is damaged refuses the read. It lacks every write, and a handover may be its only source.
        if (reply?.kind !== 'read-reply' || (reply.refused && pass.kind !== 'hand-over') || !pass.isWanted())
          return done(false);
        const { object: bytes, readEpoch } = reply;
        const remote = { ...(bytes ? decodeObject(bytes) : EMPTY_OBJECT), bytes, readEpoch };
        this.#applyRemoteCopy(pass, { ref, local: held.object, remote }, done);
      });
    });
  }

  #applyRemoteCopy(
    pass: Pass,
    { ref, local, remote }: { ref: KeyRef; local: KeyObject; remote: RemoteCopy },
    done: Done,
  ): void {
    const { replica, kept } = this.#parts;
    const take = (isDone: boolean): void => {
      if (!isDone || remote.bytes === undefined) return done(isDone);
      replica.merge(ref, remote.bytes, { readEpoch: remote.readEpoch }, () => done(true));
    };
    if (!isAhead(local, remote)) return take(true);
    const lacking = local.siblings.filter(({ dot }) => !covers(remote.context, dot));
    const isKept = ({ writtenBy }: StoredSibling): boolean =>
      pass.keeps === 'all' || (pass.keeps === 'own' && writtenBy === this.#team.self);
    kept.keep(ref, lacking.filter(isKept), (isDurable) => {
      if (!isDurable) return done(false);
      if (pass.kind === 'hand-over') return this.#handOver(pass.peer, { ref, lacking, remote }, take);
      const drop = { hash: clockHash(ref, local), isKept: () => !pass.isWanted(), alsoDamaged: false };
      replica.drop(ref, drop, (_, isGone) => take(isGone));
    });
  }

  /**
   * Sends the writes of other members that the owner lacks. Earlier versions are among them, since the write that
   * replaced one may be this device's own, which stays here.
   */
  #handOver(
    peer: MemberId,
    { ref, lacking, remote }: { ref: KeyRef; lacking: readonly StoredSibling[]; remote: RemoteCopy },
    done: Done,
  ): void {
    const { readEpoch } = this.#fencing.epoch;
    this.#kernel.query({ kind: 'history', ref, bytesMax: HISTORY_REPLY_BYTES }, (answer) => {
      if (answer?.kind !== 'history') return done(false);
      const earlier = answer.versions.map(decodeSibling).filter(({ dot }) => !covers(remote.context, dot));
      const siblings = [...lacking, ...newestFirst(earlier)].filter(({ writtenBy }) => writtenBy !== this.#team.self);
      let isDone = true;
      const send = (sibling: StoredSibling, next: () => void): void => {
        if (!isDone) return next();
        const { bucket, key } = ref;
        const message = { kind: 'hand-over', bucket, key, sibling: encodeSibling(sibling), readEpoch } as const;
        requestWithRetry(this.#kernel, peer, message, (reply) => {
          isDone = reply?.kind === 'replicate-reply' && reply.durable;
          next();
        });
      };
      forEachLimit(siblings, 1, send, () => done(isDone));
    });
  }
}

/**
 * Whether merging would leave `local` different from `remote`. Equal contexts do not rule that out: if the latest write
 * wins, a write replaces siblings that its writer had not seen, and a handover does not pass that on.
 */
function isAhead(local: KeyObject, remote: KeyObject): boolean {
  return (
    uncovered(local.context, remote.context).upper.size > 0 ||
    remote.siblings.some(({ dot }) => covers(local.context, dot) && !holdsDot(local, dot))
  );
}
