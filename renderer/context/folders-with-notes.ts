/**
 * Tracks which folders have content. The engine lists an emptied or renamed folder until its tombstones are collected,
 * which would keep it in the sidebar for weeks.
 */
import type { Api } from '../../main/contract/index.ts';
import { eachLimit } from '../../main/shared/each-limit.ts';
import { oneAtATime } from '../ui/one-at-a-time.ts';
import { pausableTimeout } from '../ui/pause.ts';

const CONCURRENCY = 4;

export class FoldersWithNotes {
  readonly #api: Pick<Api, 'keys'>;
  readonly #wasRemoved: (folder: string) => Promise<boolean>;
  /** Whether each folder has content. An unchecked folder is assumed to have some. */
  readonly #hasContent = new Map<string, boolean>();
  /** Identifies a folder's checks since its last change. The listing of an earlier check may be outdated. */
  readonly #checks = new Map<string, object>();
  readonly #rechecks = new Map<string, { readonly run: () => Promise<void>; readonly cancel: () => void }>();

  constructor(api: Pick<Api, 'keys'>, wasRemoved: (folder: string) => Promise<boolean>) {
    this.#wasRemoved = wasRemoved;
    this.#api = api;
  }

  of(folders: readonly string[]): readonly string[] {
    return folders.filter((folder) => this.#hasContent.get(folder) !== false);
  }

  written(folder: string): void {
    this.#hasContent.set(folder, true);
    this.#checks.delete(folder);
  }

  /** Call this after a deletion, which may have removed the folder's last key. */
  forget(folder: string): void {
    this.#hasContent.delete(folder);
    this.#checks.delete(folder);
  }

  /** Forgets the folder, and checks it once its deletions have paused for `delayMs`, with one listing at a time. */
  recheck(folder: string, delayMs: number, onEmpty: () => void): void {
    this.forget(folder);
    const earlier = this.#rechecks.get(folder);
    earlier?.cancel();
    const run =
      earlier?.run ??
      oneAtATime(async () => {
        if (await this.check([folder])) onEmpty();
      });
    this.#rechecks.set(folder, { run, cancel: pausableTimeout(() => void run(), delayMs) });
  }

  /** Checks the unchecked folders. Returns true if any of them is empty. */
  async check(folders: readonly string[]): Promise<boolean> {
    let foundEmpty = false;
    await eachLimit(
      folders.filter((folder) => !this.#hasContent.has(folder)),
      CONCURRENCY,
      async (folder) => {
        const check = this.#checks.get(folder) ?? {};
        this.#checks.set(folder, check);
        const page = await this.#api.keys({ bucket: folder, limit: 1 }).catch(() => null);
        // An offline device may hold the folder's keys, so only a complete listing proves it empty. Otherwise the
        // folder stays visible and is checked again next time, unless somebody has deleted it.
        const isComplete =
          page !== null &&
          (page.partial ?? []).length === 0 &&
          ((page.maybeStale !== true && (page.away ?? []).length === 0) ||
            (page.keys.length === 0 && (await this.#wasRemoved(folder))));
        if (this.#checks.get(folder) !== check) return;
        const isEmpty = isComplete && page.keys.length === 0 && page.next === undefined;
        if (page !== null && (isComplete || page.keys.length > 0)) this.#hasContent.set(folder, !isEmpty);
        foundEmpty ||= isEmpty;
      },
    );
    return foundEmpty;
  }
}
