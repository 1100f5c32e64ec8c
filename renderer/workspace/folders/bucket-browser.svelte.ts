/** The list state of one bucket: paging, search, subfolders, selection and live updates. */
import type { Api, ApiEvent, KeyPage, KeyRow } from '../../../main/contract/index.ts';
import { shownTitle } from '../../../main/shared/meaning/rows.ts';
import type { App } from '../../context/app.svelte.ts';
import { isChange, displayMessageOf, type Unsubscribe } from '../../client/client.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { PartialRetry } from '../../client/partial-retry.ts';
import { PAGE_ROWS } from '../../client/preconnect.ts';
import {
  toFolderEntries,
  appendEntries,
  listEntryId,
  sortEntries,
  isFolder,
  withEmptyFolders,
  withoutKey,
  withRow,
  type ListEntry,
} from '../../client/key-tree.ts';
import { parentOf } from '../../../main/shared/links/resolve.ts';
import { NO_RECENT_ROWS, sortByChange, withRecentPage, type ListOrder, type RecentRows } from './list-order.ts';
import { NOTHING_LISTED, withPage, type LoadedPages } from './loaded-pages.ts';
import { NotePictures } from './note-pictures.ts';
import { SubfolderCounts } from './subfolder-counts.svelte.ts';
import { nextLimit, searchRows } from '../../client/search-rows.ts';
import { pausableTimeout } from '../../ui/pause.ts';

/** Later pages are larger, because a user who scrolls this far tends to scroll much further. */
const LATER_PAGE_ROWS = 1_000;
/** A reload fetches as many rows as were loaded, up to this limit, to preserve the scroll position. */
const RELOAD_ROWS_MAX = 5_000;
/** Lists up to this length are loaded completely, because only a complete list can be sorted for display. */
const ORDERED_ROWS_MAX = 2_000;
/** Up to this many changed rows are refetched individually; more trigger a reload. */
const SINGLE_ROWS_MAX = 12;
const CHANGES_PAUSE_MS = 120;
/** The delay before repeating a search while the index is incomplete. */
const SEARCH_RETRY_MS = 3_000;

type BrowserPorts = Pick<App, 'onEvent' | 'onReconnect' | 'firstPage'> & {
  readonly client: Pick<Api, 'keys' | 'search' | 'summaries' | 'titles'>;
  readonly emptySubfolders?: Pick<App['emptySubfolders'], 'pathsIn'>;
};

export class BucketBrowser {
  readonly bucket: string;
  readonly subfolderCounts: SubfolderCounts;
  readonly #app: BrowserPorts;
  readonly #unsubscribes: readonly Unsubscribe[];

  folder = $state('');
  search = $state('');
  entries = $state.raw<readonly ListEntry[]>([]);
  /** The number of pictures that are embedded in notes and hidden by default. */
  embeddedPictureCount = $state(0);
  #withPictures = $state(false);
  /** All entries, including the hidden pictures. */
  #all: readonly ListEntry[] = [];
  #pictures: NotePictures;
  loading = $state(true);
  error = $state<string | null>(null);
  selectedId = $state<string | null>(null);

