/**
 * Buffers the rows of an export, whose heading row is known only after the last record. The rows stay in memory as
 * deflated batches, because a temporary file would put decrypted records on the disk and fail if the disk is full.
 */
import { deserialize, serialize } from 'node:v8';
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Cell } from '../shared/fields/cell.ts';
import { revived } from './sheet.ts';

/** Each cell counts as the length of its text plus one. */
const BATCH_CHARS = 64 * 1024;

export class PackedRows {
  readonly #batches: Uint8Array[] = [];
  #pending: (readonly Cell[])[] = [];
  #pendingChars = 0;

  add(row: readonly Cell[]): void {
    this.#pending.push(row);
    for (const cell of row) this.#pendingChars += typeof cell === 'string' ? cell.length + 1 : 1;
    if (this.#pendingChars < BATCH_CHARS) return;
    // The copy releases the rest of zlib's output buffer.
    this.#batches.push(new Uint8Array(deflateRawSync(serialize(this.#pending), { level: constants.Z_BEST_SPEED })));
    this.#pending = [];
    this.#pendingChars = 0;
  }

  *[Symbol.iterator](): Generator<readonly Cell[], void> {
    for (const batch of this.#batches) {
      for (const row of deserialize(inflateRawSync(batch)) as readonly (readonly Cell[])[]) yield row.map(revived);
    }
    yield* this.#pending;
  }
}
