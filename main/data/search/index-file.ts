/**
 * The search index is a contentless SQLite FTS5 file: it maps words to keys and stores no texts. It is derived from the
 * store, so it may be deleted at any time, and is rebuilt if damaged or of another version.
 *
 *     keys           one row per key, with the hash of its siblings and its word count
 *     leaves         the XOR of those hashes; equal to the store's Merkle leaves when in sync
 *     words          the words of a key's name and texts, by row id
 *     names          the words of its name only, so that words common in texts do not slow name matching
 *     binary_names   the name of a key without text, which would be the same row in `words` and `names`
 *
 * `link-tables.ts` adds tables for links and tags, `id-table.ts` for link columns, `date-tables.ts` for dates,
 * `comment-tables.ts` for inboxes, `vocabulary.ts` for loose search, and `pending-table.ts` for keys to index.
 *
 * FTS5 writes one segment per transaction and merges segments repeatedly, so a transaction spans many calls.
 * Uncommitted rows are already searchable, and after a crash the leaves reveal what is missing.
 */
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import sqlite, { type Database, type Statement } from 'node-sqlite3-wasm';
import { renameWithRetrySync } from '../../base/disk/rename.ts';
import type { KeyName } from '../../contract/index.ts';
import { joinedTermsOf } from '../../shared/search/loose.ts';
import { termsOf } from '../../shared/search/words.ts';
import { keyId } from '../../shared/same-key.ts';
import { COMMENT_TABLES, CommentTables, isIndexedInternalKey } from './comment-tables.ts';
import { DATE_TABLES, DateTables } from './date-tables.ts';
import { ID_TABLE, IdTable } from './id-table.ts';
import { LEAF_TABLE, leafPositionOf, LeafSums } from './leaf-sums.ts';
import { type Bound, hashOf, LINK_TABLES, LinkTables, type Sql } from './link-tables.ts';
import { ListingQueries } from './listing-queries.ts';
import { unpackDocuments } from './packed-documents.ts';
import { PendingTable } from './pending-table.ts';
import type { Document, IndexCalls, Sought } from './protocol.ts';
import { ShareFilter } from './share-filter.ts';
import { type Decoded, decodeValueText, findIn, findLooselyIn, searchableTextOf } from './texts.ts';
import { TEXT_TABLE, TextTable } from './text-table.ts';
import { Vocabulary, VOCABULARY_TABLES } from './vocabulary.ts';
import { placesOf, WordQueries } from './word-queries.ts';

/** Increase this when the tables, the tokenization, the texts of documents or the scanning of notes change. */
const VERSION = 23;
/** The suffix of a marker file written after an error. It triggers an integrity check at the next opening. */
const DOUBTED = '-doubted';
/** A transaction is committed after this many keys at the latest. */
const TRANSACTION_KEYS = 4_000;
/** A key's slot is its leaf's position and a hash of its name, so one index finds both a key and a range of leaves. */
const SLOTS_PER_LEAF = 256;
/**
 * Stores only which words occur in which row. Prefixes of up to four letters are indexed, since each may match
 * thousands of words.
 */
const WORDS = `content='', contentless_delete=1, detail=none, prefix='1 2 3 4', tokenize="unicode61 remove_diacritics 0 categories 'L* N* M* Co'"`;

const TABLES = `
  CREATE TABLE keys(id INTEGER PRIMARY KEY, slot INTEGER NOT NULL, bucket TEXT NOT NULL, key TEXT NOT NULL, hash BLOB NOT NULL, length INTEGER NOT NULL, is_binary INTEGER NOT NULL, title INTEGER, written_at INTEGER, is_file INTEGER NOT NULL);
  CREATE INDEX by_slot ON keys(slot);
  ${LEAF_TABLE}
  CREATE VIRTUAL TABLE words USING fts5(text, ${WORDS});
  CREATE VIRTUAL TABLE names USING fts5(text, ${WORDS});
  CREATE VIRTUAL TABLE binary_names USING fts5(text, ${WORDS});
  CREATE VIRTUAL TABLE comment_words USING fts5(text, ${WORDS});
  ${COMMENT_TABLES}
  ${LINK_TABLES}
  ${ID_TABLE}
  ${DATE_TABLES}
  ${VOCABULARY_TABLES}
  ${TEXT_TABLE}
  PRAGMA user_version = ${VERSION};`;

