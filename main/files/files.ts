/**
 * Stores files of up to 2 GiB, each under a key like any value:
 *
 *     body ─► split ─► write parts, a few at a time ─► manifest ─► put under the key
 *     key ─► manifest ─► read parts ahead, verifying each hash ─► bytes
 *
 * A file exists only once its manifest is written. Neither direction buffers more than a few parts.
 */
import { ApiError } from '../contract/api-error.ts';
import type { KeyName, WriteResult } from '../contract/index.ts';
import { cutInParts } from './cut.ts';
import { newId, startOfIds } from './file-ids.ts';
import { FolderQuota } from './folder-quota.ts';
import {
  encodeManifest,
  FILE_BYTES_MAX,
  manifestWith,
  PART_BYTES,
  partIndexAt,
  partKey,
  storedTypeOf,
  type Manifest,
} from '../formats/manifest.ts';
import type { OpenedParts } from './opened-parts.ts';
import { PartCopies, type ScarcePart } from './part-copies.ts';
import { type KnownPart, type NewPart, Parts, type PartsEngine, sha256, type Writing } from './parts.ts';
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

/** A new or resumed upload. */
interface Begun {
  readonly id: string;
  /** The parts already stored, in order. */
  readonly parts: readonly KnownPart[];
}

/** Identifies the file that a part belongs to. Pages loaded from an older release send no `fileId`. */
interface OfUpload {
  readonly uploadId: string;
  readonly fileId?: string | undefined;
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
/** Free disk space is checked after this many parts (64 MiB). */
const LOOK_EVERY = 128;

export interface FilesInit {
  readonly engine: PartsEngine;
  /** Returns the local disk space available for files. */
  readonly roomBytes: () => Promise<number>;
  /** The local cache of opened files, and this member's id. */
  readonly kept?: { readonly opened: OpenedParts; readonly self: string };
  /** Tracks files whose parts may exist only on this device. */
  readonly scarce?: Pick<UnreplicatedFiles, 'note' | 'inherited'>;
}

export class Files {
  readonly parts: Parts;
  readonly scarce: FilesInit['scarce'];
  readonly folders: FolderQuota;
  readonly #copies: PartCopies;
  readonly #roomBytes: () => Promise<number>;
  readonly #opened: OpenedParts | undefined;

  constructor({ engine, roomBytes, kept, scarce }: FilesInit) {
    this.scarce = scarce;
    this.parts = new Parts(engine, kept);
    this.folders = new FolderQuota(engine, this.parts);
    this.#copies = new PartCopies(this.parts);
    this.#roomBytes = roomBytes;
    this.#opened = kept?.opened;
  }

