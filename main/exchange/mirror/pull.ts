/** Brings the team's changes to the disk. It runs only for keys whose files have no unstored change. */
import { asLastChanged, type IndexEntry, type ReadOutcome } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { pathOfKey } from '../../base/disk/paths.ts';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import { areRivalSiblings } from '../../base/formats/stored-stocktakings.ts';
import { stillArriving, hasDeparted, findMoveSource } from '../../data/moves/index.ts';
import { t } from '../../shared/messages/mirror.ts';
import { planSideFile } from './databases/delivery.ts';
import { hasOutdatedLog } from './databases/local-changes.ts';
import { databaseNameOf, findDatabaseOf, SIDE_SUFFIXES } from './databases/side-files.ts';
import type { Entry } from './ledger.ts';
import { findUse, requireUnused } from './locks.ts';
import { copyPathOf, type Names } from './names.ts';
import { isElsewhere, movedEntry, locateEntryRecord, stayingEntry } from './records.ts';
import { shownOfRemoved, withShown } from './replaced-texts.ts';
import { perform, stageMirrorFile } from './swaps.ts';
import { contentSizeAndType, isBehind, isVersion, mirrorFileOriginOf } from './versions.ts';
import { hasShown, withAllAdditions, type Version } from './versions.ts';
import type { Plan, Staged, Workspace } from './workspace.ts';

export interface Pulling {
  readonly names: () => Names;
  /** The rows of the last listing that differed from the ledger. */
  readonly rows: ReadonlyMap<string, IndexEntry>;
  /** Keys that must not get a file now. A rename adds its new key. */
  readonly busy: Set<string>;
}

/** Siblings with equal values. They share one file. */
interface Shown {
  readonly base: string;
  readonly first: Version;
  readonly versions: Version[];
}

/**
 * Orders the changed keys. Keys with a file come first, so that a moved key renames its file before the new key gets one.
 * Side files come after their databases, whose pull adds them to `changed`.
 */
export function* pullRounds({ changed, ledger }: Workspace, mayAddFiles: boolean): Generator<readonly string[]> {
  for (const isSide of [false, true]) {
    const keys = [...changed].filter((key) => (databaseNameOf(key) !== undefined) === isSide);
    const withoutFile = keys.filter((key) => ledger.of(key).length === 0);
    yield keys.filter((key) => ledger.of(key).length > 0);
    if (mayAddFiles) yield withoutFile;
  }
}

export async function pull(space: Workspace, keys: readonly string[], pulling: Pulling): Promise<void> {
  const plans = new Map<string, readonly Staged[]>();
  const kept: Entry[] = [];
  await Promise.all(
    keys.map(async (key) => {
      space.changed.delete(key);
      space.withheld.delete(key);
      space.sideKeys.delete(key);
      for (const side of SIDE_SUFFIXES.map((suffix) => key + suffix))
        if (space.sideKeys.has(side) || space.ledger.of(side).length > 0) space.changed.add(side);
      try {
        const plan = await planKeyPull(space, key, pulling);
        plans.set(key, plan.swaps);
        kept.push(...plan.kept);
      } catch (error) {
        space.changed.add(key);
        space.unfetched.add(key, error);
      }
    }),
  );
  try {
    await space.ledger.commit({ set: kept });
    await space.folders.save();
    await perform(space, plans);
  } catch (error) {
    for (const key of keys) space.changed.add(key);
    throw error;
  }
  for (const key of plans.keys()) if (!space.changed.has(key)) space.unfetched.delete(key);
}

