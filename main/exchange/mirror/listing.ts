/** Compares a listing of the bucket with the ledger, for the changes that no notice has reported. */
import type { IndexEntry } from '../../../p2p/index.ts';
import { pathOfKey } from '../../base/disk/paths.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { Names } from './names.ts';
import { hashOfRow } from './pull.ts';
import type { Workspace } from './workspace.ts';

export interface Listing {
  /** The rows that differ from the ledger, by key. */
  readonly rows: Map<string, IndexEntry>;
  /** The key that each new file belongs to, if the file has the path that this key would get. */
  readonly joins: ReadonlyMap<string, string>;
  /** False if some keys are only on devices that are offline. */
  readonly isWhole: boolean;
}

/** Adds the keys that differ to `changed`. */
export async function compareListing(space: Workspace): Promise<Listing> {
  const { bucket, team, ledger, changed, signal } = space;
  const rows = new Map<string, IndexEntry>();
  const unlisted = new Set(ledger.entries.map(({ key }) => key));
  let isWhole = true;
  for await (const page of team.list(bucket)) {
    signal.throwIfAborted();
    isWhole &&= page.isWhole;
    for (const row of page.entries) {
      const entries = ledger.of(row.key);
      unlisted.delete(row.key);
      if (
        entries.length === 0
          ? row.live > 0
          : row.siblings > 1 || entries.length > 1 || entries[0]?.listed !== hashOfRow(row)
      )
        rows.set(row.key, row);
    }
  }
  for (const key of [...rows.keys(), ...(isWhole ? unlisted : [])]) changed.add(key);
  return { rows, joins: joinsOf(space, rows), isWhole };
}

/** Finds `Plan.md` for the key `Plan`, for example. A key that is its own path has priority. */
function joinsOf({ ledger, tree }: Workspace, rows: ReadonlyMap<string, IndexEntry>): ReadonlyMap<string, string> {
  const joins = new Map<string, string>();
  const added = [...rows.values()].filter(({ key }) => ledger.of(key).length === 0);
  if (added.length === 0) return joins;
  const names = new Names(ledger.entries, new Map());
  const typed = added.map(({ key, contentType: stored }) => {
    const contentType = fileFactsOf(stored)?.contentType ?? stored;
    return { key, contentType, rank: tree.found.has(key) ? 0 : pathOfKey(key, contentType) === key ? 1 : 2 };
  });
  for (const { key, contentType, rank } of typed.toSorted((a, b) => a.rank - b.rank)) {
    const path = names.claim(key, contentType);
    if (rank > 0 && tree.found.has(path) && !rows.has(path)) joins.set(path, key);
  }
  return joins;
}
