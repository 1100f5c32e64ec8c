/**
 * Copies a closed store into a new directory under another key, or under none:
 *
 *     check all tables ── invalidate stale rows ── copy rows and part files ── read back ── sync
 *
 * The source changes only as it would on an open. Damage carries over: a damaged row is written as damaged, a damaged
 * part file becomes a missing one, and a row without a readable key is recorded as a loss.
 */
import { createHash } from 'node:crypto';
import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { CRC_BYTES } from './base/envelope.ts';
import { describeError, StoreUnavailableError } from './base/errors.ts';
import { isHintKey, justAfter, objectKey } from './base/keyspace.ts';
import type { DataKey } from './cipher/data-key.ts';
import { copyBootFiles, IDENTITY_KEY, transferIdentity } from './identity.ts';
import { assertKey, saveKeyCheck } from './key-check.ts';
import { Database } from './level/database.ts';
import { defaultFlush } from './level/flush-drive.ts';
import { createLevel, type Level, type LevelFactory, USUAL_BUFFER_BYTES } from './level/level.ts';
import { PURGE_FREE_BYTES } from './level/purge.ts';
import { isFormatKey, type RowCodec, rowCodec } from './level/row-codec.ts';
import { openOrArchive } from './open-level.ts';
import { beginMigration } from './parts/migration.ts';
import type { PartDisk } from './parts/part-disk.ts';
import { PartFiles, PARTS_DIR, syncPartFolder } from './parts/part-files.ts';
import { copyNote } from './recovery/archive.ts';
import { invalidateStaleRows } from './recovery/stale-rows.ts';
import type { Pointer } from './rows/pointer.ts';
import { hintRef, pointerIn } from './rows/records.ts';
import { checkSchema, formatRows, raiseSchema } from './rows/schema.ts';
import { FileReader } from './tables/file-reader.ts';
import { liveTables } from './tables/manifest.ts';
import { TableChecks } from './tables/table-checks.ts';

export interface ConvertOptions {
  readonly from: string;
  /** This directory is emptied first, and removed after a failure. Rename it to `from` before opening it. */
  readonly to: string;
  readonly fromKey: DataKey | undefined;
  readonly toKey: DataKey | undefined;
  readonly onProgress?: ((doneBytes: number, totalBytes: number) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
  /** These two let tests simulate faults. */
  readonly createLevel?: LevelFactory;
  readonly partDisk?: PartDisk;
}

interface Row {
  readonly key: Buffer;
  /** A damaged row has zeros of its original length, which the counters of hints rely on. */
  readonly payload: Buffer;
  readonly isDamaged: boolean;
}

const CHUNK_ROWS = 4_096;
const CHUNK_BYTES = 1024 * 1024;
/** Encryption adds up to 82 bytes to a row, and a table's entry and filter about 14. */
const ROW_GROWTH_BYTES = 96;
/** The assumed growth of files whose rows are not measured, such as the uncompressed log. */
const FILE_GROWTH = 2;
const FIRST_KEY: Buffer = Buffer.of(0);
const OBJECT_FAMILY = 0x6f;

/** Estimates the free space that a conversion needs. The store may be open. */
export async function bytesToConvert(dir: string): Promise<number> {
  const rowBytes = await encryptedRowBytes(dir);
  const compactionBytes = Math.min(rowBytes, PURGE_FREE_BYTES);
  return rowBytes + compactionBytes + (await sumPartFileSizes(dir));
}

/** Encrypted rows do not compress, so a table can grow twentyfold. */
async function encryptedRowBytes(dir: string): Promise<number> {
  let total = FILE_GROWTH * (await sumFileSizes(dir));
  let reader: FileReader | undefined;
  for (const table of liveTables(dir) ?? []) {
    try {
      reader ??= new FileReader(dir, 0);
      const { rows, bytes } = reader.measure(table);
      total += bytes + rows * ROW_GROWTH_BYTES - FILE_GROWTH * table.size;
    } catch {
      // A compaction has removed the table, or it is unreadable. The assumed growth applies.
    }
    await setImmediate();
  }
  return Math.ceil(total);
}

/** @throws StoreKeyError before any file is changed, StoreLockedError, the signal's reason, or an I/O error. */
export async function convertStore(options: ConvertOptions): Promise<void> {
  const { from, to, fromKey, createLevel: create = createLevel } = options;
  assertKey(from, fromKey);
  const [codec, checks] = [rowCodec(fromKey), new TableChecks(from, Infinity)];
  const { level } = await openOrArchive(from, create, checks, codec);
  const database = new Database(from, create, level, { codec });
  try {
    await checkSchema(database, fromKey);
    await raiseSchema(database, fromKey, beginMigration);
    await invalidateStaleRows(database, checks.lostRows);
    checks.converted(false);
    await rm(to, { recursive: true, force: true });
    await mkdir(to, { mode: 0o700 });
    const copy = new StoreCopy(options, await sumFileSizes(from), await sumPartFileSizes(from));
    await copy.run(level, create);
    if (copy.hasSkipped) checks.converted(true);
  } catch (error) {
    await rm(to, { recursive: true, force: true }).catch(() => undefined);
    throw error;
  } finally {
    await database.close();
  }
}

class StoreCopy {
  hasSkipped = false;
  readonly #options: ConvertOptions;
  readonly #files: { readonly from: PartFiles; readonly to: PartFiles };
  readonly #tableBytes: number;
  readonly #totalBytes: number;
  readonly #done = { copied: 0, parts: 0, verified: 0 };
  readonly #written = new RowSum();

