/** Answers the queries of copy-queries.ts from this device's local copies and its store. */
import { compareText, type IndexEntry, keyRef, PARTS_BUCKET } from '../../../../p2p/index.ts';
import type { OwnStore } from '../../../base/engine/own-store.ts';
import { MANIFEST_HASH_BYTES, partNameOf } from '../../../base/formats/manifest.ts';
import { parseJsonOrNull } from '../../../base/formats/parse.ts';
import type { KeeperState } from '../../../contract/index.ts';
import { sizeOfPart } from './copy-folder.ts';
import { encodeInventory, QUERY, type Query, type RowsQuery } from './copy-queries.ts';
import { encodeKeyCopy } from './key-copy.ts';
import type { LocalCopies } from './local-copies.ts';

export interface ServerInit {
  readonly copies: LocalCopies;
  readonly own: OwnStore;
  readonly partitions: number;
  /** Returns `undefined` unless this device keeps everything. */
  readonly keeping: () => KeeperState | undefined;
}

export class CopyServer {
  readonly #init: ServerInit;

  constructor(init: ServerInit) {
    this.#init = init;
  }

  async receive(bytes: Uint8Array): Promise<Uint8Array | undefined> {
    const query = parseJsonOrNull(QUERY, Buffer.from(bytes).toString());
    return query === null ? undefined : this.answer(query);
  }

  async answer(query: Query): Promise<Uint8Array | undefined> {
    switch (query.kind) {
      case 'inventory':
        return this.#inventory(query.key);
      case 'part':
        return this.#part(query.key, query.size);
      case 'keeping':
        return Buffer.from(this.#init.keeping() ?? '');
      case 'key': {
        const copy = await this.#init.copies.readKey(query);
        return copy && encodeKeyCopy(copy);
      }
      case 'rows':
        return Buffer.from(JSON.stringify(await this.#rows(query)));
    }
  }

  async #inventory(key: string): Promise<Uint8Array | undefined> {
    const { copies, own } = this.#init;
    const id = partNameOf(key)?.id;
    if (id === undefined) return undefined;
    const [copied, stored] = await Promise.all([copies.listCopiedParts(id), own.partsBeside(key)]);
    const inventory = new Map(stored.map(({ hash, size }) => [hash.toString('hex'), size]));
    for (const name of copied)
      if (sizeOfPart(name) > 0) inventory.set(name.slice(0, 2 * MANIFEST_HASH_BYTES), sizeOfPart(name));
    return encodeInventory(inventory);
  }

  async #part(key: string, size: number): Promise<Uint8Array | undefined> {
    const { copies, own } = this.#init;
    const name = partNameOf(key);
    if (name === undefined) return undefined;
    const stored = async (one: string): Promise<Uint8Array | undefined> =>
      (await own.readCurrentValues({ bucket: PARTS_BUCKET, key: one }))?.[0]?.value;
    const bytes = (await copies.readPart(name.id, { key, size, hash: name.hash })) ?? (await stored(key));
    if (bytes !== undefined) return bytes;
    // A file may have the same content under several keys.
    const equal = (await own.partsBeside(key)).find(({ hash }) => hash.equals(name.hash));
    return equal && stored(equal.key);
  }

  async #rows({ bucket, prefix, after, limit, partitions: selected }: RowsQuery): Promise<readonly IndexEntry[]> {
    const { copies, partitions } = this.#init;
    await copies.loaded;
    const records = copies.ledger
      .recordsIn(bucket)
      .filter(({ key }) => key.startsWith(prefix) && (after === undefined || compareText(key, after) > 0))
      .toSorted((a, b) => compareText(a.key, b.key));
    const rows: IndexEntry[] = [];
    // Finding a key's partition takes a hash, so the loop stops at the end of the page.
    for (const { key, row } of records) {
      if (rows.length === limit) break;
      if (selected[keyRef(bucket, key, partitions).partition] === '1') rows.push(row);
    }
    return rows;
  }
}
