/** Finds the saves that are only on this disk. */
import { checkSaveSettled, SETTLE_MS } from '../../base/disk/saves.ts';
import { hashOfChunks } from '../../base/formats/content-hash.ts';
import { isCopyName } from './names.ts';
import type { NewFiles } from './new-files.ts';
import type { Found } from './tree.ts';
import { isLeftOut, isStored, type Workspace } from './workspace.ts';

/** Paths in the mirror. */
export interface UnstoredFiles {
  /** Finished saves that have failed, or that a pause or a failing pass holds back. */
  readonly held: readonly string[];
  /** Files that are still being written or uploaded. */
  readonly writing: readonly string[];
  /** One of those files is finished, and waits for its turn. */
  readonly isStoring?: true;
}

export class UnstoredSurvey {
  files: UnstoredFiles = { held: [], writing: [] };
  readonly #space: Workspace;
  readonly #newFiles: Pick<NewFiles, 'stateOf'>;
  /** A halted mirror reads each state of a file only once. */
  readonly #hashes = new WeakMap<Found, string>();

  constructor(space: Workspace, newFiles: Pick<NewFiles, 'stateOf'>) {
    this.#space = space;
    this.#newFiles = newFiles;
  }

  /** An unplugged drive has no saves. */
  clear(): void {
    this.files = { held: [], writing: [] };
  }

  /**
   * Compares the last scan with the ledger, and returns the monotonic time at which another file will have settled.
   * @param isHalted No pass will store the saves.
   */
  async update(isHalted: boolean): Promise<number> {
    const { disk, ledger, tree, unstored, clock } = this.#space;
    const held = [...unstored.all.keys()].filter((path) => ledger.at(path)?.role === 'aside');
    const writing: string[] = [];
    let dueMs = Infinity;
    let isStoring = false;
    for (const [path, found] of tree.found) {
      if (found.kind !== 'file' || !this.#differs(path)) continue;
      const failure = unstored.all.get(path);
      if (failure !== undefined) (failure.isBusy ? writing : held).push(path);
      else if (this.#newFiles.stateOf(path) === 'unanswered') held.push(path);
      else if (!isHalted) {
        writing.push(path);
        isStoring ||= found.size > 0 && clock.nowMs() >= found.sinceMs + SETTLE_MS;
      } else if (await this.#hasNewContent(path, found)) {
        const isEmptied = found.size === 0 && (ledger.at(path)?.size ?? 0) > 0;
        const isTruncated = (): Promise<boolean> => disk.isTruncated(path, found.size).catch(() => false);
        const settling = await checkSaveSettled({ ...found, isEmptied, isTruncated }, clock.nowMs(), 'mirror');
        (settling.isSettled ? held : writing).push(path);
        if (!settling.isSettled) dueMs = Math.min(dueMs, settling.dueMs);
      }
    }
    this.files = { held, writing, ...(isStoring && { isStoring }) };
    return dueMs;
  }

  #differs(path: string): boolean {
    const space = this.#space;
    const entry = space.ledger.at(path);
    if (entry !== undefined) return !isStored(space, entry);
    if (this.#newFiles.stateOf(path) === 'kept') return false;
    return !space.tree.rules.isTemporary(path) && !isCopyName(path) && !isLeftOut(space, path);
  }

  async #hasNewContent(path: string, found: Found): Promise<boolean> {
    const { disk, ledger } = this.#space;
    const entry = ledger.at(path);
    if (entry?.size !== found.size) return true;
    const hash = this.#hashes.get(found) ?? (await hashOfChunks(disk.read(path)).catch(() => undefined));
    if (hash !== undefined) this.#hashes.set(found, hash);
    return hash !== entry.hash;
  }
}
