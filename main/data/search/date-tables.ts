/**
 * The part of the index that finds records by a date. It does not depend on declared columns, so a new reminder needs
 * no indexing.
 *
 *     dates    one row for each top-level field of a JSON record that has the form 2027-04-03, with or without a time
 *     dated    the short values of such a record, as JSON, so that a query can return them without a read
 *
 * Each sibling of a key has its own rows.
 */
import { isJsonType } from '../../shared/type-essence.ts';
import { parseJson } from '../../base/formats/parse.ts';
import type { Share } from '../index-queries/question.ts';
import type { Sql } from './link-tables.ts';
import type { DatedRecord, DatedRow, DateQuery, DateWatch, SinceQuery } from './protocol.ts';
import type { Decoded } from './texts.ts';
import { dayPart, ISO_DATE, timePart } from '../../shared/time-of-day.ts';

export const DATE_TABLES = `
  CREATE TABLE dates(id INTEGER, sibling INTEGER, field TEXT, bucket TEXT NOT NULL, day TEXT NOT NULL, PRIMARY KEY(id, sibling, field)) WITHOUT ROWID;
  CREATE INDEX by_day ON dates(bucket, field, day);
  CREATE TABLE dated(id INTEGER, sibling INTEGER, json TEXT NOT NULL, PRIMARY KEY(id, sibling)) WITHOUT ROWID;`;

/** Spares parsing the records that have no date. */
const QUOTED_DAY = /"\d{4}-\d{2}-\d{2}(?:[T ][\d:.]+)?"/;
/** As long as a choice may be. */
const SHORT_CHARS_MAX = 1_024;

type Pairs = readonly (readonly [field: string, value: unknown])[];

export class DateTables {
  watch: DateWatch = { fields: new Map(), isChanged: false };
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  add(id: number, bucket: string, values: readonly Decoded[]): void {
    const { run } = this.#sql;
    for (const [sibling, value] of values.entries()) {
      const short = shortValuesOf(value);
      const dates = short.filter(([, one]) => dateIn(one) !== '');
      if (dates.length === 0) continue;
      run('INSERT INTO dated VALUES (?, ?, ?)', id, sibling, JSON.stringify(short));
      for (const [field, date] of dates)
        run('INSERT OR IGNORE INTO dates VALUES (?, ?, ?, ?, ?)', id, sibling, field, bucket, dayPart(dateIn(date)));
    }
  }

  forget(id: number): void {
    const { all, run } = this.#sql;
    if (all('SELECT id FROM dated WHERE id = ?', id).length === 0) return;
    for (const table of ['dates', 'dated']) run(`DELETE FROM ${table} WHERE id = ?`, id);
  }

  /** Compares a key's rows with its new values in the watched fields. Call it before `forget`. */
  noteChange(bucket: string, id: number | undefined, values: readonly Decoded[]): void {
    const watched = this.watch.fields.get(bucket);
    if (watched === undefined || this.watch.isChanged) return;
    const rows = this.#sql.all<{ readonly json: string }>('SELECT json FROM dated WHERE id = ?', id ?? null);
    const before = rows.map(({ json }) => JSON.parse(json) as Pairs);
    this.watch.isChanged = watchedIn(before, watched) !== watchedIn(values.map(shortValuesOf), watched);
  }

  takeChange(): boolean {
    const { isChanged } = this.watch;
    this.watch.isChanged = false;
    return isChanged;
  }

  findSince({ bucket, dates, since, fields }: SinceQuery, share?: Share): readonly DatedRecord[] {
    const rows = this.#sql.allIn<{ readonly key: string; readonly json: string }>(
      share,
      'SELECT key, json FROM (SELECT DISTINCT id, sibling FROM dates INDEXED BY by_day WHERE bucket = ? AND field IN (SELECT value FROM json_each(?)) AND day >= ?) CROSS JOIN dated USING (id, sibling) CROSS JOIN keys USING (id) WHERE in_share(keys.bucket, slot)',
      bucket,
      JSON.stringify(dates),
      since,
    );
    const cellsOf = (json: string): DatedRecord['siblings'][number] =>
      Object.fromEntries((JSON.parse(json) as Pairs).filter(([field]) => fields.includes(field)));
    return [...Map.groupBy(rows, ({ key }) => key)].map(([key, all]) => ({
      key,
      siblings: all.map(({ json }) => cellsOf(json)),
    }));
  }

  find({ bucket, field, until, fields, unless, except }: DateQuery, share?: Share): readonly DatedRow[] {
    const watched = this.watch.fields.get(bucket) ?? new Map<string, readonly string[]>();
    // Another member may ask with another version of the schema.
    if (share?.withOthers !== false)
      this.watch.fields.set(bucket, watched.set(field, unless === undefined ? fields : [...fields, unless.field]));
    // The JSON of the pair up to the day. Quotes inside a text are escaped, so only a whole pair matches.
    const omitted = unless === undefined ? null : JSON.stringify([unless.field, unless.prefix]).slice(0, -2);
    const rows = this.#sql.allIn<{ readonly key: string; readonly day: string; readonly json: string }>(
      share,
      `SELECT key, day, json FROM dates CROSS JOIN dated USING (id, sibling) CROSS JOIN keys USING (id) WHERE dates.bucket = ?1 AND field = ?2 AND day <= ?3 AND ifnull(instr(json, ?4 || day || '"]'), 0) = 0 AND (?5 IS NULL OR NOT EXISTS (SELECT 1 FROM json_each(dated.json) WHERE value IN (SELECT value FROM json_each(?5)))) AND in_share(keys.bucket, slot)`,
      bucket,
      field,
      until,
      omitted,
      except === undefined ? null : JSON.stringify(except),
    );
    return rows.map(({ key, day, json }) => {
      const short = new Map(JSON.parse(json) as Pairs);
      return {
        key,
        day,
        time: timePart(dateIn(short.get(field))).slice(1),
        values: fields.map((name) => short.get(name)),
      };
    });
  }
}

/** The watched dates of a key's siblings with their other fields, as a text that ignores order and repetition. */
function watchedIn(siblings: readonly Pairs[], watched: ReadonlyMap<string, readonly string[]>): string {
  const lines = siblings.flatMap((pairs) => {
    const short = new Map(pairs);
    return [...watched]
      .filter(([field]) => dateIn(short.get(field)) !== '')
      .map(([field, others]) => JSON.stringify([field, short.get(field), others.map((name) => short.get(name))]));
  });
  return [...new Set(lines)].sort().join();
}

function shortValuesOf({ text, contentType }: Decoded): Pairs {
  if (text === undefined || !QUOTED_DAY.test(text) || !isJsonType(contentType)) return [];
  const record = parseJson(text);
  if (typeof record !== 'object' || record === null || Array.isArray(record)) return [];
  return Object.entries(record).filter(([, value]: [string, unknown]) => [value].flat().every(isShort));
}

function isShort(value: unknown): boolean {
  return typeof value === 'string' ? value.length <= SHORT_CHARS_MAX : typeof value !== 'object';
}

/** The value if it is a date, and otherwise `''`. */
function dateIn(value: unknown): string {
  return typeof value === 'string' && ISO_DATE.test(value) ? value : '';
}