  readonly selectedIndex = $derived.by(() => this.#indexOf(this.selectedId));
  readonly selected = $derived(this.entries[this.selectedIndex] ?? null);
  readonly #prefix = $derived(this.folder + this.search);

  #read = $state.raw<LoadedPages>(NOTHING_LISTED);
  #order = $state<ListOrder>('title');
  #recent = $state.raw(NO_RECENT_ROWS);
  /** Full-text search results, shown after the rows whose title starts with the query. */
  #found = $state.raw<readonly KeyRow[]>([]);
  /** False if the search index was incomplete. */
  isSearched = $state(true);
  /** The search has skipped loose matches. */
  isSearchCut = $state(false);
  #isSearchPartial = $state(false);
  #isSearchOff = $state(false);
  readonly #retry = new PartialRetry(() => (this.#isSearching ? this.#findWords() : this.#fillIn()));
  /** The search for which the user has asked for more results, and their number. */
  #expanded = $state.raw<{ readonly search: string; readonly limit: number }>();
  /** The search had more results than are listed. */
  isMoreFound = $state(false);
  /** A full-text search is running, so an empty list is not final. */
  finding = $state(false);
  /** The last known index of the selection, which avoids scanning a long list. */
  #selectedAt = 0;
  readonly #texts = new Map<string, string>();
  #load = 0;
  #more: Promise<void> | undefined;
  #changesTimer: ReturnType<typeof setTimeout> | undefined;
  #cancelSearchRetry: (() => void) | undefined;
  #isClosed = false;
  readonly #changed = new Set<string>();

  constructor(app: BrowserPorts, bucket: string, order: ListOrder = 'title') {
    this.#app = app;
    this.#order = order;
    this.bucket = bucket;
    this.subfolderCounts = new SubfolderCounts(app.client, bucket);
    this.#pictures = this.#picturesOfNotes();
    this.#unsubscribes = [app.onEvent((event) => this.#onEvent(event)), app.onReconnect(() => void this.#readAgain())];
    void this.reload();
  }

  close(): void {
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    clearTimeout(this.#changesTimer);
    this.#cancelSearchRetry?.();
    this.#retry.cancel();
    this.#isClosed = true;
    this.#pictures.close();
    this.#load++;
  }

  setSearch(text: string): void {
    this.search = text;
    if (text === '') this.#found = [];
    this.#show();
    void this.#find();
    void this.#findWords();
  }

  enter(folder: string): void {
    this.folder = folder;
    this.search = '';
    this.#found = [];
    this.#recent = NO_RECENT_ROWS;
    this.#pictures.close();
    this.#pictures = this.#picturesOfNotes();
    this.selectedId = null;
    this.#show();
    void this.reload();
  }

  /** Call it when the empty subfolders have changed, which causes no event. */
  showEmptySubfolders(): void {
    this.#show();
  }

  leave(): void {
    const left = this.folder;
    this.enter(parentOf(left));
    this.selectedId = `folder:${left}`;
  }

  get order(): ListOrder {
    return this.#order;
  }

  set order(order: ListOrder) {
    this.#order = order;
    void this.#readAgain();
  }

  /** Whether pictures that are embedded in notes are listed too. */
  get withPictures(): boolean {
    return this.#withPictures;
  }

  set withPictures(isWanted: boolean) {
    this.#withPictures = isWanted;
    this.#filterPictures();
  }

  select(index: number): void {
    const bounded = Math.max(0, Math.min(index, this.entries.length - 1));
    const entry = this.entries[bounded];
    this.#selectedAt = bounded;
    this.selectedId = entry === undefined ? null : listEntryId(entry);
  }

  /** Loads all rows and selects the last. Gives up if the list reloads or the selection changes meanwhile. */
  async selectLast(): Promise<void> {
    if (await this.#readWhileUnchanged()) this.select(this.entries.length - 1);
  }

  /** Loads all rows. Returns false if a page fails, or if the list reloads or the selection changes meanwhile. */
  async readAll(): Promise<boolean> {
    return (await this.#readWhileUnchanged()) && this.next === undefined;
  }

  async #readWhileUnchanged(): Promise<boolean> {
    const before = this.selectedId;
    const load = this.#load;
    while (this.next !== undefined && this.error === null) {
      await this.loadMore();
      if (load !== this.#load || before !== this.selectedId || this.#isReloading) return false;
    }
    return true;
  }

  /** Reloads after a membership change, because missing rows may have become reachable. */
  readonly #fillIn = oneAtATime(() => this.#readAgain());

  /** Reloads on the first keystroke, and once more if others arrive while the request is running. */
  readonly #find = oneAtATime(() => this.reload());

  readonly #findWords = oneAtATime(async () => {
    const { bucket, folder, search } = this;
    if (search === '') return;
    this.finding = true;
    const query = { bucket, folder, query: search, limit: this.hitsLimit };
    const { rows, hasMore, isCut, complete, partial = false, unindexed } = await searchRows(this.#app.client, query);
    this.finding = false;
    if (folder !== this.folder || search !== this.search) return;
    this.#found = rows;
    this.isSearched = complete;
    this.isMoreFound = hasMore;
    this.isSearchCut = isCut;
    this.#isSearchPartial = partial;
    this.#isSearchOff = unindexed !== undefined;
    this.#retry.onAnswer(partial && !this.#isClosed);
    this.#show();
    this.#cancelSearchRetry?.();
    if (!complete && !this.#isClosed)
      this.#cancelSearchRetry = pausableTimeout(() => void this.#findWords(), SEARCH_RETRY_MS);
  });

  /** `undefined` until the user asks for more results of the current search. */
  get hitsLimit(): number | undefined {
    return this.#expanded?.search === this.search ? this.#expanded.limit : undefined;
  }

  findMore(): Promise<void> {
    this.#expanded = { search: this.search, limit: nextLimit(this.hitsLimit) };
    return this.#findWords();
  }

  /** The loaded rows, also those in subfolders. */
  get rows(): readonly KeyRow[] {
    return this.#read.rows;
  }

  get next(): string | undefined {
    return this.#read.next;
  }

  get partial(): readonly number[] {
    return this.#read.partial;
  }

  /** Some devices did not answer the search, or the query for the latest changes. */
  get isIndexPartial(): boolean {
    return this.#isSearching ? this.#isSearchPartial : this.#recent.isPartial;
  }

  /** The search, or the order by last change, lacks the bucket's index. */
  get isUnindexed(): boolean {
    return this.#isSearching ? this.#isSearchOff : this.#recent.unindexed !== undefined;
  }

  /** Reloads from the start, fetching only the first page. */
  reload(): Promise<void> {
    return this.#readTo(PAGE_ROWS);
  }

  #readAgain(): Promise<void> {
    return this.#readTo(Math.min(Math.max(this.#read.rows.length, PAGE_ROWS), RELOAD_ROWS_MAX));
  }

  async #readTo(count: number): Promise<void> {
    const load = ++this.#load;
    this.#more = undefined;
    const first = this.#prefix === '' ? this.#app.firstPage.take(this.bucket) : undefined;
    await this.#fetch(
      load,
      async () => {
        let read = withPage(NOTHING_LISTED, await (first ?? this.#page(Math.min(count, LATER_PAGE_ROWS))), this.#shown);
        while (load === this.#load && read.next !== undefined && read.rows.length < count) {
          read = withPage(read, await this.#page(LATER_PAGE_ROWS, read.next), this.#shown);
        }
        return { read, recent: await this.#moreRecent(NO_RECENT_ROWS, read.next, Math.min(count, LATER_PAGE_ROWS)) };
      },
      ({ read, recent }) => {
        [this.#read, this.#recent] = [read, recent];
        this.#show();
      },
    );
  }

  /** Loads the next page, or joins the request that is already running. */
  loadMore(): Promise<void> {
    if (this.next === undefined || this.#isReloading) return Promise.resolve();
    return (this.#more ??= this.#readNextPage(this.next));
  }

  /** Loads the remaining pages, up to `ORDERED_ROWS_MAX` rows. */
  async readWhole(): Promise<void> {
    const load = this.#load;
    while (this.next !== undefined && this.error === null && this.#read.rows.length < ORDERED_ROWS_MAX) {
      await this.loadMore();
      if (load !== this.#load || this.#isReloading) return;
    }
  }

  async #readNextPage(after: string): Promise<void> {
    const limit = this.#read.rows.length <= PAGE_ROWS ? PAGE_ROWS : LATER_PAGE_ROWS;
    await this.#fetch(
      this.#load,
      async () => {
        const page = await this.#page(limit, after);
        return { page, recent: await this.#moreRecent(this.#recent, page.next, limit) };
      },
      ({ page, recent }) => {
        [this.#read, this.#recent] = [withPage(this.#read, page, this.#shown), recent];
        if (this.#order === 'changed') this.#show();
        else
          this.#list(
            appendEntries(this.#all, toFolderEntries(page.keys, this.folder, this.#isSearching, this.#read.passed)),
          );
      },
    );
  }

  /** @param next The cursor of the listing in key order. A complete listing is sorted without the index. */
  async #moreRecent(recent: RecentRows, next: string | undefined, limit: number): Promise<RecentRows> {
    if (this.#order === 'title' || this.#isSearching || next === undefined) return NO_RECENT_ROWS;
    if (recent !== NO_RECENT_ROWS && recent.next === undefined) return recent;
    const range = {
      ...(this.folder !== '' && { prefix: this.folder }),
      ...(recent.next !== undefined && { after: recent.next }),
    };
    return withRecentPage(
      recent,
      await this.#app.client.titles({ bucket: this.bucket, order: 'changed', limit, ...range }),
    );
  }

  async #fetch<T>(load: number, ask: () => Promise<T>, take: (answer: T) => void): Promise<void> {
    this.loading = true;
    try {
      const answer = await ask();
      if (load !== this.#load) return;
      take(answer);
      this.#retry.onAnswer(this.isIndexPartial && !this.#isClosed);
      this.error = null;
    } catch (error) {
      if (load === this.#load) this.error = displayMessageOf(error);
    } finally {
      if (load === this.#load) [this.loading, this.#more] = [false, undefined];
    }
  }

  /** The display name of a key: relative to the open folder, or in full while searching. */
  nameOf(key: string): string {
    return shownTitle(this.#isSearching || key === this.folder ? key : key.slice(this.folder.length));
  }

  get #isReloading(): boolean {
    return this.loading && this.#more === undefined;
  }

  get #isSearching(): boolean {
    return this.search !== '';
  }

  /** The folder whose subfolders are collapsed into rows; `undefined` while searching. */
  get #shown(): string | undefined {
    return this.#isSearching ? undefined : this.folder;
  }

  #show(): void {
    const { bucket, folder } = this;
    const entries = toFolderEntries(this.#read.rows, folder, this.#isSearching, this.#read.passed);
    const empty = this.#isSearching ? undefined : this.#app.emptySubfolders?.pathsIn({ bucket, key: folder });
    this.#list(withEmptyFolders(entries, folder, empty ?? []));
  }

  #list(entries: readonly ListEntry[]): void {
    this.#all = this.#ordered(entries);
    if (!this.#isSearching) this.#pictures.update(this.#all.flatMap((entry) => (isFolder(entry) ? [] : [entry])));
    this.#filterPictures();
  }

  /** Hides pictures that are embedded in notes. Search results include them. */
  #filterPictures(): void {
    const isWhole = this.#isSearching || this.#withPictures;
    this.embeddedPictureCount = this.#isSearching ? 0 : this.#pictures.count;
    this.entries =
      isWhole || !this.#pictures.isAny
        ? this.#all
        : this.#all.filter((entry) => isFolder(entry) || !this.#pictures.has(entry.key));
  }

  #picturesOfNotes(): NotePictures {
    return new NotePictures({ api: this.#app.client, bucket: this.bucket, onChange: () => this.#filterPictures() });
  }

  /** Incomplete and very long lists keep the key order, because sorting in new rows would shift the visible ones. */
  #ordered(entries: readonly ListEntry[]): readonly ListEntry[] {
    if (this.#order === 'changed' && !this.#isSearching) return sortByChange(entries, this.#recent, this.folder);
    if (this.next !== undefined) return entries;
    const ordered = this.#read.rows.length <= ORDERED_ROWS_MAX ? sortEntries(entries) : entries;
    const there = new Set(this.#found.length === 0 ? [] : this.#read.rows.map(({ key }) => key));
    return ordered.concat(this.#found.filter(({ key }) => !there.has(key)));
  }

  #indexOf(id: string | null): number {
    const hasId = (entry: ListEntry | undefined): boolean => entry !== undefined && listEntryId(entry) === id;
    if (id === null || hasId(this.entries[this.#selectedAt])) return id === null ? -1 : this.#selectedAt;
    return this.entries.findIndex(hasId);
  }

  async #page(limit: number, after?: string, prefix = this.#prefix): Promise<KeyPage> {
    const optional = { ...(prefix === '' ? {} : { prefix }), ...(after === undefined ? {} : { after }) };
    const page = await this.#app.client.keys({ bucket: this.bucket, limit, here: true, ...optional });
    return {
      ...page,
      keys: page.keys.map((row) => ({
        ...row,
        contentType: this.#intern(row.contentType),
        writtenBy: this.#intern(row.writtenBy),
      })),
    };
  }

  /** Interns a string. Authors and content types repeat across rows, and make up half of a row's size. */
  #intern(text: string): string {
    const known = this.#texts.get(text);
    if (known === undefined) this.#texts.set(text, text);
    return known ?? text;
  }

  #onEvent(event: ApiEvent): void {
    this.#retry.onEvent(event);
    if (event.type === 'members' && (this.partial.length > 0 || this.#read.isMaybeOld)) void this.#fillIn();
    if (!isChange(event)) return;
    if (event.bucket !== this.bucket) return;
    this.#pictures.invalidate(event.key);
    if (this.#found.some(({ key }) => key === event.key)) void this.#findWords();
    if (!event.key.startsWith(this.#prefix)) return;
    this.#changed.add(event.key);
    clearTimeout(this.#changesTimer);
    this.#changesTimer = setTimeout(() => void this.#takeChanges(), CHANGES_PAUSE_MS);
  }

  async #takeChanges(): Promise<void> {
    const keys = [...this.#changed];
    this.#changed.clear();
    if (keys.length > SINGLE_ROWS_MAX) return this.#readAgain();
    await Promise.all(keys.map((key) => this.#refreshRow(key))).catch(() => undefined);
  }

  /** Fetches one row by listing with the key as the prefix: if the key exists, it is the first result. */
  async #refreshRow(key: string): Promise<void> {
    const load = this.#load;
    const row = (await this.#page(1, undefined, key)).keys[0];
    if (load !== this.#load || !key.startsWith(this.#prefix)) return;
    const { rows, next } = this.#read;
    const last = rows.at(-1);
    const beyond = next !== undefined && last !== undefined && key > last.key;
    if (this.#recent !== NO_RECENT_ROWS)
      this.#recent = {
        ...this.#recent,
        rows: withoutKey(this.#recent.rows, key).concat(row?.key === key ? [row] : []),
      };
    if (row?.key !== key) this.#read = { ...this.#read, rows: withoutKey(rows, key) };
    else if (!beyond) {
      this.#pictures.onRowWritten(row);
      this.#read = { ...this.#read, rows: withRow(rows, row) };
    }
    this.#show();
  }
}
