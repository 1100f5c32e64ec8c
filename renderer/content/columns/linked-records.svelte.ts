/** The records that link columns point to, by permanent id. It follows their changes and moves, and their folders' columns. */
import type { Api, ApiEvent, ColumnSpec, KeyName, RecordRow } from '../../../main/contract/index.ts';
import type { FormulaSources } from '../../../main/shared/formula/formulas.ts';
import type { TableRows } from '../../../main/shared/formula/rollups.ts';
import { hasCode } from '../../../main/shared/reads.ts';
import { isRecordId } from '../../../main/shared/record-id.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import { titleOfRow, visibleTitle } from '../../../main/shared/meaning/rows.ts';
import type { Unsubscribe } from '../../client/client.ts';
import type { App } from '../../context/app.svelte.ts';
import { LinkingTable } from './linking-table.ts';
import { t } from './messages.ts';
import { chunks, fetchRecordRows, type RowValues, rowValues } from './row-values.ts';
import { personResolver } from '../../client/people.ts';
import { pausableTimeout } from '../../ui/pause.ts';

export type LinkPorts = Pick<App, 'onEvent' | 'onReconnect'> & {
  readonly client: Pick<Api, 'recordIds' | 'resolveIds' | 'rows' | 'schema'>;
};

/** A note or a file has no fields. */
export type LinkedRecord = KeyName & RowValues;

interface Fetched {
  readonly records: readonly (LinkedRecord | null)[];
  readonly pending: ReadonlySet<string>;
}

const IDS_PER_CALL = 1_000;
/** Each round of `settled` loads the records that are one link further away. */
const ROUNDS_MAX = 64;
/** The registry sends no events, so an id without a record is resolved again after these delays. The last repeats for pending ids. */
const RETRY_MS: readonly number[] = [2_000, 8_000, 30_000];

export class LinkedRecords {
  /** Rises whenever a record, a linking table or a folder's columns change. */
  version = $state(0);

  readonly #ports: LinkPorts;
  readonly #client: LinkPorts['client'];
  readonly #unsubscribes: readonly Unsubscribe[];
  /** `undefined` while loading. The maps are not reactive, because `get` changes them inside `$derived`. */
  readonly #records = new Map<string, LinkedRecord | null | undefined>();
  readonly #columns = new Map<string, readonly ColumnSpec[] | undefined>();
  /** Has all ids of `#records`, and those of linking rows, whose records are not fetched. */
  readonly #names = new Map<string, KeyName | null | undefined>();
  readonly #tables = new Map<string, LinkingTable | undefined>();
  readonly #idsByKey = new Map<string, Set<string>>();
  readonly #missing = new Set<string>();
  /** The missing ids whose records may exist. */
  readonly #pending = new Set<string>();
  readonly #staleIds = new Set<string>();
  readonly #staleBuckets = new Set<string>();
  /** The keys that changed during the running request, whose answer may be older. */
  #changedKeys: Set<string> | undefined;
  #cancelRetry: (() => void) | undefined;
  #retries = 0;
  #loading: Promise<void> | undefined;
  #isClosed = false;

  constructor(ports: LinkPorts) {
    this.#ports = ports;
    this.#client = ports.client;
    this.#unsubscribes = [ports.onEvent((event) => this.#receive(event)), ports.onReconnect(() => this.#reloadAll())];
  }

