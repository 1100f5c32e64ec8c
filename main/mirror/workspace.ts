/** The state that the steps of a pass share. */
import type { Semaphore } from '../files/semaphore.ts';
import type { Ledger } from './ledger.ts';
import { OWN_FOLDER } from './names.ts';
import type { SyncPorts } from './ports.ts';
import type { Failures } from './problems.ts';
import type { Tree } from './tree.ts';

export interface Workspace extends SyncPorts {
  readonly bucket: string;
  readonly ledger: Ledger;
  readonly tree: Tree;
  /** Files that could not be stored, by path. */
  readonly unstored: Failures;
  /** Keys that could not be written to the disk. */
  readonly unfetched: Failures;
  /** Large files are fetched in turn, so that each sees the room that the others have left. */
  readonly downloads: Semaphore;
  /** The keys that may differ from their files. */
  readonly changed: Set<string>;
}

export function markerPath(marker: string): string {
  return `${OWN_FOLDER}/${marker}`;
}

export async function hasMarker({ disk, ledger }: Workspace): Promise<boolean> {
  return (await disk.stat(markerPath(ledger.settings.marker)))?.kind === 'folder';
}

/** Creates the root, if its parent exists, and a marker in it. */
export async function makeMarker(disk: SyncPorts['disk'], marker: string): Promise<void> {
  for (const path of ['', OWN_FOLDER, markerPath(marker)]) await disk.makeFolder(path);
  for (const path of [OWN_FOLDER, '']) await disk.syncFolder(path);
}
