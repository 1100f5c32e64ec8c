/**
 * The journal of an import, in JSON Lines. A change is synced here before it is made, so that a run can continue after
 * a crash and an undo knows what was replaced. An undo does not depend on the bucket's history.
 */
import { createHash } from 'node:crypto';
import { appendFile } from 'node:fs/promises';
import type { ReadSibling } from '../../../p2p/index.ts';
import type { KeyName, TableSchema } from '../../contract/index.ts';
import { isMissing } from '../../base/disk/local-file.ts';
import { linesOf } from './plan.ts';
import type { Tally } from './tally.ts';

export type JournalEntry =
  | WriteEntry
  | SchemaEntry
  /** The steps before `tally.done` are complete. */
  | { readonly kind: 'progress'; readonly tally: Tally };

/** Columns and views that the bucket did not have. */
export interface SchemaEntry extends TableSchema {
  readonly kind: 'schema';
  readonly bucket: string;
}

export interface WriteEntry extends KeyName {
  readonly kind: 'write';
  /** The step's position in the plan. */
  readonly at: number;
  /** The `hashOfVersion` of the imported version. */
  readonly hash: string;
  /** The `dotsOf` the key before the write. */
  readonly dots: string;
  /** The version is written beside the key's others. */
  readonly isSibling?: true;
  /** The key's value before the write, in base64. Absent if it had none. */
  readonly before?: { readonly value: string; readonly contentType: string };
}

const WRITE_ID_PREFIX = 'import-';

export function hashOfVersion({ value, contentType }: Pick<ReadSibling, 'value' | 'contentType'>): string {
  return createHash('sha256')
    .update(`${contentType}\n`)
    .update(value ?? '')
    .digest('base64url');
}

/** Repeating a write whose answer was lost adds no version. */
export function writeIdOf(importId: string, hash: string): string {
  return `${WRITE_ID_PREFIX}${importId}-${hash.slice(0, 16)}`;
}

/** Whether an import or its undo wrote the version. */
export function isImported({ writeId }: ReadSibling): boolean {
  return writeId.startsWith(WRITE_ID_PREFIX);
}

export function dotsOf(siblings: readonly ReadSibling[]): string {
  return siblings
    .map(({ dot }) => dot)
    .sort()
    .join();
}

export class Journal {
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }

  /** The leading line break ends a line that a crash has torn. */
  append(entries: readonly JournalEntry[]): Promise<void> {
    return appendFile(this.#path, entries.map((entry) => `\n${JSON.stringify(entry)}`).join(''), { flush: true });
  }

  async *entries(): AsyncGenerator<JournalEntry, void> {
    try {
      for await (const line of linesOf(this.#path)) {
        const entry = parsed(line);
        if (entry !== undefined) yield entry;
      }
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  }
}

/** The changes of a torn line were never made. */
function parsed(line: string): JournalEntry | undefined {
  try {
    return JSON.parse(line) as JournalEntry;
  } catch {
    return undefined;
  }
}
