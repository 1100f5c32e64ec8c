/**
 * Stores files of up to 2 GiB, each under a key like any value:
 *
 *     body ─► cut ─► write the new parts, a few at a time ─► manifest ─► put under the key
 *     key ─► manifest ─► read parts ahead, verifying each hash ─► bytes
 *
 * A file exists only once its manifest is written. Neither direction buffers more than a few parts.
 */
import { copyWithHeadroom } from '../../p2p/index.ts';
import { ApiError } from '../contract/api-error.ts';
import type { KeyName, WriteResult } from '../contract/index.ts';
import { ChunkedLayout } from './chunked/chunked-layout.ts';
import { CONTENT_CUT, type Cut, cutInParts, EQUAL_CUT } from './cut.ts';
import { EqualLayout } from './equal/equal-layout.ts';
import { startOfIds } from './file-ids.ts';
import { FolderQuota } from './folder-quota.ts';
import {
  encodeManifest,
  FILE_BYTES_MAX,
  type Manifest,
  manifestWith,
  type Part,
  PART_BYTES,
  partIndexAt,
  type StoredPart,
  storedTypeOf,
} from '../formats/manifest.ts';
import { keyIn, type Layout, quiet, restKeyIn, type Upload, type UploadName } from './layout.ts';
import type { LocalParts } from './local/local-copies.ts';
import { PartCopies, type ScarcePart } from './part-copies.ts';
import { Parts, type PartsEngine, sha256, type Writing } from './parts.ts';
import { RecentParts } from './recent-parts.ts';
import type { UnreplicatedFiles } from './unreplicated-files.ts';
import { t } from '../shared/messages/errors.ts';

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

/** Identifies the upload that a part belongs to. Pages loaded from an older release send no `fileId`. */
interface OfUpload {
  readonly uploadId: string;
  readonly fileId?: string | undefined;
  readonly generation?: string | undefined;
}

interface Opening {
  readonly uploadId: string | undefined;
  /** The uploader can cut by content. Asked only if there is no upload of format 1 to resume. */
  readonly mayCutByContent: () => Promise<boolean>;
  /** The upload shares parts with the key's other versions. */
  readonly shares: boolean;
}

/** An encoded manifest, to be written under the file's key. */
export interface EncodedManifest {
  readonly value: Buffer;
  readonly contentType: string;
}

/** Concurrent part writes per file. More would use memory without being faster. */
const WRITTEN_AT_ONCE = 4;
const READ_AHEAD = 4;
const MEBIBYTE = 1024 * 1024;
/** Free disk space is checked after this many new parts (about 16 MiB). */
const LOOK_EVERY = 32;

export interface FilesInit {
  readonly engine: PartsEngine;
  /** Returns the local disk space available for files. */
  readonly roomBytes: () => Promise<number>;
  /** The local copies of parts that this device does not own. */
  readonly local?: LocalParts;
  /** Tracks files whose parts may exist only on this device. */
  readonly scarce?: Pick<UnreplicatedFiles, 'note' | 'inherited'>;
  /** Tells whether all members understand format 2. Without it, files are written in format 1. */
  readonly level?: { readonly reach: () => Promise<boolean> };
}

export class Files {
  readonly parts: Parts;
  readonly scarce: FilesInit['scarce'];
  readonly folders: FolderQuota;
  readonly #equal: EqualLayout;
  readonly #chunked: ChunkedLayout;
  readonly #level: FilesInit['level'];
  readonly #copies: PartCopies;
  readonly #recent = new RecentParts();
  readonly #roomBytes: () => Promise<number>;
  readonly #local: LocalParts | undefined;

  constructor({ engine, roomBytes, local, scarce, level }: FilesInit) {
    this.scarce = scarce;
    this.parts = new Parts(engine, local);
    this.folders = new FolderQuota(engine, this.parts);
    this.#equal = new EqualLayout(this.parts);
    this.#chunked = new ChunkedLayout(engine, this.parts);
    this.#level = level;
    this.#copies = new PartCopies(this.parts);
    this.#roomBytes = roomBytes;
    this.#local = local;
  }

  /** Returns the SHA-256 of each `PART_BYTES` that earlier attempts have stored from the start of the file. */
  async received(name: KeyName, uploadId: string): Promise<readonly Buffer[]> {
    const upload = await this.#open(name, { uploadId, mayCutByContent: () => Promise.resolve(true), shares: true });
    const stored = manifestOfUpload(upload, '', fromStart(upload));
    const count = Math.floor(stored.size / PART_BYTES);
    if (stored.format === 1) return stored.parts.slice(0, count).map(({ hash }) => hash);
    const hashes: Buffer[] = [];
    for await (const bytes of cutInParts(this.read(stored, 0, count * PART_BYTES), EQUAL_CUT))
      hashes.push(sha256(bytes));
    return hashes;
  }

