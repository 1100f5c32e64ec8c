/**
 * Reads and writes the files of one data folder that `data-layout.ts` lists. Without a key they are plain, and with a
 * key they have the format of `frames.ts`. Operations on one file run in the order of their calls.
 *
 * Reads throw the errors of the file system, such as `ENOENT`, and `DamagedFileError`.
 */
import { appendFile, type FileHandle, open, readFile, rm, stat } from 'node:fs/promises';
import { relative, sep } from 'node:path';
import { type Cipher, DataKey } from '../../../storage/cipher/data-key.ts';
import { openBytes, type OpenFile } from '../disk/disk-bytes.ts';
import { writeDurably, type WriteOptions } from '../disk/durable.ts';
import { unlessMissing } from '../disk/local-file.ts';
import {
  appendBlocks,
  type Chunks,
  createWriter,
  encodeBlocks,
  type FileWriter,
  openBlocks,
  readAt,
  readBlocks,
  readLastBlock,
  writeAt,
} from './block-file.ts';
import { type Layout, dataFileLayoutOf, originalName } from './data-layout.ts';
import { FRAME_BLOCK_BYTES, DamagedFileError, Frames } from './frames.ts';

export interface Range {
  readonly start: number;
  readonly length: number;
}

/** The range is the line's place in the file, for `lineAt`. */
export interface Line extends Range {
  readonly bytes: Buffer;
}

/** The form in which a worker thread receives a `DataFiles`. */
export interface SharedFiles {
  readonly dir: string;
  readonly secret: Uint8Array | undefined;
}

const RANGE_CHUNK_BYTES = 1024 * 1024;
const NO_FOLDER = '';

export class DataFiles {
  readonly dir: string;
  /** `undefined` while the folder is locked. */
  #state: { readonly key: DataKey | undefined; readonly cipher: Cipher | undefined } | undefined;
  /** By path, the last operation that has not ended. */
  readonly #turns = new Map<string, Promise<unknown>>();
  #exclusive: Promise<unknown> | undefined;

  constructor(dir: string, key?: DataKey) {
    this.dir = dir;
    this.use(key);
  }

  /** For a folder of which it is not known yet whether it is encrypted. */
  static locked(dir: string): DataFiles {
    const files = new DataFiles(dir);
    files.lock();
    return files;
  }

  static async from({ dir, secret }: SharedFiles): Promise<DataFiles> {
    return new DataFiles(dir, secret && (await DataKey.from(secret)));
  }

  /** False while the folder is locked. */
  get hasKey(): boolean {
    return this.#state?.key !== undefined;
  }

  /** `undefined` if the folder is plain. @throws while the folder is locked. */
  get key(): DataKey | undefined {
    return this.#unlocked().key;
  }

  share(): SharedFiles {
    return { dir: this.dir, secret: this.key?.secret };
  }

  /** Sets the key of later operations. It converts no file. */
  use(key: DataKey | undefined): void {
    if (key !== undefined && this.dir === NO_FOLDER) throw new Error('Only a data folder can be encrypted.');
    this.#state = { key, cipher: key?.cipher('files') };
  }

  /** Makes every read and write fail until `use` is called. */
  lock(): void {
    this.#state = undefined;
  }

