/** The writes of moves. Each id is derived from the write, so that members that repeat a step make one write. */
import type { CausalContext, ReadSibling } from '../../p2p/index.ts';
import { APART, MOVED } from '../../p2p/write-id.ts';
import type { KeyName } from '../contract/index.ts';
import { MOVED_TYPE } from '../formats/values.ts';
import { hashOf } from './marks.ts';
import type { MovePorts } from './move-log.ts';

export type Content = Pick<ReadSibling, 'value' | 'contentType' | 'origin'>;

export const DEPARTED: Content = { value: undefined, contentType: MOVED_TYPE };

const FOLLOWED = 'followed-';

export interface Step {
  /** Names the step and its inputs. */
  readonly id: readonly string[];
  readonly past: CausalContext;
  /** A token that the write also covers. */
  readonly context?: string;
  /** Marks the write as the arrival of a note. */
  readonly isArrival?: boolean;
}

/** Returns the token of the write. */
export function writeStep(
  { keys }: MovePorts,
  { bucket, key }: KeyName,
  content: Content,
  { id, isArrival = false, ...causality }: Step,
): Promise<string> {
  const { value, contentType } = content;
  const writeId = writeIdOf(content, { id, isArrival });
  return keys.write({ bucket, key, value, contentType, writeId, ...causality });
}

export function writeIdOf(
  { value, contentType, origin }: Content,
  { id, isArrival = false }: Pick<Step, 'id' | 'isArrival'>,
): string {
  const isMove = isArrival || contentType === MOVED_TYPE;
  // A version that a user took out of a merge must not be merged automatically at another key either.
  const prefix = origin === 'apart' ? APART : isMove ? MOVED : FOLLOWED;
  return prefix + hashOf(...id, contentType, value);
}

export function isLive({ value }: Content): boolean {
  return value !== undefined;
}

export function isDeparture({ value, contentType }: Content): boolean {
  return value === undefined && contentType === MOVED_TYPE;
}
