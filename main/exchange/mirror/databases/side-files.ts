/** Recognizes SQLite databases and their side files: the write-ahead log, its index and the rollback journal. */
import { buffer } from 'node:stream/consumers';
import { unless } from '../../../base/disk/local-file.ts';
import { hashOfChunks } from '../../../base/formats/content-hash.ts';
import { hashOfParts } from '../../../base/formats/versions.ts';
import type { Entry } from '../ledger.ts';
import { statOwnFile, type Workspace } from '../workspace.ts';

export const SIDE_SUFFIXES = ['-wal', '-shm', '-journal'] as const;

/** A new or encrypted database has no header. */
const DATABASE_NAME = /\.(?:db|sqlite)3?$/i;
const DATABASE_HEADER = Buffer.from('SQLite format 3\0');
/** The magic number of a log, without the byte that selects the byte order of its checksums. */
const WAL_HEADER = Buffer.from('377f06', 'hex');
/** A journal that outlasts its transaction is empty, or begins with this many zeros. */
const JOURNAL_HEADER_BYTES = 28;
const PAIRED_TYPE = 'application/octet-stream; sqlite-pair=';

/** The path or key without its suffix, if it has the name of a side file. */
export function databaseNameOf(name: string): string | undefined {
  const suffix = SIDE_SUFFIXES.find((one) => name.endsWith(one));
  return suffix && name.slice(0, -suffix.length);
}

/** The path of a side file's database. `undefined` for another file, such as `work-journal` beside a note `work`. */
export async function findDatabaseOf(space: Workspace, path: string): Promise<string | undefined> {
  const database = databaseNameOf(path);
  return database !== undefined && (await isDatabase(space, database)) ? database : undefined;
}

export function hasDatabaseName(name: string): boolean {
  return DATABASE_NAME.test(name);
}

export async function isDatabase(space: Workspace, path: string): Promise<boolean> {
  return (
    hasDatabaseName(path) ||
    DATABASE_HEADER.equals(await readStart(space, path, DATABASE_HEADER.length)) ||
    WAL_HEADER.equals(await readStart(space, `${path}-wal`, WAL_HEADER.length))
  );
}

/** Whether a program of this computer has left a log or a hot journal, or has opened a teammate's log. */
export async function isDatabaseInUse(space: Workspace, path: string): Promise<boolean> {
  const [wal, shm] = await Promise.all(['-wal', '-shm'].map((suffix) => statOwnFile(space, path + suffix)));
  const isInUse =
    wal !== undefined ||
    (shm !== undefined && (await space.disk.stat(`${path}-wal`)) !== undefined) ||
    (await hasHotJournal(space, path));
  return isInUse && isDatabase(space, path);
}

/** Whether a program of this computer is in a transaction, or has crashed in one. */
export async function hasHotJournal(space: Workspace, database: string): Promise<boolean> {
  const path = `${database}-journal`;
  return (
    (await statOwnFile(space, path)) !== undefined && (await readStart(space, path, JOURNAL_HEADER_BYTES)).some(Boolean)
  );
}

/** The teammates' side files beside a path. They must leave before another file takes the path. */
export async function findFetchedSideFiles(space: Workspace, path: string): Promise<readonly Entry[]> {
  const fetched = SIDE_SUFFIXES.flatMap((suffix) => space.ledger.at(path + suffix) ?? []).filter(
    ({ isFetched }) => isFetched,
  );
  return fetched.length > 0 && (await isDatabase(space, path)) ? fetched : [];
}

/**
 * The content type that ties a side file to the database's content beside it. It covers the side file's content too,
 * because mirrors of 0.8 keep the type when they store a change.
 */
export function pairedType(databaseHash: string, sideHash: string): string {
  return PAIRED_TYPE + hashOfParts(databaseHash, sideHash);
}

export function isPairedType(contentType: string): boolean {
  return contentType.startsWith(PAIRED_TYPE);
}

/** The type with which a side file is stored. `undefined` for another file. */
export async function typeOfSideFile(space: Workspace, path: string, hash: string): Promise<string | undefined> {
  const { disk, ledger } = space;
  const database = await findDatabaseOf(space, path);
  if (database === undefined) return undefined;
  const [entry, stat] = [ledger.at(database), await disk.stat(database)];
  if (stat?.kind !== 'file') return undefined;
  return pairedType(entry?.stamp === stat.stamp ? entry.hash : await hashOfChunks(disk.read(database)), hash);
}

async function readStart({ disk }: Workspace, path: string, end: number): Promise<Buffer> {
  const start = buffer(disk.read(path, { start: 0, end }));
  return (await start.catch(unless('ENOENT', 'ENOTDIR', 'EISDIR', 'ELOOP'))) ?? Buffer.of();
}