  /** Runs `work` after all earlier operations. Later ones wait until it ends, so `work` must not await any. */
  exclusive<T>(work: () => Promise<T>): Promise<T> {
    const result = Promise.all([this.#exclusive, ...this.#turns.values()]).then(work);
    const release = (): void => {
      if (this.#exclusive === ended) this.#exclusive = undefined;
    };
    const ended = result.then(release, release);
    this.#exclusive = ended;
    return result;
  }

  /** Runs `work` as an operation on a file, for example to rename it. */
  inTurn<T>(path: string, work: () => Promise<T>): Promise<T> {
    const result = Promise.all([this.#exclusive, this.#turns.get(path)]).then(work);
    const release = (): void => {
      if (this.#turns.get(path) === ended) this.#turns.delete(path);
    };
    const ended = result.then(release, release);
    this.#turns.set(path, ended);
    return result;
  }

  /** Whether `path` is one of this folder's listed files. */
  holds(path: string): boolean {
    return this.dir !== NO_FOLDER && dataFileLayoutOf(this.#nameOf(path)) !== undefined;
  }

  /** Reads a path that may also be a file of the user. */
  readerOf(path: string): Pick<DataFiles, 'openBytes' | 'stream'> {
    return this.holds(path) ? this : PLAIN_FILES;
  }

  read(path: string): Promise<Buffer> {
    return this.#run(path, 'blocks', (frames) =>
      frames === undefined ? readFile(path) : withFile(path, 'r', (file) => joined(readBlocks(frames, file))),
    );
  }

  /** @throws DamagedFileError also if the file ends before the range does. */
  range(path: string, range: Range): Promise<Buffer> {
    return joined(this.stream(path, range));
  }

  /** @throws DamagedFileError also if the file ends before the range does. */
  async *stream(path: string, range?: Range): AsyncGenerator<Buffer, void> {
    const { file, frames } = await this.#open(path, 'blocks');
    const { start = 0, length = Infinity } = range ?? {};
    const chunks = frames ? readBlocks(frames, file, start, start + length) : plainChunks(file, range);
    let count = 0;
    try {
      for await (const chunk of chunks) {
        count += chunk.length;
        yield chunk;
      }
    } finally {
      await file.close();
    }
    if (range !== undefined && count < length) throw new DamagedFileError(path);
  }

  /** The size of the content. */
  size(path: string): Promise<number> {
    return this.#run(path, 'blocks', async (frames) => {
      const { size } = await (frames ? withFile(path, 'r', (file) => readLastBlock(frames, file)) : stat(path));
      return size;
    });
  }

  /** Replaces a file at once or not at all. Its folder must exist. */
  replace(path: string, content: string | Uint8Array | Chunks, options?: WriteOptions): Promise<void> {
    const bytes = typeof content === 'string' ? Buffer.from(content) : content;
    return this.#run(path, 'blocks', (frames) =>
      writeDurably(path, frames ? encodeBlocks(frames, bytes instanceof Uint8Array ? [bytes] : bytes) : bytes, options),
    );
  }

  /** Extends or creates an input. A crash during the call can leave the file unreadable; a log survives that. */
  append(path: string, bytes: Uint8Array, { sync = false } = {}): Promise<void> {
    return this.#run(path, 'blocks', (frames) =>
      frames ? appendBlocks(frames, path, bytes, sync) : appendFile(path, bytes, { flush: sync }),
    );
  }

  sync(path: string): Promise<void> {
    return this.inTurn(path, () => withFile(path, 'r+', (file) => file.sync()));
  }

  remove(path: string): Promise<void> {
    return this.inTurn(path, () => rm(path, { force: true }));
  }

  /** Opens a file for synchronous reads at any position. */
  openBytes(path: string): OpenFile {
    const frames = this.#framesNow(path);
    return frames ? openBlocks(frames, path) : openBytes(path);
  }

  /** Creates or empties a file for synchronous writes. */
  create(path: string): FileWriter {
    return createWriter(this.#framesNow(path), path);
  }

  /** Extends or creates a log. The line break before each line ends a line that a crash or a full disk has torn. */
  appendLines(path: string, lines: readonly string[], { sync = false } = {}): Promise<void> {
    return this.#run(path, 'log', async (frames) => {
      const size = (frames && (await unlessMissing(stat(path)))?.size) ?? 0;
      let text = '';
      for (const line of lines)
        text += `\n${frames ? frames.encryptLine(size + text.length + 1, Buffer.from(line)) : line}`;
      await appendFile(path, text, { flush: sync });
    });
  }

  /** Yields the lines of a log. A missing log has none. A plain log also yields its torn and erased lines. */
  async *lines(path: string): AsyncGenerator<Line, void> {
    const opened = await unlessMissing(this.#open(path, 'log'));
    if (opened === undefined) return;
    try {
      yield* logLines(opened.frames, opened.file);
    } finally {
      await opened.file.close();
    }
  }

  /** Reads a line of a log again. An erased line is blank. */
  lineAt(path: string, { start, length }: Range): Promise<Buffer> {
    return this.#run(path, 'log', async (frames) => {
      const stored = await withFile(path, 'r', (file) => readAt(file, start, length));
      return frames ? (frames.decryptLine(start, stored) ?? Buffer.alloc(0)) : stored;
    });
  }

