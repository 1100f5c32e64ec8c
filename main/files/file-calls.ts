/**
 * Files as calls, for windows: neither a WebSocket nor a MessagePort carries a stream, so a page sends and
 * asks for one part at a time. Nothing is remembered between calls: an upload goes on after a restart of either side.
 */
import type { Files } from './files.ts';
import { PART_BYTES, type Manifest, manifestOf } from '../formats/manifest.ts';
import { ApiError } from '../contract/api-error.ts';
import { readBeginning, readText } from '../formats/charset.ts';
import type { CallName, HistoryResult, KeyName, ReadResult, Result, WriteResult } from '../contract/index.ts';
import type { FileLinks } from './file-links.ts';
import { findVersion } from './one-version.ts';
import type { Checked } from '../formats/params.ts';

type FileCall = Extract<
  CallName,
  'folderFiles' | 'limitFiles' | 'beginFile' | 'putPart' | 'putFile' | 'readFile' | 'linkFile'
>;
export type FileCalls = { readonly [C in FileCall]: (params: Checked<C>) => Result<C> | Promise<Result<C>> };

export interface FileCallsInit {
  readonly files: () => Files;
  readonly links: Pick<FileLinks, 'make'>;
  readonly get: (params: Checked<'get'>) => ReadResult | Promise<ReadResult>;
  readonly history: (params: Checked<'history'>) => HistoryResult | Promise<HistoryResult>;
  readonly put: (params: Checked<'put'>) => WriteResult | Promise<WriteResult>;
}

/** Records of files that windows are reading: 128 KiB each at most. */
const RECORDS_MAX = 16;

export function fileCalls({ files, links, get, history, put }: FileCallsInit): FileCalls {
  const records = new Map<string, Manifest>();
  const recordOf = async (name: KeyName, dot: string): Promise<Manifest> => {
    const known = records.get(dot);
    if (known !== undefined) return known;
    const found = await findVersion({ get, history }, name, dot);
    const record = found && manifestOf(found);
    if (record === undefined) throw new ApiError('NOT_FOUND', 'There is no such version, or it is no file.');
    const [oldest] = records.keys();
    if (records.size >= RECORDS_MAX && oldest !== undefined) records.delete(oldest);
    records.set(dot, record);
    return record;
  };

  return {
    folderFiles: ({ bucket }) => files().folders.look(bucket),
    async limitFiles({ bucket, bytesMax }) {
      await files().folders.limit(bucket, bytesMax);
      return files().folders.look(bucket);
    },
    async beginFile({ uploadId, size, ...name }) {
      const { id, parts } = await files().begin(name, uploadId, size);
      return {
        fileId: id,
        partBytes: PART_BYTES,
        parts: parts.map(({ index, hash }) => ({ index, hash: hash.toString('base64url') })),
      };
    },
    async putPart({ bucket, key, ...part }) {
      const hash = await files().storePart({ bucket, key }, part);
      return { hash: hash.toString('base64url') };
    },
    async putFile({ uploadId, fileId, size, hashes, contentType, ...write }) {
      const parts = hashes.map((hash) => Buffer.from(hash, 'base64url'));
      const record = await files().recordOf(write, { uploadId, fileId, size, contentType, hashes: parts });
      return put({
        ...write,
        value: record.value.toString('base64'),
        encoding: 'base64',
        contentType: record.contentType,
      });
    },
    async readFile({ dot, offset, length = Infinity, asText = false, ...name }) {
      const record = await recordOf(name, dot);
      const end = Math.min(
        record.size,
        offset + length,
        (Math.floor(offset / record.partBytes) + 1) * record.partBytes,
      );
      const pieces: Buffer[] = [];
      if (offset < end) for await (const piece of files().read(record, offset, end)) pieces.push(piece);
      const bytes = Buffer.concat(pieces);
      const text = asText ? (end < record.size ? readBeginning : readText)(bytes, record.contentType) : undefined;
      return { bytes: bytes.toString('base64'), ...(text !== undefined && { text }) };
    },
    linkFile: ({ dot, ...name }) => ({ path: links.make(name, dot) }),
  };
}
