/**
 * The index's Merkle leaves: the XOR of its keys' hashes, one row per partition. A burst of changes touches most
 * partitions many times, so rows are buffered until the transaction ends.
 */
import type { Sql } from './link-tables.ts';

interface Row {
  readonly partition: number;
  readonly sums: Uint8Array;
}

const LEAVES = 64;
const HASH_BYTES = 8;
const ROW_BYTES_MAX = LEAVES * (1 + HASH_BYTES);

export class LeafSums {
  readonly #sql: Sql;
  readonly #changed = new Map<number, Uint8Array>();

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** The saved leaves by partition. */
  all(): ReadonlyMap<number, Uint8Array> {
    const rows = this.#sql.all<Row>('SELECT partition, sums FROM leaves');
    return new Map(rows.map(({ partition, sums }) => [partition, unpacked(sums)]));
  }

  /** Adds a hash to its leaf or removes it, since XOR is its own inverse. */
  fold(partition: number, leaf: number, hash: Uint8Array): void {
    let sums = this.#changed.get(partition);
    if (sums === undefined) {
      const [row] = this.#sql.all<Row>('SELECT partition, sums FROM leaves WHERE partition = ?', partition);
      sums = unpacked(row?.sums ?? new Uint8Array());
      this.#changed.set(partition, sums);
    }
    const from = leaf * HASH_BYTES;
    for (let at = 0; at < HASH_BYTES; at += 1) sums[from + at] = (sums[from + at] ?? 0) ^ (hash[at] ?? 0);
  }

  /** Call this before committing. */
  save(): void {
    for (const [partition, sums] of this.#changed)
      this.#sql.run('INSERT OR REPLACE INTO leaves(partition, sums) VALUES (?, ?)', partition, packed(sums));
    this.#changed.clear();
  }

  /** Call this after a rollback. */
  forget(): void {
    this.#changed.clear();
  }
}

/** Stores only non-empty leaves, each after its number. In a small store, the empty ones would outweigh the texts. */
function packed(sums: Uint8Array): Uint8Array {
  const row = new Uint8Array(ROW_BYTES_MAX);
  let end = 0;
  for (let leaf = 0; leaf < LEAVES; leaf += 1) {
    const from = leaf * HASH_BYTES;
    let some = 0;
    for (let at = 0; at < HASH_BYTES; at += 1) some |= sums[from + at] ?? 0;
    if (some === 0) continue;
    row[end] = leaf;
    for (let at = 0; at < HASH_BYTES; at += 1) row[end + 1 + at] = sums[from + at] ?? 0;
    end += 1 + HASH_BYTES;
  }
  return row.subarray(0, end);
}

function unpacked(row: Uint8Array): Uint8Array {
  const sums = new Uint8Array(LEAVES * HASH_BYTES);
  // The modulo keeps a corrupt leaf number in range. The comparison with the store then finds the mismatch.
  for (let at = 0; at < row.length; at += 1 + HASH_BYTES)
    sums.set(row.subarray(at + 1, at + 1 + HASH_BYTES), ((row[at] ?? 0) % LEAVES) * HASH_BYTES);
  return sums;
}
