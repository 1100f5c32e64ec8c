/**
 * The moves in the bucket `.ringleaf-folder-moves`, which is on every device. None is ever changed or deleted, because
 * an absent device may return at any time.
 *
 *     TEAM/JOB/N         the job moves a prefix
 *     TEAM/JOB/N/done    the job has moved the keys that it had listed, and forwarding begins
 *     TEAM/JOB/N/ended   the move was stopped or undone, or its destination was deleted
 *
 * An import into another team renames the marks that keep keys in place, so that team ignores the records.
 */
import * as v from 'valibot';
import type { Store } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { storedRows } from '../../base/engine/every-key.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { FOLDER_MOVES_BUCKET, IMPORTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { OwnStore } from '../../base/engine/own-store.ts';
import { isSetUp, setUp } from '../../base/engine/internal-buckets.ts';
import { openKeys } from '../../base/engine/keys.ts';

const FORMAT = 1;

const place = v.object({ bucket: v.string(), key: v.string() });
export const FOLDER_MOVE_SCHEMA = v.object({
  from: place,
  to: place,
  /** The latest jobs that the mover knew. Each stands for those that it had seen. */
  seen: v.array(v.string()),
  /** The destination had no keys. */
  isRename: v.boolean(),
  /** The source merged automatically. Otherwise only mirrors and kept places follow. */
  forwards: v.boolean(),
  /** A hash of the source's settings. */
  settings: v.string(),
  /** The job that this one undoes. Only the keys that it carried move back. */
  undoes: v.exactOptional(v.string()),
  /** From level 3 on, a move is void if its folder would end inside itself, and an undo loses to a concurrent move. */
  yields: v.exactOptional(v.literal(true)),
});
const DONE = v.object({
  /** The keys that the job reported as failed. */
  stayed: v.array(v.string()),
  /** The mover's wall time in ms. */
  at: v.number(),
});
const RECORD = v.object({
  version: v.literal(FORMAT),
  move: v.exactOptional(FOLDER_MOVE_SCHEMA),
  done: v.exactOptional(DONE),
});

export type FolderMove = v.InferOutput<typeof FOLDER_MOVE_SCHEMA>;
export type Done = v.InferOutput<typeof DONE>;
type Stored = Omit<v.InferOutput<typeof RECORD>, 'version'>;

export interface Entry extends FolderMove {
  /** `JOB/N` */
  readonly id: string;
  readonly job: string;
  readonly done: Done | undefined;
  readonly isEnded: boolean;
}

export interface EntriesInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'read' | 'list'>;
  readonly team: { readonly id: string; readonly partitions: number };
}

/** This device's copy of the bucket, in memory. */
export class Entries {
  readonly #init: EntriesInit;
  readonly #prefix: string;
  readonly #onChange: () => void;
  readonly #records = new Map<string, Stored>();

  constructor(init: EntriesInit, onChange: () => void) {
    this.#init = init;
    this.#prefix = `${init.team.id}/`;
    this.#onChange = onChange;
  }

  get all(): readonly Entry[] {
    return [...this.#records].flatMap(([id, { move }]) => {
      const state = { done: this.#records.get(`${id}/done`)?.done, isEnded: this.#records.has(`${id}/ended`) };
      return move === undefined ? [] : { ...move, ...state, id, job: id.slice(0, id.indexOf('/')) };
    });
  }

  /** Reads the records that have arrived since the last call. */
  async load(): Promise<void> {
    const { store, engine, team } = this.#init;
    const own = new OwnStore({ store, engine, partitions: team.partitions });
    const arrived = new Map<string, Stored>();
    for (const { key } of await storedRows(store, FOLDER_MOVES_BUCKET, this.#prefix)) {
      const id = key.slice(this.#prefix.length);
      if (this.#records.has(id)) continue;
      const [stored] = (await own.readCurrentValues({ bucket: FOLDER_MOVES_BUCKET, key })) ?? [];
      const record = stored && parseJsonOrNull(RECORD, Buffer.from(stored.value).toString());
      if (record) arrived.set(id, record);
    }
    for (const [id, record] of arrived) this.#records.set(id, record);
    if (arrived.size > 0) this.#onChange();
  }

  async begin(id: string, move: FolderMove): Promise<void> {
    await setUp(this.#init.engine, FOLDER_MOVES_BUCKET);
    // Imports need a folder's former names in a restored team too, and backups omit this bucket.
    if (isSetUp(this.#init.engine, IMPORTS_BUCKET)) await this.#write(IMPORTS_BUCKET, `moves/${id}`, { move });
    await this.#add(id, { move });
  }

  finish(id: string, done: Done): Promise<void> {
    return this.#add(`${id}/done`, { done });
  }

  end(id: string): Promise<void> {
    return this.#add(`${id}/ended`, {});
  }

  async #write(bucket: string, key: string, record: Stored): Promise<void> {
    const value = Buffer.from(JSON.stringify({ version: FORMAT, ...record }));
    await openKeys(this.#init.engine).write({ bucket, key, value, contentType: 'application/json' });
  }

  async #add(id: string, record: Stored): Promise<void> {
    if (this.#records.has(id)) return;
    await this.#write(FOLDER_MOVES_BUCKET, this.#prefix + id, record);
    this.#records.set(id, record);
    this.#onChange();
  }
}