  /** Returns `null` if the record is deleted or the id is unknown, and `undefined` while loading. */
  get(id: string): LinkedRecord | null | undefined {
    void this.version;
    if (this.#records.has(id)) return this.#records.get(id);
    if (!isRecordId(id)) return null;
    this.#records.set(id, undefined);
    this.#names.set(id, this.#names.get(id));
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

  /** The loaded records and linking rows that are in conflict. */
  get conflicts(): readonly LinkedRecord[] {
    void this.version;
    const linking = [...this.#tables.values()].flatMap((table) => table?.conflicts ?? []);
    const linked = [...this.#records.values()].flatMap((record) => (record?.versions ? record : []));
    return [...new Map([...linked, ...linking].map((record) => [keyId(record), record])).values()];
  }

  /** The record's value in its table's title column, or else its name. */
  titleOf(record: LinkedRecord): string {
    return titleOfRow(record.key, this.columnsOf(record.bucket) ?? [], record.values);
  }

  /** The data for the formulas of a folder. Compile them inside `$derived`, which then follows every change. */
  sources(bucket: string, today: string): FormulaSources {
    void this.version;
    return {
      columnsOf: (other) => this.columnsOf(other),
      linked: (id) => this.get(id),
      today: () => today,
      person: personResolver(),
      linking: { bucket, rowsOf: (table) => this.#rowsOf(table), nameOf: (id) => this.#nameOf(id) },
    };
  }

  /** Calls `read` until all that it asks for has loaded, or has failed to. */
  async settled(read: () => unknown): Promise<void> {
    for (let round = 0; round < ROUNDS_MAX && !this.#isClosed; round += 1) {
      read();
      const reads = [this.#loading, ...Array.from(this.#tables.values(), (table) => table?.reading)];
      const running = reads.filter((one) => one !== undefined);
      if (running.length === 0) return;
      await Promise.all(running);
    }
  }

  /** Issues the id if necessary. @throws If the key has no value. */
  async ensureRecordId(bucket: string, key: string): Promise<string> {
    const [id] = (await this.#client.recordIds({ bucket, keys: [key] })).ids;
    if (id === null || id === undefined) throw new Error(t('recordGone', { key: visibleTitle(key) }));
    return id;
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelRetry?.();
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    for (const table of this.#tables.values()) table?.close();
  }

  #rowsOf(bucket: string): TableRows {
    if (!this.#tables.has(bucket)) {
      this.#tables.set(bucket, undefined);
      this.#load();
    }
    return this.#tables.get(bucket)?.rows ?? 'loading';
  }

  #nameOf(id: string): KeyName | null | 'pending' | undefined {
    if (this.#pending.has(id)) return 'pending';
    if (this.#names.has(id)) return this.#names.get(id);
    if (!isRecordId(id)) return null;
    this.#names.set(id, undefined);
    this.#staleIds.add(id);
    this.#load();
    return undefined;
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
    for (const id of this.#names.keys()) this.#staleIds.add(id);
    for (const bucket of this.#columns.keys()) this.#staleBuckets.add(bucket);
    this.#retryFromStart();
    this.#load();
  }

  #retryFromStart(): void {
    this.#cancelRetry?.();
    this.#cancelRetry = undefined;
    this.#retries = 0;
    this.#retryLater();
  }

  #retryLater(): void {
    const delayMs = RETRY_MS[this.#retries] ?? (this.#pending.size > 0 ? RETRY_MS.at(-1) : undefined);
    if (this.#cancelRetry !== undefined || delayMs === undefined || this.#isClosed) return;
    const unread = (): readonly string[] => [...this.#columns].flatMap(([bucket, specs]) => (specs ? [] : bucket));
    if (this.#missing.size + unread().length === 0) return;
    this.#cancelRetry = pausableTimeout(() => {
      this.#cancelRetry = undefined;
      this.#retries += 1;
      for (const id of this.#missing) this.#staleIds.add(id);
      for (const bucket of unread()) this.#staleBuckets.add(bucket);
      this.#load();
    }, delayMs);
  }

  /** Starts after the present task, so that the ids of all rows share requests. */
  #load(): void {
    if (this.#loading === undefined && this.#hasWork()) this.#loading = Promise.resolve().then(() => this.#loadAll());
  }

  #hasWork(): boolean {
    if (this.#isClosed) return false;
    return this.#staleIds.size + this.#staleBuckets.size > 0 || [...this.#tables.values()].includes(undefined);
  }

  async #loadAll(): Promise<void> {
    while (this.#hasWork()) {
      for (const [bucket, table] of this.#tables)
        this.#tables.set(bucket, table ?? new LinkingTable(this.#ports, bucket, () => (this.version += 1)));
      const [buckets, ids] = [[...this.#staleBuckets], [...this.#staleIds]];
      this.#staleBuckets.clear();
      this.#staleIds.clear();
      const changes = await Promise.all(buckets.map((bucket) => this.#loadColumns(bucket)));
      for (const batch of chunks(ids, IDS_PER_CALL)) if (!this.#isClosed) changes.push(await this.#loadRecords(batch));
      if (changes.includes(true)) this.version += 1;
    }
    this.#loading = undefined;
    this.#retryLater();
  }

  /** Returns whether the columns changed. */
  async #loadColumns(bucket: string): Promise<boolean> {
    const schema = await this.#client
      .schema({ bucket })
      // A formula may name a table with any text.
      .catch((error: unknown) => (hasCode(error, 'BAD_REQUEST') ? { columns: [] } : undefined));
    if (schema === undefined || isEqual(schema.columns, this.#columns.get(bucket))) return false;
    this.#columns.set(bucket, schema.columns);
    return true;
  }

  /** Returns whether a record changed. After a failed request, the records stay as they were until the retry. */
  async #loadRecords(ids: readonly string[]): Promise<boolean> {
    const changedKeys = (this.#changedKeys = new Set<string>());
    const withValues = new Set(ids.filter((id) => this.#records.has(id)));
    const fetched = await this.#fetch(ids, withValues).catch(() => undefined);
    this.#changedKeys = undefined;
    let hasChanged = fetched !== undefined && this.#setPending(ids, fetched.pending);
    const records = fetched?.records;
    for (const [index, id] of ids.entries()) {
      const record = records?.[index];
      if (record) this.#missing.delete(id);
      else this.#missing.add(id);
      if (record && changedKeys.has(keyId(record))) this.#staleIds.add(id);
      if (record === undefined) continue;
      const name = record && { bucket: record.bucket, key: record.key };
      if (withValues.has(id) ? isEqual(record, this.#records.get(id)) : isEqual(name, this.#names.get(id))) continue;
      hasChanged = true;
      this.#names.set(id, name);
      if (withValues.has(id)) this.#records.set(id, record);
      // Earlier keys stay in the map, so that an undeletion is shown at once.
      if (record) this.#idsByKey.set(keyId(record), (this.#idsByKey.get(keyId(record)) ?? new Set<string>()).add(id));
    }
    return hasChanged;
  }

  /** Returns whether one of `ids` began or ceased to be pending. */
  #setPending(ids: readonly string[], pending: ReadonlySet<string>): boolean {
    const changed = ids.filter((id) => this.#pending.has(id) !== pending.has(id));
    for (const id of changed) if (!this.#pending.delete(id)) this.#pending.add(id);
    return changed.length > 0;
  }

  async #fetch(ids: readonly string[], withValues: ReadonlySet<string>): Promise<Fetched> {
    const { records, pending } = await this.#client.resolveIds({ ids });
    const names = ids.flatMap((id, at) => (withValues.has(id) ? (records[at] ?? []) : []));
    const rows = new Map<string, RecordRow>();
    const keysByBucket = new Map<string, Set<string>>();
    for (const { bucket, key } of names)
      keysByBucket.set(bucket, (keysByBucket.get(bucket) ?? new Set<string>()).add(key));
    for (const [bucket, keys] of keysByBucket)
      for (const row of await fetchRecordRows(this.#client, bucket, [...keys]))
        rows.set(keyId({ bucket, key: row.key }), row);
    return {
      records: records.map((name) => name && { ...name, ...rowValues(rows.get(keyId(name))) }),
      pending: new Set(pending),
    };
  }
}

function isEqual(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
