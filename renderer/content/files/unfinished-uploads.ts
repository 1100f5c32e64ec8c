/**
 * Records unfinished uploads, so that the next window can list them. That window cannot access the files, but an upload
 * resumes when the user adds its file again. Browser windows share the storage, so each refreshes a heartbeat.
 *
 *     ringleaf.uploads:WINDOW    {"seenMs", "files": [{"title", "size", "bucket"}]}
 */
import { perTeam } from '../../client/preconnect.ts';
import { namesIn, UPLOADS_ITEM, type ItemStorage } from '../../client/storage-items.ts';

export interface UnfinishedUpload {
  readonly title: string;
  readonly size: number;
  readonly bucket: string;
}

const NAME = `${perTeam(UPLOADS_ITEM)}:`;
export const HEARTBEAT_EVERY_MS = 10_000;
/** Generous, because browsers throttle timers in background windows. */
export const HEARTBEAT_TIMEOUT_MS = 90_000;

export class UnfinishedUploads {
  readonly #storage: ItemStorage;
  readonly #name: string;

  /** @param window A unique id for this window. */
  constructor(storage: ItemStorage, window: string) {
    [this.#storage, this.#name] = [storage, NAME + window];
  }

  /** Stores this window's unfinished uploads and refreshes its heartbeat. */
  store(files: readonly UnfinishedUpload[], wallMs: number): void {
    try {
      if (files.length === 0) this.#storage.removeItem(this.#name);
      else this.#storage.setItem(this.#name, JSON.stringify({ seenMs: wallMs, files }));
    } catch {
      // The storage is full. Drafts matter more than this list.
    }
  }

  /** Removes and returns the uploads of closed windows. */
  take(wallMs: number): readonly UnfinishedUpload[] {
    return namesIn(this.#storage)
      .filter((name) => name.startsWith(NAME) && name !== this.#name)
      .flatMap((name) => {
        const { seenMs, files } = JSON.parse(this.#storage.getItem(name) ?? '{"seenMs":0,"files":[]}') as {
          readonly seenMs: number;
          readonly files: readonly UnfinishedUpload[];
        };
        // The absolute difference also expires entries written while the clock was ahead.
        if (Math.abs(wallMs - seenMs) < HEARTBEAT_TIMEOUT_MS) return [];
        this.#storage.removeItem(name);
        return files;
      });
  }
}
