/** Performs the writes of moves. Write ids are deterministic, so a step that several members repeat is stored once. */
import { contextOfToken, union, withLastChange, type CausalContext, type ReadSibling } from '../../../../p2p/index.ts';
import { createWriteId, hasWriteId, writeKind } from '../../../../p2p/write-id.ts';
import type { KeyName } from '../../../contract/index.ts';
import { MOVED_TYPE } from '../../../base/formats/values.ts';
import { hashOfParts, isLive } from '../../../base/formats/versions.ts';
import { closingMarks } from '../record/marks.ts';
import type { MovePorts } from '../ports.ts';

export type Content = Pick<ReadSibling, 'value' | 'contentType' | 'origin'>;

export const DEPARTED: Content = { value: undefined, contentType: MOVED_TYPE };
export const DELETED_CONTENT: Content = { value: undefined, contentType: '' };

export interface Step {
  /** Names the step and its inputs. */
  readonly id: readonly string[];
  readonly past: CausalContext;
  /** A token that the write also covers. */
  readonly context?: string;
  /** Set for a move's copy, a link rewrite or an undelete. The default is `follow`, or `move` for a departure. */
  readonly kind?: 'move' | 'relink' | 'revive';
  /** The write repeats a version, and keeps its last change's author and time. Default for `move` and `relink`. */
  readonly isCopy?: boolean;
}

/** Returns the token of the write. */
export function writeStep(
  { keys }: MovePorts,
  { bucket, key }: KeyName,
  content: Content | ReadSibling,
  { id, kind, past, context = '', isCopy = kind === 'move' || kind === 'relink' }: Step,
): Promise<string> {
  const { value, contentType } = content;
  const own = stepWriteId(content, id, kind);
  const writeId = isCopy && isLive(content) && 'writeId' in content ? withLastChange(own, content) : own;
  // Close open deletions here, or `births.ts` would treat this write as the creation of a new record.
  const seen = context === '' ? past : union(past, contextOfToken(bucket, key, context));
  const marked = value === undefined ? past : union(past, closingMarks(seen));
  return keys.write({ bucket, key, value, contentType, writeId, context, past: marked });
}

/** The write id of a step, without the last change that a copy adds. */
export function stepWriteId({ value, contentType, origin }: Content, id: Step['id'], kind?: Step['kind']): string {
  const usual = kind ?? (contentType === MOVED_TYPE ? 'move' : 'follow');
  // A version that a user took out of a merge must not be merged automatically at another key either.
  return createWriteId(origin === 'apart' ? 'apart' : usual, hashOfParts(...id, contentType, value));
}

/** Whether the step of this kind and id wrote the version. */
export function isWrittenBy(version: ReadSibling, kind: 'move' | 'relink', id: Step['id']): boolean {
  if (version.origin !== 'apart' && writeKind(version) !== kind) return false;
  return hasWriteId(version, stepWriteId(version, id, kind));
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
