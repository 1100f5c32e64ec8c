/**
 * Finds the classes of buckets that hold no data while members are long absent. The default class always exists, even
 * in a team that uses only folders. A search reads bucket names and no keys.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import type { Absences } from '../handoff/absences.ts';
import type { BucketsOutcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { runTask, type Task, wait } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import { classOf } from '../ring/scope.ts';
import type { BucketName, MemberId } from '../types.ts';

/** Batches the peers that connect together. */
const SEARCH_AFTER_MS = 1_000;

export interface EmptyClassesParts {
  readonly absences: Absences;
  /** Lists the buckets that have keys on this member or on these peers. */
  readonly listBuckets: (peers: readonly MemberId[], done: (outcome: BucketsOutcome) => void) => void;
}

/** Evidence only grows during an absence, so a warning does not end when its witness goes offline. */
interface Evidence {
  readonly buckets: Set<BucketName>;
  /** The classes that sign-offs name. */
  readonly signedOff: Set<number>;
  /** Whether each member that was asked has ever answered. */
  readonly hasAnswered: Map<MemberId, boolean>;
}

export class EmptyClasses {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: EmptyClassesParts;
  readonly #queued = new Set<MemberId>();
  #evidence: Evidence | undefined;

  constructor(kernel: Kernel, team: TeamState, parts: EmptyClassesParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  /** The numeric `n` of each empty class. `undefined` until the first search has ended. */
  list(): readonly number[] | undefined {
    if (this.#evidence === undefined) return undefined;
    const team = this.#team;
    const isInDoubt = [...this.#evidence.hasAnswered].some(
      ([member, hasAnswered]) => !hasAnswered && (member === team.self || team.liveness(member) === 'alive'),
    );
    return isInDoubt ? [] : this.#unused(this.#evidence);
  }

  /** Sends nothing once every class is known to hold data. */
  refresh(peers = this.#team.alivePeers()): void {
    if (this.#team.keepers.absent.size === 0) this.#evidence = undefined;
    else if (this.#evidence === undefined || this.#unused(this.#evidence).length > 0) runTask(this.#search(peers));
  }

  connectionChanged(peer: MemberId): void {
    if (this.#team.keepers.absent.size === 0) return;
    if (this.#queued.size === 0)
      this.#kernel.after(SEARCH_AFTER_MS, () => {
        const peers = this.#team.alivePeers().filter((member) => this.#queued.has(member));
        this.#queued.clear();
        this.refresh(peers);
      });
    this.#evidence?.hasAnswered.delete(peer);
    this.#queued.add(peer);
  }

  *#search(peers: readonly MemberId[]): Task {
    const { absences, listBuckets } = this.#parts;
    const signOffs = yield* wait<ReadonlyMap<MemberId, readonly number[]>>((done) =>
      absences.signedOffClasses(peers, done),
    );
    const { buckets, answered = [] } = yield* wait<BucketsOutcome>((done) => listBuckets(peers, done));
    const before = this.list()?.join();
    const evidence: Evidence = this.#evidence ?? { buckets: new Set(), signedOff: new Set(), hasAnswered: new Map() };
    this.#evidence = evidence;
    for (const bucket of buckets) evidence.buckets.add(bucket);
    for (const n of [...signOffs.values()].flat()) evidence.signedOff.add(n);
    for (const member of [this.#team.self, ...peers])
      if (evidence.hasAnswered.get(member) !== true)
        evidence.hasAnswered.set(member, signOffs.has(member) && answered.includes(member));
    if (this.list()?.join() !== before) this.#kernel.notify(() => ({ kind: 'members' }));
  }

  #unused(evidence: Evidence): readonly number[] {
    const { buckets } = this.#team;
    // Finding a manifest would take a scan. The first upload configures the parts' bucket, which every member learns.
    const hasFiles = buckets.all().some(({ bucket }) => bucket === PARTS_BUCKET);
    const names = [...evidence.buckets, ...(hasFiles ? [PARTS_BUCKET] : [])];
    const used = new Set([...evidence.signedOff, ...names.map((bucket) => classOf(buckets.settings(bucket).n))]);
    return this.#team.classes().flatMap(({ n }) => (n === 0 || used.has(n) ? [] : [n]));
  }
}
