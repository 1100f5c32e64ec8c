import { createWriteId } from '../../../p2p/write-id.ts';
import type { Api, UndeletedKey } from '../../../main/contract/index.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';

/** Deletes the files that the restore of a version has undeleted. */
export async function deleteAgain(api: Pick<Api, 'delete'>, undeleted: readonly UndeletedKey[]): Promise<void> {
  for (const { bucket, key, context } of undeleted) await api.delete({ bucket, key, context, fallback: true });
}

/** Deletes a record again. The files that were undeleted with it return if it survives, or if another note links to them. */
export async function undoUndelete(api: Pick<Api, 'delete'>, undeleted: readonly UndeletedKey[]): Promise<void> {
  for (const [at, { bucket, key, context }] of undeleted.entries()) {
    const options = at === 0 ? { withPictures: true } : { writeId: createWriteId('withNote', newWriteId()) };
    await api.delete({ bucket, key, context, fallback: true, ...options });
  }
}
