/** Describes a mirror's unstored saves for the status. */
import { join } from 'node:path';
import type { UnstoredSaves } from '../../base/disk/saves.ts';
import type { Mirror } from '../../contract/index.ts';
import { t } from '../../shared/messages/mirror.ts';
import type { UnstoredFiles } from './unstored.ts';

export function describeUnstored(
  { dir, problems, state, question, error }: Mirror,
  paths: UnstoredFiles,
): UnstoredSaves {
  const own = new Map(problems.filter(({ releasable }) => !releasable).map((problem) => [problem.name, problem]));
  // After a pause or a failure, saves stay held until the next pass has stored them.
  const fallback = t.phrase(state === 'paused' ? 'paused' : question === undefined ? 'resuming' : 'unanswered');
  return {
    held: paths.held.map((path) => {
      const cause = state === 'paused' ? undefined : (own.get(path) ?? error);
      return { path: join(dir, path), reason: cause?.phrase ?? cause?.message ?? fallback };
    }),
    writing: paths.writing.map((path) => join(dir, path)),
    isStoring: paths.isStoring,
  };
}
