/** The row that defines a mirror, in this device's store. Older releases ignore it. */
import type { Store } from '../../../p2p/index.ts';

export interface MirrorSettings {
  readonly bucket: string;
  /** Absolute, without links. */
  readonly dir: string;
  readonly team: string;
  /** Names the rows of the mirror's files. */
  readonly id: string;
  /** Names the folder on disk that proves that `dir` is the folder that the rows describe. */
  readonly marker: string;
  /** Names a file in the marker folder, which an older copy of `dir` lacks. Absent until the first change. */
  readonly generation?: number | undefined;
  /** The keys that the mirror has deleted lately without asking. `at` is a wall time in ms. */
  readonly deleted: readonly { readonly key: string; readonly at: number }[];
}

export type Row = Parameters<Store['commit']>[0][number];

/** The number is the format of the rows. */
const ROW = 'mirror/1/';

export async function readSettings(store: Pick<Store, 'meta'>): Promise<readonly MirrorSettings[]> {
  return (await store.meta(ROW)).map(({ bytes }) => JSON.parse(Buffer.from(bytes).toString()) as MirrorSettings);
}

/** `undefined` deletes the row. */
export function settingsRow(id: string, settings: MirrorSettings | undefined): Row {
  return { kind: 'meta', name: ROW + id, bytes: settings && Buffer.from(JSON.stringify(settings)) };
}
