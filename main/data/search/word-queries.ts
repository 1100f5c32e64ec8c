/** Finds and orders the keys that match a query's words. `index-file.ts` fills the tables. */
import { createHash } from 'node:crypto';
import type { KeyName } from '../../contract/index.ts';
import { keyId } from '../../shared/same-key.ts';
import { termsOf } from '../../shared/search/words.ts';
import type { Sql } from './link-tables.ts';
import { looseMatchesOf, mayMatchExactly } from './loose-matches.ts';
import type { FoundKeys, MatchingThread, Query, Rank, RankedKeys, ShareQuery, Sought } from './protocol.ts';
import type { ShareFilter } from './share-filter.ts';
import type { Terms, Vocabulary } from './vocabulary.ts';

/**
 * Up to this many hits are ranked shortest text first. Larger results are ranked newest first, which avoids reading
 * them all.
 */
const RANKED_MAX = 400;
/** The most name matches that each query variant puts first. */
const NAMED_MAX = 200;
/** Enough hex digits to avoid collisions between folders. */
const PLACE_DIGITS = 24;
const PLACES_MAX = 1_000;
/** This many of the best matches for each wanted hit are tried first. */
const CANDIDATES_PER_HIT = 2;
/** The tables in the order of their tiers. */
const TABLES = ['names', 'words'] as const;
const SCORES = { names: 'length(key)', words: 'length' };

const MATCHING_THREADS = `
  SELECT record, comment AS id, max(at) AS newest FROM comments
  WHERE comments.id IN (SELECT rowid FROM comment_words WHERE comment_words MATCH ?)
  GROUP BY record ORDER BY newest DESC, record LIMIT ?`;

type Table = (typeof TABLES)[number];

/** One way to match a query. A key belongs to the first tier that it matches. */
interface Tier {
  readonly table: Table;
  /** `undefined` if no key of this index can match. The tier still counts, so that all members number them alike. */
  readonly match: string | undefined;
  readonly isCut: boolean;
}

interface Match {
  readonly table: Table;
  readonly match: string;
}

interface ScoredRow extends KeyName {
  readonly score: number;
  readonly isInShare: 0 | 1;
}

interface FoundRow extends KeyName {
  /** The key's word count. */
  readonly length: number;
}

/** Caches `placeOf`, because many keys share few folders. */
const places = new Map<string, string>();

export class WordQueries {
  readonly #sql: Sql;
  readonly #vocabulary: Vocabulary;
  readonly #shares: ShareFilter;

  constructor(sql: Sql, vocabulary: Vocabulary, shares: ShareFilter) {
    this.#sql = sql;
    this.#vocabulary = vocabulary;
    this.#shares = shares;
  }

  /** Ties and large results follow the row ids, so no other index has this order. */
  find(query: Query): FoundKeys {
    const { from, limit } = query;
    const hasBinary = this.#hasBinary();
    const rows = (table: Table, match: string, most: number): readonly FoundRow[] =>
      this.#sql.all(
        `SELECT bucket, key, length FROM (${selectMatching(table, 1, hasBinary)} ORDER BY rowid DESC LIMIT ?2) AS found CROSS JOIN keys ON id = found.rowid`,
        match + scopeOf(query),
        most,
      );
    const most = Math.max(RANKED_MAX + 1, from + limit + 3 * NAMED_MAX);
    const found = new Map<string, FoundRow>();
    const add = (some: readonly FoundRow[], lengthOf: (row: FoundRow) => number): void => {
      const ranked = some.length > RANKED_MAX ? some : some.toSorted((a, b) => lengthOf(a) - lengthOf(b));
      for (const row of ranked) if (!found.has(keyId(row))) found.set(keyId(row), row);
    };
    const matches = this.#mayMatchExactly(query) ? matchesOf(query) : [];
    for (const match of matches) add(rows('names', match, NAMED_MAX), ({ key }) => key.length);
    for (const match of matches)
      if (found.size < from + limit) add(rows('words', match, most + found.size), ({ length }) => length);
    let isCut = false;
    if (query.loose !== undefined && found.size < from + limit) {
      for (const loose of looseMatchesOf(query.loose, this.#termsFor(query))) {
        isCut ||= loose.isCut;
        if (loose.match === undefined) continue;
        const matching = rows('words', loose.match, most + found.size);
        // `words` includes the names, and an expansion is costly to open in a second table.
        if (matching.every((row) => found.has(keyId(row)))) continue;
        add(rows('names', loose.match, NAMED_MAX), ({ key }) => key.length);
        add(matching, ({ length }) => length);
        if (found.size >= from + limit) break;
      }
    }
    return { keys: [...found.values()].slice(from, from + limit), isCut };
  }

