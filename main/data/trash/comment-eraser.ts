/** Deletes the comments of records that were emptied from the Trash. main/data/trash/README.md explains the design. */
import { randomUUID } from 'node:crypto';
import { covers, IDS_BUCKET, type Store, TRASH_BUCKET } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { storedRows } from '../../base/engine/every-key.ts';
import { workerRankOf } from '../../base/engine/turns.ts';
import { mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { keyId } from '../../shared/same-key.ts';
import { hasComments } from '../comments/format.ts';
import { parseThreadKey } from '../comments/thread-format.ts';
import { idOfEntry } from '../ids/registry-format.ts';
import { Registry } from '../ids/registry.ts';
import { contextOf, dotOf, isLive } from '../../base/formats/versions.ts';
import { historyWithStays, mayHaveReplaced, locate, resolveRecordOrigin } from '../moves/index.ts';
import { DELETION } from '../undo/journal.ts';
import { decodeEmptied, EMPTIED, HEARD, TRASH_MARKER_PREFIX, TrashRecords } from './trash-records.ts';

interface EraserInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'list'>;
  readonly self: string;
}

/** The times of the emptied deletions, by `keyId`. The former keys of emptied records are listed without a time. */
type Deletions = ReadonlyMap<string, readonly number[]>;

/** Members take turns, so that usually only the first one writes. */
const TURN_MS = 3_000;
/** The periodic scan finds the work that a restart or a full queue has dropped. */
const FIRST_SCAN_MS = 10 * 60_000;
const SCAN_MS = 24 * 3_600_000;
const QUEUE = {
  failure: 'The comments of an emptied record could not be erased.',
  isDetached: true,
  waitingMax: 50_000,
};

export function eraseEmptiedComments(scope: Scope, init: EraserInit): void {
  const { engine, store, self } = init;
  const turnMs = (): number => (workerRankOf({ engine, self }, { bucket: COMMENTS_BUCKET, key: '-' }) + 1) * TURN_MS;
  let cached: Promise<Deletions> | undefined;
  const emptied = (): Promise<Deletions> =>
    (cached ??= finishedDeletions(new TrashRecords(engine, store)).catch((error: unknown) => {
      cached = undefined;
      throw error;
    }));
  const hasWork = async (): Promise<boolean> => hasComments(engine) && !isReader(engine) && (await emptied()).size > 0;
  const records = new WorkQueue<string>(scope, {
    ...QUEUE,
    idOf: (id) => id,
    run: async (id) => ((await hasWork()) ? eraseIfEmptied(init, id, await emptied()) : 'done'),
  });
  const check = (id: string | undefined): void => void (id !== undefined && records.add(id, turnMs()));
  const scans = new WorkQueue(scope, {
    ...QUEUE,
    async run() {
      const rows = (await hasWork()) ? await storedRows(store, COMMENTS_BUCKET, '', { liveOnly: true }) : [];
      for (const id of new Set(rows.map(({ key }) => parseThreadKey(key)?.record))) {
        if (id !== undefined) records.add(id);
        await records.idle();
      }
      return { retryMs: SCAN_MS };
    },
  });
  scans.add(undefined, FIRST_SCAN_MS);
  scope.onStop(engine.onKeyChange(COMMENTS_BUCKET, (key) => check(parseThreadKey(key)?.record)));
  scope.onStop(engine.onKeyChange(IDS_BUCKET, (key) => check(idOfEntry(key))));
  scope.onStop(
    engine.onKeyChange(TRASH_BUCKET, (key) => {
      if (key.startsWith(HEARD)) return;
      cached = undefined;
      scans.add(undefined, turnMs());
    }),
  );
}

/** Omits the keys of unfinished emptyings, because a device that has not confirmed may have restored them. */
async function finishedDeletions(records: TrashRecords): Promise<Deletions> {
  const deletions = new Map<string, readonly number[]>();
  for (const prefix of [EMPTIED, TRASH_MARKER_PREFIX])
    for (const { key } of await records.listLive(prefix)) {
      const { items = [], versions = [] } = decodeEmptied(await records.read(key)) ?? {};
      const note = (id: string, ...times: number[]): unknown =>
        prefix === TRASH_MARKER_PREFIX
          ? deletions.delete(id)
          : deletions.set(id, [...(deletions.get(id) ?? []), ...times]);
      for (const item of items) note(keyId(item), item.deletedAt);
      for (const name of versions) note(keyId(name));
    }
  return deletions;
}

async function eraseIfEmptied({ engine, store }: EraserInit, id: string, emptied: Deletions): Promise<Progress> {
  // This runs after each new comment, so the others are listed only once the record is known to be emptied.
  const thread = { bucket: COMMENTS_BUCKET, prefix: `${id}/`, after: undefined, conflictsOnly: false, liveOnly: true };
  const [first] = await store.list({ ...thread, limit: 1 });
  const registry = new Registry(engine);
  const { ports } = registry;
  const sighting = first === undefined ? undefined : await registry.read(id);
  if (sighting === undefined) return 'done';
  const found = await locate(ports, sighting);
  if (found.state === 'live' || found.state === 'unknown') return 'done';
  const { name, read, siblings } = found;
  const times = emptied.get(keyId(name));
  if (times === undefined) return 'done';
  const isEmptied = (all: typeof siblings): boolean =>
    times.includes(Math.max(...all.map(({ writtenAt }) => writtenAt)));
  if (siblings.length > 0 && !isEmptied(siblings) && !isEmptied(read.siblings)) return 'done';
  if (!isEmptied(siblings) || (mergesAutomatically(ports, name.bucket) && mayHaveReplaced(contextOf(read)))) {
    // The emptying may have been that of another record. This record can be restored while it has a version.
    const own = await resolveRecordOrigin(ports, sighting, { past: sighting.context });
    const { versions } = await historyWithStays(ports, name);
    const origins = await Promise.all(
      versions.filter(isLive).map((version) => resolveRecordOrigin(ports, name, version)),
    );
    if (own === undefined || origins.some((origin) => origin === undefined || origin === own)) return 'done';
  }
  // Reading the comments first keeps those that a concurrent restore writes.
  const rows = await storedRows(store, thread.bucket, thread.prefix, { liveOnly: true });
  const comments = await mapLimit(rows, 1, async ({ key }) => ({
    key,
    context: (await ports.read({ bucket: COMMENTS_BUCKET, key })).context,
  }));
  // Buckets replicate independently, so this device may still lack a restore. An export asks every online owner.
  const access = openKeys(engine);
  if ((await access.export(name)).siblings.some(({ dot }) => !covers(contextOf(read), dotOf(dot)))) return 'retry';
  for (const comment of comments)
    await access.write({
      bucket: COMMENTS_BUCKET,
      ...comment,
      ...DELETION,
      writeId: createWriteId('erase', randomUUID()),
    });
  return 'done';
}
