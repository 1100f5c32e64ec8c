import type { DataEncryption } from '../../../../main/contract/index.ts';
import { liveQuery, type LiveQuery } from '../../../client/live-query.svelte.ts';
import type { App } from '../../../context/app.svelte.ts';
import { pausableInterval } from '../../../ui/pause.ts';

const POLL_MS = 4_000;

export function encryptionQuery(app: App): LiveQuery<DataEncryption> {
  return liveQuery(app, () => app.client.dataEncryption({}), { when: ({ type }) => type === 'dataEncryption' });
}

/** No event reports that an obstacle, such as a full disk, has come or gone. Returns a function that stops polling. */
export function pollObstacle(query: LiveQuery<DataEncryption>): () => void {
  void query.refresh();
  return pausableInterval(() => void query.refresh(), POLL_MS);
}
