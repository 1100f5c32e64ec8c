/** The pictures and files that a note or record shows: they belong to it, though each has a key of its own. */
import type { Api, KeyName, Params, ReadResult, Sibling, WriteResult } from '../../../main/contract/index.ts';
import { typeOf } from '../files/pictures.ts';
import { restore } from './restoring.ts';
import { lastValue } from '../../client/history-messages.ts';
import type { Undo } from '../conflicts/model/saving.ts';
import { linksIn, isFile } from '../../context/relink-moved.ts';
import { readHistory } from '../../client/reading.ts';

export interface BringingPorts {
  readonly api: Pick<Api, 'history'>;
  readonly read: (name: KeyName) => Promise<ReadResult>;
  readonly put: (params: Params<'put'>) => Promise<WriteResult>;
}

/**
 * An earlier version is there again: what it shows, and somebody deleted since, comes back too. One that cannot come stays in the
 * trash, and the note says that it is missing.
 */
export async function bringFilesBack(
  { api, read, put }: BringingPorts,
  name: KeyName,
  version: Sibling,
): Promise<readonly Undo[]> {
  const undos: Undo[] = [];
  const bring = async (file: KeyName): Promise<void> => {
    const current = await read(file);
    if (current.siblings.length === 0 || current.siblings.some(({ deleted }) => !deleted)) return;
    const last = lastValue((await readHistory(api, file)).versions);
    if (last !== null && isFile(typeOf(last))) undos.push((await restore(put, file, last, current)).undo);
  };
  const names = new Map(
    (await linksIn([version], name)).map((file) => [JSON.stringify([file.bucket, file.key]), file]),
  );
  for (const file of names.values()) await bring(file).catch(() => undefined);
  return undos;
}
