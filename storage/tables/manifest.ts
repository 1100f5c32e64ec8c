/**
 * Reads LevelDB's manifest, a log of edits that lists the live tables and their sizes. Only live tables are checked,
 * because a killed compaction can leave a partial table that LevelDB ignores.
 *
 *     log   32 KiB blocks of records: masked crc32c:4, length:2, type:1 (1 whole, 2 first, 3 middle, 4 last)
 *     edit  (tag, fields) …: added and deleted tables, and other fields that are skipped here
 */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { crc32c, unmasked } from './crc32c.ts';
import { KEY_TRAILER_BYTES, type RowSpan } from './table-format.ts';
import { readVarint } from './varint.ts';

const LOG_BLOCK_BYTES = 32 * 1024;
const HEADER_BYTES = 7;
const FULL = 1;
const FIRST = 2;
const LAST = 4;

/** The fields of an edit by tag: `n` is a varint, `b` is length-prefixed bytes. */
const FIELDS: ReadonlyMap<number, string> = new Map([
  [1, 'b'],
  [2, 'n'],
  [3, 'n'],
  [4, 'n'],
  [5, 'nb'],
  [6, 'nn'],
  [7, 'nnnbb'],
  [9, 'n'],
]);
const LOG_NUMBER = 2;
const DELETED = 6;
const ADDED = 7;

export interface LiveTable {
  readonly number: number;
  readonly size: number;
  /** Tables of level 0 may overlap. Tables of a deeper level share at most a boundary key. */
  readonly level: number;
  readonly firstKey: Buffer;
  readonly lastKey: Buffer;
}

export function overlaps({ firstKey, lastKey }: LiveTable, { from, to }: RowSpan): boolean {
  return firstKey.compare(to) <= 0 && lastKey.compare(from) >= 0;
}

/** Returns the live tables sorted by number, or `undefined` if the manifest is unreadable. */
export function liveTables(dir: string): readonly LiveTable[] | undefined {
  return readManifest(dir)?.tables;
}

/** Logs numbered below `logNumber` have already been written to tables. */
export function readManifest(
  dir: string,
): { readonly tables: readonly LiveTable[]; readonly logNumber: number } | undefined {
  let log: Buffer;
  try {
    const current = manifestName(dir);
    if (!/^MANIFEST-\d+$/.test(current)) return undefined;
    log = readFileSync(join(dir, current));
  } catch {
    return undefined;
  }
  const state = { tables: new Map<number, LiveTable>(), logNumber: 0 };
  for (const record of logRecords(log)) if (record === undefined || !apply(state, record)) return undefined;
  return { ...state, tables: [...state.tables.values()].sort((a, b) => a.number - b.number) };
}

/** A text that changes whenever the live tables do. It is empty if the manifest is unreadable. */
export function manifestVersion(dir: string): string {
  try {
    const name = manifestName(dir);
    return `${name} ${statSync(join(dir, name)).size}`;
  } catch {
    return '';
  }
}

const manifestName = (dir: string): string => readFileSync(join(dir, 'CURRENT'), 'utf8').trimEnd();

/** Yields the complete records of a log. Yields `undefined` for a damaged block and skips the rest of that block. */
export function* logRecords(log: Buffer): Generator<Buffer | undefined> {
  let parts: Buffer[] | undefined;
  let offset = 0;
  while (offset + HEADER_BYTES <= log.length) {
    const left = LOG_BLOCK_BYTES - (offset % LOG_BLOCK_BYTES);
    if (left < HEADER_BYTES) {
      offset += left;
      continue;
    }
    const [length, type] = [log.readUInt16LE(offset + 4), log[offset + 6] ?? 0];
    const end = offset + HEADER_BYTES + length;
    if (end > log.length) return;
    if (crc32c(log, offset + 6, end) !== unmasked(log.readUInt32LE(offset))) {
      yield undefined;
      parts = undefined;
      offset += left;
      continue;
    }
    if (type === FULL || type === FIRST) parts = [];
    parts?.push(log.subarray(offset + HEADER_BYTES, end));
    if (parts !== undefined && (type === FULL || type === LAST)) yield Buffer.concat(parts);
    offset = end;
  }
}

/** Applies one manifest edit. Returns false if it cannot be parsed. */
function apply(state: { readonly tables: Map<number, LiveTable>; logNumber: number }, record: Buffer): boolean {
  const { tables } = state;
  let offset = 0;
  while (offset < record.length) {
    const tag = readVarint(record, offset);
    const fields = tag && FIELDS.get(tag.value);
    if (tag === undefined || fields === undefined) return false;
    offset = tag.end;
    const numbers: number[] = [];
    const keys: Buffer[] = [];
    for (const field of fields) {
      const read = readVarint(record, offset);
      if (read === undefined) return false;
      numbers.push(read.value);
      offset = field === 'b' ? read.end + read.value : read.end;
      if (field === 'b') keys.push(record.subarray(read.end, offset - KEY_TRAILER_BYTES));
    }
    const [level = 0, number = 0, size = 0] = numbers;
    const [firstKey, lastKey] = keys;
    if (tag.value === LOG_NUMBER) state.logNumber = numbers[0] ?? 0;
    if (tag.value === DELETED) tables.delete(number);
    if (tag.value === ADDED && firstKey && lastKey) tables.set(number, { number, size, level, firstKey, lastKey });
  }
  return offset === record.length;
}
