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
 * File parts could fill every group and delay an interactive write by megabytes. A group therefore takes only a few
 * parts, and ordinary writes overtake the rest:
 *
 *     waiting   part part part part write write      next group   part part write write
 *
 * A commit of rank `other` may refer to earlier parts, so it never overtakes them. It has to wait for all of them
 * anyway, so they share one group and one sync.
 */
export interface Commit {
  readonly bytes: number;
  /** A `write` of an ordinary key may overtake a file `part`. All `other` commits keep their order. */
  readonly rank: 'part' | 'write' | 'other';
}

interface Waiting<Item> {
  readonly item: Item;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** Limits the size of a group, so that one huge batch does not delay every commit. */
const GROUP_MAX_BYTES = 8 * 1024 * 1024;
/** The approximate amount of file parts in one group. An ordinary write waits for at most two such groups. */
const GROUP_PART_BYTES = 768 * 1024;

export class GroupCommit<Item extends Commit> {
  readonly #write: (group: readonly Item[]) => Promise<void>;
  readonly #waiting: Waiting<Item>[] = [];
  #running: Promise<void> | undefined;

  /** @param write Makes a group durable. If it throws, every commit in the group fails. */
  constructor(write: (group: readonly Item[]) => Promise<void>) {
    this.#write = write;
  }

  submit(item: Item): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ item, resolve, reject });
      this.#running ??= this.#run();
    });
  }

  /** Resolves when no commit is queued or being written. */
  async idle(): Promise<void> {
    while (this.#running !== undefined) await this.#running;
  }

  async #run(): Promise<void> {
    // Wait until the end of this event loop turn, so that commits that arrived together share the first group.
    await new Promise(setImmediate);
    while (this.#waiting.length > 0) await this.#writeGroup(this.#takeGroup());
    this.#running = undefined;
  }

  #takeGroup(): Waiting<Item>[] {
    const group: Waiting<Item>[] = [];
    const passed: Waiting<Item>[] = [];
    const lastOther = this.#waiting.findLastIndex(({ item }) => item.rank === 'other');
    let [bytes, partBytes, looked] = [0, 0, 0];
    for (const waiting of this.#waiting) {
      const { item } = waiting;
      if (group.length > 0 && bytes + item.bytes > GROUP_MAX_BYTES) break;
      looked += 1;
      if (item.rank === 'part' && looked > lastOther && partBytes >= GROUP_PART_BYTES) {
        passed.push(waiting);
        continue;
      }
      group.push(waiting);
      bytes += item.bytes;
      if (item.rank === 'part') partBytes += item.bytes;
    }
    this.#waiting.splice(0, looked, ...passed);
    return group;
  }

  async #writeGroup(group: readonly Waiting<Item>[]): Promise<void> {
    try {
      await this.#write(group.map((waiting) => waiting.item));
      for (const waiting of group) waiting.resolve();
    } catch (error) {
      for (const waiting of group) waiting.reject(error);
    }
  }
}
