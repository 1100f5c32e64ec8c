/** Undoes restores and deletions by writing the replaced versions again. */
import type { Api, KeyName, ReadResult, Sibling, WriteResult } from '../../../main/contract/index.ts';
import { isUndone, undoOf, undoStep, type Content, type Undo } from '../conflicts/model/saving.ts';

export type RestoreApi = Pick<Api, 'get' | 'put' | 'delete'>;
type Put = (params: Parameters<Api['put']>[0]) => Promise<WriteResult>;

export interface Restored {
  readonly result: WriteResult;
  /** The writes that bring back the state before. */
  readonly undo: Undo;
}

/**
 * @param current What was shown as current; its context is handed back.
 * @param put How to write: with a quorum, or here alone where there is none.
 */
export async function restore(put: Put, name: KeyName, version: Sibling, current: ReadResult): Promise<Restored> {
  const { value, encoding, contentType } = version;
  const context = current.context === '' ? {} : { context: current.context };
  const written = { value: value ?? '', encoding, contentType };
  const result = await put({ ...name, ...written, ...context });
  return { result, undo: undoOfWrite(name, current, result, written) };
}

/** @param onStep Receives the remaining work after each write, so that an interrupted undo can resume. */
export async function takeBack(api: RestoreApi, undo: Undo, onStep?: (left: Undo) => void): Promise<void> {
  let left = undo;
  while (!isUndone(left)) {
    left = await undoStep(api, left);
    onStep?.(left);
  }
}

export async function takeAllBack(api: RestoreApi, undos: readonly Undo[]): Promise<void> {
  for (const undo of undos) await takeBack(api, undo);
}

/** Describes how to undo a write that replaced `current`. If `current` had siblings, the undo recreates them. */
export function undoOfWrite(name: KeyName, current: ReadResult, { context }: WriteResult, value: Content): Undo {
  const { siblings } = current;
  return siblings.length === 0
    ? { name, context, pending: ['deletion'], made: [] }
    : undoOf(name, current, { context, newKeys: [], value });
}
