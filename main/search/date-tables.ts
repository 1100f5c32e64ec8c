/**
 * The part of the index that finds records by a date. It does not depend on declared columns, so a new reminder needs
 * no indexing.
 *
 *     dates    one row for each top-level field of a JSON record that has the form 2027-04-03
 *     dated    the short texts of such a record, as JSON, so that a query can return the person without a read
 *
 * Each sibling of a key has its own rows.
 */
import { PERSON_BYTES_MAX } from '../../p2p/bounds.ts';
import { isJsonType, readText } from '../formats/charset.ts';
import type { Sql } from './link-tables.ts';
import type { DatedRow, DateQuery, Document } from './protocol.ts';
import type { Value } from './texts.ts';

export const DATE_TABLES = `
  CREATE TABLE dates(id INTEGER, sibling INTEGER, field TEXT, bucket TEXT NOT NULL, day TEXT NOT NULL, PRIMARY KEY(id, sibling, field)) WITHOUT ROWID;
  CREATE INDEX by_day ON dates(bucket, field, day);
  CREATE TABLE dated(id INTEGER, sibling INTEGER, json TEXT NOT NULL, PRIMARY KEY(id, sibling)) WITHOUT ROWID;`;

const ISO_DAY = /^\d{4}-\d{2}-\d{2}$/;
/** Spares parsing the records that have no date. */
const QUOTED_DAY = /"\d{4}-\d{2}-\d{2}"/;

export class DateTables {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  add(id: number, { bucket, values }: Document): void {
    const { run } = this.#sql;
    for (const [sibling, value] of values.entries()) {
      const texts = shortTextsOf(value);
      const dates = texts.filter(([, text]) => ISO_DAY.test(text));
      if (dates.length === 0) continue;
      run('INSERT INTO dated VALUES (?, ?, ?)', id, sibling, JSON.stringify(texts));
      for (const [field, day] of dates)
        run('INSERT OR IGNORE INTO dates VALUES (?, ?, ?, ?, ?)', id, sibling, field, bucket, day);
    }
  }

  forget(id: number): void {
    const { all, run } = this.#sql;
    if (all('SELECT id FROM dated WHERE id = ?', id).length === 0) return;
    for (const table of ['dates', 'dated']) run(`DELETE FROM ${table} WHERE id = ?`, id);
  }

  find({ bucket, field, until, fields }: DateQuery): readonly DatedRow[] {
    const rows = this.#sql.all<{ readonly key: string; readonly day: string; readonly json: string }>(
      'SELECT key, day, json FROM dates CROSS JOIN dated USING (id, sibling) CROSS JOIN keys USING (id) WHERE dates.bucket = ? AND field = ? AND day <= ?',
      bucket,
      field,
      until,
    );
    return rows.map(({ key, day, json }) => {
      const texts = new Map(JSON.parse(json) as readonly (readonly [string, string])[]);
      return { key, day, texts: fields.map((name) => texts.get(name)) };
    });
  }
}

function shortTextsOf({ bytes, contentType }: Value): readonly (readonly [string, string])[] {
  const text = isJsonType(contentType) ? readText(bytes, contentType)?.value : undefined;
  if (text === undefined || !QUOTED_DAY.test(text)) return [];
  try {
    const record: unknown = JSON.parse(text);
    if (typeof record !== 'object' || record === null || Array.isArray(record)) return [];
    return Object.entries(record).filter(
      (entry): entry is [string, string] => typeof entry[1] === 'string' && entry[1].length <= PERSON_BYTES_MAX,
    );
  } catch {
    return [];
  }
}