  /** Overwrites lines of a log in place, which needs no free space and moves no other line. */
  eraseLines(path: string, matches: (line: Buffer) => boolean): Promise<void> {
    return this.#run(path, 'log', async (frames) => {
      const places: Range[] = [];
      await unlessMissing(
        withFile(path, 'r', async (file) => {
          for await (const { bytes, ...place } of logLines(frames, file)) if (matches(bytes)) places.push(place);
        }),
      );
      if (places.length === 0) return;
      await withFile(path, 'r+', async (file) => {
        for (const { start, length } of places) await writeAt(file, start, Buffer.alloc(length, ' '));
        await file.sync();
      });
    });
  }

  /** Replaces a log at once or not at all, with `convert` applied to each of its lines. */
  rewriteLines(path: string, convert: (line: Buffer) => string): Promise<void> {
    return this.#run(path, 'log', (frames) => writeDurably(path, convertedLog(frames, path, convert)));
  }

  #open(path: string, layout: Layout): Promise<{ file: FileHandle; frames: Frames | undefined }> {
    return this.#run(path, layout, async (frames) => ({ frames, file: await open(path) }));
  }

  #run<T>(path: string, layout: Layout, work: (frames: Frames | undefined) => Promise<T>): Promise<T> {
    return this.inTurn(path, () => work(this.#framesOf(path, layout)));
  }

  #framesNow(path: string): Frames | undefined {
    if (this.#exclusive !== undefined) throw new Error('The data folder is being converted.');
    return this.#framesOf(path, 'blocks');
  }

  /** A plain folder checks the name too, because a conversion would miss an unlisted file. */
  #framesOf(path: string, layout: Layout): Frames | undefined {
    const { cipher } = this.#unlocked();
    if (this.dir === NO_FOLDER) return undefined;
    const name = this.#nameOf(path);
    if (dataFileLayoutOf(name) !== layout)
      throw new Error(`The layout of the data folder does not list ${name} as ${layout}.`);
    return cipher && new Frames(cipher, originalName(name));
  }

  #nameOf(path: string): string {
    return relative(this.dir, path).replaceAll(sep, '/');
  }

  #unlocked() {
    if (this.#state === undefined) throw new Error('The data folder is locked.');
    return this.#state;
  }
}

/** For files that are never encrypted, such as those of a backup set. It accepts any path. */
export const PLAIN_FILES = new DataFiles(NO_FOLDER);

/** Splits at line breaks, and omits empty lines. */
export async function* splitNonEmptyLines(chunks: AsyncIterable<Buffer>): AsyncGenerator<Line, void> {
  let start = 0;
  let pieces: Buffer[] = [];
  for await (const chunk of chunks) {
    let from = 0;
    for (let end = chunk.indexOf('\n'); end >= 0; end = chunk.indexOf('\n', from)) {
      const bytes = Buffer.concat([...pieces, chunk.subarray(from, end)]);
      if (bytes.length > 0) yield { start, length: bytes.length, bytes };
      start += bytes.length + 1;
      pieces = [];
      from = end + 1;
    }
    pieces.push(chunk.subarray(from));
  }
  const bytes = Buffer.concat(pieces);
  if (bytes.length > 0) yield { start, length: bytes.length, bytes };
}

async function* logLines(frames: Frames | undefined, file: FileHandle): AsyncGenerator<Line, void> {
  for await (const line of splitNonEmptyLines(plainChunks(file))) {
    const bytes = frames ? frames.decryptLine(line.start, line.bytes) : line.bytes;
    if (bytes !== undefined) yield { ...line, bytes };
  }
}

async function* convertedLog(
  frames: Frames | undefined,
  path: string,
  convert: (line: Buffer) => string,
): AsyncGenerator<Buffer, void> {
  await using file = await open(path);
  let size = 0;
  for await (const { bytes } of logLines(frames, file)) {
    const line = convert(bytes);
    const stored = Buffer.from(`\n${frames ? frames.encryptLine(size + 1, Buffer.from(line)) : line}`);
    size += stored.length;
    yield stored;
  }
}

async function* plainChunks(file: FileHandle, range?: Range): AsyncGenerator<Buffer, void> {
  const [end, step] = range ? [range.start + range.length, RANGE_CHUNK_BYTES] : [Infinity, FRAME_BLOCK_BYTES];
  for (let at = range?.start ?? 0; at < end; at += step) {
    const chunk = await readAt(file, at, Math.min(step, end - at));
    if (chunk.length > 0) yield chunk;
    if (chunk.length < step) return;
  }
}

async function joined(chunks: AsyncIterable<Buffer>): Promise<Buffer> {
  return Buffer.concat(await Array.fromAsync(chunks));
}

async function withFile<T>(path: string, flags: string, use: (file: FileHandle) => Promise<T>): Promise<T> {
  const file = await open(path, flags);
  return use(file).finally(() => file.close());
}
