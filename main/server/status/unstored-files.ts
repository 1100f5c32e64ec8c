/** The saves in working copies and mirrors that the member has not stored. */
import type { HeldSave, UnstoredSaves } from '../../base/disk/saves.ts';
import type { Phrase, WorkingCopy } from '../../contract/index.ts';
import type { Finding } from '../../contract/status/doctor-report.ts';
import { t } from '../../shared/messages/closing.ts';
import { finding, SHOWN_MAX } from './finding.ts';

export function unstoredFilesOf(copies: readonly WorkingCopy[], mirrored?: UnstoredSaves): UnstoredSaves {
  const failed = copies.flatMap(({ path, error }) => (error ? [{ path, reason: error.phrase ?? error.message }] : []));
  const saving = copies.filter(({ state }) => state === 'saving').map(({ path }) => path);
  return {
    ...mirrored,
    held: [...failed, ...(mirrored?.held ?? [])],
    writing: [...saving, ...(mirrored?.writing ?? [])],
  };
}

/** A sentence with the number of files, and one for each of the first `max`. */
export function describeHeld(held: readonly HeldSave[], max: number): readonly [Phrase, ...Phrase[]] {
  const files = held.slice(0, max).map(({ path, reason }) => t.phrase('unstoredFile', { path, reason }));
  return [t.phrase('unstoredDetail', { count: held.length }), ...files];
}

export function unstoredFindings({ held, writing }: UnstoredSaves): readonly Finding[] {
  const found: Finding[] = [];
  if (held.length > 0) {
    const texts = {
      title: t.phrase('unstored'),
      seen: describeHeld(held, SHOWN_MAX),
      todo: [t.phrase('unstoredTodo')],
    };
    found.push(finding('unstored-files', 'warning', 'disk', texts));
  }
  if (writing.length > 0) {
    const title = t.phrase('beingWritten', { count: writing.length });
    found.push(finding('saving-files', 'note', 'disk', { title, seen: writing.slice(0, SHOWN_MAX), todo: [] }));
  }
  return found;
}
