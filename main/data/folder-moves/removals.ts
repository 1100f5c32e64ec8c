/**
 * Records that a folder itself was deleted or moved, which the tombstones of its keys do not say. A record names the
 * tombstones that the folder had then. It may therefore arrive before or after them, and never applies to later ones.
 *
 * The records are the keys `removed/TEAM/FOLDER/HASH` of `.ringleaf-folder-moves`.
 */
import * as v from 'valibot';
import { asLastChanged, type ReadSibling } from '../../../p2p/index.ts';
import { listPages, readKeysInGroups, storedRows } from '../../base/engine/every-key.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { OwnStore } from '../../base/engine/own-store.ts';
import { FOLDER_MOVES_BUCKET } from '../../base/formats/internal-buckets.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { hashOfKey, hashOfParts, isLive } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import type { EntriesInit } from './entries.ts';

const FORMAT = 1;
const RECORD = v.object({ version: v.literal(FORMAT), tombstones: v.array(v.string()) });
/** 48 bits. An id is compared only with those of the folders above its key. */
const ID_CHARS = 8;

/** The ids of a key's tombstones. Empty if the key has a value. */
export function tombstoneIdsOf(key: string, siblings: readonly ReadSibling[]): string[] {
  return siblings.some(isLive) ? [] : siblings.map((one) => tombstoneId(key, asLastChanged(one).writtenAt));
}

/** A listing has no dots, so the time of the write identifies it. */
function tombstoneId(key: string, writtenAt: number): string {
  return hashOfParts(key, String(writtenAt)).slice(0, ID_CHARS);
}

export class FolderRemovals {
  readonly #init: EntriesInit;

  constructor(init: EntriesInit) {
    this.#init = init;
  }

  /**
   * Call this after the folder's keys have left. A repeated call writes only what is new.
   * @returns false if some keys have no reachable owner.
   */
  async record(folder: KeyName): Promise<boolean> {
    const { engine } = this.#init;
    const { bucket, key: prefix } = folder;
    if (folderOf(prefix) !== prefix) return true;
    const known = await this.#read(folder);
    const access = openKeys(engine, { batched: true });
    let isWhole = true;
    for await (const { entries, partial } of listPages(engine, { bucket, prefix, withDeleted: true })) {
      isWhole &&= partial.length === 0;
      const rows = entries.filter(({ key }) => folderOf(key) !== '');
      const ids = rows.flatMap(({ key, live, writtenAt }) => (live === 0 ? tombstoneId(key, writtenAt) : []));
      // The owner that has listed a key may not have its tombstone yet.
      const listedLive = rows.flatMap(({ key, live }) => (live > 0 ? key : []));
      for await (const { key, found } of readKeysInGroups(listedLive, (one) => access.read({ bucket, key: one })))
        ids.push(...tombstoneIdsOf(key, found.siblings));
      const added = ids.filter((id) => !known.has(id));
      if (added.length > 0) await this.#write(folder, added);
    }
    return isWhole;
  }

  /** Whether one of the tombstones went with this folder or with a folder above it. Reads only this device's store. */
  async includes({ bucket, key }: KeyName, tombstones: readonly string[]): Promise<boolean> {
    const known = await this.#read({ bucket, key });
    if (tombstones.some((id) => known.has(id))) return true;
    return key !== '' && this.includes({ bucket, key: folderOf(key.slice(0, -1)) }, tombstones);
  }

  async #read(folder: KeyName): Promise<ReadonlySet<string>> {
    const { store, engine, team } = this.#init;
    const own = new OwnStore({ store, engine, partitions: team.partitions });
    const ids = new Set<string>();
    for (const { key } of await storedRows(store, FOLDER_MOVES_BUCKET, this.#prefixOf(folder))) {
      const [stored] = (await own.readCurrentValues({ bucket: FOLDER_MOVES_BUCKET, key })) ?? [];
      const record = stored && parseJsonOrNull(RECORD, Buffer.from(stored.value).toString());
      for (const id of record?.tombstones ?? []) ids.add(id);
    }
    return ids;
  }

  async #write(folder: KeyName, tombstones: readonly string[]): Promise<void> {
    const { engine } = this.#init;
    const value = Buffer.from(JSON.stringify({ version: FORMAT, tombstones }));
    const key = this.#prefixOf(folder) + hashOfParts(value);
    await setUp(engine, FOLDER_MOVES_BUCKET);
    await openKeys(engine).write({ bucket: FOLDER_MOVES_BUCKET, key, value, contentType: 'application/json' });
  }

  #prefixOf(folder: KeyName): string {
    return `removed/${this.#init.team.id}/${hashOfKey(folder)}/`;
  }
}