const FTS_TABLES = ['words', 'names', 'binary_names', 'comment_words', 'grams'];
/** The folder of a rewritten index. An encrypted file is valid only under its own name. */
const REWRITTEN = 'rewritten';

const KEY_ROWS = 'SELECT id, slot, bucket, key, hash, is_binary AS isBinary FROM keys';

interface KeyRow extends KeyName {
  readonly id: number;
  readonly slot: number;
  readonly hash: Uint8Array;
  readonly isBinary: 0 | 1;
}

export function openIndex(file: string, connect = (): Database => new sqlite.Database(file)): IndexCalls {
  const filter = new ShareFilter(leafPositionOf(1, 0) * SLOTS_PER_LEAF);
  const opened = open(file, connect);
  let database = filter.addTo(opened.database);
  const statements = new Map<string, Statement>();
  const prepare = (sql: string): Statement => {
    return statements.getOrInsertComputed(sql, () => database.prepare(sql));
  };
  /** The error may be a full disk or a damaged page. The check at the next opening determines which. */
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
  const sql: Sql = { all, run, allIn: (share, query, ...values) => filter.during(share, () => all(query, ...values)) };
  const sums = new LeafSums(sql);
  const links = new LinkTables(sql);
  const listings = new ListingQueries(sql);
  const ids = new IdTable(sql);
  const comments = new CommentTables(sql);
  const dates = new DateTables(sql);
  const texts = new TextTable(sql);
  const pending = new PendingTable(sql);
  const vocabulary = new Vocabulary(sql);
  const queries = new WordQueries(sql, vocabulary, filter);
  /** Keys added in the current transaction. */
  let added = 0;
  const forget = ({ id, slot, hash, isBinary, ...name }: KeyRow): void => {
    if (isIndexedInternalKey(name)) {
      run('DELETE FROM comment_words WHERE rowid = ?', id);
      ids.forgetListings(id);
      comments.forget(id);
    }
    if (isBinary === 1) run('DELETE FROM binary_names WHERE rowid = ?', id);
    else {
      run('DELETE FROM words WHERE rowid = ?', id);
      run('DELETE FROM names WHERE rowid = ?', id);
      links.forget(id);
      ids.forget(id);
      dates.forget(id);
      texts.forget(id);
    }
    run('DELETE FROM keys WHERE id = ?', id);
    vocabulary.noteRemovedKey();
    sums.fold(Math.floor(slot / SLOTS_PER_LEAF), hash);
  };
  const under = (partition: number, first: number, last: number): ReadonlyMap<string, KeyRow> =>
    new Map(
      all<KeyRow>(
        `${KEY_ROWS} WHERE slot >= ? AND slot < ?`,
        leafPositionOf(partition, first) * SLOTS_PER_LEAF,
        leafPositionOf(partition, last + 1) * SLOTS_PER_LEAF,
      ).map((row) => [keyId(row), row]),
    );
  const insert = (document: Document, values: readonly Decoded[]): void => {
    const { partition, leaf, bucket, key, hash } = document;
    // The key is no longer in the store.
    if (hash === undefined) return;
    const isBinary = values.length > 0 && values.every(({ text }) => text === undefined);
    const text = searchableTextOf(values);
    const scopes = placesOf(bucket, key);
    const name = termsOf(key);
    const words = [...new Set(isBinary ? name : name.concat(termsOf(text)))];
    const id = run(
      'INSERT INTO keys(slot, bucket, key, hash, length, is_binary, title, written_at, is_file) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)',
      slotOf(document),
      bucket,
      key,
      hash,
      scopes.length + words.length,
      Number(isBinary),
      ...links.columnsOf(document),
    );
    sums.fold(leafPositionOf(partition, leaf), hash);
    const comment = isIndexedInternalKey(document) ? comments.add(id, document) : undefined;
    ids.addListings(id, document);
    if (comment !== undefined)
      run('INSERT INTO comment_words(rowid, text) VALUES (?, ?)', id, termsOf(comment).join(' '));
    if (values.length === 0) return;
    const joinedName = [...joinedTermsOf(key).keys()];
    const nameTerms = name.concat(joinedName);
    const nameRow = `${scopes.join(' ')} ${nameTerms.join(' ')}`;
    if (isBinary) {
      run('INSERT INTO binary_names(rowid, text) VALUES (?, ?)', id, nameRow);
      vocabulary.add(nameTerms);
      return;
    }
    const terms = words.concat(joinedName, [...joinedTermsOf(text).keys()]);
    run('INSERT INTO words(rowid, text) VALUES (?, ?)', id, scopes.concat(terms).join(' '));
    run('INSERT INTO names(rowid, text) VALUES (?, ?)', id, nameRow);
    vocabulary.add(terms);
    links.add(id, document, values);
    ids.add(id, values);
    dates.add(id, bucket, values);
    texts.add(id, document);
  };
  /** FTS5 writes a segment whenever a row id is lower than the last, so old rows go first, in ascending order. */
  const replace = (documents: readonly Document[]): void => {
    const latest = new Map<string, { readonly document: Document; readonly values: readonly Decoded[] }>();
    for (const document of documents) {
      const name = keyId(document);
      latest.delete(name);
      latest.set(name, {
        document,
        values: isIndexedInternalKey(document) ? [] : document.values.map(decodeValueText),
      });
    }
    const slots = JSON.stringify(documents.map(slotOf));
    const old = new Map<string, KeyRow>();
    for (const row of all<KeyRow>(`${KEY_ROWS} WHERE slot IN (SELECT value FROM json_each(?)) ORDER BY +id`, slots))
      if (latest.has(keyId(row))) old.set(keyId(row), row);
    for (const [name, { document, values }] of latest) dates.noteChange(document.bucket, old.get(name)?.id, values);
    for (const row of old.values()) forget(row);
    for (const { document, values } of latest.values()) insert(document, values);
  };
  /**
   * An error rolls back the whole transaction. The next comparison of Merkle leaves finds the keys that were not
   * indexed.
   */
  const inTransaction = (work: () => void): void =>
    watched(() => {
      try {
        if (!database.inTransaction) database.exec('BEGIN');
        work();
      } catch (error) {
        sums.forget();
        vocabulary.forget();
        added = 0;
        if (database.inTransaction) database.exec('ROLLBACK');
        throw error;
      }
    });
  const save = (): void => {
    if (!database.inTransaction) return;
    inTransaction(() => {
      sums.save();
      vocabulary.save();
      database.exec('COMMIT');
      added = 0;
    });
  };
  const addAll = (documents: readonly Document[]): void => {
    inTransaction(() => replace(documents));
    added += documents.length;
    if (added >= TRANSACTION_KEYS) save();
  };
  const flushTermsFor = ({ loose }: Sought): void => {
    if (loose !== undefined && database.inTransaction) inTransaction(() => vocabulary.flush());
  };
  const close = (): void => {
    for (const statement of statements.values()) statement.finalize();
    statements.clear();
    database.close();
  };
  /** Deleted words stay in FTS5's segments until those are merged, and then in free pages and the write-ahead log. */
  const rewrite = (): void => {
    save();
    inTransaction(() => {
      sums.merge();
      for (const table of FTS_TABLES) database.exec(`INSERT INTO ${table}(${table}) VALUES ('optimize')`);
    });
    save();
    const copy = join(dirname(file), REWRITTEN, basename(file));
    try {
      mkdirSync(dirname(copy), { recursive: true });
      // A plain VACUUM would hold the whole copy in memory.
      watched(() => database.run('VACUUM INTO ?', copy));
      close();
      try {
        rmSync(`${file}-wal`, { force: true });
        renameWithRetrySync(copy, file);
      } finally {
        // Opening replaces a damaged file by an empty one.
        sums.forget();
        vocabulary.forget();
        database = filter.addTo(open(file, connect).database);
      }
    } finally {
      rmSync(dirname(copy), { recursive: true, force: true });
    }
  };

  return {
    ...links.calls(),
    idCells: (query, share) => ids.cellPage(query, share),
    cellsWithIds: (targets) => ids.cellsWith(targets),
    idsInCells: () => ids.targets(),
    unlistedIds: () => ids.unlistedTargets(),
    inbox: (names) => comments.inbox(names),
    notices: (names) => comments.notices(names),
    obsoleteMarks: (names, before) => comments.obsoleteMarks(names, before),
    findComments: (query, limit) => queries.findComments(query, limit),
    dated: (query, share) => dates.find(query, share),
    datedSince: (query, share) => dates.findSince(query, share),
    takeDatedChange: () => dates.takeChange(),
    sums() {
      save();
      return sums.all();
    },
    compare({ partition, first, last }, entries) {
      const known = under(partition, first, last);
      const there = new Set(entries.map(keyId));
      const gone = [...known].flatMap(([id, row]) => (there.has(id) ? [] : [row]));
      for (const { bucket, id } of gone) dates.noteChange(bucket, id, []);
      if (gone.length > 0) inTransaction(() => gone.sort((a, b) => a.id - b.id).forEach(forget));
      return entries.flatMap((entry, at) => {
        const row = known.get(keyId(entry));
        return row !== undefined && Buffer.compare(row.hash, entry.hash) === 0 ? [] : [at];
      });
    },
    add: addAll,
    addPacked: (packed) => addAll(unpackDocuments(packed)),
    addPending(keys) {
      inTransaction(() => pending.add(keys));
      save();
    },
    takePending(from, limit) {
      const keys = pending.list(from, limit);
      if (keys.length > 0) inTransaction(() => pending.remove(keys));
      return keys;
    },
    save,
    removeUnusedTerms(after) {
      save();
      let next: number | undefined;
      inTransaction(() => (next = vocabulary.removeUnused(after)));
      return next;
    },
    rewrite,
    tags: (bucket, share) => listings.tags(bucket, share),
    changed: (query) => listings.changed(query),
    rankChanged: (query, share) => listings.rankChanged(query, share),
    find(query) {
      flushTermsFor(query);
      return queries.find(query);
    },
    rank(query) {
      flushTermsFor(query);
      return queries.rank(query);
    },
    explain: ({ words, loose }, documents) =>
      documents.map((one) => {
        const values = texts.valuesOf(one);
        return findIn(one.key, values, words) ?? (loose && findLooselyIn(one.key, values, loose));
      }),
    suspend() {
      save();
      return dates.watch;
    },
    resume(watch) {
      dates.watch = { ...watch, isChanged: watch.isChanged || opened.isNew };
      return !opened.isNew;
    },
    close() {
      try {
        save();
      } finally {
        close();
      }
    },
  };
}

