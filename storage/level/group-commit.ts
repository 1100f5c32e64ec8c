/**
 * Combines concurrent commits into one synced write.
 *
 *   commit ─┐                       ┌─ resolve all
 *   commit ─┼─ waiting ─ one group ─ write(group) + fsync
 *   commit ─┘     ▲ later commits wait here meanwhile
 *
 * An fsync takes about a millisecond regardless of size, so throughput grows with concurrency. Groups are written
 * strictly in sequence, so each group is built against a database that contains all earlier groups.
 *
 * A commit with file parts takes its place in the queue at once, but is not ready until its files are synced. Ordinary
 * writes overtake it meanwhile:
 *
 *     waiting   part (part) part write write      next group   part write write
 *
 * A commit of rank `other` may refer to earlier parts, so it never overtakes them.
 */
import type { WriteProgress } from '../../p2p/ports.ts';

export interface Commit {
  readonly bytes: number;
  /** A `write` of an ordinary key may overtake a file `part`. All `other` commits keep their order. */
  readonly rank: 'part' | 'write' | 'other';
}

interface Waiting<Item> {
  readonly number: number;
  readonly rank: Commit['rank'];
  /** `undefined` until the commit is ready. */
  item: Item | undefined;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** Limits the size of a group, so that one huge batch does not delay every commit. */
const GROUP_MAX_BYTES = 8 * 1024 * 1024;

export class GroupCommit<Item extends Commit> {
  readonly #write: (group: readonly Item[]) => Promise<void>;
  readonly #waiting: Waiting<Item>[] = [];
  #submitted = 0;
  /** The first commit of the group that is being written. */
  #writing: Waiting<Item> | undefined;
  #running: Promise<void> | undefined;
  /** Resumes `#run` while it waits for a commit to become ready. */
  #wake: (() => void) | undefined;

  /** @param write Makes a group durable. If it throws, every commit in the group fails. */
  constructor(write: (group: readonly Item[]) => Promise<void>) {
    this.#write = write;
  }

  get progress(): WriteProgress {
    const next = this.#submitted + 1;
    const oldest = Math.min(this.#writing?.number ?? next, this.#waiting[0]?.number ?? next);
    return { submitted: this.#submitted, settled: oldest - 1 };
  }

  submit(item: Item): Promise<void> {
    return new Promise((resolve, reject) =>
      this.#add({ number: ++this.#submitted, rank: item.rank, item, resolve, reject }),
    );
  }

  /** Queues a commit that is not ready yet. If `ready` rejects, only this commit fails. */
  submitWhenReady(rank: Commit['rank'], ready: Promise<Item>): Promise<void> {
    return new Promise((resolve, reject) => {
      const waiting: Waiting<Item> = { number: ++this.#submitted, rank, item: undefined, resolve, reject };
      this.#add(waiting);
      void ready
        .then(
          (item) => (waiting.item = item),
          (error: unknown) => {
            this.#waiting.splice(this.#waiting.indexOf(waiting), 1);
            waiting.reject(error);
          },
        )
        .then(() => this.#wake?.());
    });
  }

  /** Resolves when no commit is queued or being written. */
  async idle(): Promise<void> {
    while (this.#running !== undefined) await this.#running;
  }

  #add(waiting: Waiting<Item>): void {
    this.#waiting.push(waiting);
    this.#running ??= this.#run();
    this.#wake?.();
  }

  async #run(): Promise<void> {
    // Wait until the end of this event loop turn, so that commits that arrived together share the first group.
    await new Promise(setImmediate);
    while (this.#waiting.length > 0) {
      const group = this.#takeGroup();
      if (group.length > 0) await this.#writeGroup(group);
      else await new Promise<void>((resolve) => (this.#wake = () => setImmediate(resolve)));
      this.#wake = undefined;
    }
    this.#running = undefined;
  }

  #takeGroup(): Waiting<Item>[] {
    const group: Waiting<Item>[] = [];
    const passed: Waiting<Item>[] = [];
    let bytes = 0;
    for (const waiting of this.#waiting) {
      const { item, rank } = waiting;
      if (item === undefined || (rank !== 'write' && passed.length > 0)) {
        if (rank !== 'part') break;
        passed.push(waiting);
        continue;
      }
      if (group.length > 0 && bytes + item.bytes > GROUP_MAX_BYTES) break;
      group.push(waiting);
      bytes += item.bytes;
    }
    this.#waiting.splice(0, group.length + passed.length, ...passed);
    return group;
  }

  async #writeGroup(group: readonly Waiting<Item>[]): Promise<void> {
    this.#writing = group[0];
    try {
      await this.#write(group.flatMap(({ item }) => item ?? []));
      for (const waiting of group) waiting.resolve();
    } catch (error) {
      for (const waiting of group) waiting.reject(error);
    }
    this.#writing = undefined;
  }
}
