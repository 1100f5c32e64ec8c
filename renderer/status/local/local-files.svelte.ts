/** Which files are on this device, and which ones it keeps. Only the files that are shown are queried. */
import { SvelteMap, SvelteSet } from 'svelte/reactivity';
import type { ApiEvent, KeptPlace, KeyName, LocalCopies, LocalFile } from '../../../main/contract/index.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import { isChange, displayMessageOf } from '../../client/client.ts';
import { LiveQuery } from '../../client/live-query.svelte.ts';
import type { App } from '../../context/app.svelte.ts';
import { movableContains, type Movable } from '../../context/movable.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { t } from './messages.ts';

type LocalPorts = Pick<App, 'onEvent' | 'onReconnect' | 'status'> & {
  readonly client: Pick<
    App['client'],
    'localFiles' | 'localCopies' | 'keepLocal' | 'limitLocalCopies' | 'keepEverything' | 'getBucket'
  >;
};

export interface KeepAction {
  readonly id: 'keep-local';
  readonly label: string;
  readonly run: () => void;
}

/** Collects rows and events into one request, and lets scrolling pass without any. */
const GATHER_MS = 200;
/** Parts that the device stores for the team arrive without an event. */
const POLL_MS = 3_000;
const AT_ONCE_MAX = 64;

const instances = new WeakMap<LocalPorts, LocalFilesModel>();

/** Returns the window's one instance. */
export function localFilesOf(app: LocalPorts): LocalFilesModel {
  const local = instances.get(app) ?? new LocalFilesModel(app);
  instances.set(app, local);
  return local;
}

export function movableOfPlace(place: KeptPlace): Movable {
  return 'key' in place ? { ...place, isFolder: false } : { bucket: place.bucket, key: place.prefix, isFolder: true };
}

export class LocalFilesModel {
  readonly #app: LocalPorts;
  readonly #files = new SvelteMap<string, LocalFile>();
  readonly #shown = new Map<string, { readonly name: KeyName; readonly views: number }>();
  /** Buckets with fewer copies than the team has devices. */
  readonly #spread = new SvelteSet<string>();
  readonly #checking = new Set<string>();
  readonly #query: LiveQuery<void>;
  #polling: ReturnType<typeof setTimeout> | undefined;
  /** `null` until the first answer. */
  report = $state.raw<LocalCopies | null>(null);

  constructor(app: LocalPorts) {
    this.#app = app;
    this.#query = new LiveQuery(app, () => this.#read(), {
      when: (event) => this.#concerns(event),
      throttleMs: GATHER_MS,
    });
  }

  /** Returns `undefined` until the member has answered. */
  of(name: KeyName): LocalFile | undefined {
    return this.#files.get(keyId(name));
  }

  /** Keeps a file's state current until the returned function is called. */
  watch(name: KeyName): () => void {
    const id = keyId(name);
    this.#shown.set(id, { name, views: (this.#shown.get(id)?.views ?? 0) + 1 });
    this.#query.outdate();
    return () => {
      const views = (this.#shown.get(id)?.views ?? 1) - 1;
      if (views > 0) this.#shown.set(id, { name, views });
      else this.#shown.delete(id);
    };
  }

  isKept(item: Movable): boolean {
    if (this.report?.keepsEverything === true) return true;
    return this.#isChosen(item) || this.#kept.some((kept) => kept.isFolder && movableContains(kept, item));
  }

  /** The menu item that keeps the items, or stops keeping them. `undefined` if this device has them in any case. */
  actionFor(items: readonly Movable[]): KeepAction | undefined {
    const id = 'keep-local';
    if (this.report === null || this.report.keepsEverything) return undefined;
    if (items.every((item) => !this.#isChosen(item) && this.#storesAllOf(item.bucket))) return undefined;
    const [loose, chosen] = [items.filter((item) => !this.isKept(item)), items.filter((item) => this.#isChosen(item))];
    if (loose.length > 0) return { id, label: t('keep'), run: () => void this.keep(loose, true) };
    if (chosen.length > 0) return { id, label: t('stopKeeping'), run: () => void this.keep(chosen, false) };
    return { id, label: t('keptWithFolder'), run: () => notify('info', t('keptByFolder')) };
  }

  async keep(items: readonly Movable[], isKept: boolean): Promise<void> {
    try {
      for (const { bucket, key, isFolder } of items)
        this.report = await this.#app.client.keepLocal({ bucket, ...(isFolder ? { prefix: key } : { key }), isKept });
      notify('success', t(isKept ? 'nowKept' : 'noLongerKept'));
    } catch (error) {
      notify('error', displayMessageOf(error));
    }
  }

  async keepEverything(enabled: boolean): Promise<void> {
    try {
      this.report = await this.#app.client.keepEverything({ enabled });
    } catch (error) {
      notify('error', displayMessageOf(error));
    }
  }

  async limit(bytesMax: number): Promise<void> {
    try {
      this.report = await this.#app.client.limitLocalCopies({ bytesMax });
    } catch (error) {
      notify('error', displayMessageOf(error));
    }
  }

  get #kept(): readonly Movable[] {
    return this.report?.kept.map(movableOfPlace) ?? [];
  }

  /** No event reports a change of a bucket's settings, so each call checks them in the background. */
  #storesAllOf(bucket: string): boolean {
    if (this.report?.storesAllParts !== true) return false;
    void this.#checkCopies(bucket);
    return !this.#spread.has(bucket);
  }

  async #checkCopies(bucket: string): Promise<void> {
    if (this.#checking.has(bucket)) return;
    this.#checking.add(bucket);
    const n = (await this.#app.client.getBucket({ bucket }).catch(() => null))?.n ?? 0;
    this.#checking.delete(bucket);
    if (n === 'all' || n >= (this.#app.status?.counts.members ?? 1)) this.#spread.delete(bucket);
    else this.#spread.add(bucket);
  }

  #isChosen({ bucket, key, isFolder }: Movable): boolean {
    return this.#kept.some((kept) => kept.bucket === bucket && kept.key === key && kept.isFolder === isFolder);
  }

  #concerns(event: ApiEvent): boolean {
    return isChange(event) ? this.#shown.has(keyId(event)) : ['local', 'members', 'team'].includes(event.type);
  }

  async #read(): Promise<void> {
    clearTimeout(this.#polling);
    try {
      const report = await this.#app.client.localCopies({});
      const isDiskFull = report.blockedBy === 'disk-full';
      if (isDiskFull && this.report?.blockedBy !== 'disk-full') notify('error', t('diskFull'));
      this.report = report;
      await this.#readShown();
    } catch {
      // An old answer may no longer be true.
      this.#files.clear();
    }
    const isArriving = ({ state }: LocalFile): boolean =>
      state === 'fetching' || (state !== 'here' && this.report?.storesAllParts === true);
    if ([...this.#files.values()].some(isArriving)) this.#polling = setTimeout(() => this.#query.outdate(), POLL_MS);
  }

  async #readShown(): Promise<void> {
    for (const id of [...this.#files.keys()]) if (!this.#shown.has(id)) this.#files.delete(id);
    const names = [...this.#shown.values()].map(({ name }) => name);
    for (const bucket of new Set(names.map((name) => name.bucket))) {
      const keys = names.filter((name) => name.bucket === bucket).map(({ key }) => key);
      for (let from = 0; from < keys.length; from += AT_ONCE_MAX) {
        const { files } = await this.#app.client.localFiles({ bucket, only: keys.slice(from, from + AT_ONCE_MAX) });
        for (const file of files) this.#files.set(keyId({ bucket, key: file.key }), file);
      }
    }
  }
}
