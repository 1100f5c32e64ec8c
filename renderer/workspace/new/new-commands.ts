/** The palette's entries for New. Each opens the dialog, at the step of its choice. */
import type { Action } from '../../context/actions.svelte.ts';
import type { Overlays } from '../../context/overlays.svelte.ts';
import { t } from '../folders/messages.ts';

export const READY_TABLES = ['stock', 'tasks', 'service', 'bookings', 'contacts'] as const;
/** The choices that ask for a name within the dialog. */
export const NAMED_CHOICES = ['table', 'folder', ...READY_TABLES] as const;
export type TableChoice = Exclude<(typeof NAMED_CHOICES)[number], 'folder'>;

export function newCommands(
  overlays: Pick<Overlays, 'showNew'>,
  bucket: string,
  path: string,
): readonly (Action & { readonly isFolded: boolean })[] {
  return ['', ...NAMED_CHOICES].map((choice) => ({
    id: choice === '' ? 'new' : `new-${choice}`,
    needs: 'editor',
    label: t('commandNew', { choice }),
    detail: t('newPage'),
    isFolded: READY_TABLES.some((one) => one === choice),
    run: () => overlays.showNew(bucket, path, choice),
  }));
}
