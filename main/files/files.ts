/**
 * Files of any size up to 2 GiB, each under a key like any value:
 *
 *     body ─► cut ─► parts, a few at a time ─► record of the file ─► put under its key
 *     key ─► record ─► parts, read a little ahead, each checked against its hash ─► bytes
 *
 * A file without its record is not there. Neither way ever holds more than a few parts.
 */
import { ApiError } from '../contract/api-error.ts';
import type { KeyName, WriteResult } from '../contract/index.ts';
import { cutInParts } from './cut.ts';
import { newId, startOfIds } from './file-ids.ts';
import { FolderRoom } from './folder-room.ts';
import { encodeManifest, FILE_BYTES_MAX, PART_BYTES, storedTypeOf, type Manifest } from '../formats/manifest.ts';
import type { OpenedParts } from './opened-parts.ts';
import { PartCopies, type ScarcePart } from './part-copies.ts';
import { type KnownPart, type NewPart, Parts, type PartsEngine, sha256, type Writing } from './parts.ts';
import type { ScarceFiles } from './scarce-files.ts';
import { t } from '../shared/messages/errors.ts';

export interface Incoming extends KeyName {
  /** Content type of the file. */
  readonly contentType: string;
  /** The same for each attempt to upload one file; `undefined`: there is only this one. */
  readonly uploadId?: string;
  /** Where the body begins: what is before it is there from an earlier attempt. */
  readonly from?: number;
  /** Size of the whole file, if it is known. */
  readonly size?: number;
  /** This device alone is enough, if there is no other. */
  readonly w?: 'any';
}

/** An upload that goes on, or begins. */
interface Begun {
  readonly id: string;
  /** What is there of it, in order. */
  readonly parts: readonly KnownPart[];
}

/** Which file a part belongs to. A page from before an update does not say its id. */
interface OfUpload {
  readonly uploadId: string;
  readonly fileId?: string | undefined;
}

/** The record to put under the key of a file. */
export interface FileRecord {
  readonly value: Buffer;
  readonly contentType: string;
}

/** Parts of one file that are written at once: more would take memory and bring nothing. */
const WRITTEN_AT_ONCE = 4;
const READ_AHEAD = 4;
const MEBIBYTE = 1024 * 1024;
/** Parts between two looks at the room on the disk: 64 MiB. */
const LOOK_EVERY = 128;

export interface FilesInit {
  readonly engine: PartsEngine;
  /** Bytes that the disk of this device has left for files. */
  readonly roomBytes: () => Promise<number>;
  /** What this device keeps of files that were opened here, and its id. */
  readonly kept?: { readonly opened: OpenedParts; readonly self: string };
  /** Remembers files whose parts may be on this device alone. */
  readonly scarce?: Pick<ScarceFiles, 'note' | 'inherited'>;
}

export class Files {
  readonly parts: Parts;
  readonly scarce: FilesInit['scarce'];
  readonly folders: FolderRoom;
  readonly #copies: PartCopies;
  readonly #roomBytes: () => Promise<number>;
  readonly #opened: OpenedParts | undefined;

  constructor({ engine, roomBytes, kept, scarce }: FilesInit) {
    this.scarce = scarce;
    this.parts = new Parts(engine, kept);
    this.folders = new FolderRoom(engine, this.parts);
    this.#copies = new PartCopies(this.parts);
    this.#roomBytes = roomBytes;
    this.#opened = kept?.opened;
  }

