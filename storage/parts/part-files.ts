/**
 * Writes, reads and removes part files. A file is written once and never changed:
 *
 *     parts/3f/3f9c…   length of the owner:2 · owner · object
 *
 * The owner is the database key of the object, so that a file can be traced to its rows. The first byte of a name is
 * its folder. Consecutive files go to one folder, and so share its sync.
 *
 * An encrypted store encrypts the owner and the object separately, so that the sweep reads only the start of a file.
 * The name, which is random, is the associated data of the owner, and the owner that of the object.
 */
import { randomBytes, randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { describeError } from '../base/errors.ts';
import { type Cipher, type DataKey, OVERHEAD_BYTES } from '../cipher/data-key.ts';
import { NAME_BYTES, type Pointer } from '../rows/pointer.ts';
import { type OpenFile, type PartDisk, systemDisk } from './part-disk.ts';

/** The folder of the part files, inside the store's directory. */
export const PARTS_DIR = 'parts';
export const FOLDERS = 256;

const FILES_PER_TURN = 256;
/** Node's pool has four threads. Two writers and one reader leave a thread for LevelDB. */
const WRITERS = 2;
const LENGTH_BYTES = 2;
const HEADER_BYTES_MAX = LENGTH_BYTES + 0xffff;
const NAME = new RegExp(`^[0-9a-f]{${2 * NAME_BYTES}}$`);
/** Errors that mean that the content is gone. All others, such as EMFILE, say nothing about the file. */
const LOST = new Set(['ENOENT', 'ENOTDIR', 'EISDIR', 'EIO']);
/** Some network and FUSE file systems cannot sync a folder. */
const CANNOT_SYNC = new Set(['EINVAL', 'ENOTSUP']);
/** Bounds memory. */
const DAMAGED_MAX = 100_000;

export const partFolderName = (folder: number): string => folder.toString(16).padStart(2, '0');

export class PartFiles {
  /** Called when a file could not be removed. */
  onOrphan: () => void = () => undefined;
  readonly #dir: string;
  readonly #disk: PartDisk;
  readonly #cipher: Cipher | undefined;
  readonly #writers = new Slots(WRITERS);
  readonly #reader = new Slots(1);
  readonly #uncommitted = new Set<string>();
  readonly #damaged = new Set<string>();
  readonly #removing = new Map<string, Promise<void>>();
  /** By folder: the sync that has not begun yet, and so covers every file created until now. */
  readonly #nextSync = new Map<string, Promise<void>>();
  #written = randomInt(FOLDERS) * FILES_PER_TURN;
  #folder: { readonly name: string; readonly made: Promise<void> } | undefined;

  constructor(dir: string, disk: PartDisk = systemDisk, key?: DataKey) {
    this.#dir = dir;
    this.#cipher = key?.cipher('parts');
    this.#disk = disk;
  }

  /** Resolves when the file and its name are durable. The file counts as uncommitted until `committed` is called. */
  async write(owner: Buffer, object: Uint8Array): Promise<Pointer> {
    const folder = this.#nextFolder();
    const name = folder.name + randomBytes(NAME_BYTES - 1).toString('hex');
    this.#uncommitted.add(name);
    try {
      await folder.made;
      await this.#writers.run(() => this.#create(name, owner, object));
      await this.#syncFolder(join(this.#dir, folder.name));
      return { name, length: object.length, crc: crc32(object) };
    } catch (error) {
      this.#folder = undefined;
      await this.remove([name]);
      this.committed(name);
      throw error;
    }
  }

  /** Writes a file under the name that it has in another store. The caller syncs the folders. */
  async writeAs(name: string, owner: Buffer, object: Uint8Array): Promise<void> {
    await mkdir(dirname(this.#pathOf(name)), { recursive: true, mode: 0o700 });
    await this.#create(name, owner, object);
  }

  has(name: string): boolean {
    return existsSync(this.#pathOf(name));
  }

  /** Call this once the commit that was to refer to the file has succeeded or failed. */
  committed(name: string): void {
    this.#uncommitted.delete(name);
  }

  /** Whether a running commit is about to add or remove the file. */
  isBusy(name: string): boolean {
    return this.#uncommitted.has(name) || this.#removing.has(name);
  }

  /**
   * Returns the object, or `undefined` if the file is missing, short or damaged.
   * @throws if the file cannot be read at present.
   */
  async read(owner: Buffer, { name, length, crc }: Pointer): Promise<Uint8Array | undefined> {
    const overhead = this.#cipher === undefined ? 0 : OVERHEAD_BYTES;
    const start = LENGTH_BYTES + owner.length + overhead;
    const bytes = await this.#readStart(name, start + length + overhead);
    const object = this.#decrypt(bytes.subarray(start), owner);
    if (object.length !== length || !owner.equals(this.#ownerIn(name, bytes)) || crc32(object) !== crc)
      return undefined;
    this.#damaged.delete(name);
    return new Uint8Array(object.buffer, object.byteOffset, length);
  }

  /** Returns the owner that the file names, which is not verified. */
  async readPartOwner(name: string): Promise<Buffer> {
    return this.#ownerIn(name, await this.#readStart(name, HEADER_BYTES_MAX));
  }

  /** Remembers that a row refers to a damaged file. Returns false if that was known. */
  markDamaged(name: string): boolean {
    if (this.#damaged.has(name)) return false;
    if (this.#damaged.size < DAMAGED_MAX) this.#damaged.add(name);
    return true;
  }

  isDamaged(name: string): boolean {
    return this.#damaged.has(name);
  }

  /** The files whose removal has been requested and is not finished. */
  get removing(): readonly string[] {
    return [...this.#removing.keys()];
  }

  /** Resolves when all removals requested so far have ended. Never rejects. */
  async remove(names: readonly string[] = []): Promise<void> {
    for (const name of names) {
      this.#damaged.delete(name);
      if (!this.#removing.has(name)) this.#removing.set(name, this.#unlink(name));
    }
    await Promise.all(this.#removing.values());
  }

  get hasFolder(): boolean {
    return existsSync(this.#dir);
  }

  /** Lists the part files of a folder. Files with other names are not the store's. */
  async list(folder: string): Promise<readonly string[]> {
    try {
      return (await readdir(join(this.#dir, folder))).filter((name) => NAME.test(name) && name.startsWith(folder));
    } catch (error) {
      if (describeError(error).code === 'ENOENT') return [];
      throw error;
    }
  }

  #ownerIn(name: string, file: Buffer): Buffer {
    const length = file.length < LENGTH_BYTES ? 0 : file.readUInt16BE(0);
    return this.#decrypt(file.subarray(LENGTH_BYTES, LENGTH_BYTES + length), Buffer.from(name));
  }

  /** Returns no bytes if the decryption fails. */
  #decrypt(stored: Buffer, associated: Buffer): Buffer {
    return this.#cipher === undefined ? stored : (this.#cipher.decrypt(stored, associated) ?? Buffer.alloc(0));
  }

  #pathOf(name: string): string {
    return join(this.#dir, name.slice(0, 2), name);
  }

  #nextFolder(): { readonly name: string; readonly made: Promise<void> } {
    const name = partFolderName(Math.floor(this.#written / FILES_PER_TURN) % FOLDERS);
    this.#written += 1;
    if (this.#folder?.name !== name) this.#folder = { name, made: this.#makeFolder(name) };
    return this.#folder;
  }

  /** Syncs the parents even if the folder exists, because a process may have died right after creating it. */
  async #makeFolder(name: string): Promise<void> {
    await mkdir(join(this.#dir, name), { recursive: true, mode: 0o700 });
    await Promise.all([this.#syncFolder(this.#dir), this.#syncFolder(dirname(this.#dir))]);
  }

  async #create(name: string, owner: Buffer, object: Uint8Array): Promise<void> {
    const pieces: readonly Uint8Array[] = [
      headerOf(this.#cipher?.encrypt(owner, Buffer.from(name)) ?? owner),
      this.#cipher?.encrypt(object, owner) ?? object,
    ];
    const file = await this.#disk.open(this.#pathOf(name), 'wx', 0o600);
    try {
      // A disk that fills up takes the first bytes without an error, and refuses the next write.
      for (let left = pieces; left.length > 0;) left = withoutStart(left, (await file.writev([...left])).bytesWritten);
      await file.sync();
    } finally {
      await file.close();
    }
  }

  #syncFolder(path: string): Promise<void> {
    // Windows cannot open a folder, and NTFS journals the name with the file.
    if (process.platform === 'win32') return Promise.resolve();
    const sync =
      this.#nextSync.get(path) ??
      this.#writers.run(async () => {
        this.#nextSync.delete(path);
        await syncPartFolder(path, this.#disk);
      });
    this.#nextSync.set(path, sync);
    return sync;
  }

  /** Returns up to `length` bytes, and none if the file is lost. */
  #readStart(name: string, length: number): Promise<Buffer> {
    return this.#reader.run(async () => {
      const bytes = Buffer.allocUnsafeSlow(length);
      let [done, file]: [number, OpenFile | undefined] = [0, undefined];
      try {
        file = await this.#disk.open(this.#pathOf(name), 'r');
        for (let bytesRead = 1; bytesRead > 0 && done < length; done += bytesRead)
          bytesRead = (await file.readv([bytes.subarray(done)], done)).bytesRead;
        return bytes.subarray(0, done);
      } catch (error) {
        if (LOST.has(describeError(error).code)) return bytes.subarray(0, 0);
        throw error;
      } finally {
        await file?.close();
      }
    });
  }

  async #unlink(name: string): Promise<void> {
    try {
      await this.#writers.run(() => this.#disk.unlink(this.#pathOf(name)));
    } catch (error) {
      if (describeError(error).code !== 'ENOENT') this.onOrphan();
    }
    this.#removing.delete(name);
  }
}

/** Makes the names in a folder durable. Do not call this on Windows. */
export async function syncPartFolder(path: string, disk: Pick<PartDisk, 'open'> = systemDisk): Promise<void> {
  const folder = await disk.open(path, 'r');
  try {
    await folder.sync();
  } catch (error) {
    if (!CANNOT_SYNC.has(describeError(error).code)) throw error;
  } finally {
    await folder.close();
  }
}

function headerOf(owner: Buffer): Buffer {
  const header = Buffer.allocUnsafe(LENGTH_BYTES + owner.length);
  header.writeUInt16BE(owner.length);
  header.set(owner, LENGTH_BYTES);
  return header;
}

function withoutStart(pieces: readonly Uint8Array[], bytes: number): readonly Uint8Array[] {
  let left = bytes;
  return pieces.flatMap((piece) => {
    const rest = piece.subarray(left);
    left -= piece.length - rest.length;
    return rest.length === 0 ? [] : [rest];
  });
}

/** Runs a limited number of tasks at once, in order of arrival. A task never starts synchronously. */
class Slots {
  readonly #waiting: (() => void)[] = [];
  #free: number;

  constructor(slots: number) {
    this.#free = slots;
  }

  async run<Result>(task: () => Promise<Result>): Promise<Result> {
    const isFree = this.#free > 0;
    if (isFree) this.#free -= 1;
    await new Promise<void>((resolve) => (isFree ? resolve() : this.#waiting.push(resolve)));
    try {
      return await task();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#free += 1;
      else next();
    }
  }
}
