import type { Api, UndeletedKey } from '../../../main/contract/index.ts';

/** Undoes an undelete. */
export async function deleteAgain(api: Pick<Api, 'delete'>, undeleted: readonly UndeletedKey[]): Promise<void> {
  for (const name of undeleted) await api.delete({ ...name, fallback: true });
}
