/**
 * The part of the index that finds records by the permanent ids in their top-level fields. It does not depend on
 * declared columns, so a new link column needs no indexing.
 *
 *     id_cells       the ids in each record's fields
 *     id_listings    a row for each entry of the registry, and for each id in one of its lists
 *     unlisted_ids   the ids in cells that lack their entry, or their place in the list that the entry names
 */
import { IDS_BUCKET } from '../../../p2p/index.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { parseRecordId } from '../../shared/record-id.ts';
import { idOfEntry, isListKey, listKeyOf, parseEntry, parseIdList } from '../ids/registry-format.ts';
import type { Share } from '../index-queries/question.ts';
import type { Bound, Sql } from './link-tables.ts';
import type { CellQuery, Document, IdCell, TargetCell } from './protocol.ts';
import { IN_SLOT_RANGE, type SlotPage, toSlotPage } from './slot-page.ts';
import type { Decoded } from './texts.ts';

export const ID_TABLE = `
  CREATE TABLE id_cells(id INTEGER, field TEXT, target TEXT, PRIMARY KEY(id, field, target)) WITHOUT ROWID;
  CREATE INDEX by_target ON id_cells(target);
  CREATE TABLE id_listings(id INTEGER, target TEXT, list TEXT NOT NULL, PRIMARY KEY(id, target)) WITHOUT ROWID;
  CREATE INDEX id_listings_by_target ON id_listings(target, list);
  CREATE TABLE unlisted_ids(target TEXT PRIMARY KEY) WITHOUT ROWID;`;

const ADD_IF_UNLISTED = `
  INSERT INTO unlisted_ids SELECT ?1 WHERE EXISTS (SELECT 1 FROM id_cells WHERE target = ?1)
    AND NOT EXISTS (SELECT 1 FROM id_listings WHERE target = ?1 GROUP BY list HAVING count(*) = 2)`;

/** Spares parsing the records that have no id. */
const QUOTED_ID = /"[\s-]*(?:[BCDFGHJKLNPRSTVX][\s-]*){16}"/i;

export class IdTable {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  add(id: number, values: readonly Decoded[]): void {
    for (const { text, contentType } of values) {
      const record = text !== undefined && isJsonType(contentType) && QUOTED_ID.test(text) && parseJson(text.trim());
      if (typeof record !== 'object' || record === null || Array.isArray(record)) continue;
      for (const [field, value] of Object.entries(record)) {
        const target = typeof value === 'string' ? parseRecordId(value) : undefined;
        if (target === undefined) continue;
        this.#sql.run('INSERT OR IGNORE INTO id_cells VALUES (?, ?, ?)', id, field, target);
        this.#updateUnlisted(target);
      }
    }
  }

  forget(id: number): void {
    this.#forgetIn('id_cells', id);
  }

  /** Ignores the keys that are neither an entry nor a list of the registry. */
  addListings(id: number, { bucket, key, values }: Document): void {
    if (bucket !== IDS_BUCKET) return;
    const text = Buffer.from(values[0]?.bytes ?? []).toString();
    const add = (target: string, list: string): void => {
      this.#sql.run('INSERT OR IGNORE INTO id_listings VALUES (?, ?, ?)', id, target, list);
      this.#updateUnlisted(target);
    };
    if (isListKey(key)) for (const target of parseIdList(text)) add(target, key);
    const target = idOfEntry(key);
    const entry = target === undefined ? undefined : parseEntry(text);
    if (target !== undefined && entry !== undefined) add(target, listKeyOf(entry));
  }

  forgetListings(id: number): void {
    this.#forgetIn('id_listings', id);
  }

  cellsWith(targets: readonly string[]): readonly IdCell[] {
    return targets.flatMap((target) =>
      this.#sql.all<IdCell>(
        'SELECT bucket, key, field FROM id_cells CROSS JOIN keys USING (id) WHERE target = ?',
        target,
      ),
    );
  }

  cellPage({ buckets, from, ids }: CellQuery, share: Share): SlotPage<TargetCell> {
    const targets = ids === 'unlisted' ? 'unlisted_ids' : '(SELECT value FROM json_each(?3))';
    const condition = ids === 'all' ? '' : `target IN ${targets} AND`;
    const found = this.#sql.allIn<TargetCell & { readonly slot: number }>(
      share,
      `SELECT slot, bucket, key, field, target FROM id_cells CROSS JOIN keys USING (id) WHERE ${condition} ${IN_SLOT_RANGE}`,
      JSON.stringify(buckets),
      from,
      ...(typeof ids === 'string' ? [] : [JSON.stringify(ids)]),
    );
    return toSlotPage(found, ({ slot: _, ...cell }) => cell);
  }

  targets(): readonly string[] {
    return this.#targetsOf('SELECT DISTINCT target FROM id_cells');
  }

  unlistedTargets(): readonly string[] {
    return this.#targetsOf('SELECT target FROM unlisted_ids');
  }

  #forgetIn(table: 'id_cells' | 'id_listings', id: number): void {
    const targets = this.#targetsOf(`SELECT target FROM ${table} WHERE id = ?`, id);
    if (targets.length > 0) this.#sql.run(`DELETE FROM ${table} WHERE id = ?`, id);
    for (const target of targets) this.#updateUnlisted(target);
  }

  #updateUnlisted(target: string): void {
    this.#sql.run('DELETE FROM unlisted_ids WHERE target = ?', target);
    this.#sql.run(ADD_IF_UNLISTED, target);
  }

  #targetsOf(query: string, ...values: Bound): readonly string[] {
    return this.#sql.all<{ readonly target: string }>(query, ...values).map(({ target }) => target);
  }
}
