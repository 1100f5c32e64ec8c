/** Decides whether a mirror's folder is deleted: a deletion is recorded, and the bucket has no live key. */
import type { IndexEntry } from '../../../p2p/index.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { hashOfChunks } from '../../base/formats/content-hash.ts';
import { isLive } from '../../base/formats/versions.ts';
import type { FolderDeletion } from '../../data/folder-moves/deletions.ts';
import type { Entry } from './ledger.ts';
import type { MirrorSettings } from './settings.ts';
import type { Found } from './tree.ts';
import type { Workspace } from './workspace.ts';

export type DeletionState = Pick<MirrorSettings, 'settledDeletion' | 'isFolderDeleted'>;

export class DeletedFolder {
  readonly #space: Workspace;
  /** Each state of a file is read only once. */
  readonly #compared = new WeakSet<Found>();
  /** The deletion for which the bucket was last listed, in JSON. `undefined` if a key has changed since. */
  #listedFor: string | undefined;

  constructor(space: Workspace) {
    this.#space = space;
  }

  teamChanged(): void {
    this.#listedFor = undefined;
  }

  /** Passes the new state to `save` if it differs from the ledger's. */
  async update(save: (state: DeletionState) => Promise<void>): Promise<void> {
    const { bucket, team, ledger } = this.#space;
    const deletion = await team.latestDeletion(bucket, ledger.settings.marks);
    if (JSON.stringify(deletion) === this.#listedFor) return;
    this.#listedFor = JSON.stringify(deletion);
    try {
      const state = await this.#findState(deletion);
      const { settledDeletion, isFolderDeleted } = ledger.settings;
      if (state.settledDeletion !== settledDeletion || state.isFolderDeleted !== isFolderDeleted) await save(state);
    } catch (error) {
      this.#listedFor = undefined;
      throw error;
    }
  }

  /** Updates the stamps of the files that were touched without a change, so that they are removed too. */
  async confirmUnchanged(): Promise<void> {
    const { disk, ledger, tree } = this.#space;
    const set: Entry[] = [];
    for (const entry of ledger.entries) {
      const found = tree.found.get(entry.path);
      if (found?.size !== entry.size || found.stamp === entry.stamp || this.#compared.has(found)) continue;
      const hash = await hashOfChunks(disk.read(entry.path)).catch(() => undefined);
      if (hash !== undefined) this.#compared.add(found);
      if (hash === entry.hash) set.push({ ...entry, stamp: found.stamp, id: found.id });
    }
    await ledger.commit({ set });
  }

  async #findState(deletion: FolderDeletion): Promise<DeletionState> {
    const { settledDeletion, isFolderDeleted } = this.#space.ledger.settings;
    const at = deletion.at === settledDeletion?.at ? undefined : deletion.at;
    const removal = deletion.removal === settledDeletion?.removal ? undefined : deletion.removal;
    if (at === undefined && removal === undefined) return { settledDeletion, isFolderDeleted: undefined };
    const live = await this.#findLiveRow();
    if (live === undefined) return { settledDeletion, isFolderDeleted: true };
    // A record can arrive before its tombstones, so a live key alone does not prove that the folder has outlived it.
    const isOutlived = at === undefined ? isFolderDeleted === true : await this.#isWrittenSince(live.key, at);
    return { settledDeletion: isOutlived ? deletion : settledDeletion, isFolderDeleted: undefined };
  }

  /** The newest live row of the first page that has one. */
  async #findLiveRow(): Promise<IndexEntry | undefined> {
    const { bucket, team, signal } = this.#space;
    for await (const { entries } of team.list(bucket)) {
      signal.throwIfAborted();
      const [newest] = entries.filter(({ live }) => live > 0).toSorted((a, b) => b.writtenAt - a.writtenAt);
      if (newest !== undefined) return newest;
    }
    return undefined;
  }

  async #isWrittenSince(key: string, at: number): Promise<boolean> {
    const { bucket, team } = this.#space;
    const read = await unlessUnreachable(team.moves.read({ bucket, key }));
    return read?.siblings.some((one) => isLive(one) && one.writtenAt >= at) === true;
  }
}