async function planKeyPull(space: Workspace, key: string, pulling: Pulling): Promise<Plan> {
  const { bucket, team, ledger } = space;
  const name = { bucket, key };
  let read = await team.moves.read(name);
  if (read.siblings.length > 1 && read.siblings.some(isVersion)) {
    await team.merge(name);
    read = await team.moves.read(name);
  }
  const entries = ledger.of(key);
  if (entries.some((entry) => isBehind(bucket, entry, read) || (read.siblings.length === 0 && !isElsewhere(entry))))
    throw new ApiError('QUORUM_UNREACHABLE', t.phrase('unknownToTeam'));
  const row = pulling.rows.get(key);
  if (read.siblings.length === 0 && (read.away !== undefined || (row?.live ?? 0) > 0))
    throw new ApiError('QUORUM_UNREACHABLE', t.phrase('notReadable'));
  // A move writes its new key first. Waiting once for the old key's deletion lets the file be renamed.
  if (entries.length === 0 && !space.unfetched.all.has(key) && (await comesFromFile(space, read)))
    throw stillArriving();
  const aligned = await withAllAdditions(team.moves, name, read);
  const shown = shownIn(aligned);
  const plan: Plan = { swaps: [], kept: [] };
  if (shown.length === 0) {
    for (const old of entries) await planLeaving(space, old, pulling, plan);
    for (const old of entries) space.folders.noteDeparture(old, read);
    return plan;
  }
  const late = entries.find(({ movedFrom }) => movedFrom !== undefined);
  if (late !== undefined) {
    await requireUnused(space, late.path);
    space.changed.add(key);
    plan.swaps.push(late.role === 'main' ? planMove(space, late, late, pulling) : { name: space.newId(), old: late });
    return plan;
  }
  return (
    (await planSideFile(space, key, read)) ??
    planFiles(space, key, { read: aligned, shown, listed: listedAs(row, read) }, pulling.names)
  );
}

async function planFiles(
  space: Workspace,
  key: string,
  {
    read,
    shown,
    listed,
  }: { readonly read: ReadOutcome; readonly shown: readonly Shown[]; readonly listed?: string | undefined },
  names: () => Names,
): Promise<Plan> {
  const entries = space.ledger.of(key);
  const main = entries.find(({ role }) => role === 'main');
  const plan: Plan = { swaps: [], kept: [] };
  const unused = new Set(entries);
  let mainPath = main?.path;
  for (const [at, { base, first, versions }] of mainFirst(space, shown).entries()) {
    const role = at === 0 ? 'main' : 'copy';
    const old = at === 0 ? main : entries.find((entry) => entry.role === role && entry.base === base);
    const origin = { ...mirrorFileOriginOf(read, continuedBy(space, old, versions, read)), listed };
    mainPath ??= claim(space, names(), key, contentSizeAndType(first).contentType);
    if (mainPath === undefined) return plan;
    if (old !== undefined) unused.delete(old);
    if (old?.base === base && !hasOutdatedLog(old)) {
      const entry = { ...old, ...origin, contentType: contentSizeAndType(first).contentType };
      const isSame = old.context === entry.context && old.past === entry.past;
      if (!isSame || (listed !== undefined && listed !== old.listed)) plan.kept.push(entry);
      continue;
    }
    const path =
      at === 0 ? mainPath : names().claimPath(copyPathOf(mainPath, space.team.writerOf(first.writtenBy), base));
    if (space.tree.rules.ignores(path)) continue;
    await requireUnused(space, path);
    const swap = await stageMirrorFile(space, first, { ...origin, key, path, role }, old);
    plan.swaps.push(await withShown(space, swap, main ?? entries[0]));
  }
  for (const old of unused) plan.swaps.push({ name: space.newId(), old });
  return plan;

  /** The main file keeps its version, or else shows the newest one that no copy shows. */
  function mainFirst({ bucket }: Workspace, all: readonly Shown[]): readonly Shown[] {
    if (all.length === 1) return all;
    const rank = ({ base, versions }: Shown): number => {
      if (base === main?.base || (main && versions.some((one) => hasShown(bucket, main, one)))) return 0;
      return entries.some((entry) => entry.base === base) ? 2 : 1;
    };
    return all.toSorted((a, b) => rank(a) - rank(b));
  }
}

/** The equal siblings that a save of their file replaces. Of equal takings it replaces one, so that the others still count. */
function continuedBy({ bucket }: Workspace, old: Entry | undefined, equal: Version[], read: ReadOutcome): Version[] {
  if (!areRivalSiblings(equal, read)) return equal;
  const shown = equal.filter((one) => old !== undefined && hasShown(bucket, old, one));
  return shown.length > 0 ? shown : equal.slice(0, 1);
}

