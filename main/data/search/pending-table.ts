/**
 * The names of changed keys that exceed the follower's memory. The index is correct without them, because a comparison
 * of Merkle leaves finds the same keys at a higher cost. The table is therefore optional, and no part of the version.
 */
import type { Sql } from './link-tables.ts';
import type { PendingKey } from './protocol.ts';

/** Ids are blobs, because reading a text drops a leading byte order mark. */
const TABLE =
  'CREATE TABLE IF NOT EXISTS pending(position INTEGER NOT NULL, id BLOB NOT NULL, PRIMARY KEY(position, id)) WITHOUT ROWID';

interface PendingRow {
  readonly position: number;
  readonly id: Uint8Array;
}

export class PendingTable {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** Call this within a transaction. It creates the table, so that opening an index needs no free space. */
  add(keys: readonly PendingKey[]): void {
    this.#sql.run(TABLE);
    for (const [position, id] of keys.toSorted(([a], [b]) => a - b))
      this.#sql.run('INSERT OR IGNORE INTO pending VALUES (?, ?)', position, Buffer.from(id));
  }

  /** Lists the keys in leaf order, starting at the leaf position `from`. */
  list(from: number, limit: number): readonly PendingKey[] {
    if (this.#sql.all("SELECT 1 FROM sqlite_schema WHERE name = 'pending'").length === 0) return [];
    return this.#sql
      .all<PendingRow>(
        'SELECT position, id FROM pending WHERE position >= ? ORDER BY position, id LIMIT ?',
        from,
        limit,
      )
      .map(({ position, id }) => [position, Buffer.from(id).toString()]);
  }

  /** Call this within a transaction. */
  remove(keys: readonly PendingKey[]): void {
    for (const [position, id] of keys)
      this.#sql.run('DELETE FROM pending WHERE position = ? AND id = ?', position, Buffer.from(id));
  }
}
