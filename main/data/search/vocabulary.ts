/**
 * The part of the index that expands a query word into the indexed terms that contain it or differ by a slip.
 *
 *     terms    one row for each distinct term of `words` and `binary_names`
 *     blocks   the same terms, several in a row with spaces between them
 *     grams    by block, the trigrams of its terms, and their halves with their lengths
 *     sweep    the last block that was checked for unused terms
 *
 * A slip leaves one half of a word intact, so the halves find every candidate.
 */
import { halvesOf, INSIDE_CHARS_MIN, isSlip, JOINED, maySlip, unmarked } from '../../shared/search/loose.ts';
import type { Sql } from './link-tables.ts';

export const VOCABULARY_TABLES = `
  CREATE TABLE terms(term TEXT PRIMARY KEY) WITHOUT ROWID;
  CREATE TABLE blocks(id INTEGER PRIMARY KEY, terms TEXT NOT NULL);
  CREATE VIRTUAL TABLE grams USING fts5(text, content='', contentless_delete=1, detail=none, tokenize="ascii tokenchars '<>'");
  CREATE TABLE sweep(id INTEGER NOT NULL);
  INSERT INTO sweep VALUES (0);`;

const STORED_POSITIONS = 'SELECT json_group_array(key) AS positions FROM json_each(?) CROSS JOIN terms ON term = value';
const FIRST_KEY = `
  SELECT rowid FROM words WHERE words MATCH ?1
  UNION ALL SELECT rowid FROM binary_names WHERE binary_names MATCH ?1 LIMIT 1`;
const BLOCKS_WITH_GRAMS = 'SELECT terms FROM grams CROSS JOIN blocks ON id = grams.rowid WHERE grams MATCH ?';

/** The most terms to remember as stored, which saves a look-up for each common word. */
const KNOWN_MAX = 40_000;
const PENDING_MAX = 10_000;
/** FTS5 spends more on a row than on the few trigrams of one term. */
const BLOCK_TERMS = 16;
/** A transaction that removes keys checks one block, and another for each key, up to this many. */
const SWEPT_BLOCKS_MAX = 16;
/** Checking this many blocks takes some tens of milliseconds. */
const SLICE_BLOCKS = 128;
const UNLIMITED = 2 ** 31 - 1;

interface Block {
  readonly id: number;
  readonly terms: string;
}

export type Terms = Pick<Vocabulary, 'beginning' | 'containing' | 'slipsOf'>;