/**
 * Opens or recreates the index. The write-ahead log makes it crash-safe, so no integrity check is needed after a kill
 * or a power failure.
 */
function open(file: string, connect: () => Database): { readonly database: Database; readonly isNew: boolean } {
  const dir = dirname(file);
  mkdirSync(dir, { recursive: true });
  // These indexes belong to a team that this device has left.
  for (const name of readdirSync(dir))
    if (!name.startsWith(basename(file))) rmSync(join(dir, name), { recursive: true, force: true });
  // A killed process leaves this lock behind. The store's lock already excludes other processes.
  rmSync(`${file}.lock`, { recursive: true, force: true });
  let database: Database | undefined;
  try {
    database = connect();
    configure(database);
    if (
      pragma(database, 'user_version') === VERSION &&
      (!existsSync(`${file}${DOUBTED}`) || pragma(database, 'quick_check') === 'ok')
    ) {
      rmSync(`${file}${DOUBTED}`, { force: true });
      return { database, isNew: false };
    }
  } catch {
    // The file is broken or has another key, and is recreated below.
  }
  database?.close();
  for (const name of readdirSync(dir)) rmSync(join(dir, name), { recursive: true, force: true });
  const fresh = connect();
  configure(fresh);
  fresh.exec(TABLES);
  return { database: fresh, isNew: true };
}

function configure(database: Database): void {
  // This SQLite build has no shared memory, so WAL needs exclusive locking. The log is synced once for many changes.
  database.exec(
    'PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA cache_size = -8000; PRAGMA temp_store = MEMORY;',
  );
}

function pragma(database: Database, name: string): unknown {
  return database.get(`PRAGMA ${name}`)?.[name];
}

function slotOf({ partition, leaf, bucket, key }: Document): number {
  return leafPositionOf(partition, leaf) * SLOTS_PER_LEAF + ((hashOf(bucket, key) >>> 0) % SLOTS_PER_LEAF);
}
