/** Turns the row of an object or a hint into its object, which is in the row, in chunks or in a part file. */
import type { KeyRef } from '../../p2p/types.ts';
import { isHintKey, type KeyRange, objectKey, parseObjectKey } from '../base/keyspace.ts';
import type { Database } from '../level/database.ts';
import { type FoundRow, findAssembled } from '../rows/chunked-objects.ts';
import { objectIn } from '../rows/object-rows.ts';
import {
  payloadHash,
  hintManifestOf,
  hintObject,
  payloadManifest,
  payloadObjectBytes,
  pointerIn,
} from '../rows/records.ts';
import type { PartFiles } from './part-files.ts';
import type { Pointer } from '../rows/pointer.ts';

export interface AssembledRow {
  readonly row: Buffer;
  readonly object: Uint8Array;
}

export interface ClockHash {
  readonly ref: KeyRef;
  readonly hash: Uint8Array;
  /** The object's part file, if it has one. */
  readonly pointer: Pointer | undefined;
}

export class RowAssembler {
  readonly database: Database;
  readonly files: PartFiles;

  constructor(database: Database, files: PartFiles) {
    this.database = database;
    this.files = files;
  }

  /**
   * Reads the current row under `key`, which is the object or a hint of `ref`. A missing or damaged file makes the row
   * damaged. The database must be ready.
   */
  async find(key: Buffer, ref: KeyRef): Promise<AssembledRow | 'damaged' | undefined> {
    let found = this.#row(key);
    for (;;) {
      if (found === undefined || found === 'damaged') return found;
      const { row, joined } = found;
      const pointer = pointerIn(key, row);
      if (pointer === undefined)
        return { row, object: joined ?? (isHintKey(key) ? hintObject(row) : payloadObjectBytes(row)) };
      const object = await this.files.read(objectKey(ref), pointer);
      if (object !== undefined) return { row, object };
      // A file is removed after the commit that replaces its row, so an unchanged row means damage.
      await this.database.ready();
      found = this.#row(key);
      if (typeof found === 'object' && found.row.equals(row)) return this.noteDamaged(key, pointer);
    }
  }

  /** Like `find`, for a row that an earlier walk has found. */
  async findAgain(key: Buffer, ref: KeyRef): Promise<AssembledRow | 'damaged' | undefined> {
    await this.database.ready();
    return this.find(key, ref);
  }

  noteDamaged(key: Buffer, { name }: Pointer): 'damaged' {
    return this.files.markDamaged(name) ? this.database.noteDamaged(key) : 'damaged';
  }

  /** Returns the clock hashes of the intact rows in a range of objects, without reading part files. */
  hashes(range: KeyRange): Promise<readonly ClockHash[]> {
    return this.database.collect(range, Infinity, (key, payload) => {
      const [ref, pointer] = [parseObjectKey(key), pointerIn(key, payload)];
      const hash = pointer === undefined ? objectIn(this.database, key, payload)?.hash : payloadHash(payload);
      // The hash is copied, because a view would keep the whole row in memory.
      return ref && hash && { ref, hash: new Uint8Array(hash), pointer };
    });
  }

  /** Leaves out the entries with a damaged part file, reading the files that `isSuspect` selects. */
  async withIntactFiles(
    entries: readonly ClockHash[],
    isSuspect: (ref: KeyRef, pointer: Pointer) => boolean,
  ): Promise<readonly ClockHash[]> {
    const intact: ClockHash[] = [];
    for (const entry of entries) {
      const { ref, pointer } = entry;
      const isRead = pointer !== undefined && isSuspect(ref, pointer);
      if (!isRead || typeof (await this.findAgain(objectKey(ref), ref)) === 'object') intact.push(entry);
    }
    return intact;
  }

  #row(key: Buffer): FoundRow | 'damaged' | undefined {
    return findAssembled(this.database, key, isHintKey(key) ? hintManifestOf : payloadManifest);
  }
}
