/**
 * Stores that were set aside with records that may be nowhere else: this device was removed while it was away, was the last one to
 * leave its team or left by force, or its key is gone. Of a store that was older than what the team has deleted and forgotten, only what was
 * written on this device alone: the note names these writes.
 * They are offered to people until they were brought back, or have nothing that the team lacks. A note in each says whose it is.
 *
 *     store.removed-1/ringleaf.json    {"team": "Orchard", "isDone": false}
 *     store.behind-1/ringleaf.json     {"team": "Orchard", "isDone": false, "writes": [{"actor": "k3J…", "after": 0}]}
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../contract/api-error.ts';
import type { SetAsideStore } from '../contract/index.ts';
import type { WritesOfActor } from '../../p2p/index.ts';
import { writeDurably } from '../../p2p/libp2p/durable-file.ts';
import { NOTE_FILE } from '../../storage/index.ts';
import { readIfThere } from '../device/data-dir.ts';
import { openStoredRecords, type StoredRecords } from './stored-records.ts';
import { t } from '../shared/messages/errors.ts';

const FOLDER = /^store\.(?:removed|foreign|left|behind)-\d+$/;
/** Whoever leaves hands over first: without a note, the team has it all. */
const HANDED_OVER = /^store\.left-/;
const TOO_OLD = /^store\.behind-/;
const NOTE = v.object({
  team: v.nullable(v.string()),
  isDone: v.boolean(),
  writes: v.exactOptional(v.array(v.object({ actor: v.string(), after: v.number() }))),
});

interface Note {
  readonly team: string | null;
  /** Nobody need be asked about it. */
  readonly isDone: boolean;
  /** Only these are offered. */
  readonly writes?: readonly WritesOfActor[];
}

/** Of a store that an earlier release has set aside. */
const NO_NOTE: Note = { team: null, isDone: false };
const NO_WRITES: Note = { team: null, isDone: true, writes: [] };

export class SetAsideStores {
  readonly #dataDir: string;
  #all: readonly SetAsideStore[] = [];

  constructor(dataDir: string) {
    this.#dataDir = dataDir;
  }

  /** Those that are offered. */
  get all(): readonly SetAsideStore[] {
    return this.#all;
  }

  /** Call after each change of the data folder. */
  async look(): Promise<void> {
    const found = (await readdir(this.#dataDir)).filter((name) => FOLDER.test(name)).toSorted();
    const noted = await Promise.all(found.map(async (folder) => ({ folder, ...(await this.#noteIn(folder)) })));
    this.#all = noted.filter(({ isDone }) => !isDone).map(({ folder, team }) => ({ folder, team }));
  }

  /** Call before the folder gets its name: a crash in between would leave it without. */
  async note(folder: string, note: Note): Promise<void> {
    await writeDurably(join(this.#dataDir, folder, NOTE_FILE), Buffer.from(JSON.stringify(note)));
  }

  /**
   * Also one that is no longer offered: whoever has seen that the team has changed all of it may still want it as it was.
   * @throws ApiError `NOT_FOUND`, `OVERLOADED`.
   */
  async open(folder: string): Promise<StoredRecords> {
    if (!FOLDER.test(folder)) throw new ApiError('NOT_FOUND', t.phrase('notAnArchive', { folder }));
    const { writes } = await this.#noteIn(folder);
    const records = await openStoredRecords(join(this.#dataDir, folder), writes).catch((error: unknown) => {
      const isInUse = error instanceof Error && 'code' in error && error.code === 'STORE_LOCKED';
      throw isInUse ? new ApiError('OVERLOADED', t.phrase('archiveInUse')) : error;
    });
    if (records === undefined) throw new ApiError('NOT_FOUND', t.phrase('archiveEmpty', { folder }));
    return records;
  }

  /** The team has all that is in it. */
  async settle(folder: string): Promise<void> {
    await this.note(folder, { ...(await this.#noteIn(folder)), isDone: true });
    await this.look();
  }

  async #noteIn(folder: string): Promise<Note> {
    // One that cannot be read is no note that was never written.
    const bytes = await readIfThere(join(this.#dataDir, folder, NOTE_FILE)).catch(() => new Uint8Array());
    const none = TOO_OLD.test(folder) ? NO_WRITES : NO_NOTE;
    try {
      return bytes === undefined
        ? { ...none, isDone: none.isDone || HANDED_OVER.test(folder) }
        : v.parse(NOTE, JSON.parse(Buffer.from(bytes).toString()));
    } catch {
      return none;
    }
  }
}
