/** Describes the writes of moves. Write ids are deterministic, so a step that several members repeat is stored once. */
import type { CausalContext, ReadSibling } from '../../../../p2p/index.ts';
import { createWithNoteFollowId, createWriteId, hasWriteId, isWithNote, writeKind } from '../../../../p2p/write-id.ts';
import { MOVED_TYPE } from '../../../base/formats/values.ts';
import { type Content, hashOfParts } from '../../../base/formats/versions.ts';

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

/** The write id of a step, without the last change that a copy adds. */
export function stepWriteId(content: Content | ReadSibling, id: Step['id'], kind?: Step['kind']): string {
  const { value, contentType, origin } = content;
  const hash = hashOfParts(...id, contentType, value);
  const usual = kind ?? (contentType === MOVED_TYPE ? 'move' : 'follow');
  if (usual === 'follow' && 'writeId' in content && isWithNote(content)) return createWithNoteFollowId(hash);
  // A version that a user took out of a merge must not be merged automatically at another key either.
  return createWriteId(origin === 'apart' ? 'apart' : usual, hash);
}

/** Whether the step of this kind and id wrote the version. */
export function isWrittenBy(version: ReadSibling, kind: 'move' | 'relink', id: Step['id']): boolean {
  if (version.origin !== 'apart' && writeKind(version) !== kind) return false;
  return hasWriteId(version, stepWriteId(version, id, kind));
}

/** The version as a sibling that only a person may merge. */
export function forPerson(version: ReadSibling): ReadSibling {
  return { ...version, origin: 'apart' };
}
