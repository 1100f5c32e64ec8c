/**
 * Checks that other machines have what this store holds. It only reads: hinted handoff and anti-entropy move the data.
 *
 *     partition ──► a holder on another machine has the same Merkle root ──► confirmed
 *                   └─ not owned here: the owners have more, so each key is checked like a hint
 *     hint ───────► another machine's copy covers it ──────────────────────► confirmed
 *
 * What is confirmed stays confirmed, so machines need not be online together.
 */
import { contextsEqual, union } from '../causality/causal-context.ts';
import { batchesOf } from '../kernel/batches.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { runTask, type Task, wait } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import { LEAVES_PER_PARTITION } from '../ports.ts';
import { WHOLE_LEAF } from '../repair/leaf-range.ts';
import type { MerkleDiff } from '../repair/merkle-diff.ts';
import { isEmptyRoot } from '../repair/merkle-hash.ts';
import type { MerkleTrees } from '../repair/merkle-trees.ts';
import { decodeStored } from '../replica/object-summary.ts';
import { type Scope, scopeName, toCopiesSetting } from '../ring/scope.ts';
import type { KeyRef, MemberId, PartitionId } from '../types.ts';
import { PARTITIONS_IN_TREE } from '../wire/limits.ts';
import { fetchContext } from '../writes/copy-check.ts';

const KEYS_AT_ONCE = 32;
const HINTS_AT_ONCE = { limit: KEYS_AT_ONCE, bytesMax: 8 * 1024 * 1024 };
/** Most members asked for one key. Copies are on the owners and their first fallbacks. */
const ASKED_MAX = 8;

export interface StoreCheckParts {
  readonly trees: MerkleTrees;
  readonly walk: MerkleDiff;
  /** Whether hints are being delivered to the member, which defers queries about its contents. */
  readonly isDeliveringHints: (member: MemberId) => boolean;
}

type Done = (isConfirmed: boolean) => void;

export class StoreCheck {
  /** Grows whenever something is confirmed. */
  progress = 0;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: StoreCheckParts;
  readonly #unconfirmed: readonly { readonly scope: Scope; readonly partitions: Set<PartitionId> }[];
  /** By target, the id of the last confirmed hint. */
  readonly #cursors = new Map<MemberId, string>();
  /** By scope and foreign partition, the number of leading leaves that are confirmed. */
  readonly #confirmedLeaves = new Map<string, number>();
  #areHintsConfirmed = false;

