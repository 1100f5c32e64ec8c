/** Warnings about journals and settings that are damaged or have a later format. */
import { existsSync } from 'node:fs';
import type { Phrase } from '../../contract/index.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import { t } from '../../shared/messages/errors.ts';

const JOB_WARNINGS = new Map<string, 'importUnreadable' | 'teamCopyUnreadable'>([
  ['import', 'importUnreadable'],
  ['copy', 'teamCopyUnreadable'],
]);

type Folders = { readonly jobs: Jobs['unreadable'] } & Readonly<
  Record<'workingCopies' | 'settings', readonly string[]>
>;

/** A warning ends when the user deletes its file or folder. */
export function unreadableWarnings({ jobs, workingCopies, settings }: Folders): readonly Phrase[] {
  return [
    ...jobs
      .filter(({ folder }) => existsSync(folder))
      .map(({ kind, folder }) => t.phrase(JOB_WARNINGS.get(kind) ?? 'jobUnreadable', { path: folder })),
    ...workingCopies.filter(existsSync).map((path) => t.phrase('workingCopyUnreadable', { path })),
    ...settings.filter(existsSync).map((path) => t.phrase('settingsUnreadable', { path })),
  ];
}
