/** The `Team` port on the member's services. */
import type { Store } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, MoveItem } from '../../contract/index.ts';
import { isReader } from '../../base/engine/access.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { listFolderPages } from '../../data/files/local/pages.ts';
import type { Bulk } from '../../data/bulk/bulk.ts';
import type { FolderDeletions } from '../../data/folder-moves/deletions.ts';
import type { KnownMoves } from '../../data/folder-moves/folder-moves.ts';
import type { FolderRemovals } from '../../data/folder-moves/removals.ts';
import { folderContainsKey } from '../../data/folder-moves/routes.ts';
import { whenIndexed } from '../../data/index-queries/still-indexing.ts';
import type { MovingKeys } from '../../data/moves/index.ts';
import type { Team } from './ports.ts';
import type { LedgerMigration } from './workspace.ts';

export interface MirrorServices extends LedgerMigration {
  readonly engine: Engine;
  readonly portsOf: (engine: Engine) => MovingKeys;
  readonly folderMoves: KnownMoves & {
    readonly removals: Pick<FolderRemovals, 'record' | 'includes'>;
    readonly deletions: Pick<FolderDeletions, 'latest' | 'onRecord'>;
  };
  readonly files: Team['files'];
  readonly jobs: Pick<Bulk, 'startMove' | 'ended'>;
  readonly merge: (name: KeyName) => Promise<unknown>;
  readonly store: Pick<Store, 'meta' | 'commit'>;
}

/** A job reports this many failures. */
const MOVES_MAX = 1_000;

export function createMirrorTeam(services: MirrorServices, signal: AbortSignal): Team {
  const { engine, portsOf, files, merge, folderMoves } = services;
  const jobs: MirrorServices['jobs'] = {
    ended: (id) => services.jobs.ended(id),
    startMove: (items) =>
      whenIndexed(async () => {
        signal.throwIfAborted();
        return services.jobs.startMove(items);
      }),
  };
  return {
    moves: portsOf(inBatches(engine)),
    files,
    merge,
    list: (bucket) => listFolderPages(engine, { bucket, prefix: '' }),
    writerOf: (member) => engine.personOf(member) ?? engine.nameOf(member),
    async moveFolder(from, to, keys) {
      const moved = await unlessRefused(moveFolder({ ...services, jobs }, { from, to, folder: true }, keys));
      signal.throwIfAborted();
      return moved ?? [];
    },
    recordFolderRemoval: async (folder) => isReader(engine) || folderMoves.removals.record(folder),
    latestDeletion: (bucket, marks) => folderMoves.deletions.latest(bucket, marks),
    async wentWithFolder(folder, { key, marks, tombstones }) {
      // A forwarded key leaves after the job has recorded the removal.
      const { rules } = folderMoves.routes.ofKey({ ...folder, key }, marks);
      if (rules.some(({ from }) => folderContainsKey(from, folder))) return true;
      return folderMoves.removals.includes(folder, tombstones);
    },
    async move(items) {
      const errors = new Map<string, unknown>();
      for (let at = 0; at < items.length; at += MOVES_MAX) {
        for (const [key, error] of await move(jobs, items.slice(at, at + MOVES_MAX))) errors.set(key, error);
        // An interrupted job continues at the next start.
        signal.throwIfAborted();
      }
      return errors;
    },
  };
}

async function moveFolder(
  { engine, jobs }: MirrorServices,
  item: MoveItem,
  keys: ReadonlySet<string>,
): Promise<readonly string[]> {
  const listed = new Set<string>();
  for await (const { entries, isWhole } of listFolderPages(engine, {
    bucket: item.from.bucket,
    prefix: item.from.key,
  })) {
    if (!isWhole) return [];
    for (const { key } of entries.filter(({ live }) => live > 0)) {
      if (!keys.has(key)) return [];
      listed.add(key);
    }
  }
  const { state, failures } = await jobs.ended((await jobs.startMove([item])).id);
  for (const { key } of failures) listed.delete(key);
  return state === 'done' && failures.length < MOVES_MAX ? [...listed] : [];
}

async function move(
  jobs: MirrorServices['jobs'],
  items: readonly MoveItem[],
): Promise<readonly (readonly [key: string, error: unknown])[]> {
  try {
    const { state, failures } = await jobs.ended((await jobs.startMove(items)).id);
    // A stopped job does not tell which keys have moved. After this error, each file joins its new key.
    if (state !== 'done') throw new ApiError('NOT_FOUND', 'the job was stopped');
    return failures.map(({ key, code, message, phrase }) => [key, new ApiError(code, phrase ?? message)]);
  } catch (error) {
    return items.map(({ from }) => [from.key, error]);
  }
}
