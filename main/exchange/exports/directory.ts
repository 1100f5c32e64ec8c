/** Writes an export into a directory. It creates every file and subdirectory itself, so it follows no link. */
import { lstat, mkdir, open, readdir, rm, rmdir, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import { makeFolder, syncFolder } from '../../base/disk/durable.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import { markAsDownloaded, needsMark } from '../../base/disk/quarantine.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';
import { isLitter } from '../../shared/litter.ts';
import { t } from '../../shared/messages/exports.ts';
import type { ExportedFile } from './plain-export.ts';

/** Files whose sync is awaited together. */
const SYNCS_MAX = 32;
/** FAT stores times in steps of two seconds. */
const TIME_STEP_MS = 2_000;
/** An entry without `modifiedMs` is a directory. */
const logEntry = v.object({ path: v.string(), modifiedMs: v.optional(v.number()) });
const logLine = v.pipe(v.string(), v.parseJson(), logEntry);

/** A log in the data folder. */
interface ExportLog {
  readonly files: DataFiles;
  readonly path: string;
}

export class ExportDirectory {
  readonly path: string;
  /** The directories that this export has created, parents first. */
  readonly #folders = new Set<string>();
  readonly #files: string[] = [];
  #syncs: Promise<unknown>[] = [];
  #log: ExportLog | undefined;

  private constructor(path: string) {
    this.path = path;
  }

  /** @throws ApiError `BAD_REQUEST` unless `dir` is missing, or has nothing but litter such as `.DS_Store`. */
  static async open(dir: string): Promise<ExportDirectory> {
    const directory = new ExportDirectory(dir);
    try {
      if ((await makeFolder(dir)) !== undefined) directory.#folders.add(dir);
      if (!(await readdir(dir)).every(isLitter)) throw new ApiError('BAD_REQUEST', t.phrase('notEmpty', { dir }));
      return directory;
    } catch (error) {
      throw explained(error, dir);
    }
  }

  /** Creates a new directory in `parent`. A missing parent may be an unplugged disk, so it is an error. */
  static async create(parent: string, name: string): Promise<ExportDirectory> {
    await requireFolder(parent);
    for (let number = 1; ; number += 1) {
      const directory = new ExportDirectory(join(parent, number === 1 ? name : `${name} (${number})`));
      try {
        await mkdir(directory.path);
        directory.#folders.add(directory.path);
        return directory;
      } catch (error) {
        if (codeOf(error) !== 'EEXIST') throw explained(error, parent);
      }
    }
  }

  /**
   * Like `open`, but first removes what an interrupted export has listed in `log`. It removes nothing if somebody has
   * edited or replaced one of those files.
   */
  static async reopen(dir: string, log: ExportLog): Promise<ExportDirectory> {
    await requireFolder(dirname(dir));
    const earlier = new ExportDirectory(dir);
    const files = new Map<string, number>();
    for await (const { bytes } of log.files.lines(log.path)) {
      const line = v.safeParse(logLine, bytes.toString());
      if (!line.success) continue;
      const { path, modifiedMs } = line.output;
      if (modifiedMs === undefined) earlier.#folders.add(path);
      else files.set(path, modifiedMs);
    }
    for (const [path, modifiedMs] of files) {
      const isLast = earlier.#files.push(path) === files.size;
      // The last file may be unfinished. It was then written together with the log.
      const times = isLast ? [modifiedMs, (await stat(log.path)).mtimeMs] : [modifiedMs];
      const found = await lstat(path).catch(() => undefined);
      if (found !== undefined && found.size > 0 && times.every((ms) => Math.abs(found.mtimeMs - ms) > TIME_STEP_MS))
        throw new ApiError('BAD_REQUEST', t.phrase('notEmpty', { dir }));
    }
    earlier.#log = log;
    await earlier.#discard();
    return ExportDirectory.open(dir);
  }

  /**
   * Resolves when all files are on disk. After a failure, it removes what it has written.
   * @param log The file that lists each path before it is created, for `reopen`.
   */
  async write(files: AsyncIterable<ExportedFile>, log?: ExportLog): Promise<void> {
    this.#log = log;
    try {
      for (const folder of this.#folders) await this.#announce({ path: folder });
      for await (const file of files) await this.#write(file);
      await this.#synced();
      for (const folder of new Set([this.path, ...this.#folders])) await syncFolder(folder);
    } catch (error) {
      await this.#discard();
      throw explained(error, this.path);
    }
  }

  async #write({ path, modifiedMs, content }: ExportedFile): Promise<void> {
    const target = join(this.path, path);
    await this.#makeFolder(dirname(target));
    const announce = (): Promise<void> => this.#announce({ path: target, modifiedMs });
    await announce();
    const handle = await open(target, 'wx');
    this.#files.push(target);
    try {
      if (content instanceof Uint8Array) await writeFile(handle, content);
      else
        for await (const chunk of content) {
          await announce();
          await writeFile(handle, chunk);
        }
      if (needsMark(path)) await markAsDownloaded(target);
      await handle.utimes(new Date(modifiedMs), new Date(modifiedMs));
    } catch (error) {
      await handle.close();
      throw error;
    }
    const sync = handle.sync().finally(() => handle.close());
    // `#synced` throws the error.
    sync.catch(() => undefined);
    if (this.#syncs.push(sync) >= SYNCS_MAX) await this.#synced();
  }

  async #makeFolder(folder: string): Promise<void> {
    if (folder === this.path || this.#folders.has(folder)) return;
    await this.#makeFolder(dirname(folder));
    await this.#announce({ path: folder });
    await mkdir(folder);
    this.#folders.add(folder);
  }

  /** An export goes on if the data folder's disk is full. It then cannot continue after a crash. */
  async #announce(entry: v.InferOutput<typeof logEntry>): Promise<void> {
    await this.#log?.files.appendLines(this.#log.path, [JSON.stringify(entry)]).catch(() => undefined);
  }

  async #synced(): Promise<void> {
    await Promise.all(this.#syncs);
    this.#syncs = [];
  }

  /** A directory stays if somebody else has put a file into it. */
  async #discard(): Promise<void> {
    await Promise.allSettled(this.#syncs);
    for (const file of this.#files) await rm(file, { force: true }).catch(() => undefined);
    for (const folder of [...this.#folders].reverse()) await rmdir(folder).catch(() => undefined);
    await this.#log?.files.remove(this.#log.path).catch(() => undefined);
  }
}

async function requireFolder(dir: string): Promise<void> {
  if ((await stat(dir).catch(() => undefined))?.isDirectory() !== true)
    throw new ApiError('BAD_REQUEST', t.phrase('noFolder', { dir }));
}

/** Turns an error of the file system into one that the user sees. */
function explained(error: unknown, dir: string): unknown {
  if (!(error instanceof Error) || !('syscall' in error)) return error;
  if (['ENOSPC', 'EDQUOT'].includes(codeOf(error))) return new ApiError('BAD_REQUEST', t.phrase('diskFull', { dir }));
  const path = 'path' in error ? String(error.path) : dir;
  return new ApiError('BAD_REQUEST', t.phrase('unwritable', { path, cause: error.message.split(',')[0] ?? '' }));
}
