/**
 * The part of the index that knows titles, links, tags and times of last change.
 *
 *     keys.title        a hash of the key's bucket and `titleKey`, also for a deleted key
 *     keys.written_at   the time of the newest value; NULL for a deleted key
 *     scans             the links and aliases of a key, as JSON; a row exists only if it has links, aliases or tags
 *     mentions          the titles that a key's links are looked up by
 *     aliases, tags     one row for each
 *
 * Links are stored as written and resolved on request, so a new key changes no other key's rows. A record's
 * fields are scanned both as plain text and as Markdown, so declaring a body column needs no indexing.
 */
import { isInternalBucket } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { isFile } from '../../shared/content-type.ts';
import {
  attachmentsOf,
  backlinksOf,
  blankKey,
  distinctNames,
  linkedFiles,
  linkedFromOutside,
  memoized,
  mentionsOf,
  withKnown,
  type Graph,
  type KnownKey,
} from '../../shared/links/graph.ts';
import { planRelinkAfter } from '../../shared/links/plan.ts';
import { foldLinkPath, LinkableRows, resolveWrittenTarget, type Title, titleKey } from '../../shared/links/resolve.ts';
import { linksWithBody, mayHaveLinks, scanFields, tagKey, type ScannedFields } from '../../shared/links/scan.ts';
import type { Share } from '../index-queries/question.ts';
import type { Document, EntryQuery, GraphCall, Known, LinkEntry, LinkIndexCalls, Lookups } from './protocol.ts';
import { IN_SLOT_RANGE, type SlotPage, toSlotPage } from './slot-page.ts';
import { decodeValueText, type Decoded, type Value } from './texts.ts';

export const LINK_TABLES = `
  CREATE INDEX by_title ON keys(title) WHERE title IS NOT NULL;
  CREATE INDEX by_time ON keys(bucket, written_at) WHERE written_at IS NOT NULL;
  CREATE TABLE scans(id INTEGER PRIMARY KEY, json TEXT NOT NULL);
  CREATE TABLE mentions(id INTEGER, title INTEGER, PRIMARY KEY(id, title)) WITHOUT ROWID;
  CREATE INDEX by_mention ON mentions(title);
  CREATE TABLE aliases(id INTEGER, path TEXT, title INTEGER NOT NULL, PRIMARY KEY(id, path)) WITHOUT ROWID;
  CREATE INDEX by_alias ON aliases(title);
  CREATE TABLE tags(id INTEGER, tag TEXT, written TEXT NOT NULL, PRIMARY KEY(id, tag)) WITHOUT ROWID;
  CREATE INDEX by_tag ON tags(tag);`;

const HAS_TITLE = 'title IN (SELECT value FROM json_each(?3))';
const IDS_BY: Readonly<Record<EntryQuery['by'], string>> = {
  title: `SELECT id FROM keys WHERE ${HAS_TITLE} UNION SELECT id FROM aliases WHERE ${HAS_TITLE}`,
  mention: `SELECT DISTINCT id FROM mentions INDEXED BY by_mention WHERE ${HAS_TITLE}`,
};

const NO_LINKS: ScannedFields = { fields: [], aliases: [], tags: [] };

export type Bound = readonly (string | number | Uint8Array | null)[];

export interface Sql {
  readonly all: <T>(sql: string, ...values: Bound) => readonly T[];
  /** Runs a query with the condition `in_share(bucket, slot)`. Without a share, it holds for every key. */
  readonly allIn: <T>(share: Share | undefined, sql: string, ...values: Bound) => readonly T[];
  readonly run: (sql: string, ...values: Bound) => unknown;
}

interface TitleRow {
  readonly id: number;
  readonly key: string;
  readonly isFile: number;
  readonly isDeleted: number;
}

export class LinkTables {
  readonly #sql: Sql;

  constructor(sql: Sql) {
    this.#sql = sql;
  }

  /** The values of `title`, `written_at` and `is_file` for a key's row. The product's own buckets have no titles. */
  columnsOf({ bucket, key, values, writtenAt = 0 }: Document): Bound {
    if (isInternalBucket(bucket)) return [null, null, 0];
    return [hashOf(bucket, titleKey(key)), values.length === 0 ? null : writtenAt, Number(holdsFile(values))];
  }

