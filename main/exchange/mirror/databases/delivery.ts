/** Brings a teammate's side file to the disk. SQLite would corrupt any database other than the one it was written for. */
import { asLastChanged, type ReadOutcome } from '../../../../p2p/index.ts';
import { hashOfBytes, hashOfChunks } from '../../../base/formats/content-hash.ts';
import { decodeManifest } from '../../../base/formats/manifest.ts';
import type { Entry } from '../ledger.ts';
import { requireUnused } from '../locks.ts';
import { perform, stagedPathOf, stageMirrorFile } from '../swaps.ts';
import { contentSizeAndType, isVersion, mirrorFileOriginOf, type Version } from '../versions.ts';
import { isStored, type Plan, type Workspace } from '../workspace.ts';
import { hashAfterCheckpoint } from './checkpoint.ts';
import { findLeftovers } from './leftovers.ts';
import { databasesOf, isCheckpointed } from './local-changes.ts';
import {
  databaseNameOf,
  hasDatabaseName,
  isDatabase,
  isDatabaseInUse,
  isPairedType,
  pairedType,
} from './side-files.ts';

/** Plans the file of a key that has a value. `undefined` unless the key is a side file. */
export async function planSideFile(space: Workspace, key: string, read: ReadOutcome): Promise<Plan | undefined> {
  const { ledger, sideKeys, changed } = space;
  const databaseKey = databaseNameOf(key);
  if (databaseKey === undefined) return undefined;
  const database = ledger.of(databaseKey).find(({ role }) => role === 'main');
  const versions = read.siblings.filter(isVersion);
  const isSideFile =
    hasDatabaseName(databaseKey) ||
    versions.some((one) => isPairedType(contentSizeAndType(one).contentType)) ||
    (database !== undefined && (await isDatabase(space, database.path)));
  if (!isSideFile) return undefined;
  sideKeys.set(key, { isMissed: false });
  // SQLite rebuilds the index, and an index on this disk shows that a program has opened the log.
  const useful = key.endsWith('-shm') ? [] : versions.filter((one) => contentSizeAndType(one).size > 0);
  if (await hasOwnSideFile(space, ledger.of(key), versions)) {
    if (database !== undefined && (await waitsForLeftovers(space, database, key, useful)))
      await requireUnused(space, database.path);
    return { swaps: [], kept: [] };
  }
  if (database?.checkpoint !== undefined && isCheckpointed(database) && useful.length > 0) {
    const { hash, wal } = database.checkpoint;
    if (wal === undefined || useful.some(({ value }) => hashOfBytes(value) === wal)) return { swaps: [], kept: [] };
    changed.add(databaseKey);
    return { swaps: [], kept: [{ ...database, checkpoint: { hash } }] };
  }
  const version = database && (await findPaired(space, database, useful));
  if (database === undefined || version === undefined) {
    sideKeys.set(key, { isMissed: useful.length > 0 });
    return { swaps: planRemovals(space, key), kept: [] };
  }
  return planBeside(space, database, { key, read, version });
}

async function planBeside(
  space: Workspace,
  database: Entry,
  { key, read, version }: { readonly key: string; readonly read: ReadOutcome; readonly version: Version },
): Promise<Plan> {
  const { ledger, tree } = space;
  const path = database.path + key.slice(database.key.length);
  const old = ledger.of(key).find((entry) => entry.path === path);
  const origin = mirrorFileOriginOf(read, [version]);
  if (old?.base === origin.base) return { swaps: planRemovals(space, key, old), kept: [{ ...old, ...origin }] };
  if (tree.isWithheld(path) || !isStored(space, database)) return { swaps: [], kept: [] };
  await requireUnused(space, path);
  const swap = await stageMirrorFile(space, version, { ...origin, key, path, role: 'main' }, old);
  const staged = { path: stagedPathOf(space, swap), size: contentSizeAndType(version).size };
  const hash = key.endsWith('-wal') ? await hashAfterCheckpoint(space.disk, database, staged) : undefined;
  const checkpoint = hash === undefined || hash === database.hash ? undefined : { hash, wal: origin.base };
  return {
    swaps: [...planRemovals(space, key, old), { ...swap, beside: database }],
    kept: [{ ...database, checkpoint }],
  };
}

function planRemovals({ ledger, newId }: Workspace, key: string, except?: Entry): Plan['swaps'] {
  return ledger.of(key).flatMap((old) => (old === except ? [] : { name: newId(), old }));
}

/** Removes a teammate's side files from a database that has changed on this disk, even if that save is not stored. */
export async function withdrawSideFiles(space: Workspace): Promise<void> {
  for (const [old, database] of await databasesOf(space, space.ledger.entries)) {
    if (!old.isFetched || !isStored(space, old) || isStored(space, database)) continue;
    if (await isDatabaseInUse(space, database.path)) continue;
    space.changed.add(old.key);
    await perform(space, new Map([[old.key, [{ name: space.newId(), old }]]]));
  }
}

/** A journal that has outlasted its transaction gives way to a teammate's later one. */
async function hasOwnSideFile(
  space: Workspace,
  entries: readonly Entry[],
  versions: readonly Version[],
): Promise<boolean> {
  const own = entries.find(({ isFetched }) => !isFetched);
  if (own === undefined) return false;
  const isCurrent = versions.some(({ value }) => hashOfBytes(value) === own.base);
  return isCurrent || isDatabaseInUse(space, databaseNameOf(own.path) ?? own.path);
}

/** Whether only side files without rows keep a teammate's new log from the database. */
async function waitsForLeftovers(
  space: Workspace,
  database: Entry,
  key: string,
  versions: readonly Version[],
): Promise<boolean> {
  const known = new Set([database.checkpoint?.wal, ...space.ledger.of(key).map(({ base }) => base)]);
  const logs = key.endsWith('-wal') ? versions.filter(({ value }) => !known.has(hashOfBytes(value))) : [];
  if (logs.length === 0 || (await findLeftovers(space, database.path)) === undefined) return false;
  return isCheckpointed(database) || (await findPaired(space, database, logs)) !== undefined;
}

/** A side file of 0.8 or of an import does not name its database, and belongs to its writer's version. */
async function findPaired(
  { bucket, team }: Workspace,
  database: Entry,
  versions: readonly Version[],
): Promise<Version | undefined> {
  for (const version of versions) {
    const { contentType } = contentSizeAndType(version);
    if (isPairedType(contentType)) {
      const manifest = decodeManifest(version.value, version.contentType);
      const hash = manifest === undefined ? hashOfBytes(version.value) : await hashOfChunks(team.files.read(manifest));
      if (contentType === pairedType(database.hash, hash)) return version;
      continue;
    }
    const { siblings } = await team.moves.read({ bucket, key: database.key });
    const shown = siblings.filter(isVersion).filter(({ value }) => hashOfBytes(value) === database.base);
    if (shown.some((one) => asLastChanged(one).writtenBy === asLastChanged(version).writtenBy)) return version;
  }
  return undefined;
}
