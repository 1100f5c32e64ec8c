/**
 * Tells the team of folders that have gone from this disk, and removes those that have gone from the team. Each folder
 * remembers the last file that left it, and is removed only if that file went with the folder itself.
 */
import * as v from 'valibot';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { hashOfParts } from '../../base/formats/versions.ts';
import { type Backoff, backoff } from '../../base/runtime/clock.ts';
import { savedRows, type SavedRows } from '../../base/runtime/saved.ts';
import { tombstoneIdsOf } from '../../data/folder-moves/removals.ts';
import { decodeFolderMoveMarks, storedMarks } from '../../data/folder-moves/routes.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import { isFolderMetadata } from '../../shared/litter.ts';
import type { Entry, MirrorLedger } from './ledger.ts';
import { foldersAbove, parentPathOf } from './names.ts';
import type { Departure, SyncPorts } from './ports.ts';
import type { MirrorTree } from './tree.ts';
import { contextReplacedBySave } from './versions.ts';

const FOLDER = v.object({
  /** A row is void once the mirror has another bucket or marker. */
  bucket: v.string(),
  marker: v.string(),
  path: v.string(),
  prefix: v.string(),
  /** Absent if the last file was deleted or moved on this disk. */
  departure: v.optional(v.object({ key: v.string(), tombstones: v.array(v.string()), marks: storedMarks })),
});

type Folder = Readonly<v.InferOutput<typeof FOLDER>>;

interface Attempts {
  readonly isGone: boolean;
  readonly count: number;
  readonly dueMs: number;
}

/** A script may delete a folder only to create it again. */
const GONE_SETTLE_MS = 2_000;
/** No event reports that the team's record has arrived, or that the last unshared file has left. */
const BACKOFF: Backoff = { firstMs: 1_000, maxMs: 5 * 60_000 };

export class VacatedFolders {
  readonly #ports: SyncPorts;
  readonly #ledger: MirrorLedger;
  readonly #tree: MirrorTree;
  readonly #rows: SavedRows<Folder>;
  readonly #byPath = new Map<string, Folder>();
  readonly #unsaved = new Map<string, Folder | undefined>();
  readonly #attempts = new WeakMap<Folder, Attempts>();

  constructor(ports: SyncPorts, ledger: MirrorLedger, tree: MirrorTree) {
    this.#ports = ports;
    this.#ledger = ledger;
    this.#tree = tree;
    // The number is the format of the rows.
    this.#rows = savedRows(ports.store, `mirror-folder/1/${ledger.settings.id}/`, { schema: FOLDER });
  }

