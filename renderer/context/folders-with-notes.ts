/**
 * Which folders have something in them. One that was emptied, or renamed, is known to the engine until its
 * deletions are forgotten, and would stand in the menu for weeks.
 */
import type { Api } from '../../main/contract/index.ts';
import { eachLimit } from '../../main/shared/each-limit.ts';

const AT_ONCE = 4;

export class FoldersWithNotes {
  readonly #api: Pick<Api, 'keys'>;
  /** By folder: is anything in it? Those that were not asked about are taken to have something. */
  readonly #known = new Map<string, boolean>();

  constructor(api: Pick<Api, 'keys'>) {
    this.#api = api;
  }

  of(folders: readonly string[]): readonly string[] {
    return folders.filter((folder) => this.#known.get(folder) !== false);
  }

  /** Something was written to it. */
  written(folder: string): void {
    this.#known.set(folder, true);
  }

  /** Something was deleted in it, perhaps the last. */
  forget(folder: string): void {
    this.#known.delete(folder);
  }

  /** Asks about those that are not known. True when one of them is empty. */
  async look(folders: readonly string[]): Promise<boolean> {
    let isNews = false;
    await eachLimit(
      folders.filter((folder) => !this.#known.has(folder)),
      AT_ONCE,
      async (folder) => {
        const page = await this.#api.keys({ bucket: folder, limit: 1 }).catch(() => null);
        // Whoever could not be asked may have what is in it. So it stays, and is asked about again: a folder that was
        // renamed alone goes once the others are back.
        const isWhole =
          page !== null &&
          (page.partial ?? []).length === 0 &&
          page.maybeStale !== true &&
          (page.away ?? []).length === 0;
        const isEmpty = isWhole && page.keys.length === 0 && page.next === undefined;
        if (page !== null && (isWhole || page.keys.length > 0)) this.#known.set(folder, !isEmpty);
        isNews ||= isEmpty;
      },
    );
    return isNews;
  }
}
