/** The JSON that members exchange in an `index-query` and its reply. Unknown fields are ignored. */
import * as v from 'valibot';
import { BUCKET_BYTES_MAX, PARTITIONS_MAX } from '../../../p2p/bounds.ts';

/** Each assignment costs a pass over the partitions. A team needs one for each combination of `n` and `w`. */
const ASSIGNMENTS_MAX = 256;

const bucket = v.pipe(v.string(), v.maxLength(BUCKET_BYTES_MAX));
const buckets = v.pipe(v.array(bucket), v.readonly());
const partitions = v.array(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(PARTITIONS_MAX - 1)));
const assignment = v.object({ buckets, partitions });

const query = v.object({
  question: v.string(),
  params: v.optional(v.unknown()),
  mode: v.picklist(['display', 'proof']),
  scope: v.optional(buckets),
  assigned: v.pipe(v.array(assignment), v.maxLength(ASSIGNMENTS_MAX), v.readonly()),
});

export const REQUEST = v.union([query, v.object({ newBucket: bucket })]);

/** The same partitions of several buckets. */
export type Assignment = v.InferOutput<typeof assignment>;
export type PeerQuery = v.InferOutput<typeof query>;

export interface Reply<R> {
  /** For each assignment, the partitions that the result covers. The peer has declined the others. */
  readonly covered: readonly (readonly number[])[];
  readonly result: R;
}

const REPLY = v.object({ covered: v.array(partitions), result: v.optional(v.unknown()) });

/** Declines because the index is being built for its first use. */
export const INDEXING = 'indexing';
const INDEXING_BYTES = encode(INDEXING);

export function encode(message: v.InferOutput<typeof REQUEST> | Reply<unknown> | typeof INDEXING): Uint8Array {
  return Buffer.from(JSON.stringify(message));
}

/** Returns `undefined` unless the bytes are JSON that fits the schema. */
export function decode<T>(schema: v.GenericSchema<unknown, T>, bytes: Uint8Array): T | undefined {
  try {
    return v.parse(schema, JSON.parse(new TextDecoder().decode(bytes)), { abortEarly: true });
  } catch {
    return undefined;
  }
}

export function isIndexing(bytes: Uint8Array): boolean {
  return Buffer.compare(bytes, INDEXING_BYTES) === 0;
}

export function decodeReply<R>(schema: v.GenericSchema<unknown, R>, bytes: Uint8Array): Reply<R> | undefined {
  const reply = decode(REPLY, bytes);
  if (reply === undefined) return undefined;
  const result = v.safeParse(schema, reply.result, { abortEarly: true });
  return result.success ? { covered: reply.covered, result: result.output } : undefined;
}
