import { messageOf } from '../../client/client.ts';
import { notify } from '../../ui/notices.ts';
import type { UndoDiscard } from './entry-draft.svelte.ts';
import { t } from './messages.ts';

/** Shows a notice whose button brings discarded edits back. The notice reappears if that fails. */
export function offerUndo(undo: UndoDiscard | null, kind: 'info' | 'error' = 'info', text = t('editsDiscarded')): void {
  if (undo === null) return;
  notify(kind, text, {
    label: t('undo'),
    onClick: () => void undo().catch((error: unknown) => offerUndo(undo, 'error', messageOf(error))),
  });
}
