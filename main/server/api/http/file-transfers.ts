/** Streams files over HTTP in both directions. Concurrency is limited, because each transfer buffers a few parts. */
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { concurrencyLimit, type Limit } from '../../../base/engine/backoff.ts';
import { checkFileSize, type EncodedManifest } from '../../../data/files/uploads.ts';
import { PART_BYTES, manifestOf } from '../../../base/formats/manifest.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { sendContent } from './content.ts';
import type { Sibling, UploadProgress } from '../../../contract/index.ts';
import type { Dispatch } from '../dispatch.ts';
import { discard, type Exchange } from './exchange.ts';
import { toBucket, toKey } from '../../../base/formats/names.ts';
import { type VersionReader, findVersion, type VersionedKey } from '../../../data/files/one-version.ts';
import { checkParams, checkWriteId } from '../../../base/formats/schemas.ts';
import { isConditional } from '../../../data/records/updates/conditions.ts';
import { requireConditions } from '../../../data/records/updates/update-key.ts';
import { putKeyParams } from '../../../data/records/write-key.ts';

/** Uploads and downloads combined. Each uses about 3 MiB. */
const FILES_AT_ONCE = 32;
const CONTENT_RANGE = /^bytes (?:(\d{1,10})-(\d{1,10})|\*)\/(\d{1,10})$/;

type Name = Readonly<Record<string, string>>;

interface Place {
  /** The body's offset within the file. */
  readonly from: number;
  /** Size of the whole file, if it is known. */
  readonly size?: number;
}

export function fileLimit(): Limit {
  return concurrencyLimit(FILES_AT_ONCE, 'Too many files at once; try again.');
}

export class FileTransfers {
  readonly #dispatch: Dispatch;
  readonly #inTurn: Limit;

  constructor(dispatch: Dispatch, inTurn = fileLimit()) {
    this.#inTurn = inTurn;
    this.#dispatch = dispatch;
  }

  /** Stores a large body, or the rest of a resumed upload. @returns the manifest to write under the key. */
  async receive(
    request: IncomingMessage,
    body: Buffer | AsyncIterable<Buffer>,
    { upload, ...options }: Readonly<Record<string, unknown>>,
  ): Promise<EncodedManifest> {
    try {
      // Validate the final write first, so that an invalid request does not upload in vain.
      const write = checkParams(putKeyParams, options);
      const { bucket, key, contentType, writeId, w, fallback } = write;
      const uploadId = typeof upload === 'string' ? checkWriteId(upload, 'upload') : writeId;
      const place = placeOf(request);
      if (place.from > 0 && uploadId === undefined)
        throw new ApiError(
          'BAD_REQUEST',
          'upload or Idempotency-Key is missing: it says which upload this goes on with.',
        );
      checkFileSize(place.size ?? 0);
      if (isConditional(write)) await requireConditions(this.#dispatch.engine(), write);
      const incoming = {
        bucket,
        key,
        contentType,
        ...place,
        ...(uploadId !== undefined && { uploadId }),
        // The write of the manifest waits for the parts' quorum, and falls back if necessary.
        ...((w === 'any' || fallback === true) && { w: 'any' as const }),
      };
      return await this.#inTurn(() =>
        this.#dispatch
          .session()
          .files.uploads.store(incoming, Buffer.isBuffer(body) ? Readable.from(body.length > 0 ? [body] : []) : body),
      );
    } catch (error) {
      discard(request);
      throw error;
    }
  }

  /** Reports the bytes that an upload has stored from the start. */
  async received({ bucket = '', key = '' }: Name, uploadId: string): Promise<UploadProgress> {
    const hashes = await this.#dispatch
      .session()
      .files.uploads.received({ bucket: toBucket(bucket), key: toKey(key) }, uploadId);
    return {
      received: hashes.length * PART_BYTES,
      partBytes: PART_BYTES,
      hashes: hashes.map((hash) => hash.toString('base64url')),
    };
  }

  async send(exchange: Exchange, sibling: Sibling, tag?: string): Promise<void> {
    const send = (): Promise<void> => sendContent(exchange, sibling, () => this.#dispatch.session().files, tag);
    await (manifestOf(sibling) === undefined ? send() : this.#inTurn(send));
  }

  /**
   * Sends the sibling or earlier version with the given dot.
   * @param known Versions that the caller has already read.
   * @throws ApiError `NOT_FOUND` if the version is missing or is a deletion, or `QUORUM_UNREACHABLE`.
   */
  async sendVersion(
    exchange: Exchange,
    name: VersionedKey,
    dot: string,
    known: readonly Sibling[] = [],
  ): Promise<void> {
    const reader: VersionReader = {
      get: (params) => this.#dispatch.call('get', params),
      history: (params) => this.#dispatch.call('history', params),
    };
    const found = known.find((one) => one.dot === dot) ?? (await findVersion(reader, name, dot));
    if (found === undefined || found.deleted) throw new ApiError('NOT_FOUND', 'There is no such version.');
    await this.send(exchange, found);
  }
}

/** @throws ApiError `BAD_REQUEST`. */
function placeOf({ headers }: IncomingMessage): Place {
  const range = headers['content-range'];
  const length = headers['content-length'];
  if (range === undefined) return { from: 0, ...(length !== undefined && { size: Number(length) }) };
  const [, first, last, total] = CONTENT_RANGE.exec(range) ?? [];
  const size = Number(total);
  const from = first === undefined ? size : Number(first);
  const isToEnd = last === undefined || Number(last) === size - 1;
  if (total === undefined || !isToEnd || from > size || (length !== undefined && Number(length) !== size - from)) {
    throw new ApiError(
      'BAD_REQUEST',
      'Content-Range: the body goes on to the end of the file, as bytes 1048576-2097151/2097152',
    );
  }
  return { from, size };
}
