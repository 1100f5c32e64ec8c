/**
 * The folder of local copies. It is its own index, and may be deleted at any time. A file is synced before it gets its
 * name, so a name stands for complete contents; readers still verify the hash.
 *
 *     local/TEAM/ID-OF-A-FILE/HASH-SIZE   a part, shared by the file's versions
 *     local/TEAM/ID-OF-A-FILE/upload      empty; some parts are still waiting for their manifest
 *     local/TEAM/HASH-OF-A-NAME.key       a key: see key-copy.ts
 *
 * An item is a key's file or a folder of parts. Its modification time is the time of its last use. In an
 * encrypted data folder, the contents and all names below TEAM are encrypted: see copy-format.ts.
 */
import { createHash, randomUUID } from 'node:crypto';
import { mkdir, open, readdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { DataKey } from '../../../../storage/cipher/data-key.ts';
import type { KeyName } from '../../../contract/index.ts';
import type { StoredPart } from '../../../base/formats/manifest.ts';
import { CopyFormat } from './copy-format.ts';
import { decodeHead, decodeKeyCopy, headLength, type KeyCopy, type KeyHead } from './key-copy.ts';
import { renameWithRetry } from '../../../base/disk/rename.ts';

export const LOCAL_DIR = 'local';
export const UPLOAD_MARK = 'upload';
const KEY_SUFFIX = '.key';
const UNFINISHED_SUFFIX = '.tmp';
const PART_NAME = /^[0-9a-f]{64}-(\d+)$/;

export function keyItem({ bucket, key }: KeyName): string {
  return createHash('sha256').update(`${bucket}\0${key}`).digest('hex').slice(0, 40) + KEY_SUFFIX;
}

export function isKeyItem(item: string): boolean {
  return item.endsWith(KEY_SUFFIX);
}

/** Names are in hex, because some file systems ignore case. */
export function fileItemName(id: string): string {
  return Buffer.from(id, 'base64url').toString('hex');
}

export function partName({ hash, size }: Pick<StoredPart, 'hash' | 'size'>): string {
  return `${hash.toString('hex')}-${size}`;
}

/** Returns 0 if the name is not that of a part. */
export function sizeOfPart(name: string): number {
  return Number(PART_NAME.exec(name)?.[1] ?? 0);
}

export class LocalCopyFolder {
  readonly #dataDir: string;
  readonly #team: string;
  readonly #dir: string;
  readonly format: CopyFormat;

  constructor(dataDir: string, team: string, key: DataKey | undefined) {
    this.format = new CopyFormat(key);
    this.#dataDir = dataDir;
    this.#team = team;
    this.#dir = join(dataDir, LOCAL_DIR, team);
  }

  pathOf(...path: readonly string[]): string {
    return join(this.#dir, ...path.map((name) => this.format.encodeName(name)));
  }

  /** Deletes the copies of former teams, and those in another format. */
  async removeObsolete(): Promise<void> {
    const teams = await readdir(join(this.#dataDir, LOCAL_DIR)).catch(() => []);
    const paths = teams.filter((team) => team !== this.#team).map((team) => join(LOCAL_DIR, team));
    for (const name of await readdir(this.#dir).catch(() => []))
      if (this.format.decodeName(name) === undefined) paths.push(join(LOCAL_DIR, this.#team, name));
    for (const path of paths)
      await rm(join(this.#dataDir, path), { recursive: true, force: true }).catch(() => undefined);
  }

  /** Lists the items, or the parts in one item. */
  async list(...path: readonly string[]): Promise<readonly string[]> {
    const names = await readdir(this.pathOf(...path)).catch(() => []);
    return names.flatMap((name) => this.format.decodeName(name) ?? []);
  }

  /** Returns `undefined` if the file is missing, and no bytes if it cannot be decrypted. */
  async read(...path: readonly string[]): Promise<Buffer | undefined> {
    const stored = await readFile(this.pathOf(...path)).catch(() => undefined);
    return stored && this.format.decode(stored);
  }

  /** Returns `undefined` if the file is missing or damaged. */
  async readKey(item: string): Promise<KeyCopy | undefined> {
    const bytes = await this.read(item);
    return bytes && decodeKeyCopy(bytes);
  }

  /** Reads a key's file without its values. Returns `undefined` if it is missing or unreadable. */
  async readHead(item: string): Promise<KeyHead | undefined> {
    await using file = await open(this.pathOf(item)).catch(() => undefined);
    if (file === undefined) return undefined;
    const { format } = this;
    try {
      const { buffer, bytesRead } = await file.read({ buffer: Buffer.allocUnsafe(format.startBytes), position: 0 });
      const start = format.decode(buffer.subarray(0, bytesRead));
      return decodeHead(headLength(start) > start.length ? ((await this.read(item)) ?? start) : start);
    } catch {
      return undefined;
    }
  }

  /** Writes and syncs a file under a temporary name, which it returns. */
  async prepare(bytes: Uint8Array): Promise<string> {
    const name = randomUUID() + UNFINISHED_SUFFIX;
    await mkdir(this.#dir, { recursive: true });
    try {
      await writeFile(this.pathOf(name), this.format.encode(bytes), { flush: true });
      return name;
    } catch (error) {
      await this.remove(name);
      throw error;
    }
  }

  /** Gives a prepared file its name. */
  async install(prepared: string, ...path: readonly string[]): Promise<void> {
    const target = this.pathOf(...path);
    await mkdir(dirname(target), { recursive: true });
    await renameWithRetry(this.pathOf(prepared), target);
  }

  async markUpload(item: string): Promise<void> {
    await writeFile(this.pathOf(item, UPLOAD_MARK), '');
  }

  remove(...path: readonly string[]): Promise<void> {
    return rm(this.pathOf(...path), { recursive: true, force: true });
  }

  /** Returns `undefined` if the file is missing. The size is that of the plain contents. */
  async stat(...path: readonly string[]): Promise<{ readonly size: number; readonly mtimeMs: number } | undefined> {
    const found = await stat(this.pathOf(...path)).catch(() => undefined);
    return found && { size: this.format.plainSize(found.size), mtimeMs: found.mtimeMs };
  }

  async touch(item: string, wallMs: number): Promise<void> {
    const now = new Date(wallMs);
    await utimes(this.pathOf(item), now, now).catch(() => undefined);
  }
}