  add(id: number, { bucket, key }: KeyName, values: readonly Decoded[]): void {
    if (isInternalBucket(bucket)) return;
    const { run } = this.#sql;
    const { fields, aliases, tags } = scanValues(values);
    const links = fields.flatMap(({ plain, markdown }) => [...plain, ...markdown]);
    if (links.length + aliases.length + tags.length === 0) return;
    run('INSERT INTO scans VALUES (?, ?)', id, JSON.stringify({ fields, aliases }));
    for (const mention of mentionsOf({ bucket, key, links }))
      run('INSERT OR IGNORE INTO mentions VALUES (?, ?)', id, hashOf(mention.bucket, mention.key));
    for (const alias of aliases)
      run('INSERT OR IGNORE INTO aliases VALUES (?, ?, ?)', id, foldLinkPath(alias), hashOf(bucket, titleKey(alias)));
    for (const tag of tags) run('INSERT OR IGNORE INTO tags VALUES (?, ?, ?)', id, tagKey(tag), tag);
  }

  forget(id: number): void {
    const { all, run } = this.#sql;
    if (all('SELECT id FROM scans WHERE id = ?', id).length === 0) return;
    for (const table of ['scans', 'mentions', 'aliases', 'tags']) run(`DELETE FROM ${table} WHERE id = ?`, id);
  }

