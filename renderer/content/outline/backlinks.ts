/** Follows the notes and rows that link to a key, grouped by folder. */
import type { Api, ColumnSpec, KeyName, Result } from '../../../main/contract/index.ts';
import { titleCell } from '../../../main/shared/meaning/rows.ts';
import type { FormulaRecord } from '../../../main/shared/formula/formulas.ts';
import { titleOf } from '../../../main/shared/links/targets.ts';
import { hasCode } from '../../../main/shared/reads.ts';
import { keyId } from '../../../main/shared/same-key.ts';
import { folderName } from '../../client/folder-names.ts';
import { indexQuery, type LiveQuery, type QueryEvents } from '../../client/live-query.svelte.ts';
import { compareNames } from '../../ui/format/name-order.ts';
import { fetchRecordRows, valuesIn } from '../columns/row-values.ts';

type Client = Pick<Api, 'links' | 'linkingRows' | 'rows' | 'schema'>;

export interface BacklinkGroup {
  readonly bucket: string;
  readonly columns: readonly ColumnSpec[];
  /** Exceeds the length of `sources` if that is cut. */
  readonly count: number;
  readonly sources: readonly Backlink[];
}

interface Backlink extends FormulaRecord {
  readonly title: string;
  /** It links by a link column, and not only in a text. */
  readonly isByColumn: boolean;
  readonly isUnreadable: boolean;
}

interface Backlinks {
  readonly groups: readonly BacklinkGroup[];
  readonly complete: boolean;
  readonly partial: boolean;
  readonly unindexed: readonly string[];
}

/** Each change reads the listed rows again. */
const LISTED_MAX = 500;

/** The query closes with its component. */
export function backlinksQuery(
  app: QueryEvents & { readonly client: Client },
  name: () => KeyName,
): LiveQuery<Backlinks> {
  return indexQuery(app, () => readBacklinks(app.client, name()));
}

async function readBacklinks(client: Client, name: KeyName): Promise<Backlinks> {
  const {
    backlinks,
    complete,
    partial = false,
    unindexed = [],
  } = await client.links(name).catch((error: unknown) => {
    // A new note is not saved yet.
    if (hasCode(error, 'NOT_FOUND')) return { backlinks: [], complete: true, partial: false, unindexed: [] };
    throw error;
  });
  let linking: Result<'linkingRows'> | undefined;
  const groups: BacklinkGroup[] = [];
  for (const [bucket, names] of Map.groupBy(backlinks, (source) => source.bucket)) {
    const keys = names.slice(0, LISTED_MAX).map(({ key }) => key);
    const { columns } = await client.schema({ bucket });
    if (columns.some(({ kind }) => kind === 'link')) linking ??= await client.linkingRows({ items: [name] });
    const byColumn = new Set(linking?.rows.map(keyId));
    const rows = columns.length === 0 ? [] : await fetchRecordRows(client, bucket, keys);
    const texts = new Map(rows.map(({ key, text }) => [key, text]));
    const sources = keys.map((key) => {
      const values = valuesIn(texts.get(key));
      const title = titleCell(columns, values) ?? titleOf(key);
      const isByColumn = byColumn.has(keyId({ bucket, key }));
      return { key, values, title, isByColumn, isUnreadable: !texts.get(key) };
    });
    groups.push({
      bucket,
      columns,
      count: names.length,
      sources: sources.sort((a, b) => compareNames(a.title, b.title)),
    });
  }
  return {
    groups: groups.sort((a, b) => compareNames(folderName(a.bucket), folderName(b.bucket))),
    complete,
    partial: linking?.partial ?? partial,
    unindexed,
  };
}
