/**
 * Archived stores that may hold the only copy of some records. This happens if the device was removed while offline,
 * left its team last or by force, or lost its key. If the store predates tombstones that the team has collected, only
 * the writes listed in its note are offered, which exist on this device alone.
 *
 * A store is offered for import until the team has all of its records. Each store has a note:
 *
 *     store.removed-1/ringleaf.json    {"team": "Orchard", "isDone": false}
 *     store.behind-1/ringleaf.json     {"team": "Orchard", "isDone": false, "writes": [{"actor": "k3J…", "after": 0}]}
 */
import { readdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { SetAsideStore } from '../../contract/index.ts';
import type { WritesOfActor } from '../../../p2p/index.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import { NOTE_FILE } from '../../../storage/index.ts';
import { savedFile, type SavedFile } from '../../base/runtime/saved.ts';
import { openStoredRecords, type DividedRecords } from './stored-records.ts';
import type { DeviceKey } from '../../base/engine/engine.ts';
import { PLAIN_FILES } from '../../base/runtime/data-files.ts';
import { t as keyMessages } from '../../shared/messages/membership.ts';
import { t } from '../../shared/messages/errors.ts';

const FOLDER = /^store\.(?:removed|foreign|left|behind)-\d+$/;
/**
 * Matches stores archived by leaving a team. Leaving normally hands off all data, so these are offered for import only
 * if they have a note file.
 */
const HANDED_OVER = /^store\.left-/;
const TOO_OLD = /^store\.behind-/;
const NOTE = v.object({
  team: v.nullable(v.string()),
  isDone: v.boolean(),
  writes: v.exactOptional(v.array(v.object({ actor: v.string(), after: v.number() }))),
});

interface Note {
  readonly team: string | null;
  /** True if the store is no longer offered. */
  readonly isDone: boolean;
  /** Limits the offer to these writes. */
  readonly writes?: readonly WritesOfActor[];
}

/** Earlier releases archived stores without a note. */
const NO_NOTE: Note = { team: null, isDone: false };
const NO_WRITES: Note = { team: null, isDone: true, writes: [] };

export class ArchivedStores {
  readonly #dataDir: string;
  readonly #keys: Pick<DeviceKey, 'dataKeys'>;
  #all: readonly SetAsideStore[] = [];

  constructor(dataDir: string, keys: Pick<DeviceKey, 'dataKeys'>) {
    this.#keys = keys;
    this.#dataDir = dataDir;
  }

  /** The stores that are offered for import. */
  get all(): readonly SetAsideStore[] {
    return this.#all;
  }

  /** Rescans the data folder. Call this after archiving a store. */
  async refresh(): Promise<void> {
    const found = (await readdir(this.#dataDir)).filter((name) => FOLDER.test(name)).toSorted();
    const noted = await Promise.all(
      found.map(async (folder) => ({ folder, ...(await readArchiveNote(join(this.#dataDir, folder))) })),
    );
    this.#all = noted.filter(({ isDone }) => !isDone).map(({ folder, team }) => ({ folder, team }));
  }

  /**
   * Writes the archive's note file. Call before renaming the folder, so that a crash cannot leave an archive without
   * the file.
   */
  async note(folder: string, note: Note): Promise<void> {
    await noteFile(join(this.#dataDir, folder)).write(note);
  }

  /**
   * Also opens a store that is no longer offered, since the user may want values that the team has replaced.
   * @throws ApiError `BAD_REQUEST`, `NOT_FOUND`, `OVERLOADED`.
   */
  async open(folder: string): Promise<DividedRecords> {
    if (!FOLDER.test(folder)) throw new ApiError('NOT_FOUND', t.phrase('notAnArchive', { folder }));
    const { writes } = await readArchiveNote(join(this.#dataDir, folder));
    const keyOf = (check: string) => this.#keys.dataKeys.find((key) => key.check === check);
    const records = await openStoredRecords(join(this.#dataDir, folder), writes, { keyOf }).catch((error: unknown) => {
      if (codeOf(error) === 'STORE_KEY')
        throw new ApiError('BAD_REQUEST', keyMessages.phrase('archiveLocked', { folder }));
      throw codeOf(error) === 'STORE_LOCKED' ? new ApiError('OVERLOADED', t.phrase('archiveInUse')) : error;
    });
    if (records === undefined) throw new ApiError('NOT_FOUND', t.phrase('archiveEmpty', { folder }));
    return records;
  }

  /** Stops offering a store, because the team has all of its records, or offers it again. */
  async settle(folder: string, isDone = true): Promise<void> {
    await this.note(folder, { ...(await readArchiveNote(join(this.#dataDir, folder))), isDone });
    await this.refresh();
  }
}

export function isArchive(path: string): boolean {
  return FOLDER.test(basename(path));
}

export async function readArchiveNote(path: string): Promise<Note> {
  const read = await noteFile(path).read();
  if ('value' in read) return read.value;
  const none = TOO_OLD.test(basename(path)) ? NO_WRITES : NO_NOTE;
  return read.problem === 'missing' && HANDED_OVER.test(basename(path)) ? { ...none, isDone: true } : none;
}

function noteFile(path: string): SavedFile<Note> {
  return savedFile<Note>(PLAIN_FILES, join(path, NOTE_FILE), { schema: NOTE }, { mode: 0o600 });
}
