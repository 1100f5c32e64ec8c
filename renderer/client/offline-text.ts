/** Text about what an export, import or restore may lack because devices were offline. */
import type { ApiErrorBody, ExportPart } from '../../main/contract/index.ts';
import { formatNames } from './format-names.ts';
import { errorText } from './error-text.ts';
import { t } from './messages.ts';

type NameOf = (member: string) => string;

/** Describes what an export may lack. Empty if it is complete. */
export function exportGapsText(
  { maybeStale, away = [], withoutContents = 0 }: Pick<ExportPart, 'maybeStale' | 'away' | 'withoutContents'>,
  nameOf: NameOf,
): string {
  const work = maybeStale === true ? [t('exportMaybeStale', devicesOf(away, nameOf))] : [];
  const files = withoutContents > 0 ? [t('exportWithoutContents', { count: withoutContents })] : [];
  return [...work, ...files].join(' ');
}

/** Names the offline devices whose records were not compared. Empty if there are none. */
export function notComparedText(away: readonly string[] = [], nameOf: NameOf): string {
  return away.length === 0 ? '' : t('notCompared', devicesOf(away, nameOf));
}

/** Explains why a line of a file was not imported. */
export function failedLineText(error: ApiErrorBody, nameOf: NameOf): string {
  const { silent = [] } = error;
  return silent.length === 0 ? errorText(error) : t('lineOnOfflineDevices', devicesOf(silent, nameOf));
}

function devicesOf(members: readonly string[], nameOf: NameOf): { readonly devices: string; readonly count: number } {
  return { devices: formatNames(members.map(nameOf)), count: members.length };
}