/**
 * Removes a file, or renames it if its record has moved within the bucket. A file in use keeps its path and takes the new
 * key, so that its saves reach the record.
 */
async function planLeaving(space: Workspace, old: Entry, pulling: Pulling, plan: Plan): Promise<void> {
  const found = await locateEntryRecord(space, old);
  if (found.state === 'unknown' && found.isArriving) throw stillArriving();
  const isDelivered = old.isFetched && (await findDatabaseOf(space, old.path)) !== undefined;
  const canFollow = old.role === 'main' && found.state === 'live' && !isDelivered;
  const moved = canFollow ? await movedEntry(space, old, found) : undefined;
  const isInUse = moved !== undefined && (await findUse(space, old.path)) !== undefined;
  if (moved === undefined || space.ledger.of(moved.key).length > 0 || pulling.busy.has(moved.key)) {
    await requireUnused(space, old.path);
    const shown = await shownOfRemoved(space, old);
    plan.swaps.push({ name: space.newId(), old: { ...old, shown, ...(hasDeparted(found) && { hasDeparted: true }) } });
  } else if (isInUse || old.movedFrom === moved.key) {
    plan.kept.push(stayingEntry(old, moved));
    fetchLater(space, moved.key, pulling);
  } else plan.swaps.push(planMove(space, old, moved, pulling));
}

/** Gives a file the path of its new key, or removes it if that path is withheld. */
function planMove(space: Workspace, old: Entry, moved: Entry, pulling: Pulling): Staged {
  const { tree } = space;
  const swap = { name: space.newId(), old };
  const path = claim(space, pulling.names(), moved.key, old.contentType);
  if (path === undefined) return swap;
  fetchLater(space, moved.key, pulling);
  return {
    ...swap,
    next: { ...moved, path, movedFrom: undefined },
    modified: tree.found.get(old.path)?.modified ?? '',
  };
}

/** The next pass brings any new content of a moved key. */
function fetchLater({ changed, unfetched }: Workspace, key: string, { busy }: Pulling): void {
  busy.add(key);
  changed.add(key);
  unfetched.delete(key);
}

/** Reserves a path for a key. Withholds the key instead if its path is ignored or evicted. */
function claim({ tree, withheld }: Workspace, names: Names, key: string, contentType: string): string | undefined {
  const plain = pathOfKey(key, contentType);
  const path = tree.rules.ignores(plain) ? plain : names.claim(key, contentType);
  if (!tree.isWithheld(path)) return path;
  withheld.set(key, path);
  return undefined;
}

async function comesFromFile({ bucket, team, ledger }: Workspace, { siblings }: ReadOutcome): Promise<boolean> {
  const arrived = siblings.find((one) => isVersion(one) && one.origin === 'moved');
  const from = arrived && (await findMoveSource(team.moves, arrived));
  return (
    from?.bucket === bucket &&
    ledger.of(from.key).some(({ base }) => base === hashOfBytes(arrived?.value ?? Buffer.of()))
  );
}

/** Newest first. */
function shownIn({ siblings }: ReadOutcome): readonly Shown[] {
  const shown = new Map<string, Shown>();
  for (const first of siblings
    .filter(isVersion)
    .map(asLastChanged)
    .toSorted((a, b) => b.writtenAt - a.writtenAt)) {
    const base = hashOfBytes(first.value);
    shown.getOrInsert(base, { base, first, versions: [] }).versions.push(first);
  }
  return [...shown.values()];
}

/** The row's hash, if the row describes the state that was read. */
function listedAs(row: IndexEntry | undefined, { siblings }: ReadOutcome): string | undefined {
  const isSame =
    row?.siblings === siblings.length && siblings.some((one) => asLastChanged(one).writtenAt === row.writtenAt);
  return isSame ? hashOfRow(row) : undefined;
}

export function hashOfRow({ hash }: IndexEntry): string {
  return Buffer.from(hash).toString('base64url');
}
