/** Which folders are tables, and their saved views. The tree, the palette and Home read it. */
import { createContext } from 'svelte';
import type { ColumnSpec, SavedView, TableSchema } from '../../main/contract/index.ts';
import { eachLimit } from '../../main/shared/each-limit.ts';
import { viewsWithTabs } from '../../main/shared/table/colour-rules.ts';
import { liveQuery } from '../client/live-query.svelte.ts';
import type { App } from '../context/app.svelte.ts';
import { readViewSettings } from '../context/view-settings.ts';
import { windowStorage } from '../client/window-storage.ts';

export const [getFolderTables, setFolderTables] = createContext<FolderTables>();

const CONCURRENCY = 4;

export class FolderTables {
  readonly #app: App;
  #schemas = $state.raw<ReadonlyMap<string, TableSchema>>(new Map());
  readonly #team = $derived.by(() => this.#app.status?.team?.teamId ?? '');

  constructor(app: App) {
    this.#app = app;
  }

  /** This device's choice of list or table takes precedence over declared columns. */
  isTable(bucket: string): boolean {
    // The stored choice is not reactive, but each switch between list and table sets the place.
    void this.#app.router.place;
    const { view } = readViewSettings(windowStorage, this.#team, bucket);
    if (view !== undefined) return view === 'table';
    return this.columnsOf(bucket).some(({ deleted, role }) => deleted !== true && role !== 'body');
  }

  columnsOf(bucket: string): readonly ColumnSpec[] {
    return this.#schemas.get(bucket)?.columns ?? [];
  }

  viewsOf(bucket: string): readonly SavedView[] {
    return viewsWithTabs(this.#schemas.get(bucket)?.views ?? []);
  }

  /** Keeps the schemas current until the calling component is destroyed. Only new and changed ones are read. */
  watch(): void {
    const app = this.#app;
    const current = new Set<string>();
    $effect.pre(() => app.onReconnect(() => current.clear()));
    const query = liveQuery(app, () => this.#read(current), {
      when: (event) => event.type === 'schema' && current.delete(event.bucket),
      throttleMs: 100,
    });
    $effect(() => void (app.buckets && query.refresh()));
  }

  async #read(current: Set<string>): Promise<void> {
    const { client, buckets } = this.#app;
    const outdated = (buckets ?? []).filter((bucket) => !current.has(bucket));
    const schemas = new Map(this.#schemas);
    await eachLimit(outdated, CONCURRENCY, async (bucket) => {
      current.add(bucket);
      // A folder whose schema cannot be read is still listed. Its next change or a reconnect reads it again.
      const schema = await client.schema({ bucket }).catch(() => undefined);
      if (schema !== undefined) schemas.set(bucket, schema);
    });
    if (outdated.length > 0) this.#schemas = schemas;
  }
}
