/** The state of the sidebar's tree: its rows, the expanded folders, the current row and the tab stop. */
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { KeyName } from '../../../main/contract/index.ts';
import { SerialQueue } from '../../../main/shared/serial-queue.ts';
import { parentOf } from '../../../main/shared/links/resolve.ts';
import { liveQuery } from '../../client/live-query.svelte.ts';
import type { App } from '../../context/app.svelte.ts';
import type { Place } from '../../context/router.svelte.ts';
import { bucketIn } from '../../context/screens.ts';
import { changesSubfolders, listSubfolders, type Subfolders } from './subfolders.ts';
import { folderId, isFolderRow, treeRows, type TreeRow, type TreeSource } from './tree-rows.ts';
import { windowStorage } from '../../client/window-storage.ts';
import { readStoredList } from '../../client/stored-list.ts';

/** The pages that an expanded folder reads at first. Each "more" multiplies them by `MORE_FACTOR`. */
const EXPANDED_PAGES = 20;
const MORE_FACTOR = 4;
const THROTTLE_MS = 500;
/** Deleted folders stay in the stored list until newer ones displace them. */
const EXPANDED_MAX = 500;

export class FolderTreeState {
  readonly #app: App;
  readonly #storageKey: string;
  readonly #subfolders = new SvelteMap<string, Subfolders>();
  readonly #pages = new SvelteMap<string, number>();
  /** Collapsed folders are read one at a time, so that they do not delay the open screen. */
  readonly #probes = new SerialQueue();
  #expanded = $state.raw<ReadonlySet<string>>(new Set());
  readonly rows: readonly TreeRow[];
  readonly favouriteTitle: (name: KeyName) => string;
  focusedId = $state<string>();

  /** The open favourite, or else the deepest visible row that contains the open place. */
  readonly current = $derived.by(() => {
    const { route, place } = this.#app.router;
    if (route.screen !== 'keys') return undefined;
    const bucket = bucketIn(this.#app);
    const rows = this.rows.filter((row) => row.bucket === bucket);
    return (
      rows.find(({ kind, key }) => kind === 'favourite' && key === route.key) ??
      rows.find(({ view }) => view !== undefined && view.id === place?.view) ??
      rows.findLast((row) => isFolderRow(row) && (place?.path ?? '').startsWith(row.key))
    );
  });
  readonly tabStop = $derived.by(
    () => this.rows.find(({ id }) => id === this.focusedId) ?? this.current ?? this.rows[0],
  );

  /** Call it while a component initializes. */
  constructor(
    app: App,
    tables: TreeSource['tables'],
    favourites: { readonly all: readonly KeyName[] },
    favouriteTitle: FolderTreeState['favouriteTitle'],
  ) {
    this.favouriteTitle = favouriteTitle;
    this.#app = app;
    this.#storageKey = `ringleaf.tree:${app.status?.team?.teamId ?? ''}`;
    this.#expanded = new Set(readStoredList(windowStorage, this.#storageKey, (id) => typeof id === 'string'));
    this.rows = $derived(
      treeRows({
        favourites: favourites.all,
        buckets: app.buckets ?? [],
        tables,
        subfolders: this.#subfolders,
        expanded: this.#expanded,
        emptySubfolders: app.emptySubfolders,
      }),
    );
    $effect(() => {
      const { place } = app.router;
      if (place !== null) untrack(() => this.#reveal(place));
    });
  }

  setExpanded(id: string, isExpanded: boolean): void {
    const others = [...this.#expanded].filter((other) => other !== id);
    const ids = isExpanded ? [...others, id].slice(-EXPANDED_MAX) : others;
    this.#expanded = new Set(ids);
    try {
      windowStorage.setItem(this.#storageKey, JSON.stringify(ids));
    } catch {
      // If the storage is full, only a preference is lost.
    }
  }

  open(row: TreeRow): void {
    const { bucket, key, kind } = row;
    if (kind === 'more') this.#pages.set(folderId(row), this.#pagesOf(folderId(row)) * MORE_FACTOR);
    else if (kind === 'favourite' && key !== '') this.#app.router.go({ screen: 'keys', bucket, key });
    else this.#app.router.enter(placeOfRow(row));
  }

  /** Keeps the folder's subfolders current until the calling effect ends. */
  watch(folder: KeyName): void {
    const id = folderId(folder);
    const pages = $derived(this.#pagesOf(id));
    $effect(() => {
      const count = pages;
      const list = (): Promise<Subfolders> => listSubfolders(this.#app.client, folder, count);
      liveQuery(this.#app, count === 1 ? () => this.#probes.run(list) : list, {
        when: (event) => changesSubfolders(event, folder, this.#subfolders.get(id)),
        throttleMs: THROTTLE_MS,
        onValue: (found) => this.#update(folder, found),
      });
    });
  }

  /** If the open subfolder was moved or deleted, the list returns to its parent. */
  #update(folder: KeyName, found: Subfolders): void {
    const { router, emptySubfolders } = this.#app;
    const path = router.place?.bucket === folder.bucket ? router.place.path : undefined;
    const open = this.#subfolders.get(folderId(folder))?.paths.find((one) => path?.startsWith(one));
    this.#subfolders.set(folderId(folder), found);
    emptySubfolders.forgetFilled(folder.bucket, found.paths);
    const paths = [...found.paths, ...emptySubfolders.pathsIn(folder)];
    if (open !== undefined && !found.hasMore && !found.isPartial && !paths.includes(open))
      router.setPlace({ bucket: folder.bucket, path: folder.key });
  }

  /** One page shows whether a collapsed folder can be expanded. */
  #pagesOf(id: string): number {
    return this.#expanded.has(id) ? (this.#pages.get(id) ?? EXPANDED_PAGES) : 1;
  }

  #reveal({ bucket, path = '', view = '' }: Place): void {
    if (view !== '') this.setExpanded(folderId({ bucket, key: '' }), true);
    for (let key = path; key !== ''; key = parentOf(key))
      this.setExpanded(folderId({ bucket, key: parentOf(key) }), true);
  }
}

export function placeOfRow({ bucket, key, view }: TreeRow): Place {
  return { bucket, path: key, view: view?.id ?? '' };
}
