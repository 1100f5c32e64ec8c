/** The writes of moves. Each id is derived from the write, so that members that repeat a step make one write. */
import { contextOfToken, union, withLastChange, type CausalContext, type ReadSibling } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import type { KeyName } from '../../contract/index.ts';
import { MOVED_TYPE } from '../../base/formats/values.ts';
import { hashOf, isLive } from '../../base/formats/versions.ts';
import { closingMarks } from './marks.ts';
import type { MovePorts } from './ports.ts';

export type Content = Pick<ReadSibling, 'value' | 'contentType' | 'origin'>;

export const DEPARTED: Content = { value: undefined, contentType: MOVED_TYPE };
export const DELETED: Content = { value: undefined, contentType: '' };

export interface Step {
  /** Names the step and its inputs. */
  readonly id: readonly string[];
  readonly past: CausalContext;
  /** A token that the write also covers. */
  readonly context?: string;
  /** Given if the write is an arrival or an undelete, or changes only links. */
  readonly kind?: 'move' | 'relink' | 'revive';
  /** The write repeats a version, and does not count as its last change. So do an arrival and a change of links. */
  readonly isCopy?: boolean;
}

/** Returns the token of the write. */
export function writeStep(
  { keys }: MovePorts,
  { bucket, key }: KeyName,
  content: Content | ReadSibling,
  { id, kind, past, context = '', isCopy = kind === 'move' || kind === 'relink' }: Step,
): Promise<string> {
  const { value, contentType, origin } = content;
  const usual = kind ?? (contentType === MOVED_TYPE ? 'move' : 'follow');
  // A version that a user took out of a merge must not be merged automatically at another key either.
  const own = createWriteId(origin === 'apart' ? 'apart' : usual, hashOf(...id, contentType, value));
  const writeId = isCopy && isLive(content) && 'writeId' in content ? withLastChange(own, content) : own;
  // The step's own marks say which record it writes, so it must not count as a creation over a deletion.
  const seen = context === '' ? past : union(past, contextOfToken(bucket, key, context));
  const marked = value === undefined ? past : union(past, closingMarks(seen));
  return keys.write({ bucket, key, value, contentType, writeId, context, past: marked });
}

/** Whether the step with this id and the kind `move` wrote the version. The last change may have shortened its id. */
export function isMovedBy({ writeId, contentType, value, origin }: ReadSibling, id: Step['id']): boolean {
  const [own = ''] = writeId.split(' ');
  if (origin === undefined) return false;
  return createWriteId(origin === 'apart' ? 'apart' : 'move', hashOf(...id, contentType, value)).startsWith(own);
}

export function isDeletion(content: Content): boolean {
  return !isLive(content) && !isDeparture(content);
}

export function isDeparture({ value, contentType }: Content): boolean {
  return value === undefined && contentType === MOVED_TYPE;
}

export function isSame(a: Content, b: Content | undefined): boolean {
  if (a.value === undefined || b?.value === undefined) return false;
  return a.contentType === b.contentType && Buffer.compare(a.value, b.value) === 0;
}
