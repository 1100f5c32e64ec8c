/** Responds to a `GET` with one version's bytes, with support for ranges and conditional requests. */
import type { IncomingMessage } from 'node:http';
import { ApiError } from '../../../contract/api-error.ts';
import { listsTag, mismatchOf, tagOfDot } from '../../../base/formats/entity-tags.ts';
import { manifestOf } from '../../../base/formats/manifest.ts';
import type { Files } from '../../../data/files/files.ts';
import { parseRangeHeader, type ByteRange } from './byte-range.ts';
import type { Sibling } from '../../../contract/index.ts';
import { sendJson, setSafeHeaders, type Exchange, type RawHeaders, writeChunks } from './exchange.ts';
import { json, type Operation, type ResponseHeader } from './operation.ts';

const VERSION_HEADERS: readonly ResponseHeader[] = ['ETag', 'X-Written-By', 'X-Written-At', 'X-Stored-At'];

/** The request headers and the responses of `sendContent`, for the operations that use it. */
export const CONTENT_HEADERS = {
  Range: 'optional',
  'If-Range': 'optional',
  'If-Match': 'optional',
  'If-None-Match': 'optional',
} as const;
export const CONTENT_RESPONSES = {
  200: { description: 'The value, with its own content type.', content: { '*/*': 'bytes' }, headers: VERSION_HEADERS },
  206: {
    description: 'The requested range.',
    content: { '*/*': 'bytes' },
    headers: [...VERSION_HEADERS, 'Content-Range'],
  },
  304: { description: 'The value is unchanged.', headers: VERSION_HEADERS },
  412: { description: 'The value does not match `If-Match`.', content: json('error') },
  416: {
    description: 'The range is outside the value.',
    content: json('error'),
    headers: [...VERSION_HEADERS, 'Content-Range'],
  },
} as const satisfies Operation['responses'];

interface Content {
  readonly contentType: string;
  readonly size: number;
  readonly read: (range: ByteRange) => AsyncIterator<Buffer, unknown> | Iterator<Buffer, unknown>;
}

/** The headers that describe a version. Times are ISO 8601. */
export function versionHeaders(
  tag: string,
  version: Pick<Sibling, 'writtenBy' | 'writtenAt' | 'storedAt'>,
): RawHeaders {
  const { writtenBy, writtenAt, storedAt = writtenAt } = version;
  return [
    'ETag',
    tag,
    'Accept-Ranges',
    'bytes',
    'X-Written-By',
    writtenBy,
    'X-Written-At',
    writtenAt,
    'X-Stored-At',
    storedAt,
  ];
}

/**
 * Applies the `If-Match` of a read. An empty header is no condition.
 * @param tag `undefined` for siblings.
 * @throws ApiError `PRECONDITION_FAILED`.
 */
export function requireMatch({ headers }: IncomingMessage, tag: string | undefined): void {
  const list = headers['if-match'] ?? '';
  if (list !== '' && list !== '*' && !listsTag(list, tag, 'strong'))
    throw new ApiError('PRECONDITION_FAILED', mismatchOf(tag));
}

/** @throws ApiError `QUORUM_UNREACHABLE` if a part is unavailable. A later failure aborts the response. */
export async function sendContent(
  { request, response, method }: Exchange,
  sibling: Sibling,
  files: () => Files,
  tag = tagOfDot(sibling.dot),
): Promise<void> {
  requireMatch(request, tag);
  const { headers } = request;
  const content = contentOf(sibling, files);
  const fixed = versionHeaders(tag, sibling);
  for (let at = 0; at < fixed.length; at += 2) response.setHeader(fixed[at] ?? '', fixed[at + 1] ?? '');
  if (hasTag(headers['if-none-match'], tag)) {
    response.statusCode = 304;
    setSafeHeaders(response);
    response.end();
    return;
  }
  const asked =
    method === 'GET'
      ? parseRangeHeader({ range: headers.range, ifRange: headers['if-range']?.toString() }, tag, content.size)
      : 'whole';
  if (asked === 'unsatisfiable') {
    response.setHeader('Content-Range', `bytes */${content.size}`);
    sendJson(response, 416, { code: 'BAD_REQUEST', message: `Range: the value has ${content.size} bytes.` });
    return;
  }
  const range = asked === 'whole' ? { start: 0, end: content.size } : asked;
  const pieces = method === 'HEAD' ? undefined : content.read(range);
  // Fetch the first part before sending headers, so that a failure can still become an error response.
  const first = await pieces?.next();
  response.statusCode = asked === 'whole' ? 200 : 206;
  if (asked !== 'whole') response.setHeader('Content-Range', `bytes ${range.start}-${range.end - 1}/${content.size}`);
  response.setHeader('Content-Type', content.contentType);
  response.setHeader('Content-Length', range.end - range.start);
  setSafeHeaders(response);
  if (pieces !== undefined && first !== undefined) await writeChunks(response, first, pieces);
  await pieces?.return?.();
  response.end();
}

function contentOf(sibling: Sibling, files: () => Files): Content {
  const manifest = manifestOf(sibling);
  if (manifest !== undefined) return { ...manifest, read: ({ start, end }) => files().read(manifest, start, end) };
  const bytes = Buffer.from(sibling.value ?? '', sibling.encoding);
  return {
    contentType: sibling.contentType,
    size: bytes.length,
    read: ({ start, end }) => (end > start ? [bytes.subarray(start, end)] : []).values(),
  };
}

/** Uses weak comparison, because a cache may have weakened the tag (RFC 9110, section 13.1.2). */
function hasTag(known: string | undefined, tag: string): boolean {
  return known?.split(',').some((candidate) => ['*', tag].includes(candidate.trim().replace(/^W\//, ''))) === true;
}
