/**
 * Joins concurrent commits into one synced write.
 *
 *   commit ─┐                       ┌─ resolve all
 *   commit ─┼─ waiting ─ one group ─ write(group) + fsync
 *   commit ─┘     ▲ the next ones wait here meanwhile
 *
 * An fsync costs about a millisecond however much it carries, so commits a second grow with the
 * number in flight. Groups are written strictly one after another: what decides over a group reads
 * a database in which all earlier groups are complete.
 *
 * Parts of files would fill each group, and a person's write would wait for megabytes before it and beside it.
 * So a group has few of them, and what people write passes the others:
 *
 *     waiting   part part part part write write      next group   part part write write
 *
 * Nothing passes the parts before a commit that may speak of them. Whoever waits behind that waits for all of them
 * either way, and for one sync in place of several: so they go together.
 */
export interface Commit {
  readonly bytes: number;
  /** `part` of a file; `write` of a person's key, which may pass parts; all others keep their place. */
  readonly rank: 'part' | 'write' | 'other';
}

interface Waiting<Item> {
  readonly item: Item;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** Above this a group is sent off, so that one giant batch does not hold up all. */
const GROUP_MAX_BYTES = 8 * 1024 * 1024;
/** Parts of a group, up to the one that passes it: for so long a person's write waits, twice at most. */
const GROUP_PART_BYTES = 768 * 1024;

export class GroupCommit<Item extends Commit> {
  readonly #write: (group: readonly Item[]) => Promise<void>;
  readonly #waiting: Waiting<Item>[] = [];
  #running: Promise<void> | undefined;

  /** @param write makes a group durable; when it throws, every commit of the group fails with it. */
  constructor(write: (group: readonly Item[]) => Promise<void>) {
    this.#write = write;
  }

  submit(item: Item): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ item, resolve, reject });
      this.#running ??= this.#run();
    });
  }

  /** Resolves when nothing waits and nothing is being written. */
  async idle(): Promise<void> {
    while (this.#running !== undefined) await this.#running;
  }

  async #run(): Promise<void> {
    // At the end of the turn: what peers and clients have sent together joins the first group.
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
