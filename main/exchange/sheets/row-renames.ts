/** Moves the records that a sheet retitles. The job saves the list before the first move, for a restart and an undo. */
import { join } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { Job } from '../../base/runtime/job.ts';
import { savedFile, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import { moveWithIds } from '../../data/bulk/key-steps.ts';
import { applyNameEdit, NAME_EDIT, type NamePorts, reversed, withNameEdits } from '../../data/bulk/name-fields.ts';
import type { FolderMoves } from '../../data/folder-moves/folder-moves.ts';
import { whenIndexed } from '../../data/index-queries/still-indexing.ts';
import type { Links } from '../../data/links/links.ts';
import { relinkMoved } from '../../data/links/relink-moved.ts';
import { locate, type MovingKeys, stillArriving } from '../../data/moves/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { t } from '../../shared/messages/errors.ts';
import { isSameKey } from '../../shared/same-key.ts';

const keyName = v.object({ bucket: v.string(), key: v.string() });
const rename = v.object({
  row: v.number(),
  origin: v.string(),
  from: keyName,
  to: keyName,
  nameEdit: v.exactOptional(NAME_EDIT),
});
const schema = v.object({ renames: v.pipe(v.array(rename), v.readonly()) });

export type Rename = v.InferOutput<typeof rename>;
type FailedRename = Rename & { readonly error: unknown };
type RenamingJob = Pick<Job, 'files' | 'folder' | 'signal'>;

export interface Renamed {
  readonly failed: readonly FailedRename[];
  readonly areLinksComplete: boolean;
}

export interface RenamePorts extends Pick<NamePorts, 'rows'> {
  readonly engine: Engine;
  readonly moves: MovingKeys;
  readonly links: Pick<Links, 'requireIndex' | 'planRelink'>;
  readonly folderMoves: Pick<FolderMoves, 'renameMarks'>;
}

const fileOf = ({ files, folder }: RenamingJob) => savedFile(files, join(folder, 'renames.json'), { schema });

/** Can be repeated. */
export async function renameRows(ports: RenamePorts, job: RenamingJob, renames: readonly Rename[]): Promise<Renamed> {
  const file = fileOf(job);
  const saved = savedValueOrUndefined(await file.read())?.renames;
  const planned = saved ?? (await withNameEdits({ ...ports, ports: ports.moves }, renames));
  if (saved === undefined) await file.write({ renames: planned });
  return moveAll(ports, job, planned);
}

/** A record keeps its key if it was renamed again, or if its former title is taken. Can be repeated. */
export async function undoRenames(ports: RenamePorts, job: RenamingJob): Promise<Renamed & { readonly count: number }> {
  const renames = savedValueOrUndefined(await fileOf(job).read())?.renames ?? [];
  const reverts = renames.map((one) => ({ ...one, ...reversed(one) }));
  return { count: renames.length, ...(await moveAll(ports, job, reverts)) };
}

async function moveAll(ports: RenamePorts, { signal }: RenamingJob, renames: readonly Rename[]): Promise<Renamed> {
  const moved: Rename[] = [];
  const failed: FailedRename[] = [];
  if (renames.length > 0) await whenIndexed(() => ports.links.requireIndex(), signal);
  await eachLimit(renames, UNSIZED_KEYS, async (one) => {
    if (signal.aborted) return;
    try {
      const error = await ports.moves.inTurn([one.from, one.to], async () => {
        await moveRecord(ports, one);
        return applyNameEdit(ports.moves, one.to, one.nameEdit);
      });
      moved.push(one);
      if (error !== undefined) failed.push({ ...one, error });
    } catch (error) {
      failed.push({ ...one, error });
    }
  });
  // No rename takes the key that another one leaves, so a repeated plan rewrites no link twice.
  const areLinksComplete = await relinkMoved({ ports: ports.moves, links: ports.links }, moved);
  signal.throwIfAborted();
  return { failed, areLinksComplete };
}

async function moveRecord({ engine, moves: ports, folderMoves }: RenamePorts, { origin, from, to }: Rename) {
  const isAt = async (name: Rename['from']): Promise<boolean> => {
    const found = await locate(ports, { ...name, origin });
    if (found.state === 'unknown' && found.isArriving) throw stillArriving();
    return found.state === 'live' && isSameKey(found.name, name);
  };
  if (await isAt(from))
    await moveWithIds(
      {
        engine,
        ports,
        isUndo: false,
        isResumed: false,
        optionsFor: () => ({ inherit: (source) => folderMoves.renameMarks(from, to, source) }),
      },
      from,
      to,
    );
  else if (!(await isAt(to))) throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
}