  /** Returns the contiguous parts from earlier attempts, after which an upload can resume. */
  async received(name: KeyName, uploadId: string): Promise<readonly KnownPart[]> {
    return fromStart((await this.#resume(name, uploadId)).parts);
  }

  /** Starts or resumes an upload whose parts are sent separately. @throws ApiError `VALUE_TOO_LARGE`. */
  async begin(name: KeyName, uploadId: string, size: number): Promise<Begun> {
    checkFileSize(size);
    await this.folders.mustFit(name, size);
    const begun = await this.#resume(name, uploadId);
    await this.#mustFit(size - bytesOf(begun.parts));
    await this.parts.claim(begun.id, name, 'coming');
    return begun;
  }

  /** @returns the part's hash. @throws ApiError `BAD_REQUEST`, `NOT_FOUND`, `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`. */
  async storePart(
    name: KeyName,
    {
      uploadId,
      fileId,
      index,
      bytes,
      ...w
    }: OfUpload & { readonly index: number; readonly bytes: Uint8Array; readonly w?: 'any' },
  ): Promise<Buffer> {
    if (bytes.length === 0 || bytes.length > PART_BYTES)
      throw new ApiError('BAD_REQUEST', `bytes: a part has 1 to ${PART_BYTES}`);
    const hash = sha256(bytes);
    await this.#writePart(
      await this.#idOf(name, { uploadId, fileId }),
      { index, bytes, hash },
      { ...w, isAwaited: false },
    );
    return hash;
  }

  /** Builds the manifest of a completed upload. @throws ApiError `BAD_REQUEST`, `NOT_FOUND`. */
  async recordOf(
    name: KeyName,
    {
      uploadId,
      fileId,
      size,
      contentType,
      hashes,
    }: OfUpload & { readonly size: number; readonly contentType: string; readonly hashes: readonly Buffer[] },
  ): Promise<EncodedManifest> {
    checkFileSize(size);
    if (hashes.length !== Math.ceil(size / PART_BYTES))
      throw new ApiError('BAD_REQUEST', `hashes: a file of ${size} bytes has ${Math.ceil(size / PART_BYTES)} parts`);
    return recordOf({ id: await this.#idOf(name, { uploadId, fileId }), size, contentType, hashes });
  }

  /** @throws ApiError `VALUE_TOO_LARGE`, `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`, `BAD_REQUEST`. */
  async store(incoming: Incoming, body: AsyncIterable<Buffer>): Promise<EncodedManifest> {
    const { uploadId, from = 0, size: told } = incoming;
    const bytesMax = await this.folders.mustFit(incoming, told ?? 0);
    const { id, parts: known } =
      uploadId === undefined ? { id: newId(), parts: [] } : await this.#resume(incoming, uploadId);
    if (told !== undefined) await this.#mustFit(told - bytesOf(known));
    const before = from === 0 ? [] : partsBefore(known, from);
    await this.parts.claim(id, incoming, 'coming');
    const written = await this.#write(id, { incoming, before, known, bytesMax }, body).catch((error: unknown) => {
      // Mark the parts as unused if the upload cannot be resumed, because it has no id or ran out of space. The
      // collector still keeps a file that the key refers to.
      if (uploadId === undefined || (error instanceof ApiError && error.code === 'VALUE_TOO_LARGE'))
        void quiet(this.parts.claim(id, incoming, 'unused'));
      throw error;
    });
    const all = [...before, ...written];
    const size = all.reduce((sum, part) => sum + part.size, 0);
    if (told !== undefined && size !== told)
      throw new ApiError('BAD_REQUEST', `The body has ended after ${size} of ${told} bytes.`);
    return recordOf({ id, size, contentType: incoming.contentType, hashes: all.map(({ hash }) => hash) });
  }

  /** Streams a file's bytes; `end` is exclusive. @throws ApiError `QUORUM_UNREACHABLE`. */
  async *read(manifest: Manifest, start = 0, end = manifest.size): AsyncGenerator<Buffer, void> {
    await this.#opened?.touch(manifest.id);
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
   * Writes a manifest through `put`, and protects its parts while the key has a version that refers to them.
   * @throws ApiError `NOT_FOUND` if parts are missing, so that no unreadable file is listed. `QUORUM_UNREACHABLE` if an
   * uploaded part has too few copies, unless `w` is `any`.
   */
  async keep(
    { w, ...name }: KeyName & { readonly w?: unknown },
    manifest: Manifest,
    put: () => Promise<WriteResult>,
  ): Promise<WriteResult> {
    const owner = await this.parts.claimOf(manifest.id, name);
    if (owner === undefined || owner.state === 'unused') {
      await this.parts.claim(manifest.id, name, 'coming');
      await this.parts.awaitPendingDeletion(manifest.id);
      await this.parts.mustBeThere(manifest).catch((error: unknown) => {
        void quiet(this.parts.claim(manifest.id, name, 'unused'));
        throw error;
      });
    }
    const scarce = owner?.state === 'coming' ? await this.#copies.complete(manifest, w) : undefined;
    if (scarce !== undefined && w !== 'any') throw tooFewCopies(manifest, scarce);
    const written = await put();
    // If this note fails, the parts are merely collected later once they are unreferenced.
    void quiet(this.parts.claim(manifest.id, name, 'kept'));
    return scarce === undefined ? written : asFarAs(scarce, written);
  }

  /**
   * Reuses the id of an unfinished upload or of a file in use. Otherwise picks a new id, because a collector that is
   * unaware of this upload may be deleting the old parts.
   */
  async #resume(name: KeyName, uploadId: string): Promise<Begun> {
    const start = startOfUpload(name, uploadId);
    const id = await this.parts.inUse(name, start);
    return id === undefined ? { id: newId(start), parts: [] } : { id, parts: (await this.parts.known(id)).parts };
  }

  async #idOf(name: KeyName, { uploadId, fileId }: OfUpload): Promise<string> {
    const id = fileId ?? (await this.parts.inUse(name, startOfUpload(name, uploadId)));
    if (id === undefined) throw new ApiError('NOT_FOUND', t.phrase('uploadExpired'));
    return id;
  }

