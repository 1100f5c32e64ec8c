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
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName } from '../../contract/index.ts';
import { removalVersionOf } from '../folders/made-folders.ts';
import type { EntriesInit } from './entries.ts';
import type { Marks } from './marks.ts';

const FORMAT = 1;
const RECORD = v.object({
  version: v.literal(FORMAT),
  /** The key has only a hash of the name. Absent in the earliest records. */
  bucket: v.optional(v.string()),
  at: v.optional(v.number()),
  /** The bucket was moved by this job, and then deleted at its new place. */
  moved: v.optional(v.object({ job: v.string(), at: v.number() })),
});

type DeletionRecord = v.InferOutput<typeof RECORD>;

/** A bucket's latest deletion. Both fields are absent if none is known. */
export interface FolderDeletion {
  /** A wall time in ms after that of every deleted version. Each deletion raises it. */
  readonly at?: number | undefined;
  /** The version of the marker with which a window has removed the folder. An empty folder's deletion has only this. */
  readonly removal?: number | undefined;
}

export class FolderDeletions {
  readonly #init: EntriesInit;
  readonly #prefix: string;

  constructor(init: EntriesInit) {
    this.#init = init;
    this.#prefix = `deleted/${init.team.id}/`;
  }

  /**
   * Call this after the bucket's keys were deleted.
   * @param newestMs The time of the newest deleted version, whose writer's clock may be ahead.
   */
  record(bucket: string, newestMs: number): Promise<void> {
    return this.#update(bucket, (at) => ({ at: Math.max(at, newestMs + 1) }));
  }

  /** Call this after the folder that `job` has moved the bucket to was deleted. */
  recordAfterMove(bucket: string, job: string): Promise<void> {
    return this.#update(bucket, (at) => ({ moved: { job, at } }));
  }

  async #update(bucket: string, change: (at: number) => Omit<DeletionRecord, 'version'>): Promise<void> {
    const { engine } = this.#init;
    const name = this.#nameOf(bucket);
    const keys = openKeys(engine);
    await setUp(engine, FOLDER_MOVES_BUCKET);
    await keys.inTurn(name, async () => {
      const { siblings, context } = await keys.read(name);
      const earlier = parseRecord(siblings[0]?.value);
      const at = Math.max(Math.floor(engine.clock.wallMs()), (timeOf(earlier, {}) ?? 0) + 1);
      const value = Buffer.from(JSON.stringify({ ...earlier, version: FORMAT, bucket, ...change(at) }));
      await keys.write({ ...name, context, value, contentType: 'application/json' });
    });
  }

  /**
   * Reads only this device's store.
   * @param marks The moves that had left the bucket before the caller began to use it. Their deletions do not count.
   */
  async latest(bucket: string, marks: Marks = {}): Promise<FolderDeletion> {
    const record = await this.#read(this.#nameOf(bucket).key);
    return { at: timeOf(record, marks), removal: removalVersionOf(this.#init.engine, bucket) };
  }

  /** Emits `folderDeleted` when a record arrives. A member that stores no key of the bucket has no other event. */
  announce(scope: Scope): void {
    const arrived = new WorkQueue<string>(scope, {
      idOf: (key) => key,
      failure: 'The deletion of a folder could not be read.',
      run: async (key) => {
        const { bucket } = (await this.#read(key)) ?? {};
        if (bucket !== undefined) scope.emit({ type: 'folderDeleted', bucket });
        return 'done';
      },
    });
    scope.onStop(
      this.#init.engine.onKeyChange(FOLDER_MOVES_BUCKET, (key) => {
        if (key.startsWith(this.#prefix)) arrived.add(key);
      }),
    );
  }

  async #read(key: string): Promise<DeletionRecord | undefined> {
    const { store, engine, team } = this.#init;
    const own = new OwnStore({ store, engine, partitions: team.partitions });
    const [stored] = (await own.readCurrentValues({ bucket: FOLDER_MOVES_BUCKET, key })) ?? [];
    return parseRecord(stored?.value);
  }

  /** Calls the handler when a record of the bucket arrives. */
  onRecord(bucket: string, handler: () => void): () => void {
    const { key } = this.#nameOf(bucket);
    return this.#init.engine.onKeyChange(FOLDER_MOVES_BUCKET, (changed) => {
      if (changed === key) handler();
    });
  }

  #nameOf(bucket: string): KeyName {
    return { bucket: FOLDER_MOVES_BUCKET, key: this.#prefix + hashOfKey({ bucket, key: '' }) };
  }
}

function parseRecord(value: Uint8Array | undefined): DeletionRecord | undefined {
  return (value && parseJsonOrNull(RECORD, Buffer.from(value).toString())) ?? undefined;
}

function timeOf(record: DeletionRecord | undefined, marks: Marks): number | undefined {
  const { at, moved } = record ?? {};
  return moved === undefined || Object.hasOwn(marks, moved.job) ? at : Math.max(at ?? 0, moved.at);
}
