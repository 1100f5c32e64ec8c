/**
 * A folder that holds one working copy, and the files that the user saves beside it. Those become new files of the team.
 *
 * The member never writes into the folder again. A program may still hold the old content, and its next save would
 * then overwrite a newer version unnoticed. A newer version gets a folder of its own.
 */
import { watch, type FSWatcher } from 'node:fs';
import { readdir, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { EMPTY_CONTEXT } from '../../../p2p/index.ts';
import { typeOfName } from '../../base/formats/name-type.ts';
import { DEFAULT_CONTENT_TYPE } from '../../base/formats/values.ts';
import type { Cancel } from '../../base/runtime/clock.ts';
import { Copy, type CopyPorts } from './copy.ts';
import { isDisposable, isDocument } from '../../base/disk/program-files.ts';
import { SETTLE_MS } from '../../base/disk/saves.ts';
import { journalOf, writeJournal, type Journal } from './journal.ts';
import { readFileState, unlessMissing } from '../../base/disk/local-file.ts';
import { spelledStat } from '../../base/disk/spelling.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import type { EditingPorts } from './ports.ts';

/** Closed and unchanged copies are deleted this long after their last use. */
export const KEPT_MS = 7 * 24 * 60 * 60_000;
/** File system events within this time cause one scan. */
const DEBOUNCE_MS = 50;

export class WorkingCopyFolder {
  readonly team: string;
  readonly #ports: CopyPorts;
  readonly #onChange: () => void;
  #copies: readonly Copy[];
  readonly #watcher: FSWatcher | undefined;
  #cancelScan: Cancel | undefined;
  #running: Promise<void> = Promise.resolve();
  #queued: Promise<void> | undefined;
  readonly #journalWrites = new SerialQueue();
  #isClosed = false;

  constructor(ports: EditingPorts, folder: string, { team, copies }: Journal, onChange: () => void) {
    this.team = team;
    this.#onChange = onChange;
    this.#ports = {
      ...ports,
      folder,
      team: () => (ports.team()?.id === team ? ports.team() : undefined),
      opened: () => this.#copies[0],
      persist: () => this.#persist(),
    };
    this.#copies = copies.map((record) => new Copy(this.#ports, record));
    try {
      this.#watcher = watch(folder, { persistent: false }, () => this.#scanIn(DEBOUNCE_MS));
      this.#watcher.on('error', () => this.#watcher?.close());
    } catch {
      // The periodic scan also finds every save.
    }
  }

  /** Empty once the folder has been deleted. */
  get copies(): readonly Copy[] {
    return this.#copies;
  }

  /** Finds changes and lock files without reading any content. */
  async refresh(): Promise<void> {
    const names = await this.#names();
    const find = spelledStat({
      stat: (name) => readFileState(join(this.#ports.folder, name)),
      list: () => Promise.resolve(names),
    });
    const listed = await Promise.all(this.#copies.map(async ({ record }) => (await find(record.file))?.path));
    const tracked = new Set(this.#copies.map(({ record }) => record.file.normalize()));
    const added = names.filter((name) => isDocument(name) && !tracked.has(name.normalize()) && !listed.includes(name));
    this.#copies = [...this.#copies, ...added.flatMap((name) => this.#newCopy(name))];
    for (const copy of this.#copies) {
      await copy.refresh();
      await copy.refreshLock(names);
    }
    this.#copies = this.#copies.filter((copy) => copy.exists || !copy.isStored || copy.record.base !== '');
    this.#onChange();
  }

  /** Stores the saves that have settled, and follows moves. Scans run one at a time and never reject. */
  scan(): Promise<void> {
    this.#queued ??= this.#inTurn(async () => {
      this.#queued = undefined;
      await this.refresh();
      for (const copy of this.#copies) {
        await copy.store();
        if (copy.isStored && copy.info.open !== 'no') await copy.follow();
      }
      if (this.#copies.some(({ info }) => info.state === 'saving')) this.#scanIn(SETTLE_MS / 4);
      await this.#deleteIf(
        ({ info, record }) => info.open === 'no' && this.#ports.clock.wallMs() - record.usedAt >= KEPT_MS,
      );
    });
    return this.#queued;
  }

  /** Stores the last saves of these copies. It waits once for a save to settle, or for a missing file to return. */
  async flush(copies: readonly Copy[]): Promise<void> {
    for (const copy of copies) copy.resetBackoff();
    await this.scan();
    if (copies.every(({ exists, info }) => exists && info.state !== 'saving')) return;
    await this.#ports.clock.sleep(SETTLE_MS);
    await this.scan();
  }

  /** Follows the moves of all copies, because a program without a lock file may keep its copy open for days. */
  follow(): Promise<void> {
    return this.#inTurn(async () => {
      for (const copy of this.#copies) await copy.follow();
    });
  }

  /** Deletes the folder if the user is done with every copy, and no program has one open. */
  deleteIfDone(): Promise<void> {
    return this.#inTurn(() => this.#deleteIf(({ record }) => record.isDone && record.lock !== 'held'));
  }

  async close(): Promise<void> {
    this.#stopWatching();
    await this.#running;
    await this.#journalWrites.settled();
  }

  async #deleteIf(isExpendable: (copy: Copy) => boolean): Promise<void> {
    if (!this.#copies.every(isExpendable)) return;
    for (const copy of this.#copies) if (!(await copy.isUnchanged())) return;
    // Hashing takes time, in which the user may have opened or saved a file.
    await this.refresh();
    if (!this.#copies.every((copy) => copy.isStored && isExpendable(copy))) return;
    const { folder } = this.#ports;
    const copies = this.#copies;
    this.#copies = [];
    try {
      // Windows refuses to delete a file that is open. The folder then stays in use.
      for (const { path } of copies) await rm(path, { force: true });
    } catch (error) {
      this.#copies = copies;
      throw error;
    }
    const names = await this.#names();
    // A backup or temporary file that a program left may hold work, and keeps the folder. A program can then still
    // save into it, so the scans go on.
    if (!names.every(isDisposable)) {
      this.#copies = copies;
      return this.refresh();
    }
    this.#stopWatching();
    await this.#journalWrites.settled();
    for (const name of names) await rm(join(folder, name), { force: true });
    await rmdir(folder).catch(() => undefined);
    await this.#ports.files.remove(journalOf(folder));
  }

  /** A file that was saved under another name goes into the same folder of the team as the first copy. */
  #newCopy(file: string): readonly Copy[] {
    const [first] = this.#copies;
    if (first === undefined) return [];
    const { bucket, key } = first.record.name;
    return [
      new Copy(this.#ports, {
        file,
        name: { bucket, key: key.slice(0, key.lastIndexOf('/') + 1) + file },
        contentType: typeOfName(file, undefined) ?? DEFAULT_CONTENT_TYPE,
        context: '',
        seen: EMPTY_CONTEXT,
        base: '',
        stored: { hash: '', size: -1, stamp: '' },
        saves: 0,
        usedAt: this.#ports.clock.wallMs(),
        lock: 'none',
        isDone: false,
      }),
    ];
  }

  async #names(): Promise<readonly string[]> {
    return (await unlessMissing(readdir(this.#ports.folder))) ?? [];
  }

  #persist(): Promise<void> {
    return this.#journalWrites.run(() =>
      writeJournal(this.#ports.files, this.#ports.folder, {
        team: this.team,
        copies: this.#copies.map(({ record }) => record),
      }),
    );
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    this.#running = this.#running
      .then(() => (this.#isClosed ? undefined : work()))
      .catch((error: unknown) => {
        if (!this.#isClosed) this.#ports.log('warn', 'A folder of working copies was not scanned.', { err: error });
      })
      .then(this.#onChange);
    return this.#running;
  }

  #scanIn(delayMs: number): void {
    if (this.#isClosed) return;
    this.#cancelScan ??= this.#ports.clock.after(delayMs, () => {
      this.#cancelScan = undefined;
      void this.scan();
    });
  }

  #stopWatching(): void {
    this.#isClosed = true;
    this.#watcher?.close();
    this.#cancelScan?.();
  }
}
