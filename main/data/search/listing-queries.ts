/** Counts tags, and lists keys by their last change. `link-tables.ts` fills the tables. */
import type { KeyName, TagCount } from '../../contract/index.ts';
import { tagKey } from '../../shared/links/scan.ts';
import type { Sql } from './link-tables.ts';
import type { Changed, ChangedQuery } from './protocol.ts';

export class ListingQueries {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  tags(bucket: string | undefined): readonly TagCount[] {
    return this.#sql.all(
      'SELECT min(written) AS tag, count(*) AS count FROM tags CROSS JOIN keys USING (id) WHERE ?1 IS NULL OR bucket = ?1 GROUP BY tags.tag ORDER BY tags.tag',
      bucket ?? null,
    );
  }

  changed({ bucket, prefix = '', tag, after, limit }: ChangedQuery): readonly Changed[] {
    const select = 'SELECT bucket, key, written_at AS writtenAt, id FROM';
    const page =
      'written_at <= ?1 AND (written_at < ?1 OR id < ?2) AND substr(key, 1, length(?3)) = ?3 ORDER BY written_at DESC, id DESC LIMIT ?4';
    const range = [after?.writtenAt ?? Number.MAX_VALUE, after?.id ?? 0, prefix, limit];
    if (tag !== undefined)
      // `0` is the character after `/`, so the range holds the nested tags.
      return this.#sql.all(
        `${select} (SELECT DISTINCT id FROM tags WHERE tag = ?6 OR (tag > ?6 || '/' AND tag < ?6 || '0')) CROSS JOIN keys USING (id) WHERE (?5 IS NULL OR bucket = ?5) AND ${page}`,
        ...range,
        bucket ?? null,
        tagKey(tag),
      );
    return (bucket === undefined ? this.#buckets() : [bucket])
      .flatMap((one) => this.#sql.all<Changed>(`${select} keys WHERE bucket = ?5 AND ${page}`, ...range, one))
      .sort((a, b) => b.writtenAt - a.writtenAt || b.id - a.id)
      .slice(0, limit);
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
