/** The records that link columns point to, by permanent id. It follows their changes and moves, and their folders' columns. */
import type { Api, ApiEvent, ColumnSpec, KeyName } from '../../../main/contract/index.ts';
import { isRecordId } from '../../../main/shared/record-id.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import type { Unsubscribe } from '../../client/client.ts';
import type { App } from '../../context/app.svelte.ts';
import { t } from './messages.ts';

export type LinkPorts = Pick<App, 'onEvent' | 'onReconnect'> & {
  readonly client: Pick<Api, 'recordIds' | 'resolveIds' | 'rows' | 'schema'>;
};

export interface LinkedRecord extends KeyName {
  /** The record's fields. A note or a file has none. */
  readonly values: Readonly<Record<string, unknown>>;
}

const IDS_PER_CALL = 1_000;
const ROWS_PER_CALL = 64;
/** The registry sends no events, so an id without a record is resolved again after these delays. */
const RETRY_MS: readonly number[] = [2_000, 8_000, 30_000];

export class LinkedRecords {
  /** Rises whenever a record or a folder's columns change. */
  version = $state(0);

  readonly #client: LinkPorts['client'];
  readonly #unsubscribes: readonly Unsubscribe[];
  /** `undefined` while loading. The maps are not reactive, because `get` changes them inside `$derived`. */
  readonly #records = new Map<string, LinkedRecord | null | undefined>();
  readonly #columns = new Map<string, readonly ColumnSpec[] | undefined>();
  readonly #idsByKey = new Map<string, Set<string>>();
  readonly #missing = new Set<string>();
  readonly #staleIds = new Set<string>();
  readonly #staleBuckets = new Set<string>();
  /** The keys that changed during the running request, whose answer may be older. */
  #changedKeys: Set<string> | undefined;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  #retries = 0;
  #isLoading = false;
  #isClosed = false;

  constructor(ports: LinkPorts) {
    this.#client = ports.client;
    this.#unsubscribes = [ports.onEvent((event) => this.#receive(event)), ports.onReconnect(() => this.#reloadAll())];
  }

