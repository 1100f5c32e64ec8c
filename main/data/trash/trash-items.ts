/** Lists the items in the Trash with their versions. */
import { contextOfToken, EXPIRED_TYPE, isInternalBucket } from '../../../p2p/index.ts';
import type { CausalContext, HistoryOutcome, IndexEntry, ReadSibling } from '../../../p2p/index.ts';
import type { KeyName, Params, TrashPage, TrashRow, TrashScope } from '../../contract/index.ts';
import type { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listIndexPages } from '../../base/engine/every-key.ts';
import { type IndexQueries, UNKNOWN_BUCKETS } from '../index-queries/index-queries.ts';
import { groupsOf, HISTORY_BYTES } from '../../base/engine/groups.ts';
import { toIso, toKeyPage, unlessUnreachable } from '../../base/engine/outcomes.ts';
import { type Keys, mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import { KEYS_LIMIT_MAX } from '../../base/formats/schemas.ts';
import { MOVED_TYPE } from '../../base/formats/values.ts';
import { contextOf, covering, isDeletion, isLive } from '../../base/formats/versions.ts';
import {
  mayHaveReplaced,
  type Remains,
  collectRemains,
  replacedAt,
  folderMarksIn,
  originalOf,
} from '../moves/index.ts';
import type { IsEmptied } from './emptied-rows.ts';
import { footprintOf, type Footprint } from './size-count.ts';
import type { Marker } from './trash-records.ts';

export interface TrashItem extends KeyName {
  /** The time of the key's deletion, or 0 for a replaced record, which has no tombstone to hide. */
  readonly deletedAt: number;
  /** The dots of the deletions, or of a replaced record's last version. */
  readonly dots: readonly string[];
  readonly marks: CausalContext;
  readonly versions: Marker['versions'];
  readonly footprint: Footprint;
}

type OnAway = OfflineDeviceCollector['note'];

/** Includes the known buckets whose keys may all be on offline devices, so that their listings report the gap. */
export async function listUserBuckets(
  engine: Engine,
  queries: Pick<IndexQueries, 'notHeldWhole'>,
  onAway?: OnAway,
): Promise<readonly string[]> {
  const { buckets, partial } = await expectWithRetry(engine, { kind: 'buckets' }, 'buckets');
  const unseen = new Set(partial.length === 0 ? [] : await queries.notHeldWhole());
  if (unseen.delete(UNKNOWN_BUCKETS)) onAway?.({ partial });
  return [...new Set([...buckets, ...unseen])].filter((bucket) => !isInternalBucket(bucket));
}

/** Lists what the reachable devices have. */
export async function trashItems(
  engine: Engine,
  isEmptied: IsEmptied,
  { bucket, key, version }: TrashScope & { readonly bucket: string },
  onAway: OnAway,
): Promise<readonly TrashItem[]> {
  const ports = openKeys(engine, { batched: true });
  const items: TrashItem[] = [];
  const only = (entry: IndexEntry): boolean => key === undefined || entry.key === key;
  const walk = { bucket, prefix: key ?? '', withDeleted: true, acceptsStale: true, requiresAllOwners: false };
  for await (const entries of listIndexPages(excusingSignedOff(engine), { ...walk, forTrash: true, onAway, only }))
    items.push(
      ...(await readEach(await findTrashCandidates(engine, ports, isEmptied, bucket, entries), (one) =>
        itemsAt(ports, one),
      )),
    );
  if (version !== undefined) return items.filter(({ dots }) => dots.includes(version));
  // A key alone names nothing while it has a value.
  return key === undefined || items.some(({ deletedAt }) => deletedAt > 0) ? items : [];
}

/** Lists one item for each deleted record in a key's history, also in a plain bucket, and also if it was emptied. */
export async function deletedRecordsIn(
  ports: Keys,
  name: KeyName,
  history: HistoryOutcome,
): Promise<readonly TrashItem[]> {
  const { siblings } = history;
  const isDeleted = siblings.length > 0 && siblings.every(isDeletion);
  const replaced = await replacedAt(ports, name, history, { withLast: !isDeleted && !siblings.some(isLive) });
  const items = replaced.map(({ last, remains }) => itemOf(name, 0, [last], remains));
  if (!isDeleted) return items;
  const deletedAt = Math.max(...siblings.map(({ writtenAt }) => writtenAt));
  const own = await collectRemains(ports, name, history, replaced, { sparesEarlier: true });
  return [itemOf(name, deletedAt, siblings, own), ...items];
}

/** Lists the deleted records of one page of keys. */
export async function trashPage(
  engine: Engine,
  isEmptied: IsEmptied,
  { key, limit = KEYS_LIMIT_MAX, ...range }: Params<'trashItems'>,
): Promise<TrashPage> {
  const ports = openKeys(engine, { batched: true });
  // A key sorts first among the keys that have it as a prefix.
  const keys = key === undefined ? { prefix: '', limit, forTrash: true } : { prefix: key, limit: 1 };
  const page = await expectWithRetry(
    excusingSignedOff(engine),
    { kind: 'list', ...range, ...keys, withDeleted: true },
    'listed',
  );
  const entries = page.entries.filter((entry) => key === undefined || entry.key === key);
  const items = await readEach(await findTrashCandidates(engine, ports, isEmptied, range.bucket, entries), (one) =>
    rowsAt(ports, one),
  );
  const { keys: _, ...rest } = toKeyPage({ ...page, entries: [], next: key === undefined ? page.next : undefined });
  return { items, scanned: entries.length, ...rest };
}

/** A key that may have records in the Trash. */
interface Candidate {
  readonly name: KeyName;
  /** The key's row, if its deletion is in the Trash. */
  readonly deletion: IndexEntry | undefined;
  readonly mayBeReused: boolean;
  /** The key is emptied or vacated, so its row stands for none of its records. */
  readonly withLast: boolean;
}

/** An index row does not show that its key was reused, so in a bucket that merges automatically each key is read. */
async function findTrashCandidates(
  engine: Engine,
  ports: Keys,
  isEmptied: IsEmptied,
  bucket: string,
  entries: readonly IndexEntry[],
): Promise<readonly Candidate[]> {
  const check = async (entry: IndexEntry): Promise<readonly Candidate[]> => {
    const name = { bucket, key: entry.key };
    const hasTombstone = entry.live === 0 && entry.contentType !== MOVED_TYPE && !isEmptied(bucket, entry);
    const isAuto = mergesAutomatically(ports, bucket);
    const read = isAuto || hasTombstone ? await unlessUnreachable(ports.read(name)) : undefined;
    const isDeleted = hasTombstone && !(await isBareImport(ports, name, read?.siblings ?? []));
    const mayBeReused = isAuto && read !== undefined && mayHaveReplaced(contextOf(read));
    const withLast = entry.live === 0 && !isDeleted;
    return isDeleted || mayBeReused ? [{ name, deletion: isDeleted ? entry : undefined, mayBeReused, withLast }] : [];
  };
  return readEach(
    mergesAutomatically(ports, bucket) ? await withoutFirstRecords(engine, bucket, entries) : entries,
    check,
    sizeOf,
  );
}

/** A backup has deletions, but no earlier versions. Such a deletion can be restored only if the team has one. */
async function isBareImport(ports: Keys, name: KeyName, deletions: readonly ReadSibling[]): Promise<boolean> {
  if (deletions.every((one) => originalOf(name, one) === undefined)) return false;
  return (await unlessUnreachable(ports.history(name)))?.versions.some(isLive) === false;
}

/** Omits the keys whose local copy shows that their live record has replaced none. This sends no request to a peer. */
async function withoutFirstRecords(
  engine: Engine,
  bucket: string,
  all: readonly IndexEntry[],
): Promise<readonly IndexEntry[]> {
  const rest = new Set(all);
  const single = all.filter(({ live }) => live === 1);
  for (const entries of groupsOf(single, sizeOf)) {
    const { values } = await expectWithRetry(engine, { kind: 'scan', bucket, entries }, 'scanned');
    for (const [at, entry] of entries.entries()) {
      const token = values[at]?.token();
      if (token !== undefined && !mayHaveReplaced(contextOfToken(bucket, entry.key, token))) rest.delete(entry);
    }
  }
  return [...rest];
}

function sizeOf({ live, size }: IndexEntry): number {
  return live * size;
}

async function readEach<T, Found>(
  all: readonly T[],
  read: (one: T) => Promise<readonly Found[]>,
  bytesOf: (one: T) => number = () => HISTORY_BYTES,
): Promise<readonly Found[]> {
  const found: Found[] = [];
  for (const group of groupsOf(all, bytesOf)) found.push(...(await Promise.all(group.map(read))).flat());
  return found;
}

async function rowsAt(ports: Keys, { name, deletion, mayBeReused, withLast }: Candidate): Promise<readonly TrashRow[]> {
  const { key } = name;
  const history = mayBeReused ? await ports.history(name) : undefined;
  const replaced = history && (await unlessUnreachable(replacedAt(ports, name, history, { withLast })));
  const rows = (replaced ?? []).map(({ last }): TrashRow => ({
    key,
    writtenAt: toIso(last.until ?? last.writtenAt),
    replaced: true,
    version: last.dot,
  }));
  if (deletion === undefined || history?.siblings.some(isLive) === true) return rows;
  const { writtenAt, writtenBy, contentType } = deletion;
  const version = rows.length > 0 ? history?.siblings[0]?.dot : undefined;
  const expired = contentType === EXPIRED_TYPE;
  return [
    {
      key,
      writtenAt: toIso(writtenAt),
      writtenBy,
      ...(expired && { expired }),
      ...(version !== undefined && { version }),
    },
    ...rows,
  ];
}

async function itemsAt(ports: Keys, { name, deletion, withLast }: Candidate): Promise<readonly TrashItem[]> {
  const history = await ports.history(name);
  const { siblings } = history;
  const replaced = await replacedAt(ports, name, history, { withLast });
  // In a plain bucket, a deleted record that a move has replaced is part of the key's item.
  const [listed, unlisted] = mergesAutomatically(ports, name.bucket) ? [replaced, []] : [[], replaced];
  const items = listed.map(({ last, remains }) => itemOf(name, 0, [last], remains));
  // The key may have been written since it was listed.
  if (
    deletion === undefined ||
    siblings.some(isLive) ||
    !siblings.some(({ writtenAt }) => writtenAt === deletion.writtenAt)
  )
    return items;
  const remains = [...(await collectRemains(ports, name, history, listed)), ...unlisted.flatMap((one) => one.remains)];
  return [itemOf(name, deletion.writtenAt, siblings, remains), ...items];
}

function itemOf(
  name: KeyName,
  deletedAt: number,
  last: readonly ReadSibling[],
  remains: readonly Remains[],
): TrashItem {
  return {
    ...name,
    deletedAt,
    dots: last.map(({ dot }) => dot),
    marks: folderMarksIn(covering(last)),
    versions: remains.map(({ bucket, key, context }) => ({ bucket, key, context })),
    footprint: footprintOf([...new Set(remains.flatMap(({ versions }) => versions))]),
  };
}
