import type { App } from '../../../context/app.svelte.ts';
import type { UndoDiscard } from './entry-draft.svelte.ts';
import { t } from '../messages.ts';

/** Offers to bring discarded edits back, if there were any. */
export function offerUndo(app: Pick<App, 'undo'>, undo: UndoDiscard | null): void {
  if (undo !== null) app.undo.announce({ label: t('editsDiscarded'), undo });
}