  calls(): Omit<LinkIndexCalls, 'idCells' | 'cellsWithIds' | 'idsInCells' | 'unlistedIds'> {
    return {
      scan: scanSiblings,
      ...this.#graphCalls(),
      traceLookups: (call, args) => {
        const lookups: Lookups = { titles: [], mentions: [] };
        const result: unknown = Reflect.apply(this.#graphCalls(lookups)[call], undefined, args);
        return { result, ...lookups };
      },
      linkEntries: (query, share) => this.#entryPage(query, share),
    };
  }

  #graphCalls(lookups?: Lookups): Pick<LinkIndexCalls, GraphCall> {
    const graphWith = (known: Known, withDeleted = false): Graph => {
      const { keys, deleted = [], folders, rows } = known;
      const indexed = { ...this.#graph(known, withDeleted, lookups), folders, rows: rows && new LinkableRows(rows) };
      return withKnown(indexed, withDeleted ? [...deleted.map(blankKey), ...keys] : keys);
    };
    return {
      resolve: (note, targets, known, withDeleted = false) => {
        const graph = graphWith(known, withDeleted);
        return targets.map((target) => {
          const found = resolveWrittenTarget(target, note, graph);
          return found === undefined ? null : { bucket: found.bucket, key: found.key, fragment: found.fragment };
        });
      },
      deletedTargets: (note, targets, known) => {
        const [live, all] = [graphWith(known), graphWith(known, true)];
        const names = distinctNames(targets.flatMap((target) => resolveWrittenTarget(target, note, all) ?? []));
        return names.filter((name) => live.entryOf(name) === undefined);
      },
      backlinks: (name, known) => backlinksOf(graphWith(known), name),
      planRelink: (moves, known) => planRelinkAfter({ ...graphWith(known), pathsOnly: known.uncovered }, moves),
      attachments: (notes, known) => attachmentsOf(graphWith(known), notes),
      linkedFiles: (files, without, known) => linkedFiles(graphWith(known), files, without),
      linkedFromOutside: (files, items, known) => linkedFromOutside(graphWith(known), files, items),
    };
  }

  #entryPage({ buckets, from, by, titles }: EntryQuery, share: Share): SlotPage<LinkEntry> {
    const found = this.#sql.allIn<TitleRow & KeyName & { readonly slot: number }>(
      share,
      `SELECT id, slot, bucket, key, is_file AS isFile, written_at IS NULL AS isDeleted FROM (${IDS_BY[by]}) CROSS JOIN keys USING (id) WHERE ${IN_SLOT_RANGE}`,
      JSON.stringify(buckets),
      from,
      JSON.stringify(titles),
    );
    return toSlotPage(found, ({ id, bucket, key, isFile: file, isDeleted }) => ({
      bucket,
      key,
      ...this.#scanOf(id),
      isFile: file === 1,
      isDeleted: isDeleted === 1,
    }));
  }

  #scanOf(id: number): Pick<ScannedFields, 'fields' | 'aliases'> {
    const [scanned] = this.#sql.all<{ readonly json: string }>('SELECT json FROM scans WHERE id = ?', id);
    const { fields = [], aliases = [] } = JSON.parse(scanned?.json ?? '{}') as Partial<ScannedFields>;
    return { fields, aliases };
  }

  /** The graph caches its look-ups, so it must not outlive a call. */
  #graph({ bodies, buckets, partitioned = new Set() }: Known, withDeleted: boolean, lookups?: Lookups): Graph {
    const { all } = this.#sql;
    const deferToOwners = (bucket: string, title: string): boolean => {
      if (partitioned.has(bucket)) lookups?.titles.push({ bucket, key: title });
      return partitioned.has(bucket);
    };
    const rowsOf = memoized((bucket, title) => {
      const rows = all<TitleRow>(
        'SELECT id, key, is_file AS isFile, written_at IS NULL AS isDeleted FROM keys INDEXED BY by_title WHERE title = ? AND bucket = ?',
        hashOf(bucket, title),
        bucket,
      );
      return new Map(rows.filter(({ isDeleted }) => withDeleted || isDeleted === 0).map((row) => [row.key, row]));
    });
    const entryOf = memoized((bucket, key): KnownKey | undefined => {
      if (deferToOwners(bucket, titleKey(key))) return undefined;
      const row = rowsOf(bucket, titleKey(key)).get(key);
      if (row === undefined) return undefined;
      const { fields, aliases } = this.#scanOf(row.id);
      return { bucket, key, links: linksWithBody(fields, bodies?.get(bucket)), aliases, isFile: row.isFile === 1 };
    });
    return {
      titled: memoized((bucket, title) =>
        buckets?.includes(bucket) === false || deferToOwners(bucket, title)
          ? []
          : [
              ...Array.from(rowsOf(bucket, title).keys(), (key) => ({ key, path: foldLinkPath(key), isAlias: false })),
              ...all<Omit<Title, 'isAlias'>>(
                'SELECT key, path FROM aliases CROSS JOIN keys USING (id) WHERE aliases.title = ? AND bucket = ?',
                hashOf(bucket, title),
                bucket,
              ).map((alias) => ({ ...alias, isAlias: true })),
            ],
      ),
      entryOf: ({ bucket, key }) => entryOf(bucket, key),
      mentioning(bucket, title) {
        if (partitioned.size > 0) lookups?.mentions.push({ bucket, key: title });
        return all<KeyName>(
          'SELECT bucket, key FROM mentions CROSS JOIN keys USING (id) WHERE mentions.title = ?',
          hashOf(bucket, title),
        ).filter((source) => !partitioned.has(source.bucket));
      },
    };
  }
}

export function scanSiblings(values: readonly Value[], body?: string): ReturnType<LinkIndexCalls['scan']> {
  const { fields, ...rest } = scanValues(values.map(decodeValueText));
  return { links: linksWithBody(fields, body), ...rest, isFile: holdsFile(values) };
}

function holdsFile(values: readonly Value[]): boolean {
  return values.length > 0 && values.every(({ contentType }) => isFile(contentType));
}

function scanValues(values: readonly Decoded[]): ScannedFields {
  const texts = values.flatMap(({ text, contentType }) =>
    text !== undefined && mayHaveLinks(text, contentType) ? [{ text, contentType }] : [],
  );
  if (texts.length === 0) return NO_LINKS;
  try {
    return scanFields(texts);
  } catch (error) {
    // Thousands of nested quotes overflow the parser's stack. Such a note must not stop the indexing of others.
    if (error instanceof RangeError) return NO_LINKS;
    throw error;
  }
}

/** FNV-1a. A collision only adds a candidate that the caller rejects. Members exchange these hashes. */
export function hashOf(bucket: string, title: string): number {
  const text = `${bucket}\0${title}`;
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
}
