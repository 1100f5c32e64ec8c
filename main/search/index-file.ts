/**
 * The index: an SQLite file with full-text search (FTS5) that keeps no texts, only which words stand
 * in which key. It is derived from the store, so it may be deleted at any time, and one that is
 * damaged or of another version is.
 *
 *     keys     a row a key, with the hash of its siblings, and how many words it has
 *     leaves   these hashes XORed, a row a partition: the store's Merkle leaves, where both are equal
 *     words    the words of its name and of its texts, under the number of its row
 *     names    the words of its name alone: few, so a common word of the texts is no work here
 *
 * FTS5 writes the words of each transaction by themselves, and merges them with others later, again and again. So one
 * goes on over many calls; what is in it is found already, and after a crash the leaves tell that it is missing.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import sqlite, { type Database, type Statement } from 'node-sqlite3-wasm';
import { LeafSums, unpacked } from './leaf-sums.ts';
import type { Document, IndexCalls, KeyName, Query } from './protocol.ts';
import { findIn, passagesOf } from './texts.ts';
import { termsOf } from './words.ts';

/** Version of the tables, and of how words are cut. */
const VERSION = 7;
/** Of a file beside the index after an error: then it is looked through before it is used again. */
const DOUBTED = '-doubted';
/** Keys of a transaction, if nobody ends it before: the index writes about so many words at once. */
const TRANSACTION_KEYS = 4_000;
/** Of up to so many hits the shortest texts come first, of more the latest: to read all would take too long. */
const RANKED_MAX = 400;
/** Hits by name that stand before all others, for each way of asking. */
const NAMED_MAX = 200;
/** Enough that no two folders have the same word. */
const PLACE_DIGITS = 24;
/** Which words stand in which row, and no more. Beginnings of up to four letters are kept ready: thousands of words can have one. */
const WORDS = `content='', contentless_delete=1, detail=none, prefix='1 2 3 4', tokenize="unicode61 remove_diacritics 0 categories 'L* N* M* Co'"`;

const TABLES = `
  CREATE TABLE keys(id INTEGER PRIMARY KEY, partition INTEGER NOT NULL, leaf INTEGER NOT NULL, bucket TEXT NOT NULL, key TEXT NOT NULL, hash BLOB NOT NULL, length INTEGER NOT NULL);
  CREATE INDEX by_leaf ON keys(partition, leaf);
  CREATE TABLE leaves(partition INTEGER PRIMARY KEY, sums BLOB NOT NULL);
  CREATE VIRTUAL TABLE words USING fts5(text, ${WORDS});
  CREATE VIRTUAL TABLE names USING fts5(text, ${WORDS});
  PRAGMA user_version = ${VERSION};`;

interface KeyRow {
  readonly id: number;
  readonly leaf: number;
  readonly bucket: string;
  readonly key: string;
  readonly hash: Uint8Array;
}

interface FoundRow extends KeyName {
  /** Words that it has. */
  readonly length: number;
}

type Bound = readonly (string | number | Uint8Array)[];