  /** Returns `null` if the record is deleted or the id is unknown, and `undefined` while loading. */
  get(id: string): LinkedRecord | null | undefined {
    void this.version;
    if (this.#records.has(id)) return this.#records.get(id);
    if (!isRecordId(id)) return null;
    this.#records.set(id, undefined);
    this.#staleIds.add(id);
    this.#load();
    return undefined;
  }

  /** Returns `undefined` while loading. */
  columnsOf(bucket: string): readonly ColumnSpec[] | undefined {
    void this.version;
    if (!this.#columns.has(bucket)) {
      this.#columns.set(bucket, undefined);
      this.#staleBuckets.add(bucket);
      this.#load();
    }
    return this.#columns.get(bucket);
  }

  /** Issues the id if necessary. @throws If the key has no value. */
  async idOf(bucket: string, key: string): Promise<string> {
    const [id] = (await this.#client.recordIds({ bucket, keys: [key] })).ids;
    if (id === null || id === undefined) throw new Error(t('recordGone', { key }));
    return id;
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#retryTimer);
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
  }

  #receive(event: ApiEvent): void {
    if (event.type === 'missed') return this.#reloadAll();
    if (event.type === 'schema' && this.#columns.has(event.bucket)) this.#staleBuckets.add(event.bucket);
    else if (['put', 'delete', 'conflict', 'resolved'].includes(event.type) && 'key' in event) {
      this.#changedKeys?.add(keyId(event));
      for (const id of this.#idsByKey.get(keyId(event)) ?? []) this.#staleIds.add(id);
      // Any write may be the undeletion or the arrival of a missing record.
      if (this.#retries > 0) this.#retryFromStart();
    }
    this.#load();
  }

  #reloadAll(): void {
    for (const id of this.#records.keys()) this.#staleIds.add(id);
    for (const bucket of this.#columns.keys()) this.#staleBuckets.add(bucket);
    this.#retryFromStart();
    this.#load();
  }

  #retryFromStart(): void {
    clearTimeout(this.#retryTimer);
    this.#retryTimer = undefined;
    this.#retries = 0;
    this.#retryLater();
  }

  #retryLater(): void {
    const delayMs = RETRY_MS[this.#retries];
    if (this.#retryTimer !== undefined || delayMs === undefined || this.#isClosed) return;
    const unread = (): readonly string[] => [...this.#columns].flatMap(([bucket, specs]) => (specs ? [] : bucket));
    if (this.#missing.size + unread().length === 0) return;
    this.#retryTimer = setTimeout(() => {
      this.#retryTimer = undefined;
      this.#retries += 1;
      for (const id of this.#missing) this.#staleIds.add(id);
      for (const bucket of unread()) this.#staleBuckets.add(bucket);
      this.#load();
    }, delayMs);
  }

  /** Starts after the present task, so that the ids of all rows share requests. */
  #load(): void {
    if (this.#isLoading || !this.#hasWork()) return;
    this.#isLoading = true;
    queueMicrotask(() => void this.#loadAll());
  }

  #hasWork(): boolean {
    return !this.#isClosed && this.#staleIds.size + this.#staleBuckets.size > 0;
  }

  async #loadAll(): Promise<void> {
    while (this.#hasWork()) {
      const [buckets, ids] = [[...this.#staleBuckets], [...this.#staleIds]];
      this.#staleBuckets.clear();
      this.#staleIds.clear();
      const changes = await Promise.all(buckets.map((bucket) => this.#loadColumns(bucket)));
      for (const batch of chunks(ids, IDS_PER_CALL)) if (!this.#isClosed) changes.push(await this.#loadRecords(batch));
      if (changes.includes(true)) this.version += 1;
    }
    this.#isLoading = false;
    this.#retryLater();
  }

  /** Returns whether the columns changed. */
  async #loadColumns(bucket: string): Promise<boolean> {
    const schema = await this.#client.schema({ bucket }).catch(() => undefined);
    if (schema === undefined || isEqual(schema.columns, this.#columns.get(bucket))) return false;
    this.#columns.set(bucket, schema.columns);
    return true;
  }

  /** Returns whether a record changed. After a failed request, the records stay as they were until the retry. */
  async #loadRecords(ids: readonly string[]): Promise<boolean> {
    const changedKeys = (this.#changedKeys = new Set<string>());
    const records = await this.#fetch(ids).catch(() => undefined);
    this.#changedKeys = undefined;
    let hasChanged = false;
    for (const [index, id] of ids.entries()) {
      const record = records?.[index];
      if (record) this.#missing.delete(id);
      else this.#missing.add(id);
      if (record && changedKeys.has(keyId(record))) this.#staleIds.add(id);
      if (record === undefined || isEqual(record, this.#records.get(id))) continue;
      hasChanged = true;
      this.#records.set(id, record);
      // Earlier keys stay in the map, so that an undeletion is shown at once.
      if (record) this.#idsByKey.set(keyId(record), (this.#idsByKey.get(keyId(record)) ?? new Set<string>()).add(id));
    }
    return hasChanged;
  }

  async #fetch(ids: readonly string[]): Promise<readonly (LinkedRecord | null)[]> {
    const { records } = await this.#client.resolveIds({ ids });
    const names = records.filter((name) => name !== null);
    const texts = new Map<string, string | undefined>();
    const keysByBucket = new Map<string, Set<string>>();
    for (const { bucket, key } of names)
      keysByBucket.set(bucket, (keysByBucket.get(bucket) ?? new Set<string>()).add(key));
    for (const [bucket, keys] of keysByBucket)
      for (const only of chunks([...keys], ROWS_PER_CALL))
        for (const { key, text } of (await this.#client.rows({ bucket, only })).rows)
          texts.set(keyId({ bucket, key }), text);
    return records.map((name) => name && { ...name, values: valuesIn(texts.get(keyId(name))) });
  }
}

function valuesIn(text = '{}'): LinkedRecord['values'] {
  try {
    const parsed: unknown = JSON.parse(text.trimStart());
    return typeof parsed === 'object' && !Array.isArray(parsed) ? { ...parsed } : {};
  } catch {
    return {};
  }
}

function chunks<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));
}

function isEqual(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
