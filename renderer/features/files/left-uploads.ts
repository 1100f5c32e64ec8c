/**
 * Files that a window was adding when it ended. Their bytes are out of reach for the next one, which names them: added again, each
 * goes on where it stopped. Several windows of a browser share the storage, so each says now and then that it is there.
 *
 *     ringleaf.uploads:WINDOW    {"seenMs", "files": [{"title", "size", "bucket"}]}
 */

export interface LeftUpload {
  readonly title: string;
  readonly size: number;
  readonly bucket: string;
}

const NAME = 'ringleaf.uploads:';
export const SEEN_EVERY_MS = 10_000;
/** A window that sleeps in the background is slow to say so. */
export const GONE_AFTER_MS = 90_000;

export class LeftUploads {
  readonly #storage: Storage;
  readonly #name: string;

  /** @param window Unlike that of any other. */
  constructor(storage: Storage, window: string) {
    [this.#storage, this.#name] = [storage, NAME + window];
  }

  /** Those that are not there yet. */
  keep(files: readonly LeftUpload[], wallMs: number): void {
    try {
      if (files.length === 0) this.#storage.removeItem(this.#name);
      else this.#storage.setItem(this.#name, JSON.stringify({ seenMs: wallMs, files }));
    } catch {
      // The room that a page may use is full of drafts, which matter more.
    }
  }

  /** Those of windows that have ended, once. */
  take(wallMs: number): readonly LeftUpload[] {
    const names = Array.from({ length: this.#storage.length }, (_, at) => this.#storage.key(at) ?? '');
    return names
      .filter((name) => name.startsWith(NAME) && name !== this.#name)
      .flatMap((name) => {
        const { seenMs, files } = JSON.parse(this.#storage.getItem(name) ?? '{"seenMs":0,"files":[]}') as {
          readonly seenMs: number;
          readonly files: readonly LeftUpload[];
        };
        // A clock that was ahead for a while would keep them for as long.
        if (Math.abs(wallMs - seenMs) < GONE_AFTER_MS) return [];
        this.#storage.removeItem(name);
        return files;
      });
  }
}
