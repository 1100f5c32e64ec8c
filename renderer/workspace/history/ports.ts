/** Adapts the window's state to the ports of the history and the trash. */
import type { App } from '../../context/app.svelte.ts';
import type { HistoryPorts } from './key-history.svelte.ts';
import { notify } from '../../ui/notices.ts';
import type { TrashPorts } from './trash.svelte.ts';
import { t } from './messages.ts';

export function historyPorts(app: App): Omit<HistoryPorts, 'onWritten'> & TrashPorts {
  return {
    api: app.client,

    onEvent: (handler) => app.onEvent(handler),
    onReconnect: (handler) => app.onReconnect(handler),
    nameOf: (member) => app.nameOf(member),
    announce: (kind, words, undo) => notify(kind, words, undo && { label: t('undo'), onClick: undo }),
  };
}
