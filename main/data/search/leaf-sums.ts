/**
 * The index's Merkle leaves: the XOR of its keys' hashes. A burst of changes touches most partitions, so a transaction
 * appends one row with its changes instead of updating a row for each partition. The leaves are the XOR of all rows.
 */
import type { Sql } from './link-tables.ts';

/** `entries` is a sequence of `position:4 · hash:8`. */
export const LEAF_TABLE = 'CREATE TABLE leaves(id INTEGER PRIMARY KEY, entries BLOB NOT NULL);';

const LEAVES = 64;
const POSITION_BYTES = 4;
const HASH_BYTES = 8;
const ENTRY_BYTES = POSITION_BYTES + HASH_BYTES;
/** The rows are merged into one when there are this many, or after this many entries have been appended. */
const ROWS_MAX = 512;
const APPENDED_MAX = 65_536;
const BUFFERED_ENTRIES = 1_024;

/** Numbers the leaves of all partitions consecutively. */
export function leafPositionOf(partition: number, leaf: number): number {
  return partition * LEAVES + leaf;
}

export class LeafSums {
  readonly #sql: Sql;
  readonly #buffer = Buffer.alloc(BUFFERED_ENTRIES * ENTRY_BYTES);
  #end = 0;
  /** Entries since the last merge or the opening of the file. */
  #appended = 0;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** The saved leaves by partition. */
  all(): ReadonlyMap<number, Uint8Array> {
    const partitions = new Map<number, Uint8Array>();
    for (const { entries } of this.#sql.all<{ readonly entries: Uint8Array }>('SELECT entries FROM leaves')) {
      const view = new DataView(entries.buffer, entries.byteOffset, entries.length);
      for (let at = 0; at + ENTRY_BYTES <= entries.length; at += ENTRY_BYTES) {
        const position = view.getUint32(at);
        const partition = Math.floor(position / LEAVES);
        let sums = partitions.get(partition);
        if (sums === undefined) partitions.set(partition, (sums = new Uint8Array(LEAVES * HASH_BYTES)));
        const from = (position % LEAVES) * HASH_BYTES;
        for (let byte = 0; byte < HASH_BYTES; byte += 1)
          sums[from + byte] = (sums[from + byte] ?? 0) ^ (entries[at + POSITION_BYTES + byte] ?? 0);
      }
    }
    return partitions;
  }

  /** Adds a hash to its leaf or removes it, since XOR is its own inverse. Call this within a transaction. */
  fold(position: number, hash: Uint8Array): void {
    if (this.#end === this.#buffer.length) this.#append();
    this.#end = writeEntry(this.#buffer, this.#end, position, hash, 0);
  }

  /** Call this before committing. */
  save(): void {
    if (this.#end === 0) return;
    this.#append();
    const hasManyRows = this.#sql.all('SELECT id FROM leaves WHERE id = ?', ROWS_MAX).length > 0;
    if (hasManyRows || this.#appended >= APPENDED_MAX) this.merge();
  }

  /** Replaces the saved rows by one, which has only the leaves that are not empty. Call this within a transaction. */
  merge(): void {
    const partitions = this.all();
    const entries = Buffer.alloc(partitions.size * LEAVES * ENTRY_BYTES);
    let end = 0;
    for (const [partition, sums] of partitions)
      for (let leaf = 0; leaf < LEAVES; leaf += 1) {
        const from = leaf * HASH_BYTES;
        let some = 0;
        for (let byte = 0; byte < HASH_BYTES; byte += 1) some |= sums[from + byte] ?? 0;
        if (some !== 0) end = writeEntry(entries, end, leafPositionOf(partition, leaf), sums, from);
      }
    this.#sql.run('DELETE FROM leaves');
    this.#sql.run('INSERT INTO leaves VALUES (1, ?)', entries.subarray(0, end));
    this.#appended = 0;
  }

  /** Call this after a rollback. */
  forget(): void {
    this.#end = 0;
  }

  #append(): void {
    this.#sql.run('INSERT INTO leaves(entries) VALUES (?)', this.#buffer.subarray(0, this.#end));
    this.#appended += this.#end / ENTRY_BYTES;
    this.#end = 0;
  }
}

/** Writes the hash that starts at `from` in `hashes`. @returns the offset after the entry. */
function writeEntry(entries: Buffer, at: number, position: number, hashes: Uint8Array, from: number): number {
  entries.writeUInt32BE(position, at);
  for (let byte = 0; byte < HASH_BYTES; byte += 1) entries[at + POSITION_BYTES + byte] = hashes[from + byte] ?? 0;
  return at + ENTRY_BYTES;
}
