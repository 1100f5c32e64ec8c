/** The team's conflicts, in the order of the Inbox and of the merge view's Previous and Next. */
import { createContext } from 'svelte';
import type { Api, ConflictPage, ConflictRow, KeyName } from '../../../../main/contract/index.ts';
import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import { folderName } from '../../../client/folder-names.ts';
import { LiveQuery, type QueryEvents } from '../../../client/live-query.svelte.ts';
import { compareNames } from '../../../ui/format/name-order.ts';

export const [getConflictQueue, setConflictQueue] = createContext<ConflictQueue>();

interface QueueSource extends QueryEvents {
  readonly client: Pick<Api, 'conflicts'>;
  /** The first page, which the app keeps up to date; `null` until it is loaded. */
  readonly conflicts: ConflictPage | null;
}

/** The largest page that a member returns. */
const PAGE_ROWS = 1_000;
const THROTTLE_MS = 500;

export class ConflictQueue {
  readonly #source: QueueSource;
  readonly #rowTitle: (name: KeyName) => string | undefined;
  /** Replaces the app's page while that is incomplete. */
  readonly #longList: LiveQuery<ConflictPage | null>;
  #pageCount = 1;
  readonly #page = $derived.by(() => {
    const first = this.#source.conflicts;
    return first?.next === undefined ? first : (this.#longList.value ?? first);
  });

  /** In the member's order, which does not depend on titles. */
  readonly unsorted = $derived(this.#page?.conflicts ?? []);
  /** By table or folder, then by title, with numbers by value. */
  readonly rows: readonly ConflictRow[] = $derived(
    this.unsorted
      .map((row) => ({ row, folder: folderName(row.bucket), title: this.titleOf(row) }))
      .toSorted(
        (a, b) =>
          compareNames(a.folder, b.folder) ||
          compareNames(a.row.bucket, b.row.bucket) ||
          compareNames(a.title, b.title),
      )
      .map(({ row }) => row),
  );
  readonly hasMore = $derived(this.#page?.next !== undefined);

  /** @param rowTitle Returns the text of a row's title column, if it has one. */
  constructor(source: QueueSource, rowTitle: (name: KeyName) => string | undefined) {
    this.#source = source;
    this.#rowTitle = rowTitle;
    this.#longList = new LiveQuery(source, () => this.#readPages(), { throttleMs: THROTTLE_MS });
  }

  close(): void {
    this.#longList.close();
  }

  /** Safe to display. */
  titleOf(name: KeyName): string {
    return this.#rowTitle(name) ?? visibleTitle(name.key);
  }

  /** Call it when the app's page has changed. */
  outdate(): void {
    this.#longList.outdate();
  }

  async loadMore(): Promise<void> {
    this.#pageCount += 1;
    await this.#longList.refresh();
    if (this.#longList.error !== null) throw new Error(this.#longList.error);
  }

  async #readPages(): Promise<ConflictPage | null> {
    const { client, conflicts: first } = this.#source;
    if (first?.next === undefined) return null;
    let list = await client.conflicts({ limit: PAGE_ROWS });
    for (let count = 1; count < this.#pageCount && list.next !== undefined; count += 1) {
      const page = await client.conflicts({ limit: PAGE_ROWS, after: list.next });
      list = { ...page, conflicts: [...list.conflicts, ...page.conflicts] };
    }
    return list;
  }
}
