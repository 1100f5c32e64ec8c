/** Counts tags, and lists keys by their last change. `link-tables.ts` fills the tables. */
import { compareText } from '../../../p2p/index.ts';
import type { KeyName, TagCount } from '../../contract/index.ts';
import { tagKey } from '../../shared/links/scan.ts';
import type { Share } from '../index-queries/question.ts';
import type { Bound, Sql } from './link-tables.ts';
import type { Changed, ChangedQuery, Rank } from './protocol.ts';

/** `0` is the character after `/`, so the range holds the nested tags. */
const TAGGED_KEYS = `
  (SELECT DISTINCT id FROM tags WHERE tag = ?2 OR (tag > ?2 || '/' AND tag < ?2 || '0')) CROSS JOIN keys USING (id)
  WHERE (?1 IS NULL OR bucket = ?1)`;

export class ListingQueries {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  tags(bucket: string | undefined, share?: Share): readonly TagCount[] {
    return this.#sql.allIn(
      share,
      'SELECT min(written) AS tag, count(*) AS count FROM tags CROSS JOIN keys USING (id) WHERE (?1 IS NULL OR bucket = ?1) AND in_share(bucket, slot) GROUP BY tags.tag ORDER BY tags.tag',
      bucket ?? null,
    );
  }

  /** Ties follow the row ids, so no other index has this order. */
  changed({ after, ...query }: ChangedQuery): readonly Changed[] {
    const page = 'written_at <= ?5 AND (written_at < ?5 OR id < ?6) ORDER BY written_at DESC, id DESC';
    return this.#select(query, page, [after?.writtenAt ?? Number.MAX_VALUE, after?.id ?? 0])
      .toSorted((a, b) => b.writtenAt - a.writtenAt || b.id - a.id)
      .slice(0, query.limit);
  }

  rankChanged({ after, ...query }: ChangedQuery<Rank>, share: Share): readonly Rank[] {
    const [, score, ...name] = after ?? [0, -Number.MAX_VALUE, '', ''];
    const page =
      'written_at <= ?5 AND (written_at < ?5 OR (bucket, key) > (?6, ?7)) AND in_share(bucket, slot) ORDER BY written_at DESC, bucket, key';
    return this.#select(query, page, [-score, ...name], share)
      .toSorted((a, b) => b.writtenAt - a.writtenAt || compareText(a.bucket, b.bucket) || compareText(a.key, b.key))
      .slice(0, query.limit)
      .map(({ writtenAt, bucket, key }) => [0, -writtenAt, bucket, key]);
  }

  /**
   * Returns up to `limit` keys of each bucket.
   * @param page A condition and an order. Its parameters begin at `?5`, and take `cursor`.
   */
  #select(query: Omit<ChangedQuery, 'after'>, page: string, cursor: Bound, share?: Share): readonly Changed[] {
    const { bucket, prefix = '', tag, limit } = query;
    const select = (source: string, within: string | null): readonly Changed[] =>
      this.#sql.allIn(
        share,
        `SELECT bucket, key, written_at AS writtenAt, id FROM ${source} AND substr(key, 1, length(?3)) = ?3 AND ${page} LIMIT ?4`,
        within,
        tagKey(tag ?? ''),
        prefix,
        limit,
        ...cursor,
      );
    if (tag !== undefined) return select(TAGGED_KEYS, bucket ?? null);
    return (bucket === undefined ? this.#buckets() : [bucket])
      // A bucket outside the share would be scanned to its end.
      .filter((one) => share === undefined || share.withOthers || share.partitions.has(one))
      .flatMap((one) => select('keys WHERE bucket = ?1', one));
  }

  /** Takes one look-up for each bucket, whereas `SELECT DISTINCT` would read every key. */
  #buckets(): readonly string[] {
    const buckets: string[] = [];
    const next = (): string | undefined =>
      this.#sql.all<Pick<KeyName, 'bucket'>>(
        'SELECT bucket FROM keys WHERE bucket > ? AND written_at IS NOT NULL ORDER BY bucket LIMIT 1',
        buckets.at(-1) ?? '',
      )[0]?.bucket;
    for (let bucket = next(); bucket !== undefined; bucket = next()) buckets.push(bucket);
    return buckets;
  }
}