  /** The folder of an unreadable row stays on the disk. */
  async load(): Promise<void> {
    for (const row of (await this.#rows.all()).values())
      if ('value' in row) this.#byPath.set(row.value.path, row.value);
  }

  async erase(): Promise<void> {
    const rows = [...(await this.#rows.all()).keys()].map((id) => this.#rows.mutation(id, undefined));
    if (rows.length > 0) await this.#ports.store.commit(rows);
  }

  /** The prefixes of the folders that files have left, and that are still on the disk. */
  get remaining(): ReadonlySet<string> {
    return new Set([...this.#byPath.values()].flatMap(({ path, prefix }) => (this.#isGone(path) ? [] : prefix)));
  }

  /** Notes files that were deleted or moved on this disk. */
  noteMissing(entries: readonly Entry[]): Promise<void> {
    for (const entry of entries) this.#note(entry, undefined);
    return this.save();
  }

  /** Notes a file whose key has no value. Call `save` before the file leaves. */
  noteDeparture(entry: Entry, { siblings }: ReadOutcome): void {
    const marks = decodeFolderMoveMarks(contextReplacedBySave(this.#ledger.settings.bucket, entry));
    this.#note(entry, { key: entry.key, tombstones: tombstoneIdsOf(entry.key, siblings), marks });
  }

  async save(): Promise<void> {
    const changes = [...this.#unsaved].filter(
      ([path, row]) => JSON.stringify(row) !== JSON.stringify(this.#byPath.get(path)),
    );
    if (changes.length > 0)
      await this.#ports.store.commit(changes.map(([path, row]) => this.#rows.mutation(hashOfParts(path), row)));
    this.#unsaved.clear();
    for (const [path, row] of changes) {
      if (row === undefined) this.#byPath.delete(path);
      else this.#byPath.set(path, row);
    }
  }

  /** Handles the folders that have no linked file. Returns the monotonic time at which the next call is due. */
  async reconcile(): Promise<number> {
    await this.save();
    if (this.#byPath.size === 0) return Infinity;
    const { entries, settings } = this.#ledger;
    const paths = foldersAbove(entries.map(({ path }) => path));
    const files = entries.filter(({ role }) => role === 'main');
    const moving = foldersAbove(files.flatMap(({ key, movesTo }) => (movesTo === undefined ? [] : key)));
    const staying = foldersAbove(files.flatMap(({ key, movesTo }) => (movesTo === undefined ? key : [])));
    const done = new Set<string>();
    let dueMs = Infinity;
    for (const folder of [...this.#byPath.values()].toSorted((a, b) => a.path.length - b.path.length)) {
      this.#ports.signal.throwIfAborted();
      const { bucket, marker, path, prefix } = folder;
      if (bucket !== settings.bucket || marker !== settings.marker || done.has(parentPathOf(path))) done.add(path);
      else if (paths.has(`${path}/`) || moving.has(prefix)) this.#attempts.delete(folder);
      // The team's folder lives on under another path, as when `Jobs (2)` loses its number.
      else if (staying.has(prefix) && this.#isGone(path)) done.add(path);
      else if (!this.#wentWithParent(path)) {
        const next = await this.#attempt(folder);
        if (next === 'done') done.add(path);
        else dueMs = Math.min(dueMs, next);
      }
    }
    for (const path of done) this.#unsaved.set(path, undefined);
    await this.save();
    return dueMs;
  }

  #note({ path: file, key, role, movedFrom, movesTo = key }: Entry, departure: Departure | undefined): void {
    // The key of such a file may belong to another folder.
    if (role !== 'main' || movedFrom !== undefined) return;
    const { bucket, marker } = this.#ledger.settings;
    let prefix = folderOf(movesTo);
    for (let path = parentPathOf(file); path !== '' && prefix !== ''; path = parentPathOf(path)) {
      this.#unsaved.set(path, { bucket, marker, path, prefix, departure });
      prefix = folderOf(prefix.slice(0, -1));
    }
  }

  /** Returns the time of the next attempt, unless the folder has now gone from both sides. */
  async #attempt(folder: Folder): Promise<number | 'done'> {
    const { clock } = this.#ports;
    const isGone = this.#isGone(folder.path);
    let attempts = this.#attempts.get(folder);
    if (attempts?.isGone !== isGone)
      attempts = { isGone, count: 0, dueMs: clock.nowMs() + (isGone ? GONE_SETTLE_MS : 0) };
    if (clock.nowMs() >= attempts.dueMs) {
      // An empty folder holds nobody's work, so an error does not fail the mirror.
      if (await (isGone ? this.#announce(folder) : this.#removeIfDue(folder)).catch(() => false)) return 'done';
      const count = attempts.count + 1;
      attempts = { isGone, count, dueMs: clock.nowMs() + backoff(BACKOFF, count) };
    }
    this.#attempts.set(folder, attempts);
    // From the longest delay on, the periodic scans suffice.
    const isEager = (isGone || folder.departure !== undefined) && backoff(BACKOFF, attempts.count) < BACKOFF.maxMs;
    return isEager ? attempts.dueMs : Infinity;
  }

  #announce({ bucket, prefix }: Folder): Promise<boolean> {
    return this.#ports.team.recordFolderRemoval({ bucket, key: prefix });
  }

  async #removeIfDue({ bucket, prefix, path, departure }: Folder): Promise<boolean> {
    const { team, disk } = this.#ports;
    if (departure === undefined || !(await team.wentWithFolder({ bucket, key: prefix }, departure))) return false;
    if (!(await this.#removeTree(path))) return false;
    await disk.syncFolder(parentPathOf(path));
    return true;
  }

  /** Removes the folders that contain at most a file manager's metadata. Returns false if `path` stays. */
  async #removeTree(path: string): Promise<boolean> {
    const { disk } = this.#ports;
    if (this.#tree.found.get(path)?.kind !== 'folder' || (await disk.stat(path))?.kind !== 'folder') return false;
    const rest: string[] = [];
    for (const name of await disk.list(path)) if (!(await this.#removeTree(`${path}/${name}`))) rest.push(name);
    if (!rest.every(isFolderMetadata)) return false;
    for (const name of rest) await disk.remove(`${path}/${name}`);
    if (!(await disk.removeFolder(path))) return false;
    this.#tree.note(path, undefined);
    this.#unsaved.set(path, undefined);
    return true;
  }

  /** The parent's announcement covers the folder, even if the folder's files have left the ledger first. */
  #wentWithParent(path: string): boolean {
    const parent = parentPathOf(path);
    return this.#byPath.has(parent) && this.#isGone(parent);
  }

  #isGone(path: string): boolean {
    const tree = this.#tree;
    const kind = tree.found.get(path)?.kind;
    return kind === 'file' || (kind === undefined && tree.isGone(path) && !tree.rules.ignores(path, true));
  }
}
