/** Warnings about journals and settings that are damaged or have a later format. */
import { existsSync } from 'node:fs';
import type { Phrase } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';

type Folders = Readonly<Record<'imports' | 'copies' | 'workingCopies' | 'settings', readonly string[]>>;

/** A warning ends when the user deletes its file or folder. */
export function unreadableWarnings({ imports, copies, workingCopies, settings }: Folders): readonly Phrase[] {
  return [
    ...imports.filter(existsSync).map((path) => t.phrase('importUnreadable', { path })),
    ...copies.filter(existsSync).map((path) => t.phrase('teamCopyUnreadable', { path })),
    ...workingCopies.filter(existsSync).map((path) => t.phrase('workingCopyUnreadable', { path })),
    ...settings.filter(existsSync).map((path) => t.phrase('settingsUnreadable', { path })),
  ];
}
