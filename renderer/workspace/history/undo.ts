/** Undoes restores and deletions by writing the replaced versions again. */
import type { Api, KeyName, ReadResult, UndeletedKey, WriteResult } from '../../../main/contract/index.ts';
import { isUndone, undoOf, undoStep, type Content, type Undo } from '../conflicts/model/saving.ts';

export type UndoApi = Pick<Api, 'get' | 'put' | 'delete'>;

/** @param onStep Receives the remaining work after each write, so that an interrupted undo can resume. */
export async function runUndo(api: UndoApi, undo: Undo, onStep?: (left: Undo) => void): Promise<void> {
  let left = undo;
  while (!isUndone(left)) {
    left = await undoStep(api, left);
    onStep?.(left);
  }
}

/** Undoes an undelete. */
export async function deleteAgain(api: UndoApi, undeleted: readonly UndeletedKey[]): Promise<void> {
  for (const name of undeleted) await api.delete({ ...name, fallback: true });
}

/** Describes how to undo a write that replaced `current`. If `current` had siblings, the undo recreates them. */
export function undoOfWrite(name: KeyName, current: ReadResult, { context }: WriteResult, value: Content): Undo {
  const { siblings } = current;
  return siblings.length === 0
    ? { name, context, pending: ['deletion'], made: [] }
    : undoOf(name, current, { context, newKeys: [], value });
}
