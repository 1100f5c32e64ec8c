/** Finds who made a move. The log names the device that wrote it, which may have acted for somebody else. */
import type { Engine } from '../../../base/engine/engine.ts';
import { isSetUp } from '../../../base/engine/internal-buckets.ts';
import { FOLDER_MOVES_BUCKET } from '../../../base/formats/internal-buckets.ts';
import { type Move, NO_JOB } from '../record/move-log.ts';

/**
 * Any member may forward a record after its folder, so the mover is the author of the folder's move.
 * @returns A member id, or `undefined` if it is unknown or members chose the key themselves.
 */
export async function moverOf(engine: Engine, { by, folder, fork }: Move): Promise<string | undefined> {
  if (fork !== undefined || folder === NO_JOB) return undefined;
  if (folder === undefined) return by;
  if (!isSetUp(engine, FOLDER_MOVES_BUCKET)) return undefined;
  const prefix = `${engine.teamId}/${folder}/`;
  const find = async (isHere: boolean): Promise<string | undefined> => {
    const page = await engine.execute({ kind: 'list', bucket: FOLDER_MOVES_BUCKET, prefix, limit: 1, isHere });
    return page.kind === 'listed' ? page.entries[0]?.writtenBy : undefined;
  };
  // Repair may bring the record's move before the folder's.
  return (await find(true)) ?? find(false);
}
