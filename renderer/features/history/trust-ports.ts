/** The parts of the window that history, trash and copies need. */
import type { App } from '../../context/app.svelte.ts';
import type { HistoryPorts } from './key-history.svelte.ts';
import { notify } from '../../ui/notices.ts';
import { readKey } from '../../client/reading.ts';
import type { TrashPorts } from './trash.svelte.ts';
import { putOrHere } from '../../client/writing.ts';

export function trustPorts(app: App): Omit<HistoryPorts, 'onWritten'> & TrashPorts {
  return {
    api: app.client,
    read: (name) => readKey(app.client, name),
    put: (params) => putOrHere(app.client, params),
    onEvent: (handler) => app.onEvent(handler),
    onReconnect: (handler) => app.onReconnect(handler),
    nameOf: (member) => app.nameOf(member),
    announce: (kind, words, undo) => notify(kind, words, undo && { label: 'Undo', onClick: undo }),
  };
}