  /** Whole parts from the start that are there from earlier attempts: the next one may go on behind them. */
  async received(name: KeyName, uploadId: string): Promise<readonly KnownPart[]> {
    return fromStart((await this.#resume(name, uploadId)).parts);
  }

  /** For who sends each part by itself. @throws ApiError `VALUE_TOO_LARGE`. */
  async begin(name: KeyName, uploadId: string, size: number): Promise<Begun> {
    checkFileSize(size);
    await this.folders.mustFit(name, size);
    const begun = await this.#resume(name, uploadId);
    await this.#mustFit(size - bytesOf(begun.parts));
    await this.parts.claim(begun.id, name, 'coming');
    return begun;
  }

  /** @returns its hash. @throws ApiError `BAD_REQUEST`, `NOT_FOUND`, `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`. */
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

  /** The record to put under the key of an upload whose parts are all there. @throws ApiError `BAD_REQUEST`, `NOT_FOUND`. */
  async recordOf(
    name: KeyName,
    {
      uploadId,
      fileId,
      size,
      contentType,
      hashes,
    }: OfUpload & { readonly size: number; readonly contentType: string; readonly hashes: readonly Buffer[] },
  ): Promise<FileRecord> {
    checkFileSize(size);
    if (hashes.length !== Math.ceil(size / PART_BYTES))
      throw new ApiError('BAD_REQUEST', `hashes: a file of ${size} bytes has ${Math.ceil(size / PART_BYTES)} parts`);
    return recordOf({
      id: await this.#idOf(name, { uploadId, fileId }),
      size,
      contentType,
      partBytes: PART_BYTES,
      hashes,
    });
  }

  /** @throws ApiError `VALUE_TOO_LARGE`, `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`, `BAD_REQUEST`. */
  async store(incoming: Incoming, body: AsyncIterable<Buffer>): Promise<FileRecord> {
    const { uploadId, from = 0, size: told } = incoming;
    const bytesMax = await this.folders.mustFit(incoming, told ?? 0);
    const { id, parts: known } =
      uploadId === undefined ? { id: newId(), parts: [] } : await this.#resume(incoming, uploadId);
    if (told !== undefined) await this.#mustFit(told - bytesOf(known));
    const before = from === 0 ? [] : partsBefore(known, from);
    await this.parts.claim(id, incoming, 'coming');
    const written = await this.#write(id, { incoming, before, known, bytesMax }, body).catch((error: unknown) => {
      // Nobody can go on with an upload that has no name, or has no room. If the key has the file already, the collector sees it.
      if (uploadId === undefined || (error instanceof ApiError && error.code === 'VALUE_TOO_LARGE'))
        void quiet(this.parts.claim(id, incoming, 'unused'));
      throw error;
    });
    const all = [...before, ...written];
    const size = all.reduce((sum, part) => sum + part.size, 0);
    if (told !== undefined && size !== told)
      throw new ApiError('BAD_REQUEST', `The body has ended after ${size} of ${told} bytes.`);
    return recordOf({
      id,
      size,
      contentType: incoming.contentType,
      partBytes: PART_BYTES,
      hashes: all.map(({ hash }) => hash),
    });
  }

  /** Bytes of a file from `start` to before `end`. @throws ApiError `QUORUM_UNREACHABLE`. */
  async *read(manifest: Manifest, start = 0, end = manifest.size): AsyncGenerator<Buffer, void> {
    const { partBytes } = manifest;
    await this.#opened?.touch(manifest.id);
    const last = Math.ceil(end / partBytes);
    const ahead: Promise<Buffer>[] = [];
    const first = Math.floor(start / partBytes);
    let next = first;
    for (let index = first; index < last; index += 1) {
      // The first one tells whether the file can be had: others are not asked for before.
      const until = index === first ? first + 1 : Math.min(last, index + READ_AHEAD);
      for (; next < until; next += 1) ahead.push(quiet(this.parts.read(manifest, next, next > first)));
      const part = await ahead.shift();
      if (part !== undefined)
        yield part.subarray(Math.max(0, start - index * partBytes), Math.max(0, end - index * partBytes));
    }
  }