  /** Orders by facts of each key alone. Unlike `find`, this visits every match of the tiers that it reaches. */
  rank(query: ShareQuery): RankedKeys {
    const { after, limit } = query;
    const [firstTier] = after ?? [-1];
    const hasBinary = this.#hasBinary();
    const found = new Map<string, Rank>();
    /** The tiers of earlier pages. `found` lacks their keys, so SQL excludes them. */
    const passed: Match[] = [];
    let cutTier: number | undefined;
    let tier = -1;
    for (const { table, match, isCut } of this.#tiersOf(query)) {
      tier += 1;
      if (isCut) cutTier ??= tier;
      if (match === undefined) continue;
      if (tier >= firstTier) {
        const rows = this.#bestInShare(
          query,
          { table, match },
          { passed, hasBinary, after: tier === firstTier ? after : undefined },
        );
        for (const row of rows)
          if (!found.has(keyId(row))) found.set(keyId(row), [tier, row.score, row.bucket, row.key]);
      }
      if (found.size >= limit) break;
      if (tier <= firstTier) passed.push({ table, match });
    }
    return { ranks: [...found.values()].slice(0, limit), cutTier };
  }

  findComments(query: Sought, limit: number): readonly MatchingThread[] {
    return this.#sql.all(MATCHING_THREADS, matchesOf(query).at(-1) ?? '', limit);
  }

  /** `in_share` costs more than sorting, so it is applied to all matches only if the best ones do not fill the page. */
  #bestInShare(
    query: ShareQuery,
    { table, match }: Match,
    { passed, hasBinary, after }: { passed: readonly Match[]; hasBinary: boolean; after: Rank | undefined },
  ): readonly ScoredRow[] {
    const excluded = passed.map((one, at) => `AND +id NOT IN (${selectMatching(one.table, 6 + at, hasBinary)})`);
    const prefilter = this.#shares.prefilter(query.share, 6 + passed.length);
    const select = (filter: string, limit: number): readonly ScoredRow[] =>
      this.#sql.allIn(
        query.share,
        `SELECT score, bucket, key, in_share(bucket, slot) AS isInShare FROM (
          SELECT ${SCORES[table]} AS score, bucket, key, slot
          FROM (${selectMatching(table, 1, hasBinary)}) AS found CROSS JOIN keys ON id = found.rowid
          WHERE ${prefilter.condition} AND (score, bucket, key) > (?2, ?3, ?4) ${excluded.join(' ')} ${filter}
          ORDER BY score, bucket, key LIMIT ?5)
        ORDER BY score, bucket, key`,
        match + scopeOf(query),
        ...(after?.slice(1) ?? [0, '', '']),
        limit,
        ...passed.map((one) => one.match),
        ...prefilter.values,
      );
    const most = CANDIDATES_PER_HIT * query.limit;
    const candidates = select('', most);
    const rows = candidates.filter(({ isInShare }) => isInShare === 1).slice(0, query.limit);
    return rows.length === query.limit || candidates.length < most
      ? rows
      : select('AND in_share(bucket, slot)', query.limit);
  }

  *#tiersOf(query: Sought): Generator<Tier> {
    const mayMatch = this.#mayMatchExactly(query);
    for (const table of TABLES)
      for (const match of matchesOf(query)) yield { table, match: mayMatch ? match : undefined, isCut: false };
    if (query.loose === undefined) return;
    for (const loose of looseMatchesOf(query.loose, this.#termsFor(query)))
      for (const table of TABLES) yield { table, ...loose };
  }

  #mayMatchExactly({ words, loose }: Sought): boolean {
    return loose === undefined || mayMatchExactly(words, this.#vocabulary);
  }

  #termsFor(query: Sought): Terms {
    return query.buckets === undefined ? this.#vocabulary : this.#vocabulary.within(scopeOf(query));
  }

  /** Parsing a long expansion takes time even for an empty table. */
  #hasBinary(): boolean {
    return this.#sql.all('SELECT id FROM binary_names_docsize LIMIT 1').length > 0;
  }
}

/** Selects the row ids that match the expression in the parameter with this number. */
function selectMatching(table: Table, parameter: number, withBinary: boolean): string {
  return (withBinary ? [table, 'binary_names'] : [table])
    .map((one) => `SELECT rowid FROM ${one} WHERE ${one} MATCH ?${parameter}`)
    .join(' UNION ALL ');
}

/**
 * Builds the query variants in order: whole words, then the last word as a prefix, then all words as prefixes. Whole
 * words come first because their rows are read lazily, while a long prefix first merges the rows of every matching
 * word.
 */
function matchesOf({ words }: Sought): readonly string[] {
  // Only a word that is not split into terms has alternative spellings.
  const terms = words.flatMap(([word, ...others]) => termsOf(word).map((term) => [term, ...others]));
  // Terms contain only letters and digits, so they need no escaping.
  const begunFrom = (first: number): string =>
    terms
      .map((spellings, at) => `(${spellings.map((one) => `"${one}"${at < first ? '' : '*'}`).join(' OR ')})`)
      .join(' AND ');
  return [...new Set([terms.length, terms.length - 1, 0].map(begunFrom))];
}

/** Restricts an expression to the query's folder, bucket or buckets. */
function scopeOf({ buckets, bucket, folder }: Sought): string {
  if (bucket !== undefined) return ` AND "${placeOf(bucket, folder)}"`;
  return buckets === undefined ? '' : ` AND (${buckets.map((one) => `"${placeOf(one)}"`).join(' OR ')})`;
}

/** The scope tokens for a key's bucket and each folder above it. */
export function placesOf(bucket: string, key: string): readonly string[] {
  const tokens = [placeOf(bucket)];
  for (let end = key.indexOf('/'); end !== -1; end = key.indexOf('/', end + 1))
    tokens.push(placeOf(bucket, key.slice(0, end + 1)));
  return tokens;
}

/**
 * Hashes a bucket or folder into one token. It starts with a private-use character, which no indexed word contains.
 * @param folder Includes the trailing slash.
 */
function placeOf(bucket: string, folder = ''): string {
  const path = `${bucket}\0${folder}`;
  const known = places.get(path);
  if (known !== undefined) return known;
  if (places.size === PLACES_MAX) places.clear();
  const place = `\u{e000}${createHash('sha256').update(path).digest('hex').slice(0, PLACE_DIGITS)}`;
  places.set(path, place);
  return place;
}