  /**
   * Starts or resumes the upload of a new file whose parts are sent separately.
   * @param cutsByContent The uploader can cut by content. It must do so if the upload has a generation.
   * @throws ApiError `VALUE_TOO_LARGE`.
   */
  async begin(name: KeyName, uploadId: string, size: number, cutsByContent = false): Promise<Upload> {
    checkFileSize(size);
    await this.folders.mustFit(name, size);
    const mayCutByContent = async (): Promise<boolean> => cutsByContent && this.#reachLevel();
    const upload = await this.#open(name, { uploadId, mayCutByContent, shares: false });
    await this.#mustFit(size - bytesOf(upload.stored));
    await this.#layoutOf(upload).begin(name, upload);
    return upload;
  }

  /** @returns the part's hash. @throws ApiError `BAD_REQUEST`, `NOT_FOUND`, `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`. */
  async storePart(
    name: KeyName,
    { offset, bytes, w, ...of }: OfUpload & { readonly offset: number; readonly bytes: Uint8Array; readonly w?: 'any' },
  ): Promise<Buffer> {
    const upload = await this.#nameOf(name, of);
    const { bytesMax } = cutOf(upload);
    if (bytes.length === 0 || bytes.length > bytesMax)
      throw new ApiError('BAD_REQUEST', `bytes: a part has 1 to ${bytesMax}`);
    const hash = sha256(bytes);
    const part = { key: keyIn(upload, offset, hash), size: bytes.length, hash };
    await this.#writePart(upload.id, part, bytes, { ...(w && { w }), isAwaited: false });
    return hash;
  }

  /**
   * Builds the manifest of an upload whose parts were sent separately. `sizes` is needed if they were cut by content.
   * @throws ApiError `BAD_REQUEST`, `NOT_FOUND`.
   */
  async recordOf(
    name: KeyName,
    {
      size,
      contentType,
      hashes,
      sizes = [],
      ...of
    }: OfUpload & {
      readonly size: number;
      readonly contentType: string;
      readonly hashes: readonly Buffer[];
      readonly sizes?: readonly number[] | undefined;
    },
  ): Promise<EncodedManifest> {
    checkFileSize(size);
    const upload = await this.#nameOf(name, of);
    let end = 0;
    const parts = hashes.map((hash, index) => {
      const bytes = upload.generation === undefined ? Math.min(PART_BYTES, size - end) : (sizes[index] ?? 0);
      return { key: keyIn(upload, (end += bytes) - bytes, hash), size: bytes, hash };
    });
    if (end !== size || parts.some((part) => part.size === 0))
      throw new ApiError('BAD_REQUEST', `hashes: these are not the parts of a file of ${size} bytes`);
    return this.#finish(name, upload, manifestOfUpload(upload, contentType, parts), 0);
  }