export class Vocabulary {
  readonly #sql: Sql;
  /** Stored terms that have occurred again. Most numbers and generated names never do. */
  readonly #known = new Set<string>();
  readonly #pending = new Set<string>();
  #removedKeys = 0;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** Call this within a transaction. */
  add(terms: readonly string[]): void {
    for (const term of terms) {
      // A shorter term can match only by its beginning.
      if (term.length <= INSIDE_CHARS_MIN || this.#known.has(term) || this.#pending.has(term)) continue;
      // V8 keeps a whole text alive for as long as a substring of it, so the term is copied.
      this.#pending.add(` ${term}`.slice(1));
      if (this.#pending.size >= PENDING_MAX) this.flush();
    }
  }

  noteRemovedKey(): void {
    this.#removedKeys += 1;
  }

  /** Stores the pending terms. They are batched because a statement of many rows makes FTS5 write a segment. */
  flush(): void {
    if (this.#pending.size === 0) return;
    const pending = [...this.#pending].sort();
    this.#pending.clear();
    const [row] = this.#sql.all<{ readonly positions: string }>(STORED_POSITIONS, JSON.stringify(pending));
    const stored = new Set(JSON.parse(row?.positions ?? '[]') as readonly number[]);
    if (this.#known.size + stored.size > KNOWN_MAX) this.#known.clear();
    const added: string[] = [];
    for (const [at, term] of pending.entries())
      if (stored.has(at)) this.#known.add(term);
      else added.push(term);
    if (added.length === 0) return;
    this.#sql.run('INSERT OR IGNORE INTO terms SELECT value FROM json_each(?)', JSON.stringify(added));
    for (let at = 0; at < added.length; at += BLOCK_TERMS) this.#addBlock(null, added.slice(at, at + BLOCK_TERMS));
  }

  /** Call this before committing. */
  save(): void {
    this.flush();
    if (this.#removedKeys > 0) this.#sweep(Math.min(SWEPT_BLOCKS_MAX, 1 + this.#removedKeys));
    this.#removedKeys = 0;
  }

  /** Call this after a rollback. */
  forget(): void {
    this.#known.clear();
    this.#pending.clear();
  }

  /** Lists terms that begin with the word, which must be longer than `INSIDE_CHARS_MIN`. The word itself is first. */
  beginning(word: string, limit: number): readonly string[] {
    const [row] = this.#sql.all<{ readonly terms: string | null }>(
      `SELECT group_concat(term, ' ') AS terms FROM (SELECT term FROM terms WHERE term BETWEEN ? AND ? ORDER BY term LIMIT ?)`,
      word,
      `${word}\u{10ffff}`,
      limit,
    );
    return row?.terms?.split(' ') ?? [];
  }

  /** Lists terms that contain the word after their first letter. The oldest are first, since they tend to be common. */
  containing(word: string, limit: number): readonly string[] {
    const trigrams = trigramsOf(Array.from(word));
    if (trigrams.length === 0) return [];
    const blocks = this.#sql.all<Pick<Block, 'terms'>>(
      `${BLOCKS_WITH_GRAMS} AND terms GLOB ? ORDER BY grams.rowid LIMIT ?`,
      quoted(trigrams).join(' AND '),
      `*[^ ${JOINED}]${word}*`,
      limit,
    );
    return termsIn(blocks)
      .filter((term) => unmarked(term).includes(word, 1))
      .slice(0, limit);
  }

  /** Lists terms that are one slip away from the word, except those that contain it. */
  slipsOf(word: string, limit: number): readonly string[] {
    if (!maySlip(word)) return [];
    const letters = Array.from(word);
    const halves = [-1, 0, 1].flatMap((more) => halfTokensOf(letters, letters.length + more));
    return termsIn(this.#sql.all<Pick<Block, 'terms'>>(BLOCKS_WITH_GRAMS, quoted(halves).join(' OR ')))
      .filter((term) => isSlip(word, unmarked(term)) && !term.includes(word))
      .slice(0, limit);
  }

  /**
   * The terms of the keys that a restriction such as ` AND "token"` selects. The terms of other keys must not count
   * towards a limit, or a cut answer would reveal them.
   */
  within(restriction: string): Terms {
    const restricted = (list: keyof Terms) => (word: string, limit: number) => {
      const terms: string[] = [];
      for (const term of this[list](word, UNLIMITED))
        if (terms.length < limit && this.#isUsed(term, restriction)) terms.push(term);
      return terms;
    };
    return { beginning: restricted('beginning'), containing: restricted('containing'), slipsOf: restricted('slipsOf') };
  }

  #isUsed(term: string, restriction = ''): boolean {
    return this.#sql.all(FIRST_KEY, `"${term}"${restriction}`).length > 0;
  }

  /** @param id `null` for a new block. */
  #addBlock(id: number | null, terms: readonly string[]): void {
    const { run } = this.#sql;
    run('INSERT INTO blocks VALUES (?, ?)', id, terms.join(' '));
    run('INSERT INTO grams(rowid, text) VALUES (last_insert_rowid(), ?)', terms.map(gramsOf).join(' '));
  }

  /** Removes unused terms, a few at a time. Counting the keys of each term would cost a write for every word. */
  #sweep(count: number): void {
    const [last] = this.#sql.all<Pick<Block, 'id'>>('SELECT id FROM sweep');
    this.#sql.run('UPDATE sweep SET id = ?', this.removeUnused(last?.id ?? 0, count) ?? 0);
  }

  /** Call this within a transaction. @returns the last block that was checked, or `undefined` if no other follows. */
  removeUnused(after: number, count = SLICE_BLOCKS): number | undefined {
    const { all, run } = this.#sql;
    const blocks = all<Block>('SELECT id, terms FROM blocks WHERE id > ? ORDER BY id LIMIT ?', after, count);
    for (const block of blocks) {
      const terms = termsIn([block]);
      const used = terms.filter((term) => this.#isUsed(term));
      if (used.length === terms.length) continue;
      for (const term of terms.filter((one) => !used.includes(one))) {
        run('DELETE FROM terms WHERE term = ?', term);
        this.#known.delete(term);
      }
      run('DELETE FROM blocks WHERE id = ?', block.id);
      run('DELETE FROM grams WHERE rowid = ?', block.id);
      if (used.length > 0) this.#addBlock(block.id, used);
    }
    return blocks[count - 1]?.id;
  }
}

function termsIn(blocks: readonly Pick<Block, 'terms'>[]): readonly string[] {
  return blocks.flatMap(({ terms }) => terms.split(' '));
}

/** Omits the first trigram, because the index of words finds beginnings. */
function gramsOf(term: string): string {
  const word = unmarked(term);
  const letters = Array.from(word);
  let grams = maySlip(word) ? halfTokensOf(letters, letters.length).join(' ') : '';
  for (let at = 3; at < letters.length; at += 1) grams += ` ${letters[at - 2]}${letters[at - 1]}${letters[at]}`;
  return grams;
}

function trigramsOf(letters: readonly string[]): readonly string[] {
  return letters.slice(2).map((last, at) => `${letters[at]}${letters[at + 1]}${last}`);
}

function halfTokensOf(letters: readonly string[], length: number): readonly string[] {
  return halvesOf(letters, length).map((half, at) => `${length}${at === 0 ? '<' : '>'}${half.join('')}`);
}

/** Tokens contain no quotation marks, so they need no escaping. */
export function quoted(tokens: readonly string[]): readonly string[] {
  return [...new Set(tokens)].map((token) => `"${token}"`);
}
