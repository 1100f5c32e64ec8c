/** The writes of moves. Each id is derived from the write, so that members that repeat a step make one write. */
import type { CausalContext, ReadSibling } from '../../../p2p/index.ts';
import { APART, MOVED } from '../../../p2p/write-id.ts';
import type { KeyName } from '../../contract/index.ts';
import { MOVED_TYPE } from '../../base/formats/values.ts';
import { hashOf } from './marks.ts';
import type { MovePorts } from './move-log.ts';

export type Content = Pick<ReadSibling, 'value' | 'contentType' | 'origin'>;

export const DEPARTED: Content = { value: undefined, contentType: MOVED_TYPE };

const FOLLOWED = 'followed-';
/** Prefix of a write that changed only links. */
export const RELINKED = 'relinked-';

export interface Step {
  /** Names the step and its inputs. */
  readonly id: readonly string[];
  readonly past: CausalContext;
  /** A token that the write also covers. */
  readonly context?: string;
  /** The prefix of the write id, if the write is an arrival or changes only links. */
  readonly prefix?: typeof MOVED | typeof RELINKED;
}

/** Returns the token of the write. */
export function writeStep(
  { keys }: MovePorts,
  { bucket, key }: KeyName,
  { value, contentType, origin }: Content,
  { id, prefix, ...causality }: Step,
): Promise<string> {
  const usual = prefix ?? (contentType === MOVED_TYPE ? MOVED : FOLLOWED);
  // A version that a user took out of a merge must not be merged automatically at another key either.
  const writeId = (origin === 'apart' ? APART : usual) + hashOf(...id, contentType, value);
  return keys.write({ bucket, key, value, contentType, writeId, ...causality });
}

export function isLive({ value }: Content): boolean {
  return value !== undefined;
}

export function isDeparture({ value, contentType }: Content): boolean {
  return value === undefined && contentType === MOVED_TYPE;
}
