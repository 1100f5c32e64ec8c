/** Describes backups, and recognizes the paths of their folders. */
import type { ListedBackup } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { dateFormat } from '../../ui/format/date-format.ts';
import { t } from './messages.ts';

/** @param all The backups that are shown together. The team and the device are named only if they differ. */
export function backupLabel(backup: ListedBackup, all: readonly ListedBackup[]): string {
  const names = (['team', 'device'] as const).flatMap((field) =>
    all.some((other) => other[field] !== backup[field]) ? (backup[field] ?? []) : [],
  );
  const time = dateFormat({ dateStyle: 'medium', timeStyle: 'short' }).format(new Date(backup.at));
  return [time, ...names.map(visible), ...(backup.complete ? [] : [t('incomplete')])].join(' · ');
}

/** True for an absolute path of any system. */
export function isFullPath(path: string): boolean {
  return /^(?:[a-z]:)?[\\/]/i.test(path);
}
