/**
 * Keeps the activity log in the data folder, so that it survives a restart. The whole log is rewritten in the
 * background, without a sync: a crash loses its last seconds, and an unreadable file is archived.
 */
import { join } from 'node:path';
import * as v from 'valibot';
import { archivePath } from '../../base/device/data-dir.ts';
import { accessRoleSchema } from '../../base/formats/schemas.ts';
import type { ActivityEntry, ActivityFact } from '../../contract/index.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { ActivityLog } from './activity.ts';
import type { Cancel } from '../../base/runtime/clock.ts';
import { type SavedFile, savedFile, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';

const ACTIVITY_FILE = 'activity.json';
const SAVE_EVERY_MS = 5_000;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const time = v.pipe(
  v.string(),
  v.check((text) => !Number.isNaN(Date.parse(text))),
);
const flag = v.exactOptional(v.literal(true));
const member = { member: v.string() };
const keys = { keys: count };
const write = {
  bucket: v.string(),
  key: v.string(),
  by: v.string(),
  writtenAt: time,
  byItself: flag,
  deleted: flag,
  expired: flag,
  moved: flag,
  move: v.exactOptional(
    v.object({
      to: v.object({ bucket: v.string(), key: v.string() }),
      at: time,
      by: v.exactOptional(v.string()),
      joins: flag,
    }),
  ),
};

/** The fields of each kind of entry. */
const FIELDS: Readonly<Record<ActivityFact['kind'], v.ObjectEntries>> = {
  put: write,
  delete: write,
  conflict: write,
  resolved: write,
  away: member,
  back: member,
  status: { ...member, status: v.picklist(['joining', 'up', 'leaving', 'left', 'removed']) },
  columns: { ...member, folder: v.string(), writtenAt: time },
  access: { ...member, access: accessRoleSchema },
  hints: { ...member, ...keys },
  repair: { ...member, ...keys },
  transfer: { ...member, ...keys },
  dropped: keys,
  damaged: keys,
  mended: keys,
  reaped: keys,
  trouble: { message: v.string() },
};

const entrySchema = v.variant(
  'kind',
  Object.entries(FIELDS).map(([kind, fields]) =>
    v.object({ ...fields, kind: v.literal(kind), id: count, revision: count, since: time, at: time, count }),
  ),
);
const fileSchema = v.object({ team: v.string(), entries: v.array(v.unknown()) });

export class ActivityFile {
  readonly #scope: Scope;
  readonly #path: string;
  readonly #file: SavedFile<v.InferOutput<typeof fileSchema>>;
  readonly #activity: ActivityLog;
  readonly #writes = new SerialQueue();
  /** The team whose entries the log holds, or `undefined` while the file is closed. */
  #team: string | undefined;
  #savedRevision = 0;
  #cancelSave: Cancel | undefined;

  constructor(scope: Scope, dataDir: string, activity: ActivityLog) {
    this.#scope = scope;
    this.#path = join(dataDir, ACTIVITY_FILE);
    this.#file = savedFile(scope.files, this.#path, { schema: fileSchema }, { mode: 0o600, sync: false });
    this.#activity = activity;
    scope.onStop(() => this.#close());
  }

  /** Replaces the log's entries with those saved for this team. Skips damaged entries and kinds of a later release. */
  async open(team: string): Promise<void> {
    await this.#close();
    const read = await this.#file.read();
    if ('problem' in read && read.problem !== 'missing') {
      const archived = await archivePath(this.#path, 'unreadable').catch(() => undefined);
      this.#scope.log('warn', 'The list of changes cannot be read.', { archived, err: read.cause });
    }
    const saved = savedValueOrUndefined(read);
    this.#activity.reset(saved?.team === team ? saved.entries.filter(isEntry) : []);
    this.#savedRevision = this.#activity.revision;
    this.#team = team;
  }

  saveSoon(): void {
    this.#cancelSave ??= this.#scope.after(SAVE_EVERY_MS, () => void this.#save());
  }

  /** Saves any new entries, and stops saving. */
  #close(): Promise<void> {
    const saved = this.#save();
    this.#team = undefined;
    return saved;
  }

  #save(): Promise<void> {
    this.#cancelSave?.();
    this.#cancelSave = undefined;
    const team = this.#team;
    return this.#writes.run(async () => {
      if (team === undefined || this.#activity.revision === this.#savedRevision) return;
      const { latest, entries } = this.#activity.page({ after: 0, limit: Infinity, all: true });
      try {
        await this.#file.write({ team, entries: [...entries] });
        this.#savedRevision = latest;
      } catch (error) {
        this.#scope.log('debug', 'The list of changes could not be saved.', { err: error });
      }
    });
  }
}

function isEntry(entry: unknown): entry is ActivityEntry {
  return v.is(entrySchema, entry);
}