  constructor(options: ConvertOptions, tableBytes: number, partBytes: number) {
    const { from, to, fromKey, toKey, partDisk } = options;
    this.#options = options;
    this.#files = {
      from: new PartFiles(join(from, PARTS_DIR), partDisk, fromKey),
      to: new PartFiles(join(to, PARTS_DIR), partDisk, toKey),
    };
    this.#tableBytes = tableBytes;
    this.#totalBytes = 2 * tableBytes + partBytes;
  }

  async run(source: Level, create: LevelFactory): Promise<void> {
    const { from, to, toKey, partDisk, onProgress } = this.#options;
    saveKeyCheck(to, toKey?.check);
    copyNote(from, to);
    copyBootFiles(from, to);
    await withLevel(create(to), (target) => this.#copyRows(source, target));
    await withLevel(create(to), (target) => this.#verifyRows(target));
    const parts = this.#files.to.hasFolder ? [...(await listEntryPaths(join(to, PARTS_DIR))), join(to, PARTS_DIR)] : [];
    if (process.platform !== 'win32')
      for (const path of [...parts, to, dirname(to)]) await syncPartFolder(path, partDisk);
    await defaultFlush?.(to);
    onProgress?.(this.#totalBytes, this.#totalBytes);
  }

  async #copyRows(source: Level, target: Level): Promise<void> {
    const { from, to, fromKey, toKey } = this.#options;
    const codec = rowCodec(toKey);
    await target.batch(
      formatRows(toKey).map((row) => ({ type: 'put', ...row })),
      { sync: true },
    );
    for await (const { rows, next } of readRows(source, rowCodec(fromKey), () => (this.hasSkipped = true))) {
      const batch = target.batch();
      for (const row of rows) {
        const { key, isDamaged } = row;
        const payload = !isDamaged && key.equals(IDENTITY_KEY) ? transferIdentity(from, to, row.payload) : row.payload;
        const stored = codec.storedKey(key);
        batch.put(stored, isDamaged ? codec.invalidValue(stored, payload) : codec.storedValue(stored, payload));
        this.#written.add({ key, payload, isDamaged });
        const file = fileOf(row);
        if (file !== undefined) await this.#copyFile(file.owner, file.pointer);
      }
      await batch.write({ sync: true });
      this.#done.copied = Math.max(this.#done.copied, await source.approximateSize(FIRST_KEY, next));
      this.#report();
    }
  }

  /** An object and its hints share a file, which is copied once. */
  async #copyFile(owner: Buffer, pointer: Pointer): Promise<void> {
    const { from, to } = this.#files;
    const object = to.has(pointer.name) ? undefined : await from.read(owner, pointer);
    if (object === undefined) return;
    await to.writeAs(pointer.name, owner, object);
    const copy = await to.read(owner, pointer);
    if (copy === undefined || Buffer.compare(copy, object) !== 0) refuseCopy();
    this.#done.parts += object.length;
    this.#report();
  }

  async #verifyRows(target: Level): Promise<void> {
    const found = new RowSum();
    for await (const { rows } of readRows(target, rowCodec(this.#options.toKey), refuseCopy)) {
      for (const row of rows) found.add(row);
      this.#done.verified = Math.floor((this.#tableBytes * found.count) / Math.max(this.#written.count, 1));
      this.#report();
    }
    if (found.count !== this.#written.count || found.hash !== this.#written.hash) refuseCopy();
  }

  #report(): void {
    const { copied, parts, verified } = this.#done;
    this.#options.onProgress?.(Math.min(copied + parts + verified, this.#totalBytes), this.#totalBytes);
    this.#options.signal?.throwIfAborted();
  }
}

/** A digest of rows that does not depend on their order, which encryption changes. */
class RowSum {
  count = 0;
  hash = 0n;

  add({ key, payload, isDamaged }: Row): void {
    this.count += 1;
    this.hash ^= createHash('sha256')
      .update(`${key.length} ${isDamaged}`)
      .update(key)
      .update(payload)
      .digest()
      .readBigUInt64BE();
  }
}

/**
 * Yields all rows but those of the format, in chunks. LevelDB skips what it cannot read, and reports the error only in
 * place of the last chunk. One iterator must therefore run to the end, and after damage that chunk is read row by row.
 */
async function* readRows(
  level: Level,
  codec: RowCodec,
  onSkip: () => void,
): AsyncGenerator<{ readonly rows: readonly Row[]; readonly next: Buffer }> {
  let next = FIRST_KEY;
  for (const rowsMax of [CHUNK_ROWS, 1]) {
    const iterator = level.iterator({ gte: next, highWaterMarkBytes: CHUNK_BYTES });
    try {
      for (let chunk = await iterator.nextv(rowsMax); chunk.length > 0; chunk = await iterator.nextv(rowsMax)) {
        next = justAfter(chunk.at(-1)?.[0] ?? next);
        const rows = chunk.filter(([key]) => !isFormatKey(key)).map(([key, value]) => decodeRow(codec, key, value));
        if (rows.includes(undefined)) onSkip();
        yield { rows: rows.filter((row) => row !== undefined), next };
      }
      return;
    } catch (error) {
      if (describeError(error).code !== 'LEVEL_CORRUPTION') throw error;
      onSkip();
    } finally {
      await iterator.close();
    }
  }
}

function decodeRow(codec: RowCodec, stored: Buffer, value: Buffer): Row | undefined {
  const [key, payload] = [codec.plainKey(stored), codec.payload(stored, value)];
  const length = Math.max(value.length - CRC_BYTES - codec.overhead, 0);
  return key && { key, payload: payload ?? Buffer.alloc(length), isDamaged: payload === undefined };
}

function fileOf({ key, payload, isDamaged }: Row): { readonly owner: Buffer; readonly pointer: Pointer } | undefined {
  const pointer = !isDamaged && (key[0] === OBJECT_FAMILY || isHintKey(key)) ? pointerIn(key, payload) : undefined;
  if (pointer === undefined) return undefined;
  if (!isHintKey(key)) return { owner: key, pointer };
  const ref = hintRef(key.toString('utf8', key.indexOf(0) + 1), payload);
  return ref && { owner: objectKey(ref), pointer };
}

function refuseCopy(): never {
  throw new StoreUnavailableError('the converted store differs from its original');
}

async function withLevel(level: Level, work: (level: Level) => Promise<void>): Promise<void> {
  try {
    await level.open({ writeBufferSize: USUAL_BUFFER_BYTES });
    await work(level);
  } finally {
    await level.close();
  }
}

async function listEntryPaths(dir: string): Promise<readonly string[]> {
  return (await readdir(dir)).map((name) => join(dir, name));
}

/** Sums the files directly in a folder. Unreadable ones count as empty. */
async function sumFileSizes(dir: string): Promise<number> {
  const found = await Promise.all(
    (await listEntryPaths(dir).catch(() => [])).map((path) => stat(path).catch(() => undefined)),
  );
  return found.reduce((sum, file) => sum + (file?.isFile() === true ? file.size : 0), 0);
}

async function sumPartFileSizes(store: string): Promise<number> {
  let bytes = 0;
  for (const folder of await listEntryPaths(join(store, PARTS_DIR)).catch(() => []))
    bytes += await sumFileSizes(folder);
  return bytes;
}
