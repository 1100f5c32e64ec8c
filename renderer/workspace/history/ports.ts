/** Adapts the window's state to the ports of the history and the trash. */
import type { App } from '../../context/app.svelte.ts';
import type { HistoryPorts } from './key-history.svelte.ts';
import { notify } from '../../ui/feedback/notices.ts';
import type { TrashPorts } from './trash.svelte.ts';

export function historyPorts(app: App): Omit<HistoryPorts, 'onWritten'> & TrashPorts {
  return {
    api: app.client,

    onEvent: (handler) => app.onEvent(handler),
    onReconnect: (handler) => app.onReconnect(handler),
    nameOf: (member) => app.nameOf(member),
    announce: (kind, words, undo) =>
      undo === undefined ? notify(kind, words) : app.undo.announce({ label: words, undo }, kind),
  };
}
