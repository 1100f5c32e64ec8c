/**
 * Records that a whole bucket was deleted, which an empty bucket does not show. The record is the key
 * `deleted/TEAM/BUCKET` of `.ringleaf-folder-moves`. A restore leaves it, because keys can return in many ways.
 */
import * as v from 'valibot';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { OwnStore } from '../../base/engine/own-store.ts';
import { FOLDER_MOVES_BUCKET } from '../../base/formats/internal-buckets.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { hashOfKey } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import { removalVersionOf } from '../folders/made-folders.ts';
import type { EntriesInit } from './entries.ts';

const FORMAT = 1;
const RECORD = v.object({ version: v.literal(FORMAT), at: v.number() });

/** A bucket's latest deletion. Both fields are absent if none is known. */
export interface FolderDeletion {
  /** A wall time in ms after that of every deleted version. Each deletion raises it. */
  readonly at?: number | undefined;
  /** The version of the marker with which a window has removed the folder. An empty folder's deletion has only this. */
  readonly removal?: number | undefined;
}

export class FolderDeletions {
  readonly #init: EntriesInit;

  constructor(init: EntriesInit) {
    this.#init = init;
  }

  /**
   * Call this after the bucket's keys were deleted.
   * @param newestMs The time of the newest deleted version, whose writer's clock may be ahead.
   */
  async record(bucket: string, newestMs: number): Promise<void> {
    const { engine } = this.#init;
    const name = this.#nameOf(bucket);
    const keys = openKeys(engine);
    await setUp(engine, FOLDER_MOVES_BUCKET);
    await keys.inTurn(name, async () => {
      const { siblings, context } = await keys.read(name);
      const at = Math.max(Math.floor(engine.clock.wallMs()), newestMs + 1, (timeIn(siblings[0]?.value) ?? 0) + 1);
      const value = Buffer.from(JSON.stringify({ version: FORMAT, at }));
      await keys.write({ ...name, context, value, contentType: 'application/json' });
    });
  }

  /** Reads only this device's store. */
  async latest(bucket: string): Promise<FolderDeletion> {
    const { store, engine, team } = this.#init;
    const own = new OwnStore({ store, engine, partitions: team.partitions });
    const [stored] = (await own.readCurrentValues(this.#nameOf(bucket))) ?? [];
    return { at: timeIn(stored?.value), removal: removalVersionOf(engine, bucket) };
  }

  /** Calls the handler when a record of the bucket arrives. */
  onRecord(bucket: string, handler: () => void): () => void {
    const { key } = this.#nameOf(bucket);
    return this.#init.engine.onKeyChange(FOLDER_MOVES_BUCKET, (changed) => {
      if (changed === key) handler();
    });
  }

  #nameOf(bucket: string): KeyName {
    return { bucket: FOLDER_MOVES_BUCKET, key: `deleted/${this.#init.team.id}/${hashOfKey({ bucket, key: '' })}` };
  }
}

function timeIn(value: Uint8Array | undefined): number | undefined {
  return value && parseJsonOrNull(RECORD, Buffer.from(value).toString())?.at;
}
