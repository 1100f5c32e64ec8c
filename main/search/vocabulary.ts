/**
 * The part of the index that expands a query word into the indexed terms that contain it or differ by a slip.
 *
 *     terms   one row for each distinct term of `words`
 *     grams   the trigrams of each term, and its two halves with its length
 *     sweep   the last term that was checked for whether a key still contains it
 *
 * A slip leaves one half of a word intact, so the halves find every candidate.
 */
import { halvesOf, INSIDE_CHARS_MIN, isSlip, maySlip, unmarked } from '../shared/search/loose.ts';
import type { Sql } from './link-tables.ts';

export const VOCABULARY_TABLES = `
  CREATE TABLE terms(id INTEGER PRIMARY KEY, term TEXT NOT NULL UNIQUE);
  CREATE VIRTUAL TABLE grams USING fts5(text, content='', contentless_delete=1, detail=none, tokenize="ascii tokenchars '<>'");
  CREATE TABLE sweep(id INTEGER NOT NULL);
  INSERT INTO sweep VALUES (0);`;

/** The most terms to remember as stored, which saves a look-up for each common word. */
const KNOWN_MAX = 50_000;
const PENDING_MAX = 20_000;
/** A transaction that removes keys checks this many terms, and one more for each removed key. */
const SWEPT_MIN = 16;
const SWEPT_MAX = 256;

interface TermRow {
  readonly id: number;
  readonly term: string;
}

export class Vocabulary {
  readonly #sql: Sql;
  /** Terms that are stored or pending. */
  readonly #known = new Set<string>();
  #pending: string[] = [];
  #removedKeys = 0;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** Call this within a transaction. */
  add(terms: readonly string[]): void {
    for (const term of terms) {
      // A shorter term can match only by its beginning.
      if (term.length <= INSIDE_CHARS_MIN || this.#known.has(term)) continue;
      if (this.#known.size >= KNOWN_MAX) this.#known.clear();
      // V8 keeps a whole text alive for as long as a substring of it, so the term is copied.
      const copy = ` ${term}`.slice(1);
      this.#known.add(copy);
      if (this.#pending.push(copy) >= PENDING_MAX) this.flush();
    }
  }

  noteRemovedKey(): void {
    this.#removedKeys += 1;
  }

  /** Stores the pending terms. They are batched because a statement of many rows makes FTS5 write a segment. */
  flush(): void {
    if (this.#pending.length === 0) return;
    const terms = JSON.stringify(this.#pending.sort());
    this.#pending = [];
    const added = this.#sql.all<TermRow>(
      'INSERT OR IGNORE INTO terms(term) SELECT value FROM json_each(?) RETURNING id, term',
      terms,
    );
    for (const { id, term } of added) this.#sql.run('INSERT INTO grams(rowid, text) VALUES (?, ?)', id, gramsOf(term));
  }

  /** Call this before committing. */
  save(): void {
    this.flush();
    if (this.#removedKeys > 0) this.#sweep(Math.min(SWEPT_MAX, SWEPT_MIN + this.#removedKeys));
    this.#removedKeys = 0;
  }

  /** Call this after a rollback. */
  forget(): void {
    this.#known.clear();
    this.#pending = [];
  }

  /** Lists terms that contain the word after their first letter, newest first. */
  containing(word: string, limit: number): readonly string[] {
    const trigrams = trigramsOf(Array.from(word));
    if (trigrams.length === 0) return [];
    return this.#sql
      .all<Pick<TermRow, 'term'>>(
        'SELECT term FROM grams CROSS JOIN terms ON id = grams.rowid WHERE grams MATCH ? AND instr(term, ?) ORDER BY grams.rowid DESC LIMIT ?',
        quoted(trigrams).join(' AND '),
        word,
        limit,
      )
      .map(({ term }) => term);
  }

  /** Lists terms that are one slip away from the word, except those that start with it. */
  slipsOf(word: string, limit: number): readonly string[] {
    if (!maySlip(word)) return [];
    const letters = Array.from(word);
    const halves = [-1, 0, 1].flatMap((more) => halfTokensOf(letters, letters.length + more));
    const [row] = this.#sql.all<{ readonly terms: string | null }>(
      `SELECT group_concat(term, ' ') AS terms FROM grams CROSS JOIN terms ON id = grams.rowid WHERE grams MATCH ?`,
      quoted(halves).join(' OR '),
    );
    return (row?.terms?.split(' ') ?? [])
      .filter((term) => isSlip(word, unmarked(term)) && !term.includes(word))
      .slice(0, limit);
  }

  /** Removes unused terms, a few at a time. Counting the keys of each term would cost a write for every word. */
  #sweep(count: number): void {
    const { all, run } = this.#sql;
    const rows = all<TermRow>(
      'SELECT id, term FROM terms WHERE id > (SELECT id FROM sweep) ORDER BY id LIMIT ?',
      count,
    );
    const unused = rows.filter(
      ({ term }) => all('SELECT rowid FROM words WHERE words MATCH ? LIMIT 1', `"${term}"`).length === 0,
    );
    for (const { id, term } of unused) {
      run('DELETE FROM terms WHERE id = ?', id);
      run('DELETE FROM grams WHERE rowid = ?', id);
      this.#known.delete(term);
    }
    run('UPDATE sweep SET id = ?', rows[count - 1]?.id ?? 0);
  }
}

/** Omits the first trigram, because the index of words finds beginnings. */
function gramsOf(term: string): string {
  const word = unmarked(term);
  const letters = Array.from(word);
  return [...trigramsOf(letters).slice(1), ...(maySlip(word) ? halfTokensOf(letters, letters.length) : [])].join(' ');
}

function trigramsOf(letters: readonly string[]): readonly string[] {
  return letters.slice(2).map((last, at) => `${letters[at]}${letters[at + 1]}${last}`);
}

function halfTokensOf(letters: readonly string[], length: number): readonly string[] {
  return halvesOf(letters, length).map((half, at) => `${length}${at === 0 ? '<' : '>'}${half.join('')}`);
}

function quoted(tokens: readonly string[]): readonly string[] {
  return [...new Set(tokens)].map((token) => `"${token}"`);
}