  async #writePart(id: string, part: NewPart, writing: Writing): Promise<void> {
    if (writing.w === 'any') await this.scarce?.note(id);
    await this.parts.write(id, part, writing);
    if (writing.w === undefined) this.#copies.note(id, part);
  }

  async #write(
    id: string,
    {
      incoming,
      before,
      known,
      bytesMax,
    }: {
      readonly incoming: Incoming;
      readonly before: readonly KnownPart[];
      readonly known: readonly KnownPart[];
      readonly bytesMax: number;
    },
    body: AsyncIterable<Buffer>,
  ): Promise<readonly KnownPart[]> {
    const there = new Set(known.map(nameOf));
    const written: KnownPart[] = [];
    const underWay = new Set<Promise<void>>();
    const w = incoming.w === undefined ? {} : { w: incoming.w };
    let bytes = before.length * PART_BYTES;
    let room = bytesMax;
    for await (const piece of cutInParts(body, PART_BYTES)) {
      bytes += piece.length;
      if (bytes > FILE_BYTES_MAX) throw tooLarge();
      if (bytes > room) room = await this.folders.mustFit(incoming, bytes);
      // Recheck free space periodically: the file's size may be unknown, and other writes use the disk too.
      if (written.length % LOOK_EVERY === LOOK_EVERY - 1) await this.#mustHaveRoom();
      const part = { index: before.length + written.length, bytes: piece, hash: sha256(piece) };
      written.push({ index: part.index, size: piece.length, hash: part.hash });
      if (there.has(nameOf(part))) continue;
      const writing = quiet(
        this.#writePart(id, part, { ...w, isAwaited: written.length > 1 }).then(() => void underWay.delete(writing)),
      );
      underWay.add(writing);
      while (underWay.size >= WRITTEN_AT_ONCE) await Promise.race(underWay);
    }
    await Promise.all(underWay);
    return written;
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

function recordOf({
  size,
  hashes,
  ...facts
}: Omit<Manifest, 'format' | 'parts'> & { readonly hashes: readonly Buffer[] }): EncodedManifest {
  const manifest = manifestWith(
    { ...facts, format: 1 },
    hashes.map((hash, place) => ({
      key: partKey({ id: facts.id, place, hash }),
      size: Math.min(PART_BYTES, size - place * PART_BYTES),
      hash,
    })),
  );
  return { value: encodeManifest(manifest), contentType: storedTypeOf(manifest) };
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

/**
 * Counts the bytes that need not be stored again. If they belong to a different file, space is checked during the
 * upload.
 */
function bytesOf(known: readonly KnownPart[]): number {
  return known.reduce((sum, { size }) => sum + size, 0);
}

function startOfUpload({ bucket, key }: KeyName, uploadId: string): string {
  return startOfIds(bucket, key, uploadId);
}

/**
 * Returns the leading run of full parts. Stops at an index with several candidates, since only the uploader can tell
 * which is correct.
 */
function fromStart(parts: readonly KnownPart[]): readonly KnownPart[] {
  const end = parts.findIndex(
    ({ index, size }, at) => index !== at || size !== PART_BYTES || parts[at + 1]?.index === at,
  );
  return end < 0 ? parts : parts.slice(0, end);
}

/** @throws ApiError `BAD_REQUEST` if a part before `from` is missing. */
function partsBefore(known: readonly KnownPart[], from: number): readonly KnownPart[] {
  const parts = fromStart(known);
  const count = from / PART_BYTES;
  if (Number.isInteger(count) && count <= parts.length) return parts.slice(0, count);
  throw new ApiError(
    'BAD_REQUEST',
    `Content-Range: go on at a multiple of ${PART_BYTES} bytes, and at ${parts.length * PART_BYTES} at most.`,
  );
}

/** Marks a promise's rejection as handled. A caller that awaits it still gets the error. */
function quiet<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => undefined);
  return promise;
}

function nameOf({ index, hash }: Pick<KnownPart, 'index' | 'hash'>): string {
  return `${index} ${hash.toString('base64url')}`;
}

function inMebibytes(bytes: number): number {
  return Math.ceil(bytes / MEBIBYTE);
}
