/** A sample store with one table of several blocks, and helpers to damage it. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import type { KeyRef } from '../../../../p2p/types.ts';
import { openStore } from '../../../contract/tested-store.ts';
import {
  type DataBlock,
  type Footer,
  sliceTableBlock,
  decompressBlock,
  readEntries,
  readFooter,
  readIndex,
} from '../../../../storage/tables/table-format.ts';
import { keyRef, objectMutation } from '../../../contract/store-samples.ts';

export const KEYS = 120;
export const REFS = Array.from({ length: KEYS }, (_, index) =>
  keyRef('tables', `key-${index}`, { partition: index % 3, leaf: index % 16 }),
);
export const hashOf = (index: number) => new Uint8Array(8).map((_, at) => (index * 31 + at * 17 + 1) & 0xff);
export const valueOf = (index: number) => `${index} `.repeat(60);

/** Text that does not compress. */
export const noise = (length: number): string => randomBytes(length / 2).toString('hex');

export const put = (ref: KeyRef, index: number, keysDelta = 1) =>
  objectMutation(
    ref,
    valueOf(index),
    { hash: hashOf(index) },
    { leafDelta: keysDelta === 0 ? new Uint8Array(8) : hashOf(index), keysDelta },
  );

export interface Sample {
  readonly root: string;
  readonly dir: string;
  /** The table's file name and content. */
  readonly name: string;
  readonly bytes: Buffer;
}

export async function makeSample(): Promise<Sample> {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf-tables-'));
  const dir = join(root, 'store');
  const store = await openStore({ dir });
  await store.commit(REFS.map((ref, index) => put(ref, index)));
  await store.close();
  const level = new ClassicLevel(dir);
  await level.compactRange('\0', '\xff');
  await level.close();
  const name = tablesOf(dir)[0] ?? '';
  forgetChecks(dir);
  return { root, dir, name, bytes: readFileSync(join(dir, name)) };
}

/** Resets the check state but keeps `hasOneState`; without it, the next opening would start a compaction. */
export function forgetChecks(dir: string): void {
  writeFileSync(`${dir}.checked`, JSON.stringify({ hasOneState: true }));
}

/** The table file names, largest first. */
export function tablesOf(dir: string): readonly string[] {
  const sizeOf = (name: string) => readFileSync(join(dir, name)).length;
  return readdirSync(dir)
    .filter((name) => name.endsWith('.ldb'))
    .sort((a, b) => sizeOf(b) - sizeOf(a));
}

export interface Layout extends Footer {
  readonly data: readonly DataBlock[];
}

export function layoutOf(table: Buffer): Layout {
  const footer = readFooter(table.subarray(-48), table.length);
  const index = footer && decompressBlock(sliceTableBlock(table, footer.index));
  const data = index && readIndex(index);
  if (footer === undefined || data === undefined) throw new Error('the file is not a table');
  return { ...footer, data };
}

/** For each row in the tables, the size of each stored state; 0 for a tombstone. */
export function allStates({ dir }: Pick<Sample, 'dir'>): ReadonlyMap<string, readonly number[]> {
  const states = new Map<string, number[]>();
  for (const name of tablesOf(dir)) {
    const bytes = readFileSync(join(dir, name));
    for (const handle of layoutOf(bytes).data) {
      const block = decompressBlock(sliceTableBlock(bytes, handle)) ?? assert.fail();
      for (const { key, value } of readEntries(block) ?? assert.fail()) {
        const row = key.subarray(0, -8).toString('latin1');
        states.set(row, [...(states.get(row) ?? []), value.length]);
      }
    }
  }
  return states;
}

/** The data blocks that hold nothing but records. */
export const recordBlocks = (table: Buffer): readonly DataBlock[] =>
  layoutOf(table).data.filter(({ from, to }) => from[0] === 0x6f && to[0] === 0x6f);

/** Bit masks to flip, by byte offset. */
export type Flips = readonly (readonly [at: number, bits: number])[];

export function flipped(bytes: Buffer, flips: Flips): Buffer {
  const wrong = Buffer.from(bytes);
  for (const [at, bits] of flips) wrong[at] = (wrong[at] ?? 0) ^ bits;
  return wrong;
}

export function spoil(dir: string, name: string, flips: Flips, length?: number): void {
  const path = join(dir, name);
  writeFileSync(path, flipped(readFileSync(path), flips).subarray(0, length));
}
