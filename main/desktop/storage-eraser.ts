/**
 * Removes old plain values from Chromium's files after the page has encrypted its `localStorage`. Chromium keeps removed
 * items in its database, and rewrites the database only when the whole storage is cleared. Therefore:
 *
 * 1. The page sends its items, which are saved durably in a snapshot. Until step 3, it also sends each change.
 * 2. The storage is cleared.
 * 3. The page writes its items back, `COMPLETE_ITEM` last. A later page that lacks that item gets the snapshot.
 *
 * Chromium does not report when a write has reached the disk, so the snapshot stays until a start finds that item.
 */
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { writeDurably } from '../base/disk/durable.ts';
import type { StorageItems } from '../contract/device/desktop.ts';
import { SerialQueue } from '../shared/serial-queue.ts';
import { COMPLETE_ITEM } from '../shared/storage-complete.ts';

export interface EraserParts {
  /** The path of the snapshot. */
  readonly file: string;
  readonly clear: () => Promise<void>;
  readonly onError: (error: unknown) => void;
}

export class StorageEraser {
  readonly #parts: EraserParts;
  readonly #queue = new SerialQueue();
  #hasSnapshot: boolean;
  /** Whether this process has cleared or restored the storage, whose items may then exist only in memory. */
  #hasChangedStorage = false;
  /** The items of the last snapshot that this process has saved. */
  #items: Map<string, string> | undefined;
  #clearing: Promise<void> | undefined;

  constructor(parts: EraserParts) {
    this.#parts = parts;
    this.#hasSnapshot = existsSync(parts.file);
  }

  /** If true, a page must not use its storage before `restore` has finished. */
  get hasSnapshot(): boolean {
    return this.#hasSnapshot;
  }

  /** Returns false if the storage was left as it is, because the snapshot could not be saved. */
  async erase(items: StorageItems): Promise<boolean> {
    const { file, clear, onError } = this.#parts;
    this.#hasSnapshot = true;
    const isSaved = await this.#queue.run(async () => {
      try {
        this.#items = undefined;
        await this.#save(items);
      } catch (error) {
        this.#hasSnapshot = existsSync(file);
        onError(error);
        return false;
      }
      this.#items = new Map(items);
      this.#hasSnapshot = this.#hasChangedStorage = true;
      // Changes must not wait behind the clearing.
      this.#clearing = clear().catch(onError);
      return true;
    });
    await this.#clearing;
    return isSaved;
  }

  /** Adds a write to the snapshot, because the erasure may remove it from the storage. Never rejects. */
  change(name: string, value: string | null): Promise<void> {
    const save = async (): Promise<void> => {
      if (this.#items === undefined) return;
      if (value === null) this.#items.delete(name);
      else this.#items.set(name, value);
      await this.#save([...this.#items]);
    };
    return this.#queue.run(save).catch(this.#parts.onError);
  }

  /** Completes an interrupted rewrite. @param evaluate Runs a script in the page. */
  restore(evaluate: (script: string) => Promise<unknown>): Promise<void> {
    const { file, onError } = this.#parts;
    const restore = async (): Promise<void> => {
      if (!this.#hasSnapshot) return;
      await this.#clearing;
      if ((await evaluate(`localStorage.getItem('${COMPLETE_ITEM}')`)) === null) {
        this.#hasChangedStorage = true;
        await evaluate(restoreScript(await readFile(file, 'utf8')));
      } else if (!this.#hasChangedStorage) {
        this.#hasSnapshot = false;
        await rm(file, { force: true });
      }
    };
    return this.#queue.run(restore).catch(onError);
  }

  #save(items: StorageItems): Promise<void> {
    return writeDurably(this.#parts.file, JSON.stringify(items), { mode: 0o600 });
  }
}

/** An item that exists is at least as new as the snapshot. */
function restoreScript(snapshot: string): string {
  return `for (const [name, value] of [...JSON.parse(${JSON.stringify(snapshot)}), ['${COMPLETE_ITEM}', '']])
    if (localStorage.getItem(name) === null) localStorage.setItem(name, value);`;
}