export function openIndex(file: string): IndexCalls {
  const database = open(file);
  const statements = new Map<string, Statement>();
  const prepare = (sql: string): Statement => {
    const statement = statements.get(sql) ?? database.prepare(sql);
    statements.set(sql, statement);
    return statement;
  };
  /** A full disk or a damaged page: which one it was is seen at the next opening. */
  const watched = <T>(work: () => T): T => {
    try {
      return work();
    } catch (error) {
      writeFileSync(`${file}${DOUBTED}`, '');
      throw error;
    }
  };
  const all = <T>(sql: string, ...values: Bound): readonly T[] =>
    watched(() => prepare(sql).all([...values]) as unknown as readonly T[]);
  const run = (sql: string, ...values: Bound): number => Number(prepare(sql).run([...values]).lastInsertRowid);
  const sums = new LeafSums({
    read: (partition) =>
      all<{ readonly sums: Uint8Array }>('SELECT sums FROM leaves WHERE partition = ?', partition)[0]?.sums,
    write: (partition, row) => void run('INSERT OR REPLACE INTO leaves(partition, sums) VALUES (?, ?)', partition, row),
  });
  /** Keys that were added in the transaction. */
  let added = 0;
  const forget = (partition: number, { id, leaf, hash }: KeyRow): void => {
    run('DELETE FROM words WHERE rowid = ?', id);
    run('DELETE FROM names WHERE rowid = ?', id);
    run('DELETE FROM keys WHERE id = ?', id);
    sums.fold(partition, leaf, hash);
  };
  const under = (partition: number, first: number, last: number): ReadonlyMap<string, KeyRow> =>
    new Map(
      all<KeyRow>(
        'SELECT id, leaf, bucket, key, hash FROM keys WHERE partition = ? AND leaf BETWEEN ? AND ?',
        partition,
        first,
        last,
      ).map((row) => [idOf(row), row]),
    );
  const replace = ({ partition, leaf, bucket, key, hash, values }: Document): void => {
    for (const row of all<KeyRow>(
      'SELECT id, leaf, bucket, key, hash FROM keys WHERE partition = ? AND leaf = ? AND key = ? AND bucket = ?',
      partition,
      leaf,
      key,
      bucket,
    ))
      forget(partition, row);
    // The store has it no more.
    if (hash === undefined) return;
    const name = [...placesOf(bucket, key), ...termsOf(key)];
    const words = [...new Set([...name, ...values.flatMap(passagesOf).flatMap(({ text }) => termsOf(text))])];
    const id = run(
      'INSERT INTO keys(partition, leaf, bucket, key, hash, length) VALUES (?, ?, ?, ?, ?, ?)',
      partition,
      leaf,
      bucket,
      key,
      hash,
      words.length,
    );
    if (values.length > 0) {
      run('INSERT INTO words(rowid, text) VALUES (?, ?)', id, words.join(' '));
      run('INSERT INTO names(rowid, text) VALUES (?, ?)', id, name.join(' '));
    }
    sums.fold(partition, leaf, hash);
  };
  /** All of the transaction or nothing: the leaves tell the rest. */
  const inTransaction = (work: () => void): void =>
    watched(() => {
      try {
        if (!database.inTransaction) database.exec('BEGIN');
        work();
      } catch (error) {
        sums.forget();
        added = 0;
        if (database.inTransaction) database.exec('ROLLBACK');
        throw error;
      }
    });
  const save = (): void => {
    if (!database.inTransaction) return;
    inTransaction(() => {
      sums.save();
      database.exec('COMMIT');
      added = 0;
    });
  };

  return {
    sums() {
      save();
      return new Map(
        all<{ readonly partition: number; readonly sums: Uint8Array }>('SELECT partition, sums FROM leaves').map(
          (row) => [row.partition, unpacked(row.sums)],
        ),
      );
    },
    compare({ partition, first, last }, entries) {
      const known = under(partition, first, last);
      const there = new Set(entries.map(idOf));
      const gone = [...known].flatMap(([id, row]) => (there.has(id) ? [] : [row]));
      if (gone.length > 0) inTransaction(() => gone.forEach((row) => forget(partition, row)));
      return entries.flatMap((entry, at) => (sameBytes(known.get(idOf(entry))?.hash, entry.hash) ? [] : [at]));
    },
    add(documents) {
      inTransaction(() => documents.forEach(replace));
      added += documents.length;
      if (added >= TRANSACTION_KEYS) save();
    },
    save,
    find(query) {
      const { from, limit } = query;
      const rows = (table: 'names' | 'words', match: string, most: number): readonly FoundRow[] =>
        all(
          `SELECT bucket, key, length FROM (SELECT rowid FROM ${table} WHERE ${table} MATCH ? ORDER BY rowid DESC LIMIT ?) JOIN keys ON id = rowid`,
          match,
          most,
        );
      const most = Math.max(RANKED_MAX + 1, from + limit + 3 * NAMED_MAX);
      const found = new Map<string, FoundRow>();
      const add = (some: readonly FoundRow[], lengthOf: (row: FoundRow) => number): void => {
        const ranked = some.length > RANKED_MAX ? some : some.toSorted((a, b) => lengthOf(a) - lengthOf(b));
        for (const row of ranked) if (!found.has(idOf(row))) found.set(idOf(row), row);
      };
      const matches = matchesOf(query);
      for (const match of matches) add(rows('names', match, NAMED_MAX), ({ key }) => key.length);
      for (const match of matches)
        if (found.size < from + limit) add(rows('words', match, most + found.size), ({ length }) => length);
      return [...found.values()].slice(from, from + limit);
    },
    explain: (words, documents) => documents.map(({ key, values }) => findIn(key, values, words)),
    close() {
      try {
        save();
      } finally {
        for (const statement of statements.values()) statement.finalize();
        database.close();
      }
    },
  };
}

