/**
 * A page of a bucket with its values. A table of 20,000 records would else ask as many times, and
 * a window has one line to its member. Bounded by the bytes of the values, not by the rows alone.
 */
import type { Engine } from '../engine/engine.ts';
import type { Command, IndexEntry, ReadOutcome } from '../../p2p/index.ts';
import { expect } from '../engine/answers.ts';
import { ApiError } from '../contract/api-error.ts';
import { essenceOf } from '../formats/charset.ts';
import type { KeyPage, RecordPage, RecordRow } from '../contract/index.ts';
import { executePatiently } from '../engine/backoff.ts';
import { encodeValue } from '../formats/values.ts';

/** A page ends with the record that goes beyond it; each has at most 1 MiB. */
const PAGE_BYTES = 512 * 1024;
const READ_AT_ONCE = 32;

export interface Listed {
  readonly entries: readonly Pick<IndexEntry, 'key' | 'contentType' | 'size'>[];
  readonly next: string | undefined;
  readonly partial: NonNullable<KeyPage['partial']>;
}

export async function recordPage(
  engine: Engine,
  bucket: string,
  { entries, next, partial }: Listed,
): Promise<RecordPage> {
  const shown = entries.slice(0, fitting(entries));
  const records = shown.filter(({ contentType }) => isJson(contentType));
  const rows = await readRows(
    engine,
    bucket,
    records.map(({ key }) => key),
  );
  const end = shown.length < entries.length ? shown.at(-1)?.key : next;
  return {
    rows,
    others: shown.length - rows.length,
    ...(end !== undefined && { next: end }),
    ...(partial.length > 0 && { partial }),
  };
}

/** These records as they are now; a key that is gone, or holds something else by now, is left out. */
export async function readRows(engine: Engine, bucket: string, keys: readonly string[]): Promise<readonly RecordRow[]> {
  const rows: RecordRow[] = [];
  // Records on every device are read from this one: else a table of 20,000 rows would ask fifty members for each.
  const isHere = engine.bucketSettings(bucket).n === 'all';
  for (let from = 0; from < keys.length; from += READ_AT_ONCE) {
    const read = await Promise.all(
      keys.slice(from, from + READ_AT_ONCE).map((key) => readRow(engine, { bucket, key, isHere })),
    );
    rows.push(...read.filter((row) => row !== undefined));
  }
  return rows;
}

/** How many from the start make a page: at least one. */
function fitting(entries: Listed['entries']): number {
  let bytes = 0;
  const last = entries.findIndex(({ contentType, size }) => (bytes += isJson(contentType) ? size : 0) >= PAGE_BYTES);
  return last === -1 ? entries.length : last + 1;
}

async function readRow(
  engine: Engine,
  name: Pick<Extract<Command, { readonly kind: 'get' }>, 'bucket' | 'key' | 'isHere'>,
): Promise<RecordRow | undefined> {
  const read =
    (await attempt(engine, { kind: 'get', ...name })) ?? (await attempt(engine, { kind: 'get', ...name, r: 'one' }));
  const { key } = name;
  if (read === undefined) return { key, context: '', siblings: 1 };
  const living = read.siblings.filter(({ value }) => value !== undefined);
  const [newest] = living.toSorted((a, b) => b.writtenAt - a.writtenAt);
  if (newest?.value === undefined || !isJson(newest.contentType)) return undefined;
  const { value, encoding } = encodeValue(newest.value);
  return encoding === 'base64'
    ? undefined
    : { key, text: value, context: read.context, siblings: read.siblings.length };
}

/** `undefined`: too few devices are there for it. */
async function attempt(engine: Engine, command: Command): Promise<ReadOutcome | undefined> {
  try {
    return expect(await executePatiently(engine, command), 'read');
  } catch (error) {
    if (error instanceof ApiError && error.code === 'QUORUM_UNREACHABLE') return undefined;
    throw error;
  }
}

function isJson(contentType: string): boolean {
  return /[/+]json$/.test(essenceOf(contentType));
}
