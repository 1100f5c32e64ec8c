/**
 * Calls that transfer large files. Neither a WebSocket nor a MessagePort carries a stream, so the window sends and
 * fetches one part at a time. Uploads keep no state between calls, and can resume after either side restarts.
 */
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, Sibling, WriteResult } from '../../contract/index.ts';
import { expect, readKeyOutcome, toReadResult, toWriteResult, whoIn } from '../../base/engine/outcomes.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { readText } from '../../base/formats/charset.ts';
import { decodeManifest, FILE_BYTES_MAX, manifestOf, PART_BYTES, type Manifest } from '../../base/formats/manifest.ts';
import {
  base64Bytes,
  bucket,
  contentType,
  context,
  dot,
  optionalFlag,
  integer,
  keyName,
  list,
  optional,
  writeId,
  writeOptions,
  type writeParams,
} from '../../base/formats/schemas.ts';
import type { CausalContext } from '../../../p2p/index.ts';
import { setNewest } from '../../../p2p/maps.ts';
import { readHistoryAcrossMoves } from '../reads/history.ts';
import type { FileLinks } from './file-links.ts';
import type { Files } from './files.ts';
import { checkFileSize } from './uploads.ts';
import { findVersion } from './one-version.ts';
import { withFallback } from '../../base/engine/offline-fallback.ts';
import { PART_BYTES_MAX } from '../../shared/content-cut.ts';
import { t } from '../../shared/messages/errors.ts';

export interface WriteHost extends EngineHost {
  readonly session: { readonly files: Files };
}

export interface FilesHost extends WriteHost {
  readonly links: FileLinks;
  /** Caches the manifests of the files that are being read, by dot, oldest first. */
  readonly manifests: Map<string, Manifest>;
}

/** A manifest has at most 300 KiB. */
const CACHED_MANIFESTS_MAX = 16;
/** Parts that are cut by content have at least 384 KiB. */
const PARTS_MAX = 2 * (FILE_BYTES_MAX / PART_BYTES);

const byteCount = integer(0);
/** 16 bytes in base64url. The last character holds only two bits. */
const fileId = v.pipe(v.string(), v.regex(/^[\w-]{21}[AQgw]$/, 'not the id of a file'));
const partHash = v.pipe(v.string(), v.regex(/^[\w-]{43}$/, 'not a SHA-256'));
const upload = { fileId, generation: fileId };

export const FILE_CALLS = defineCalls<FilesHost>()({
  folderFiles: {
    needs: 'reader',
    params: v.strictObject({ bucket }),
    http: { method: 'GET', path: '/v1/buckets/:bucket/files', summary: 'Read the size and limit of a bucket’s files' },
    handle: (host, { bucket }) => host.session.files.folders.usage(bucket),
  },
  limitFiles: {
    needs: 'admin',
    params: v.strictObject({ bucket, bytesMax: v.nullable(integer(0, Number.MAX_SAFE_INTEGER)) }),
    http: { method: 'PUT', path: '/v1/buckets/:bucket/files', summary: 'Limit the size of a bucket’s files' },
    async handle(host, { bucket, bytesMax }) {
      const { folders } = host.session.files;
      await folders.limit(bucket, bytesMax);
      return folders.usage(bucket);
    },
  },
  beginFile: {
    needs: 'editor',
    params: v.strictObject({ ...keyName, uploadId: writeId, size: byteCount }),
    phone: true,
    async handle(host, { uploadId, size, ...name }) {
      const { id, generation, stored } = await host.session.files.uploads.begin(name, uploadId, size);
      const parts = stored.map(({ offset, hash }) => ({ offset, hash: hash.toString('base64url') }));
      return { fileId: id, generation, parts };
    },
  },
  putPart: {
    needs: 'editor',
    params: v.strictObject({
      ...keyName,
      ...upload,
      offset: integer(0, FILE_BYTES_MAX - 1),
      bytes: base64Bytes,
      w: optional(v.literal('any')),
      fallback: optionalFlag,
    }),
    phone: true,
    async handle(host, part) {
      checkFileSize(part.offset + part.bytes.length);
      const hash = await withFallback(part, (options) => host.session.files.uploads.storePart(options));
      return { hash: hash.toString('base64url') };
    },
  },
  putFile: {
    needs: 'editor',
    params: v.strictObject({
      ...keyName,
      ...writeOptions,
      ...upload,
      size: byteCount,
      hashes: list(partHash, PARTS_MAX),
      sizes: list(integer(1, PART_BYTES_MAX), PARTS_MAX),
      contentType,
      context: optional(context),
    }),
    phone: true,
    handle(host, { fileId, generation, size, hashes, sizes, contentType, ...write }) {
      const parts = hashes.map((hash) => Buffer.from(hash, 'base64url'));
      const sent = { fileId, generation, size, sizes, contentType, hashes: parts };
      return withFallback(write, async (options) => {
        const record = await host.session.files.uploads.buildUploadManifest(options, sent);
        return writeKey(host, { ...options, contentType: record.contentType }, record.value);
      });
    },
  },
  readFile: {
    needs: 'reader',
    params: v.strictObject({ ...keyName, dot, offset: byteCount, length: optional(byteCount), asText: optionalFlag }),
    phone: true,
    async handle(host, { dot, offset, length = Infinity, asText = false, ...name }) {
      const manifest = host.manifests.get(dot) ?? (await loadManifest(host, name, dot));
      if (offset === 0 && length === Infinity) await host.session.files.parts.mustBeReachable(manifest);
      const partEnd = (Math.floor(offset / PART_BYTES) + 1) * PART_BYTES;
      const end = Math.min(manifest.size, offset + length, partEnd);
      const bytes = offset < end ? await host.session.files.readRange(manifest, offset, end) : Buffer.alloc(0);
      const text = asText ? readText(bytes, manifest.contentType, { isPartial: end < manifest.size }) : undefined;
      return { bytes: bytes.toString('base64'), ...(text !== undefined && { text }) };
    },
  },
  linkFile: {
    needs: 'reader',
    params: v.strictObject({ ...keyName, dot }),
    handle: (host, { dot, ...name }) => ({ path: host.links.make(name, dot) }),
  },
});

/**
 * Writes a value or, without one, a deletion. A file manifest goes through `Files.keep`, which protects the file's
 * parts from garbage collection.
 */
export function writeKey(
  host: WriteHost,
  params: v.InferOutput<typeof writeParams> & { readonly past?: CausalContext },
  value: Uint8Array | undefined,
): Promise<WriteResult> {
  const manifest = value && decodeManifest(value, params.contentType);
  return withFallback(params, (options) => {
    const put = async (): Promise<WriteResult> =>
      toWriteResult(expect(await engineOf(host).execute({ kind: 'put', ...options, value }), 'written'));
    return manifest === undefined ? put() : host.session.files.keep(options, manifest, put);
  });
}

/** Reads a current or an earlier version of a key. */
export function readVersion(engine: Engine, name: KeyName, dot: string): Promise<Sibling | undefined> {
  return findVersion(
    {
      get: async (params) => toReadResult(await readKeyOutcome(engine, params), whoIn(engine)),
      history: (params) => readHistoryAcrossMoves(engine, params),
    },
    name,
    dot,
  );
}

async function loadManifest(host: FilesHost, name: KeyName, dot: string): Promise<Manifest> {
  const version = await readVersion(engineOf(host), name, dot);
  const manifest = version && manifestOf(version);
  if (manifest === undefined) throw new ApiError('NOT_FOUND', t.phrase('noSuchFileVersion'));
  setNewest(host.manifests, dot, manifest, CACHED_MANIFESTS_MAX);
  return manifest;
}
