/** Watches each folder of a mirror, without a watcher or any memory for each file. */
import { watch, type FSWatcher } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { IGNORE_FILE } from '../../base/disk/ignore-file.ts';
import { isMissing } from '../../base/disk/local-file.ts';
import { isWatched, OWN_FOLDER } from './names.ts';

/** These systems watch a whole tree at once. On Windows, a watched subfolder could not be renamed with its parent. */
const IS_RECURSIVE = process.platform === 'win32' || process.platform === 'darwin';

export class Watcher {
  readonly #root: string;
  readonly #isRecursive: boolean;
  readonly #onChange: (path: string | undefined) => void;
  /** `watcher` is absent if the system refused it, or if the root's watcher covers the folder. */
  readonly #folders = new Map<string, { readonly id: string; readonly watcher?: FSWatcher }>();

  /** @param onChange Receives `undefined` if anything may have changed. */
  constructor(root: string, onChange: (path: string | undefined) => void, isRecursive = IS_RECURSIVE) {
    this.#isRecursive = isRecursive;
    this.#root = root;
    this.#onChange = onChange;
  }

  /** False if changes in some folder cause no event, as when the system's limit on watches is reached. */
  get isComplete(): boolean {
    return [...this.#folders].every(
      ([folder, { watcher }]) => watcher !== undefined || (this.#isRecursive && folder !== ''),
    );
  }

  /** @param id Identifies the folder, so that another folder at the same path gets a new watcher. */
  add(folder: string, id: string): void {
    const known = this.#folders.get(folder);
    if (known?.id === id && known.watcher !== undefined) return;
    if (this.#isRecursive && folder !== '') return void this.#folders.set(folder, { id });
    known?.watcher?.close();
    const full = join(this.#root, folder);
    try {
      const watcher = watch(full, { persistent: false, recursive: this.#isRecursive }, (event, name) => {
        const path = [folder, name?.replaceAll(sep, '/')].filter(Boolean).join('/');
        // Windows reports a change of a folder with each change in it, which has an event of its own.
        if (
          this.#isRecursive &&
          event === 'change' &&
          name !== null &&
          (path === OWN_FOLDER || this.#folders.has(path))
        )
          return;
        // The system reports a change of the watched folder itself under that folder's name.
        if (name === null || name === basename(full) || ['', OWN_FOLDER, IGNORE_FILE].includes(path))
          this.#onChange(undefined);
        else if (isWatched(path)) this.#onChange(path);
      });
      watcher.on('error', () => {
        this.#folders.set(folder, { id });
        this.#onChange(undefined);
      });
      this.#folders.set(folder, { id, watcher });
    } catch (error) {
      if (isMissing(error)) this.#folders.delete(folder);
      else this.#folders.set(folder, { id });
    }
  }

  /** Stops watching the other folders. */
  keep(isWanted: (folder: string) => boolean): void {
    for (const [folder, { watcher }] of this.#folders) {
      if (isWanted(folder)) continue;
      watcher?.close();
      this.#folders.delete(folder);
    }
  }
}
