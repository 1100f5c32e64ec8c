/**
 * Stores the parts of a file and builds its manifest, from a stream or from parts that a window sends:
 *
 *     body ─► cut ─► write the new parts, a few at a time ─► manifest
 *
 * An upload buffers only a few parts, and a later attempt needs no state in memory.
 */
import { copyWithHeadroom } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import {
  encodeManifest,
  FILE_BYTES_MAX,
  type Manifest,
  manifestWith,
  type Part,
  PART_BYTES,
  type StoredPart,
  storedTypeOf,
} from '../../base/formats/manifest.ts';
import { t } from '../../shared/messages/errors.ts';
import { hasCode } from '../../shared/reads.ts';
import type { ChunkedLayout } from './chunked/chunked-layout.ts';
import { CONTENT_CUT, cutInParts, EQUAL_CUT } from './cut.ts';
import { startOfIds } from './file-ids.ts';
import type { FolderQuota } from './folder-quota.ts';
import { keyIn, quiet, restKeyIn, type Upload, type UploadName } from './layout.ts';
import type { LocalParts } from './local/local-copies.ts';
import type { PartCopies } from './part-copies.ts';
import { type Parts, sha256, type Writing } from './parts.ts';
import type { UnreplicatedFiles } from './unreplicated-files.ts';
import { WriteGroups } from './write-groups.ts';

export interface Incoming extends KeyName {
  readonly contentType: string;
  /** Identifies all attempts of one upload. Without it, the upload cannot be resumed. */
  readonly uploadId?: string;
  /** The body's offset. An earlier attempt has stored the bytes before it. */
  readonly from?: number;
  /** Size of the whole file, if it is known. */
  readonly size?: number;
  /** Accepts a local-only write if no other device is reachable. */
  readonly w?: 'any';
}

/** Identifies the upload that a part belongs to. */
interface OfUpload {
  readonly fileId: string;
  readonly generation: string;
}

interface SentPart extends OfUpload {
  readonly offset: number;
  readonly bytes: Uint8Array;
  readonly w?: 'any';
  /** Shared by a write and its offline fallback. */
  readonly writeId?: string;
}

interface SentParts extends OfUpload {
  readonly size: number;
  readonly contentType: string;
  readonly hashes: readonly Buffer[];
  readonly sizes: readonly number[];
}

/** The parts of a file so far, and the key of the bytes after them if the attempt was interrupted. */
interface Progress {
  readonly parts: StoredPart[];
  rest?: string;
}

/** An encoded manifest, to be written under the file's key. */
export interface EncodedManifest {
  readonly value: Buffer;
  readonly contentType: string;
}

export interface UploadsInit {
  readonly parts: Parts;
  readonly chunked: ChunkedLayout;
  readonly copies: PartCopies;
  readonly folders: FolderQuota;
  readonly read: (manifest: Manifest, start: number, end: number) => AsyncIterable<Buffer>;
  /** Returns the local disk space available for files. */
  readonly roomBytes: () => Promise<number>;
  /** The local copies of parts that this device does not own. */
  readonly local?: LocalParts;
  /** Tracks files whose parts may exist only on this device. */
  readonly unreplicated?: Pick<UnreplicatedFiles, 'note' | 'inherited'>;
}

const MEBIBYTE = 1024 * 1024;
/** Free disk space is checked after this many new parts (about 16 MiB). */
const LOOK_EVERY = 32;
/** A window that sends no part for this long has paused its upload, or has gone. */
const PART_GAP_MS = 15_000;

export class Uploads {
  readonly #init: UploadsInit;
  #streams = 0;
  /** The time of the latest call of each unfinished upload whose parts are sent separately. */
  readonly #lastCallMs = new Map<string, number>();

  constructor(init: UploadsInit) {
    this.#init = init;
  }

  /** Whether a file is arriving. Between its parts, the engine has no write under way. */
  get isReceiving(): boolean {
    this.#dropIdle();
    return this.#streams > 0 || this.#lastCallMs.size > 0;
  }

