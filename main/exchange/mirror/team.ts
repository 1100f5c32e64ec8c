/** The `Team` port on the member's services. */
import type { Store } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, MoveItem } from '../../contract/index.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { readSchema } from '../../data/columns/schemas.ts';
import { listFolderPages } from '../../data/files/local/pages.ts';
import type { Bulk } from '../../data/bulk/bulk.ts';
import type { MovePorts } from '../../data/moves/ports.ts';
import type { KnownMoves } from '../../data/folder-moves/folder-moves.ts';
import { moved } from '../../data/folder-moves/routes.ts';
import { isSameKey } from '../../shared/same-key.ts';
import type { Team } from './ports.ts';

export interface MirrorServices {
  readonly engine: Engine;
  readonly portsOf: (engine: Engine) => MovePorts;
  readonly folderMoves: KnownMoves;
  readonly files: Team['files'];
  readonly jobs: Pick<Bulk, 'startMove' | 'ended'>;
  readonly merge: (name: KeyName) => Promise<unknown>;
  readonly store: Pick<Store, 'meta' | 'commit'>;
}

/** A job reports this many failures. */
const MOVES_MAX = 1_000;

export function createMirrorTeam(services: MirrorServices, signal: AbortSignal): Team {
  const { engine, portsOf, files, jobs, merge, folderMoves } = services;
  return {
    moves: portsOf(inBatches(engine)),
    files,
    merge,
    list: (bucket) => listFolderPages(engine, { bucket, prefix: '' }),
    writerOf: (member) => engine.personOf(member) ?? engine.nameOf(member),
    movedFolderOf: (from, to) =>
      folderMoves.routes.rulesAt(from).find((rule) => isSameKey(moved(from, rule), to))?.from.key,
    async readCountFields(bucket) {
      const { columns } = await readSchema(engine, bucket);
      return columns.filter(({ kind }) => kind === 'count').map(({ field }) => field);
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