/**
 * A process that was killed, or a power failure, costs nothing: the log is on the disk before any page
 * of the file changes, so no page has to be looked through at the next opening.
 */
function open(file: string): Database {
  const dir = dirname(file);
  mkdirSync(dir, { recursive: true });
  // These indexes belong to a team that this device has left.
  for (const name of readdirSync(dir))
    if (!name.startsWith(basename(file))) rmSync(join(dir, name), { recursive: true, force: true });
  // The store's lock keeps every other process out; a killed one leaves this behind.
  rmSync(`${file}.lock`, { recursive: true, force: true });
  try {
    const database = prepared(file);
    if (
      pragma(database, 'user_version') === VERSION &&
      (!existsSync(`${file}${DOUBTED}`) || pragma(database, 'quick_check') === 'ok')
    ) {
      rmSync(`${file}${DOUBTED}`, { force: true });
      return database;
    }
    database.close();
  } catch {
    // No database, or a broken one: made anew below.
  }
  for (const name of readdirSync(dir)) rmSync(join(dir, name), { recursive: true, force: true });
  const fresh = prepared(file);
  fresh.exec(TABLES);
  return fresh;
}

function prepared(file: string): Database {
  const database = new sqlite.Database(file);
  // The log is in this process alone, as there is no shared memory. It is flushed once for many changes.
  database.exec(
    'PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA cache_size = -16000;',
  );
  return database;
}

function pragma(database: Database, name: string): unknown {
  return database.get(`PRAGMA ${name}`)?.[name];
}

/**
 * Whole words first, then the last one by its beginning, as people type it, then all of them. For a
 * whole word, rows are read only as far as they are wanted; for a long beginning, those of all words
 * that have it are joined first.
 */
function matchesOf({ words, bucket, folder }: Query): readonly string[] {
  const place = bucket === undefined ? '' : ` AND "${placeOf(bucket, folder)}"`;
  // Only a word that is kept whole has several spellings.
  const terms = words.flatMap(([word, ...others]) => termsOf(word).map((term) => [term, ...others]));
  // They hold letters and digits alone, so no quote can end one early.
  const begunFrom = (first: number): string =>
    terms
      .map((spellings, at) => `(${spellings.map((one) => `"${one}"${at < first ? '' : '*'}`).join(' OR ')})`)
      .join(' AND ') + place;
  return [...new Set([terms.length, terms.length - 1, 0].map(begunFrom))];
}

/** The bucket of a key, and each folder that it is in. */
function placesOf(bucket: string, key: string): readonly string[] {
  const ends = [...key.matchAll(/\//g)].map(({ index }) => index + 1);
  return [0, ...ends].map((end) => placeOf(bucket, key.slice(0, end)));
}

/**
 * One word for a bucket or a folder of one, whatever its name has in it. No text has its first character, which stands for nothing.
 * @param folder With its last slash.
 */
function placeOf(bucket: string, folder = ''): string {
  return `\u{e000}${createHash('sha256').update(`${bucket}\0${folder}`).digest('hex').slice(0, PLACE_DIGITS)}`;
}

function idOf({ bucket, key }: KeyName): string {
  return `${bucket}\0${key}`;
}

function sameBytes(one: Uint8Array | undefined, other: Uint8Array): boolean {
  return one !== undefined && one.length === other.length && one.every((byte, at) => byte === other[at]);
}