  /** @throws ApiError `VALUE_TOO_LARGE`, `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`, `BAD_REQUEST`, `NOT_FOUND`. */
  async store(incoming: Incoming, body: AsyncIterable<Buffer>): Promise<EncodedManifest> {
    const { uploadId, from = 0, size: told } = incoming;
    const beganMs = Date.now();
    const bytesMax = await this.folders.mustFit(incoming, told ?? 0);
    const upload = await this.#open(incoming, { uploadId, mayCutByContent: () => this.#reachLevel(), shares: true });
    if (told !== undefined) await this.#mustFit(told - Math.max(bytesOf(upload.stored), bytesOf(upload.shared)));
    const earlier = manifestOfUpload(upload, '', partsUpTo(upload, from));
    const before = earlier.parts.filter(
      ({ key, offset, size }) => offset + size <= from && upload.rests?.some((rest) => rest.key === key) !== true,
    );
    const layout = this.#layoutOf(upload);
    await layout.begin(incoming, upload);
    // The bytes after the last whole part are cut again, so that the parts do not depend on the interruption.
    const rest = joined(this.read(earlier, bytesOf(before), from), sized(body, from, told));
    const written = await this.#write(upload, { incoming, from: bytesOf(before), bytesMax }, rest).catch(
      (error: unknown) => {
        // An upload cannot be resumed if it has no id or ran out of space.
        if (uploadId === undefined || (error instanceof ApiError && error.code === 'VALUE_TOO_LARGE'))
          void quiet(layout.abandon(incoming, upload));
        throw error;
      },
    );
    const manifest = manifestOfUpload(upload, incoming.contentType, [...before, ...written]);
    return this.#finish(incoming, upload, manifest, Date.now() - beganMs);
  }

  /** Streams a file's bytes; `end` is exclusive. @throws ApiError `QUORUM_UNREACHABLE`. */
  async *read(manifest: Manifest, start = 0, end = manifest.size): AsyncGenerator<Buffer, void> {
    await this.#local?.touch(manifest.id);
    const last = start < end ? Math.min(manifest.parts.length, partIndexAt(manifest, end - 1) + 1) : 0;
    const ahead: Promise<Buffer>[] = [];
    const first = partIndexAt(manifest, start);
    let next = first;
    for (let index = first; index < last; index += 1) {
      // Read ahead only after the first part has shown that the file is available.
      const until = index === first ? first + 1 : Math.min(last, index + READ_AHEAD);
      for (; next < until; next += 1) ahead.push(quiet(this.parts.read(manifest, next, next > first)));
      const part = await ahead.shift();
      const offset = manifest.parts[index]?.offset ?? 0;
      if (part !== undefined) yield part.subarray(Math.max(0, start - offset), end - offset);
    }
  }

  /**
   * Reads a short range. Consecutive ranges usually end within a part, so the last few parts stay in memory briefly.
   * @throws ApiError `QUORUM_UNREACHABLE`.
   */
  async readRange(manifest: Manifest, start: number, end: number): Promise<Buffer> {
    await this.#local?.touch(manifest.id);
    const pieces = manifest.parts.flatMap(({ key, offset, size }, index) =>
      offset < end && start < offset + size
        ? this.#recent
            .get(key, () => this.parts.read(manifest, index, false))
            .then((part) => part.subarray(Math.max(0, start - offset), end - offset))
        : [],
    );
    return Buffer.concat(await Promise.all(pieces));
  }

  /**
   * Writes a manifest through `put`, and protects its parts while the key has a version that refers to them.
   * @throws ApiError `NOT_FOUND` if parts are missing, so that no unreadable file is listed. `QUORUM_UNREACHABLE` if an
   * uploaded part has too few copies, unless `w` is `any`.
   */
  async keep(
    { w, ...name }: KeyName & { readonly w?: unknown },
    manifest: Manifest,
    put: () => Promise<WriteResult>,
  ): Promise<WriteResult> {
    const { written } = await (manifest.format === 1 ? this.#equal : this.#chunked).keep({
      name,
      manifest,
      put: async (isUnverified) => {
        const scarce = isUnverified && (await this.#copies.complete(manifest, w, isUnverified));
        if (scarce !== undefined && w !== 'any') throw tooFewCopies(manifest, scarce);
        const result = await put();
        return { written: scarce === undefined ? result : asFarAs(scarce, result), isScarce: scarce !== undefined };
      },
    });
    return written;
  }

  async #open(name: KeyName, { uploadId, mayCutByContent, shares }: Opening): Promise<Upload> {
    const start = uploadId === undefined ? undefined : startOfUpload(name, uploadId);
    const resumed = start === undefined ? undefined : await this.#equal.resume(name, start);
    if (resumed !== undefined) return resumed;
    return (await mayCutByContent()) ? this.#chunked.open(name, start, shares) : this.#equal.create(start);
  }

  async #reachLevel(): Promise<boolean> {
    return (await this.#level?.reach()) ?? false;
  }

  #layoutOf({ generation }: UploadName): Layout {
    return generation === undefined ? this.#equal : this.#chunked;
  }

  async #nameOf(name: KeyName, { uploadId, fileId, generation }: OfUpload): Promise<UploadName> {
    const id = fileId ?? (await this.#equal.claims.inUse(name, startOfUpload(name, uploadId)));
    if (id === undefined || (generation !== undefined && !(await this.#reachLevel())))
      throw new ApiError('NOT_FOUND', t.phrase('uploadExpired'));
    return { id, generation };
  }

  async #finish(name: KeyName, upload: UploadName, manifest: Manifest, tookMs: number): Promise<EncodedManifest> {
    if (manifest.format === 2) await this.#chunked.finish(name, upload, manifest, tookMs);
    return { value: encodeManifest(manifest), contentType: storedTypeOf(manifest) };
  }

  async #writePart(id: string, part: StoredPart, bytes: Uint8Array, writing: Writing): Promise<void> {
    if (writing.w === 'any') await this.scarce?.note(id);
    await Promise.all([this.parts.write(part.key, bytes, writing), this.#local?.keepPart(id, part, bytes, 'upload')]);
    if (writing.w === undefined) this.#copies.note(id, part.key);
  }

  /** Cuts `body`, which begins at offset `from`, and stores the parts that the team does not have yet. */
  async #write(
    upload: Upload,
    { incoming, from, bytesMax }: { readonly incoming: Incoming; readonly from: number; readonly bytesMax: number },
    body: AsyncIterable<Buffer>,
  ): Promise<readonly StoredPart[]> {
    const stored = new Map(upload.stored.map((part) => [`${part.offset} ${part.hash.toString('latin1')}`, part]));
    const shared = new Map(upload.shared.toReversed().map((part) => [part.hash.toString('latin1'), part]));
    const parts: StoredPart[] = [];
    const underWay = new Set<Promise<void>>();
    const w = incoming.w === undefined ? {} : { w: incoming.w };
    let [end, room, added] = [from, bytesMax, 0];
    const keepRest = (bytes: Buffer): void => {
      if (upload.generation === undefined || incoming.uploadId === undefined) return;
      const key = restKeyIn(upload, end, sha256(bytes));
      underWay.add(quiet(this.parts.write(key, bytes, { ...w, isAwaited: false })));
    };
    try {
      for await (const bytes of cutInParts(body, cutOf(upload), keepRest)) {
        const hash = sha256(bytes);
        const own = { key: keyIn(upload, end, hash), size: bytes.length, hash };
        const there = stored.get(`${end} ${hash.toString('latin1')}`) ?? shared.get(hash.toString('latin1'));
        end += bytes.length;
        if (end > FILE_BYTES_MAX) throw tooLarge();
        if (end > room) room = await this.folders.mustFit(incoming, end);
        parts.push(there ?? own);
        if (there !== undefined) {
          await this.#local?.keepPart(upload.id, there, bytes, 'upload');
          continue;
        }
        added += 1;
        // Recheck free space periodically: the file's size may be unknown, and other writes use the disk too.
        if (added % LOOK_EVERY === 0) await this.#mustHaveRoom();
        const writing = quiet(
          this.#writePart(upload.id, own, copyWithHeadroom(bytes, allocate), { ...w, isAwaited: added > 1 }).then(
            () => void underWay.delete(writing),
          ),
        );
        underWay.add(writing);
        while (underWay.size >= WRITTEN_AT_ONCE) await Promise.race(underWay);
      }
    } finally {
      // After a failure too, so that the next attempt finds every part that has arrived.
      await Promise.allSettled(underWay);
    }
    await Promise.all(underWay);
    return parts;
  }

  async #mustHaveRoom(): Promise<void> {
    if ((await this.#roomBytes()) <= 0) throw new ApiError('VALUE_TOO_LARGE', t.phrase('diskFullDuringUpload'));
  }

  async #mustFit(bytes: number): Promise<void> {
    const room = await this.#roomBytes();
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

function cutOf({ generation }: UploadName): Cut {
  return generation === undefined ? EQUAL_CUT : CONTENT_CUT;
}

function manifestOfUpload({ id, generation }: UploadName, contentType: string, parts: readonly StoredPart[]): Manifest {
  return manifestWith({ format: generation === undefined ? 1 : 2, id, contentType }, parts);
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

function tooFewCopies({ parts }: Manifest, { index, needed, holders }: ScarcePart): ApiError {
  const facts = { needed, acks: holders.length, durable: holders.length };
  return new ApiError(
    'QUORUM_UNREACHABLE',
    t.phrase('partLacksCopies', {
      part: String(index + 1),
      parts: String(parts.length),
      copies: String(holders.length),
      needed: String(needed),
    }),
    facts,
  );
}

/** Reports only as many copies as the least replicated part has. */
function asFarAs({ holders }: ScarcePart, written: WriteResult): WriteResult {
  const copies = written.copies.filter(({ member }) => holders.includes(member));
  return { ...written, copies, acks: Math.min(written.acks, holders.length), hereOnly: true };
}

function tooLarge(): ApiError {
  return new ApiError('VALUE_TOO_LARGE', t.phrase('fileTooLarge', { max: String(FILE_BYTES_MAX) }));
}

function bytesOf(parts: readonly StoredPart[]): number {
  return parts.reduce((sum, { size }) => sum + size, 0);
}

function startOfUpload({ bucket, key }: KeyName, uploadId: string): string {
  return startOfIds(bucket, key, uploadId);
}

/**
 * Returns the stored parts that follow each other from the start of the file. Stops at an offset with several
 * candidates, since only the uploader can tell which is correct.
 */
function fromStart({ stored, rests = [] }: Upload): readonly Part[] {
  const run: Part[] = [];
  let end = 0;
  for (const [at, part] of stored.entries()) {
    if (part.offset < end) continue;
    if (part.offset > end) break;
    if (stored[at + 1]?.offset === end) return run;
    run.push(part);
    end += part.size;
  }
  const [rest, rival] = rests.filter(({ offset }) => offset === end);
  return rest === undefined || rival !== undefined ? run : [...run, rest];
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
