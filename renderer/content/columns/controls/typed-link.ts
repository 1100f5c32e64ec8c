/** Finds the row that a typed title means. */
import { visible } from '../../../../main/shared/visible.ts';
import { unindexedText, visibleFolder } from '../../../client/folder-names.ts';
import { t } from './messages.ts';
import { keysMeant, type FoundRecords } from './options.ts';

export type LinkMatch = { readonly key: string } | { readonly error: string; readonly isMissing?: true };

/** A title without a match may be a typo, so the user must confirm the new row. */
export function matchLink(found: FoundRecords, folder: string, title: string): LinkMatch {
  const text = visible(title.trim());
  if (found.isPartial) return { error: t('matchUncertain', { text }) };
  const [key, rival] = keysMeant(found.options, title);
  if (rival !== undefined) return { error: t('severalRows', { text }) };
  if (key !== undefined) return { key };
  if (found.isUnindexed) return { error: unindexedText([folder]) };
  return { error: t('noSuchRow', { text, folder: visibleFolder(folder) }), isMissing: true };
}

/** Resolves when `work` has ended, to whether the user has pressed a key or a pointer meanwhile. */
export async function hasInputDuring(work: Promise<unknown>): Promise<boolean> {
  const watch = new AbortController();
  for (const type of ['keydown', 'pointerdown'])
    window.addEventListener(type, () => watch.abort(), { capture: true, signal: watch.signal });
  await Promise.allSettled([work]);
  const hasInput = watch.signal.aborted;
  watch.abort();
  return hasInput;
}
