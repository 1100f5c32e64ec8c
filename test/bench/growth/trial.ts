/** The settings and helpers that the phases of `growth` share. Each phase runs on its own copies of one snapshot. */
import assert from 'node:assert/strict';
import { keyAt } from '../workloads.ts';
import { valueAt } from './keys.ts';
import type { Build } from './member.ts';
import { type Database, readInBatches, type Server } from './server.ts';

export interface Trial {
  readonly database: Database;
  readonly build: Build;
  /** The keys in the snapshot. */
  readonly size: number;
  /** The keys that a phase writes or gets. */
  readonly requests: number;
  /** The length of a rest, and of the first minute after a start. */
  readonly restMs: number;
  /** Returns the path of an unused folder, which is removed after the phase. */
  readonly newFolder: () => string;
  /** Copies the snapshot to a new folder. */
  readonly copy: () => Promise<string>;
}

/** The keys that are read back after a phase. */
export const SAMPLE_KEYS = 10_000;

/** @throws unless each key has that version of its value, and no sibling. */
export async function verify(server: Server, indexes: readonly number[], version = 0): Promise<void> {
  const found = await readInBatches(server, indexes);
  for (const [at, index] of indexes.entries())
    assert.deepEqual(found[at]?.values, [valueAt(index, version)], `the key ${keyAt(index)} is missing or wrong`);
}