  /**
   * Puts the record of a file under a key: its parts stay for as long as the key has a version with it.
   * @throws ApiError `NOT_FOUND` where its parts are gone: a file that nobody could open must not look like one.
   * `QUORUM_UNREACHABLE` where a part of an upload has too few copies, unless `w` is `any`.
   */
  async keep(
    { w, ...name }: KeyName & { readonly w?: unknown },
    manifest: Manifest,
    put: () => Promise<WriteResult>,
  ): Promise<WriteResult> {
    const owner = await this.parts.claimOf(manifest.id, name);
    if (owner === undefined || owner.state === 'unused') {
      await this.parts.claim(manifest.id, name, 'coming');
      await this.parts.notGoing(manifest.id);
      await this.parts.mustBeThere(manifest).catch((error: unknown) => {
        void quiet(this.parts.claim(manifest.id, name, 'unused'));
        throw error;
      });
    }
    const scarce = owner?.state === 'coming' ? await this.#copies.complete(manifest, w) : undefined;
    if (scarce !== undefined && w !== 'any') throw tooFewCopies(manifest, scarce);
    const written = await put();
    // Without it they only go later, once nothing has them.
    void quiet(this.parts.claim(manifest.id, name, 'kept'));
    return scarce === undefined ? written : asFarAs(scarce, written);
  }

  /**
   * Goes on with an upload, or with a file that is in use. Else the id is new: whoever has found the same file unused
   * deletes its parts without having heard of this upload.
   */
  async #resume(name: KeyName, uploadId: string): Promise<Begun> {
    const start = startOfUpload(name, uploadId);
    const id = await this.parts.inUse(name, start);
    return id === undefined ? { id: newId(start), parts: [] } : { id, parts: (await this.parts.known(id)).parts };
  }

  async #idOf(name: KeyName, { uploadId, fileId }: OfUpload): Promise<string> {
    const id = fileId ?? (await this.parts.inUse(name, startOfUpload(name, uploadId)));
    if (id === undefined)
      throw new ApiError('NOT_FOUND', t.phrase('uploadExpired'));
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
      // The size may not be known, and others write too.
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
    if ((await this.#roomBytes()) <= 0)
      throw new ApiError('VALUE_TOO_LARGE', t.phrase('diskFullDuringUpload'));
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

function recordOf(manifest: Manifest): FileRecord {
  return { value: encodeManifest(manifest), contentType: storedTypeOf(manifest) };
}

function tooFewCopies({ hashes }: Manifest, { index, needed, holders }: ScarcePart): ApiError {
  const facts = { needed, acks: holders.length, durable: holders.length };
  return new ApiError(
    'QUORUM_UNREACHABLE',
    t.phrase('partLacksCopies', { part: String(index + 1), parts: String(hashes.length), copies: String(holders.length), needed: String(needed) }),
    facts,
  );
}

/** A file has no more copies than the part with the fewest. */
function asFarAs({ holders }: ScarcePart, written: WriteResult): WriteResult {
  const copies = written.copies.filter(({ member }) => holders.includes(member));
  return { ...written, copies, acks: Math.min(written.acks, holders.length), hereOnly: true };
}

function tooLarge(): ApiError {
  return new ApiError('VALUE_TOO_LARGE', t.phrase('fileTooLarge', { max: String(FILE_BYTES_MAX) }));
}

/** What is there need not be stored again. If it turns out to be of another file, the room is looked at while that is written. */
function bytesOf(known: readonly KnownPart[]): number {
  return known.reduce((sum, { size }) => sum + size, 0);
}

function startOfUpload({ bucket, key }: KeyName, uploadId: string): string {
  return startOfIds(bucket, key, uploadId);
}

/** Whole parts without a gap, up to the first place with several: only who has the file knows which of them is its own. */
function fromStart(parts: readonly KnownPart[]): readonly KnownPart[] {
  const end = parts.findIndex(
    ({ index, size }, at) => index !== at || size !== PART_BYTES || parts[at + 1]?.index === at,
  );
  return end < 0 ? parts : parts.slice(0, end);
}

/** @throws ApiError `BAD_REQUEST` where something before it is missing. */
function partsBefore(known: readonly KnownPart[], from: number): readonly KnownPart[] {
  const parts = fromStart(known);
  const count = from / PART_BYTES;
  if (Number.isInteger(count) && count <= parts.length) return parts.slice(0, count);
  throw new ApiError(
    'BAD_REQUEST',
    `Content-Range: go on at a multiple of ${PART_BYTES} bytes, and at ${parts.length * PART_BYTES} at most.`,
  );
}

/** Whoever waits for it hears of a failure; nobody may be waiting yet, or any more. */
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
