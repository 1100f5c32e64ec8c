/** The headers that operations name, as OpenAPI describes them. */
import type * as v from 'valibot';
import { context, writeId } from '../../../base/formats/schemas.ts';
import type { RequestHeader, ResponseHeader } from '../http/operation.ts';

interface Header {
  readonly description: string;
  /** Default: any string. */
  readonly schema?: v.GenericSchema;
}

export const REQUEST_HEADERS: Readonly<Record<RequestHeader, Header>> = {
  'X-Causal-Context': {
    description: 'The context of an earlier read or write. The write replaces exactly the versions that it covers.',
    schema: context,
  },
  'Idempotency-Key': { description: 'A random id. Attempts with the same id count as one write.', schema: writeId },
  'X-Scope': {
    description:
      'Restricts the request as a scoped token would, such as `{"buckets":["notes"],"write":false}`. The response then has `X-Scope: applied`.',
  },
  'Content-Range': { description: 'Resumes an upload: `bytes RECEIVED-LAST/SIZE`.' },
  Range: { description: 'One range of bytes, as in RFC 9110.' },
  'If-Range': { description: 'Ignores `Range` unless the value still has this `ETag`.' },
  'If-Match': { description: 'Responds with 412 unless the value has one of these tags. `*` matches any value.' },
  'If-None-Match': {
    description:
      'If the value has one of these tags, a read responds with 304 and a write with 412. `*` matches any value.',
  },
  Accept: { description: '`application/json` asks for a `ReadResult` instead of the value itself.' },
};

export const RESPONSE_HEADERS: Readonly<Record<ResponseHeader, string>> = {
  'X-Causal-Context': 'Covers the versions that were read or written. Send it with the next write of the key.',
  'X-Maybe-Stale': '`true` if too few owners answered to be sure that the response is current.',
  'X-Away': 'The ids of up to 100 offline members that may have a later write, separated by commas.',
  'X-Partial':
    '`true` if a watch without `since` misses changes, because this member does not store every selected key.',
  'X-Scope': '`applied` if the request had this header.',
  'X-Written-By': 'The id of the member that wrote the value.',
  'X-Written-At': 'The time of the write in ISO 8601, by the writer’s clock.',
  'X-Stored-At': 'The time of the write that put the value under this key, which may be a move or an import.',
  'X-Left-Out': 'The number of keys that are not records.',
  'X-In-Conflict': 'The number of records with siblings, of which the newest was exported.',
  'X-Conflict-Keys': 'The first keys of the records with siblings, percent-encoded and separated by commas.',
  ETag: 'Identifies the value, for `If-Match` and `If-None-Match`. A write has it only if its body has `etag`.',
  'X-Stored-Names': '`true` if the export has stored names that `titles` would replace.',
  'X-Cells-Left-Out': '`true` if cells are left out because they need a bucket that the token may not read.',
  'X-Without-Base': 'With `base`: the number of rows that have none.',
  'X-Formula-Risks': 'The number of CSV cells that may run as formulas if the file is opened with another separator.',
  'X-Accel-Buffering': '`no`, which makes nginx pass each part of the response on at once.',
  'Content-Range': 'The bytes sent and the size of the value, as in RFC 9110.',
  'Retry-After': 'The seconds to wait before a retry.',
  'WWW-Authenticate': '`Bearer`.',
};
