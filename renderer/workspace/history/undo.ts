import type { Api, UndeletedKey } from '../../../main/contract/index.ts';

/** Undoes an undelete. The member deletes the pictures that had gone with a note, if nothing else links to them now. */
export async function deleteAgain(api: Pick<Api, 'delete'>, undeleted: readonly UndeletedKey[]): Promise<void> {
  for (const { bucket, key, context, withNote } of undeleted)
    if (withNote !== true) await api.delete({ bucket, key, context, fallback: true, withPictures: true });
}
