/** Finds the rows whose link columns name some records, by any of their permanent ids. */
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { ColumnSpec, DeletionItem, KeyName } from '../../contract/index.ts';
import { eachLimit, mapLimit } from '../../shared/each-limit.ts';
import { sortedNames } from '../../shared/links/graph.ts';
import { keyId } from '../../shared/same-key.ts';
import { Ids } from '../ids/ids.ts';
import type { LinkIndex } from '../search/search.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';

/** The declared columns, by bucket. */
export type Tables = ReadonlyMap<string, readonly ColumnSpec[]>;
export type IdIndex = Pick<LinkIndex, 'cellsWithIds' | 'idsInCells' | 'unlistedIds'>;

/** Omits the rows that are among `items`. `isPartial` means that the record of some id is arriving, or on offline devices. */
export async function findLinkingRows(
  engine: KeyEngine,
  index: IdIndex,
  tables: Tables,
  items: readonly DeletionItem[],
): Promise<{ readonly rows: readonly KeyName[]; readonly isPartial: boolean }> {
  const linkFields = new Set(
    [...tables].flatMap(([bucket, columns]) =>
      columns.filter(isLink).map(({ field }) => keyId({ bucket, key: field })),
    ),
  );
  if (linkFields.size === 0) return { rows: [], isPartial: false };
  const folders = items.filter(({ folder }) => folder === true);
  const keys = new Set(items.map(keyId));
  const isAmongItems = (name: KeyName): boolean =>
    keys.has(keyId(name)) || folders.some(({ bucket, key }) => name.bucket === bucket && name.key.startsWith(key));
  const ids = new Ids(engine);
  // The registry lists ids by the hash of a key, so it cannot list those of a folder.
  const candidates =
    folders.length > 0
      ? await index.idsInCells()
      : (await mapLimit(items, UNSIZED_KEYS, (name) => ids.listedAt(name))).flat();
  const names = await mapLimit(candidates, UNSIZED_KEYS, (id) => unlessUnreachable(ids.resolveIdTarget(id)));
  const cells = await index.cellsWithIds(
    candidates.filter((_, at) => {
      const name = names[at];
      return name && name !== 'pending' && isAmongItems(name);
    }),
  );
  const rows = cells.filter((cell) => linkFields.has(keyId({ ...cell, key: cell.field })) && !isAmongItems(cell));
  return {
    rows: sortedNames(rows),
    isPartial: names.includes(undefined) || (folders.length === 0 && names.includes('pending')),
  };
}

/** Finds the link cells whose ids have not reached this device. Such a cell may name any record of its column's folder. */
export class PendingLinks {
  readonly #engine: KeyEngine;
  /** An id that has arrived stays, so the registry is read once for each. */
  readonly #listed = new Set<string>();

  constructor(engine: KeyEngine) {
    this.#engine = engine;
  }

  /** Ignores the cells of the keys among `items`, since `findLinkingRows` omits those rows. */
  async mayLeadTo(index: IdIndex, tables: Tables, items: readonly DeletionItem[]): Promise<boolean> {
    const buckets = new Set(items.map(({ bucket }) => bucket));
    const keys = new Set(items.map(keyId));
    const ids = new Ids(this.#engine);
    const unchecked = (await index.unlistedIds()).filter((id) => !this.#listed.has(id));
    await eachLimit(unchecked, UNSIZED_KEYS, async (id) => {
      if ((await unlessUnreachable(ids.isListed(id))) === true) this.#listed.add(id);
    });
    const cells = await index.cellsWithIds(unchecked.filter((id) => !this.#listed.has(id)));
    return cells.some(
      ({ bucket, key, field }) =>
        !keys.has(keyId({ bucket, key })) &&
        (tables.get(bucket) ?? []).some((column) => column.field === field && linksTo(column, buckets)),
    );
  }
}

/** The buckets with a link column for one of these buckets. */
export function tablesLinkingTo(tables: Tables, buckets: ReadonlySet<string>): readonly string[] {
  return [...tables].flatMap(([bucket, columns]) =>
    columns.some((column) => linksTo(column, buckets)) ? [bucket] : [],
  );
}

function linksTo(column: ColumnSpec, buckets: ReadonlySet<string>): boolean {
  return isLink(column) && buckets.has(column.folder ?? '');
}

export function isLink({ kind, deleted }: ColumnSpec): boolean {
  return kind === 'link' && deleted !== true;
}
