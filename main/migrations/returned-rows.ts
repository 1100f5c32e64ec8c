/**
 * Release 0.4 made a new record of a spreadsheet row that returned under the key of a deleted record. This pass gives
 * that record the ids of the deleted one.
 */
import * as v from 'valibot';
import { covers, type ReadSibling, type Store } from '../../p2p/index.ts';
import { isReader } from '../base/engine/access.ts';
import type { Engine } from '../base/engine/engine.ts';
import { UNSIZED_KEYS } from '../base/engine/groups.ts';
import { unlessUnreachable } from '../base/engine/outcomes.ts';
import { savedRows } from '../base/runtime/saved.ts';
import type { Scope } from '../base/runtime/scope.ts';
import { repeat } from '../base/runtime/work-queue.ts';
import type { KeyName } from '../contract/index.ts';
import { Registry } from '../data/ids/registry.ts';
import { dotOf, isLive } from '../base/formats/versions.ts';
import { locate, sightingOf, isCreation, resolveRecordOrigin } from '../data/moves/index.ts';
import { eachLimit } from '../shared/each-limit.ts';
import { isSameKey, keyId } from '../shared/same-key.ts';
import { BasePages, type Page } from '../exchange/import-bases/base-pages.ts';
import { lostIds } from '../exchange/import-bases/lost-ids.ts';

const REPAIR = { firstMs: 30_000, restMs: 24 * 3_600_000, failure: 'Links to imported rows could not be repaired.' };
/** An import stores a page of bases within this time after it writes the page's rows. */
const PAGE_DELAY_MS = 60_000;

/** Each page of bases is checked once. The pass repeats, because a laptop or a backup may bring further pages. */
export function repairReturnedRows(scope: Scope, engine: Engine, store: Pick<Store, 'meta' | 'commit'>): void {
  const registry = new Registry(engine, { batched: true });
  const pages = new BasePages(engine);
  const saved = savedRows(store, 'checked-base-page/1/', { schema: v.literal(true) });
  repeat(scope, REPAIR, async () => {
    if (!registry.exists || isReader(engine)) return;
    const checked = await saved.all();
    const unchecked = await pages.ofSheets((key) => !checked.has(key));
    const rows = unchecked.every(({ value }) => value.revives) ? [] : importedRecords(await pages.ofSheets());
    const done = new Set(unchecked.map(({ key }) => key));
    await eachLimit(rows, UNSIZED_KEYS, async (row) => {
      if (scope.signal.aborted || checked.has(row.page)) return;
      const isChecked = await unlessUnreachable(repairRow(registry, row).then(() => true));
      if (isChecked !== true) done.delete(row.page);
    });
    if (done.size > 0 && !scope.signal.aborted) await store.commit([...done].map((key) => saved.mutation(key, true)));
  });
}

interface ImportedRecord {
  /** The key of the page with the record's first base. */
  readonly page: string;
  readonly name: KeyName;
  readonly origin: string;
  /** The wall time of the record's first base. */
  readonly at: number;
  /** An earlier import had another record at this key. */
  readonly hasPredecessor: boolean;
}

/** The last record that release 0.4 has imported to each key. */
function importedRecords(pages: readonly Page[]): readonly ImportedRecord[] {
  const rows = new Map<string, ImportedRecord>();
  for (const { key: pageKey, value: page } of pages)
    for (const { key, movedTo, origin } of page.revives ? [] : page.bases) {
      const name = movedTo ?? { bucket: page.bucket, key };
      const earlier = rows.get(keyId(name));
      if (earlier?.origin !== origin)
        rows.set(keyId(name), { page: pageKey, name, origin, at: page.at, hasPredecessor: earlier !== undefined });
    }
  return [...rows.values()];
}

async function repairRow(registry: Registry, { name, origin, at, hasPredecessor }: ImportedRecord): Promise<void> {
  const { ports } = registry;
  const lost = await lostIds(registry, name);
  if (lost.length === 0) return;
  const { siblings, versions } = await ports.history(name);
  const own: ReadSibling[] = [];
  for (const one of [...siblings, ...versions].filter(isLive))
    if ((await resolveRecordOrigin(ports, name, one)) === origin) own.push(one);
  // A user who reuses a title makes another record, even if an import updates that record later.
  const first = own.find((one) => one.origin === 'moved' || isCreation(name, one));
  const isImported = first ? first.origin !== 'moved' && at - first.writtenAt < PAGE_DELAY_MS : hasPredecessor;
  const found = isImported ? await locate(ports, { ...name, origin }) : undefined;
  if (found?.state !== 'live') return;
  const live = found.siblings.find(isLive);
  for (const { id, dot } of lost)
    if (live !== undefined && (isSameKey(found.name, name) || own.some(({ past }) => covers(past, dotOf(dot)))))
      await registry.write(id, sightingOf(found.name, found.read, live));
}
