/**
 * Keeps the activity log in the data folder, so that it survives a restart. The whole log is rewritten in the
 * background, without a sync: a crash loses its last seconds, and a file that cannot be read is ignored.
 */
import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import type { ActivityEntry, ActivityFact } from '../../contract/index.ts';
import type { Log } from '../../base/runtime/scope.ts';
import type { ActivityLog } from './activity.ts';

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
  readonly #path: string;
  readonly #activity: ActivityLog;
  readonly #log: Log;
  /** The team whose entries the log holds, or `undefined` while the file is closed. */
  #team: string | undefined;
  #savedRevision = 0;
  #timer: NodeJS.Timeout | undefined;
  #saving: Promise<void> = Promise.resolve();

  constructor(dataDir: string, activity: ActivityLog, log: Log, saveEveryMs = SAVE_EVERY_MS) {
    this.#path = join(dataDir, ACTIVITY_FILE);
    this.#activity = activity;
    this.#log = log;
    activity.onChange(() => {
      this.#timer ??= setTimeout(() => void this.#save(), saveEveryMs).unref();
    });
  }

  /** Replaces the log's entries with those saved for this team. */
  async open(team: string): Promise<void> {
    await this.close();
    this.#activity.reset(await readEntries(this.#path, team));
    this.#savedRevision = this.#activity.revision;
    this.#team = team;
  }

  /** Saves any new entries, and stops saving. */
  async close(): Promise<void> {
    const saved = this.#save();
    this.#team = undefined;
    await saved;
  }

  #save(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const team = this.#team;
    if (team !== undefined) this.#saving = this.#saving.then(() => this.#write(team));
    return this.#saving;
  }

  async #write(team: string): Promise<void> {
    if (this.#activity.revision === this.#savedRevision) return;
    const { latest, entries } = this.#activity.page({ after: 0, limit: Infinity });
    try {
      await writeFile(`${this.#path}.new`, JSON.stringify({ team, entries }), { mode: 0o600 });
      await rename(`${this.#path}.new`, this.#path);
      this.#savedRevision = latest;
    } catch (error) {
      this.#log('debug', 'The list of changes could not be saved.', { err: error });
    }
  }
}

/** Skips entries that are damaged or whose kind comes from a later release. */
async function readEntries(path: string, team: string): Promise<readonly ActivityEntry[]> {
  try {
    const saved = v.parse(fileSchema, JSON.parse(await readFile(path, 'utf8')));
    return saved.team === team ? saved.entries.filter(isEntry) : [];
  } catch {
    return [];
  }
}

function isEntry(entry: unknown): entry is ActivityEntry {
  return v.is(entrySchema, entry);
}
