/**
 * Caches parts that were opened here but are stored on other devices, so that they can be reopened offline. The folder
 * may be deleted at any time, and each part is verified against its hash when read.
 *
 *     opened/TEAM/file id/part number        the least recently opened file is evicted first
 */
import { mkdir, readdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

export interface OpenedInit {
  readonly dataDir: string;
  readonly team: string;
  /** Returns the local disk space available for files. */
  readonly roomBytes: () => Promise<number>;
  readonly bytesMax?: number;
  readonly wallMs?: () => number;
}

const DIR = 'opened';
const BYTES_MAX = 4 * 1024 * 1024 * 1024;
/** Files that are not reopened, including deleted ones, expire after this time. */
const UNUSED_MS = 30 * 24 * 3_600_000;
/** Eviction runs after this many parts. */
const LOOK_EVERY = 256;

export class OpenedParts {
  readonly #init: OpenedInit;
  readonly #dir: string;
  /** The ids of the files with cached parts. */
  #files: Promise<Set<string>> | undefined;
  #written = 0;

  constructor(init: OpenedInit) {
    this.#init = init;
    this.#dir = join(init.dataDir, DIR, init.team);
  }

  /** Returns `undefined` if the part is not cached. */
  async read(id: string, index: number): Promise<Buffer | undefined> {
    if (!(await this.#known()).has(id)) return undefined;
    return readFile(this.#pathOf(id, index)).catch(() => undefined);
  }

  /** Never fails. A part that is not cached is fetched again. */
  async keep(id: string, index: number, bytes: Uint8Array): Promise<void> {
    try {
      if ((await this.#init.roomBytes()) < bytes.length) return;
      const files = await this.#known();
      await mkdir(join(this.#dir, id), { recursive: true });
      await writeFile(this.#pathOf(id, index), bytes);
      files.add(id);
      if (this.#written % LOOK_EVERY === 0) await this.#makeRoom();
      this.#written += 1;
    } catch {
      // Disk errors are reported by the store.
    }
  }

  /** Marks a file as recently used. */
  async touch(id: string): Promise<void> {
    const now = new Date(this.#nowMs);
    if ((await this.#known()).has(id)) await utimes(join(this.#dir, id), now, now).catch(() => undefined);
  }

  get #nowMs(): number {
    return this.#init.wallMs?.() ?? Date.now();
  }

  #known(): Promise<Set<string>> {
    this.#files ??= this.#load();
    return this.#files;
  }

  async #load(): Promise<Set<string>> {
    // Remove the caches of former teams. A failure is harmless.
    const teams = await readdir(join(this.#init.dataDir, DIR)).catch(() => []);
    for (const team of teams)
      if (team !== this.#init.team)
        await rm(join(this.#init.dataDir, DIR, team), { recursive: true, force: true }).catch(() => undefined);
    return new Set(await readdir(this.#dir).catch(() => []));
  }

  async #makeRoom(): Promise<void> {
    const files = await this.#known();
    const found = await Promise.all([...files].map(async (id) => ({ id, ...(await this.#sizeOf(id)) })));
    let left = this.#init.bytesMax ?? BYTES_MAX;
    for (const { id, bytes, usedMs } of found.toSorted((a, b) => b.usedMs - a.usedMs)) {
      left -= bytes;
      if (left >= 0 && this.#nowMs - usedMs < UNUSED_MS) continue;
      files.delete(id);
      await rm(join(this.#dir, id), { recursive: true, force: true });
    }
  }

  async #sizeOf(id: string): Promise<{ readonly bytes: number; readonly usedMs: number }> {
    const dir = join(this.#dir, id);
    const parts = await readdir(dir).catch(() => []);
    const sizes = await Promise.all(
      parts.map((part) =>
        stat(join(dir, part)).then(
          ({ size }) => size,
          () => 0,
        ),
      ),
    );
    return {
      bytes: sizes.reduce((sum, size) => sum + size, 0),
      usedMs: await stat(dir).then(
        ({ mtimeMs }) => mtimeMs,
        () => 0,
      ),
    };
  }

  #pathOf(id: string, index: number): string {
    return join(this.#dir, id, String(index));
  }
}