  #markActive(id: string): void {
    this.#dropIdle();
    this.#lastCallMs.set(id, this.#init.parts.clock.nowMs());
  }

  #dropIdle(): void {
    const nowMs = this.#init.parts.clock.nowMs();
    for (const [id, atMs] of this.#lastCallMs) if (nowMs - atMs >= PART_GAP_MS) this.#lastCallMs.delete(id);
  }

  /** Returns the SHA-256 of each `PART_BYTES` that earlier attempts have stored from the start of the file. */
  async received(name: KeyName, uploadId: string): Promise<readonly Buffer[]> {
    const upload = await this.#open(name, uploadId, true);
    const stored = manifestOfUpload(upload, '', fromStart(upload));
    const count = Math.floor(stored.size / PART_BYTES);
    const hashes: Buffer[] = [];
    for await (const bytes of cutInParts(this.#init.read(stored, 0, count * PART_BYTES), EQUAL_CUT))
      hashes.push(sha256(bytes));
    return hashes;
  }

  /**
   * Starts or resumes the upload of a new file whose parts are sent separately.
   * @throws ApiError `VALUE_TOO_LARGE`.
   */
  async begin(name: KeyName, uploadId: string, size: number): Promise<Upload> {
    checkFileSize(size);
    await this.#init.folders.mustFit(name, size);
    const upload = await this.#open(name, uploadId, false);
    await this.#mustFit(size - bytesOf(upload.stored));
    await this.#init.chunked.begin(upload);
    this.#markActive(upload.id);
    return upload;
  }

  /** @returns the part's hash. @throws ApiError `BAD_REQUEST`, `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`. */
  async storePart({ offset, bytes, w, writeId, fileId: id, generation }: SentPart): Promise<Buffer> {
    const upload = { id, generation };
    const { bytesMax } = CONTENT_CUT;
    if (bytes.length === 0 || bytes.length > bytesMax)
      throw new ApiError('BAD_REQUEST', `bytes: a part has 1 to ${bytesMax}`);
    const hash = sha256(bytes);
    const part = { key: keyIn(upload, offset, hash), size: bytes.length, hash };
    await this.#writePart(upload.id, part, bytes, {
      ...(w && { w }),
      ...(writeId !== undefined && { writeId }),
      isAwaited: false,
    });
    this.#markActive(id);
    return hash;
  }

  /**
   * Builds the manifest of an upload whose parts were sent separately.
   * @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`.
   */
  async buildUploadManifest(
    name: KeyName,
    { size, contentType, hashes, sizes, fileId: id, generation }: SentParts,
  ): Promise<EncodedManifest> {
    checkFileSize(size);
    const upload = { id, generation };
    let end = 0;
    const parts = hashes.map((hash, index) => {
      const bytes = sizes[index] ?? 0;
      return { key: keyIn(upload, (end += bytes) - bytes, hash), size: bytes, hash };
    });
    if (end !== size || parts.some((part) => part.size === 0))
      throw new ApiError('BAD_REQUEST', `hashes: these are not the parts of a file of ${size} bytes`);
    return this.#finish(name, upload, manifestOfUpload(upload, contentType, parts), 0);
  }

  /** @throws ApiError `VALUE_TOO_LARGE`, `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`, `BAD_REQUEST`, `NOT_FOUND`. */
  async store(incoming: Incoming, body: AsyncIterable<Buffer>): Promise<EncodedManifest> {
    this.#streams += 1;
    try {
      return await this.#store(incoming, body);
    } finally {
      this.#streams -= 1;
    }
  }

  async #store(incoming: Incoming, body: AsyncIterable<Buffer>): Promise<EncodedManifest> {
    const { uploadId, from = 0, size: told } = incoming;
    const beganMs = this.#init.parts.clock.wallMs();
    const bytesMax = await this.#init.folders.mustFit(incoming, told ?? 0);
    const upload = await this.#open(incoming, uploadId, true);
    if (told !== undefined) await this.#mustFit(told - Math.max(bytesOf(upload.stored), bytesOf(upload.shared)));
    const earlier = manifestOfUpload(upload, '', partsUpTo(upload, from));
    const before = earlier.parts.filter(({ key, offset, size }) => offset + size <= from && key !== upload.rest?.key);
    const { chunked } = this.#init;
    await chunked.begin(upload);
    // The bytes after the last whole part are cut again, so that the parts do not depend on the interruption.
    const rest = joined(this.#init.read(earlier, bytesOf(before), from), sized(body, from, told));
    const progress: Progress = { parts: [...before] };
    try {
      await this.#write(upload, { incoming, progress, bytesMax }, rest);
    } catch (error) {
      // An upload cannot be resumed if it has no id or ran out of space.
      if (uploadId === undefined || hasCode(error, 'VALUE_TOO_LARGE')) void quiet(chunked.abandon(incoming, upload));
      else
        await chunked
          .pause(upload, manifestOfUpload(upload, '', progress.parts).parts, progress.rest)
          .catch(() => undefined);
      throw error;
    }
    const manifest = manifestOfUpload(upload, incoming.contentType, progress.parts);
    return this.#finish(incoming, upload, manifest, this.#init.parts.clock.wallMs() - beganMs);
  }

  /** @param shares The upload shares parts with the key's other versions. */
  #open(name: KeyName, uploadId: string | undefined, shares: boolean): Promise<Upload> {
    const start = uploadId === undefined ? undefined : startOfIds(name.bucket, name.key, uploadId);
    return this.#init.chunked.open(name, start, shares);
  }

  async #finish(name: KeyName, upload: UploadName, manifest: Manifest, tookMs: number): Promise<EncodedManifest> {
    await this.#init.chunked.finish(name, upload, manifest, tookMs);
    this.#lastCallMs.delete(upload.id);
    return { value: encodeManifest(manifest), contentType: storedTypeOf(manifest) };
  }

  async #writePart(id: string, part: StoredPart, bytes: Uint8Array, writing: Writing): Promise<void> {
    if (writing.w === 'any') await this.#init.unreplicated?.note(id);
    await Promise.all([
      this.#init.parts.write(part.key, bytes, writing),
      this.#init.local?.keepPart(id, part, bytes, 'upload'),
    ]);
    if (writing.w === undefined) this.#init.copies.note(id, part.key);
  }

  /** Cuts `body`, which continues `progress`, and stores the parts that the team does not have yet. */
  async #write(
    upload: Upload,
    {
      incoming,
      progress,
      bytesMax,
    }: { readonly incoming: Incoming; readonly progress: Progress; readonly bytesMax: number },
    body: AsyncIterable<Buffer>,
  ): Promise<void> {
    const stored = new Map(upload.stored.map((part) => [`${part.offset} ${part.hash.toString('latin1')}`, part]));
    const shared = new Map(upload.shared.toReversed().map((part) => [part.hash.toString('latin1'), part]));
    const { parts } = progress;
    const writes = new WriteGroups(this.#init.parts.clock);
    const w = incoming.w === undefined ? {} : { w: incoming.w };
    let end = bytesOf(parts);
    let room = bytesMax;
    let added = 0;
    const keepRest = (bytes: Buffer): void => {
      if (incoming.uploadId === undefined) return;
      const key = restKeyIn(upload, end, sha256(bytes));
      progress.rest = key;
      writes.add(() => this.#init.parts.write(key, bytes, { ...w, isAwaited: false }));
    };
    try {
      for await (const bytes of cutInParts(body, CONTENT_CUT, keepRest)) {
        const hash = sha256(bytes);
        const own = { key: keyIn(upload, end, hash), size: bytes.length, hash };
        const there = stored.get(`${end} ${hash.toString('latin1')}`) ?? shared.get(hash.toString('latin1'));
        end += bytes.length;
        if (end > FILE_BYTES_MAX) throw tooLarge();
        if (end > room) room = await this.#init.folders.mustFit(incoming, end);
        parts.push(there ?? own);
        if (there !== undefined) {
          await this.#init.local?.keepPart(upload.id, there, bytes, 'upload');
          continue;
        }
        added += 1;
        // Recheck free space periodically: the file's size may be unknown, and other writes use the disk too.
        if (added % LOOK_EVERY === 0) await this.#mustHaveRoom();
        const copy = copyWithHeadroom(bytes, allocate);
        const writing = { ...w, isAwaited: added > 1 };
        writes.add(() => this.#writePart(upload.id, own, copy, writing));
        await writes.ready();
      }
    } catch (error) {
      // The next attempt must find every part that has arrived.
      await writes.finish().catch(() => undefined);
      throw error;
    }
    await writes.finish();
  }

  async #mustHaveRoom(): Promise<void> {
    if ((await this.#init.roomBytes()) <= 0) throw new ApiError('VALUE_TOO_LARGE', t.phrase('diskFullDuringUpload'));
  }

  async #mustFit(bytes: number): Promise<void> {
    const room = await this.#init.roomBytes();
    if (bytes > room)
      throw new ApiError(
        'VALUE_TOO_LARGE',
        t.phrase('fileExceedsDisk', { size: String(inMebibytes(bytes)), room: String(inMebibytes(Math.max(0, room))) }),
      );
  }
}

/** @throws ApiError `VALUE_TOO_LARGE`. */
export function checkFileSize(size: number): void {
  if (size > FILE_BYTES_MAX) throw tooLarge();
}

function allocate(length: number): Buffer {
  return Buffer.allocUnsafeSlow(length);
}

function manifestOfUpload({ id }: UploadName, contentType: string, parts: readonly StoredPart[]): Manifest {
  return manifestWith({ format: 2, id, contentType }, parts);
}

async function* joined(...bodies: readonly AsyncIterable<Buffer>[]): AsyncGenerator<Buffer, void> {
  for (const body of bodies) yield* body;
}

/** @throws ApiError `BAD_REQUEST` if a body that begins at `from` does not end at `size`. */
async function* sized(body: AsyncIterable<Buffer>, from: number, size?: number): AsyncGenerator<Buffer, void> {
  let end = from;
  for await (const piece of body) {
    end += piece.length;
    yield piece;
  }
  if (size !== undefined && end !== size)
    throw new ApiError('BAD_REQUEST', `The body has ended after ${end} of ${size} bytes.`);
}

function tooLarge(): ApiError {
  return new ApiError('VALUE_TOO_LARGE', t.phrase('fileTooLarge', { max: String(FILE_BYTES_MAX) }));
}

function bytesOf(parts: readonly StoredPart[]): number {
  return parts.reduce((sum, { size }) => sum + size, 0);
}

/**
 * Returns the stored parts that follow each other from the start of the file. Stops at an offset with several
 * candidates, since only the uploader can tell which is correct.
 */
function fromStart({ stored, rest }: Upload): readonly Part[] {
  const run: Part[] = [];
  let end = 0;
  for (const [at, part] of stored.entries()) {
    if (part.offset < end) continue;
    if (part.offset > end) break;
    if (stored[at + 1]?.offset === end) return run;
    run.push(part);
    end += part.size;
  }
  return rest?.offset === end ? [...run, rest] : run;
}

/** Returns the stored parts that have the bytes before `from`. @throws ApiError `BAD_REQUEST` if some are missing. */
function partsUpTo(upload: Upload, from: number): readonly Part[] {
  const parts = fromStart(upload);
  const received = bytesOf(parts) - (bytesOf(parts) % PART_BYTES);
  if (from % PART_BYTES === 0 && from <= received) return parts.filter(({ offset }) => offset < from);
  throw new ApiError(
    'BAD_REQUEST',
    `Content-Range: go on at a multiple of ${PART_BYTES} bytes, and at ${received} at most.`,
  );
}

function inMebibytes(bytes: number): number {
  return Math.ceil(bytes / MEBIBYTE);
}