  /** Checks the keys in `scopes`, and all hints. */
  constructor(kernel: Kernel, team: TeamState, parts: StoreCheckParts, scopes: readonly Scope[]) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
    this.#unconfirmed = scopes.map((scope) => ({ scope, partitions: new Set(allPartitions(team)) }));
  }

  /** Asks the online members about everything that is still unconfirmed. Calls must not overlap. */
  run(done: Done): void {
    forEachLimit(
      this.#unconfirmed,
      1,
      ({ scope, partitions }, next) => this.#checkScope(scope, partitions, next),
      () =>
        this.#checkHints(() =>
          done(this.#areHintsConfirmed && this.#unconfirmed.every(({ partitions }) => partitions.size === 0)),
        ),
    );
  }

  #checkScope(scope: Scope, left: Set<PartitionId>, done: () => void): void {
    const confirm = (partition: PartitionId): void => void (this.progress += Number(left.delete(partition)));
    const compare = (peer: MemberId, next: () => void): void => {
      const held = [...left].filter((partition) =>
        this.#team.holdersOf(partition, toCopiesSetting(scope)).includes(peer),
      );
      this.#compareRoots(peer, scope, held, confirm, next);
    };
    const checkForeign = (partition: PartitionId, next: () => void): void => {
      if (this.#team.isOwner(this.#team.self, partition, toCopiesSetting(scope))) return next();
      runTask(this.#checkKeys(scope, partition), (isConfirmed) => {
        if (isConfirmed) confirm(partition);
        next();
      });
    };
    this.#parts.trees.roots(scope, [...left], (roots) => {
      for (const [partition, root] of roots ?? []) if (isEmptyRoot(root)) confirm(partition);
      const witnesses = this.#witnesses();
      if (witnesses.length === 0) return done();
      forEachLimit(witnesses, 1, compare, () => forEachLimit([...left], 1, checkForeign, done));
    });
  }

  #compareRoots(
    peer: MemberId,
    scope: Scope,
    partitions: readonly PartitionId[],
    onEqual: (partition: PartitionId) => void,
    done: () => void,
  ): void {
    const compare = (batch: readonly PartitionId[], next: Done): void =>
      runTask(this.#parts.walk.roots(peer, scope, batch), (roots) => {
        const differing = new Set(roots?.differing ?? batch);
        for (const partition of batch) if (!differing.has(partition)) onEqual(partition);
        next(roots !== undefined);
      });
    every(batchesOf(partitions, PARTITIONS_IN_TREE), 1, compare, done);
  }

  *#checkKeys(scope: Scope, partition: PartitionId): Task<boolean> {
    const name = `${partition} ${scopeName(scope)}`;
    const leaves = Array.from({ length: LEAVES_PER_PARTITION }, (_, leaf) => ({ partition, leaf, path: WHOLE_LEAF }));
    const check = (ref: KeyRef, next: Done): void =>
      this.#kernel.read(ref, (bytes, failure) => {
        if (bytes === undefined) next(failure === undefined);
        else this.#checkCopy(ref, bytes, next);
      });
    for (let confirmed = this.#confirmedLeaves.get(name) ?? 0; confirmed < leaves.length;) {
      const window = yield* this.#parts.trees.window(scope, leaves.slice(confirmed));
      if (window === undefined) return false;
      const refs = window.flat().map(({ ref }) => ref);
      if (!(yield* wait<boolean>((done) => every(refs, KEYS_AT_ONCE, check, done)))) return false;
      confirmed += window.length;
      this.#confirmedLeaves.set(name, confirmed);
      this.progress += 1;
    }
    return true;
  }

  #checkHints(done: () => void): void {
    if (this.#areHintsConfirmed) return done();
    this.#kernel.query({ kind: 'hint-targets' }, (answer) => {
      if (answer?.kind !== 'hint-targets') return done();
      // Hints for this device itself are the writes that it kept as a reader. Those for former members come first,
      // because they are being readdressed to the others.
      const targets = answer.members
        .filter((member) => member !== this.#team.self)
        .sort((a, b) => Number(this.#team.isSource(a)) - Number(this.#team.isSource(b)));
      every(
        targets,
        1,
        (target, next) => this.#checkHintsFor(target, next),
        (isConfirmed) => {
          this.#areHintsConfirmed = isConfirmed;
          done();
        },
      );
    });
  }

  #checkHintsFor(target: MemberId, done: Done): void {
    this.#kernel.query({ kind: 'hints', target, afterId: this.#cursors.get(target), ...HINTS_AT_ONCE }, (answer) => {
      if (answer?.kind !== 'hints') return done(false);
      const last = answer.hints.at(-1);
      if (last === undefined) return done(true);
      every(
        answer.hints,
        KEYS_AT_ONCE,
        ({ ref, object }, next) => this.#checkCopy(ref, object, next),
        (isConfirmed) => {
          if (!isConfirmed) return done(false);
          this.progress += 1;
          this.#cursors.set(target, last.ref.id);
          this.#checkHintsFor(target, done);
        },
      );
    });
  }

  #checkCopy(ref: KeyRef, bytes: Uint8Array, done: Done): void {
    const own = decodeStored(bytes);
    if (own === undefined) return done(false);
    const { primaries, fallbacks } = this.#team.preferenceList(ref);
    const witnesses = this.#witnesses();
    const keepers = this.#team.keepers.of(ref.partition, this.#team.buckets.settings(ref.bucket).n);
    const likely = [...primaries, ...keepers, ...fallbacks].filter((member) => witnesses.includes(member));
    const lacks = (member: MemberId, next: Done): void =>
      fetchContext(this.#kernel, member, { ref, own }, (context) =>
        next(context === undefined || !contextsEqual(union(context, own.context), context)),
      );
    every([...new Set([...likely, ...witnesses])].slice(0, ASKED_MAX), 1, lacks, (allLack) => done(!allLack));
  }

  #witnesses(): readonly MemberId[] {
    const own = this.#team.machineOf(this.#team.self);
    return this.#team
      .alivePeers()
      .filter((peer) => this.#team.machineOf(peer) !== own && !this.#parts.isDeliveringHints(peer));
  }
}

export function allPartitions({ partitions }: TeamState): readonly PartitionId[] {
  return Array.from({ length: partitions }, (_, partition) => partition);
}

/** Like `Array.every`. No further test starts once one has failed. */
function every<T>(items: readonly T[], window: number, test: (item: T, next: Done) => void, done: Done): void {
  let holds = true;
  const run = (item: T, next: () => void): void => {
    if (!holds) return next();
    test(item, (isTrue) => {
      holds &&= isTrue;
      next();
    });
  };
  forEachLimit(items, window, run, () => done(holds));
}
