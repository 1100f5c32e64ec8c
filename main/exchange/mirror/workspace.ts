/** The state that the steps of a pass share. */
import { Readable } from 'node:stream';
import { FILE_BYTES_MAX } from '../../base/formats/manifest.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { MirrorError } from '../../contract/index.ts';
import type { Semaphore } from '../../data/files/semaphore.ts';
import { t } from '../../shared/messages/mirror.ts';
import type { Entry, MirrorLedger, Swap } from './ledger.ts';
import { OWN_FOLDER } from './names.ts';
import type { OpenFilesCache } from './open-files/cache.ts';
import type { Stat, SyncPorts } from './ports.ts';
import { toMirrorError, type Failures } from './problems.ts';
import type { MirrorTree } from './tree.ts';
import type { VacatedFolders } from './vacated-folders.ts';

export interface Staged extends Swap {
  /** The `modified` of the file that is placed. */
  readonly modified?: string;
  /** The database that must be unchanged when this side file is placed. */
  readonly beside?: Entry;
  /** How many of the folders above the old file have moved with it. They are removed once they are empty. */
  readonly vacated?: number;
}

export interface Plan {
  readonly swaps: Staged[];
  /** Files that stay as they are, with a newer origin. */
  readonly kept: Entry[];
}

export interface LedgerMigration {
  /** Converts a ledger of an earlier format. That needs the team's history, so each pass begins with it. */
  readonly migrateLedger: (space: Workspace) => Promise<void>;
}

export interface Workspace extends SyncPorts, LedgerMigration {
  readonly bucket: string;
  readonly ledger: MirrorLedger;
  readonly tree: MirrorTree;
  readonly openFiles: OpenFilesCache;
  readonly folders: VacatedFolders;
  /** Files that could not be stored, by path. */
  readonly unstored: Failures;
  /** Keys that could not be written to the disk. */
  readonly unfetched: Failures;
  /** Large files are fetched in turn, so that each sees the room that the others have left. */
  readonly downloads: Semaphore;
  /** The keys that may differ from their files. */
  readonly changed: Set<string>;
  /** The keys that get no file while their path is ignored or evicted, with that path. */
  readonly withheld: Map<string, string>;
  /** The keys of side files, which follow each change of their database. A missed one fits no file on this disk. */
  readonly sideKeys: Map<string, { readonly isMissed: boolean }>;
  /** The staged files that wait for another attempt, by key. */
  readonly staged: Map<string, readonly Staged[]>;
}

/** Keeps `git add` and `git clean` away from the marker folder. */
const GIT_IGNORE = '.gitignore';
const GENERATION = 'at-';

/**
 * Summarizes the changes that could not be stored or written. Files above the size limit, which stay out of the team,
 * and keys that wait for other devices or for a program are no failures.
 */
export function summarizeMirrorFailures(space: Workspace): MirrorError | undefined {
  const { unstored, unfetched } = space;
  const codes = [
    ...[...unstored.all].filter(([path]) => !isLeftOut(space, path)),
    ...[...unfetched.all].filter(([, { error, use }]) => error.code !== 'QUORUM_UNREACHABLE' && use === undefined),
  ].map(([, { error }]) => error.code);
  return codes[0] && toMirrorError(new ApiError(codes[0], t.phrase('changesFailed', { count: codes.length })));
}

export function isLeftOut({ ledger, tree }: Workspace, path: string): boolean {
  return ledger.at(path) === undefined && (tree.found.get(path)?.size ?? 0) > FILE_BYTES_MAX;
}

export function isStored({ tree }: Workspace, { path, stamp, pending }: Entry): boolean {
  return pending === undefined && tree.found.get(path)?.stamp === stamp;
}

/** Whether a file is as the mirror has written it. */
export function isFetched(entry: Entry | undefined, { stamp }: Stat): boolean {
  return entry?.isFetched === true && entry.stamp === stamp;
}

/** Finds a file that a program has written. */
export async function statOwnFile({ disk, ledger }: Workspace, path: string): Promise<Stat | undefined> {
  const stat = await disk.statNow(path);
  return stat?.kind === 'file' && !isFetched(ledger.at(path), stat) ? stat : undefined;
}

export function markerPath(marker: string): string {
  return `${OWN_FOLDER}/${marker}`;
}

/** False also for a copy of the folder that is older than the mirror's last change. */
export async function hasMarker({ disk, ledger }: Workspace): Promise<boolean> {
  const { marker, generation } = ledger.settings;
  return (
    (await disk.stat(generation === undefined ? markerPath(marker) : generationPath(marker, generation))) !== undefined
  );
}

/** Creates the root, if its parent exists, and a marker in it. */
export async function makeMarker(disk: SyncPorts['disk'], marker: string): Promise<void> {
  for (const path of ['', OWN_FOLDER, markerPath(marker)]) await disk.makeFolder(path);
  await disk.create(`${markerPath(marker)}/${GIT_IGNORE}`, Readable.from([Buffer.from('*\n')]), undefined);
  for (const path of [OWN_FOLDER, '']) await disk.syncFolder(path);
}

/** Outdates all earlier copies of the folder, whose old files would otherwise pass for saves and deletions. */
export async function advanceMarker(space: Workspace): Promise<void> {
  const { disk, ledger } = space;
  if (!ledger.isAheadOfMarker || !(await hasMarker(space))) return;
  const { marker, generation = 0 } = ledger.settings;
  const next = generationPath(marker, generation + 1);
  if ((await disk.stat(next)) === undefined) await disk.create(next, Readable.from([]), undefined);
  await disk.syncFolder(markerPath(marker));
  await ledger.commit({ settings: { ...ledger.settings, generation: generation + 1 } });
  ledger.isAheadOfMarker = false;
  await disk.remove(generationPath(marker, generation));
}

/** The marker folder stays if it still has a replaced file. */
export async function removeMarker({ disk, ledger }: Workspace): Promise<void> {
  const folder = markerPath(ledger.settings.marker);
  for (const name of await disk.list(folder))
    if (name === GIT_IGNORE || name.startsWith(GENERATION)) await disk.remove(`${folder}/${name}`);
  if (await disk.removeFolder(folder)) await disk.removeFolder(OWN_FOLDER);
}

function generationPath(marker: string, generation: number): string {
  return `${markerPath(marker)}/${GENERATION}${generation}`;
}
