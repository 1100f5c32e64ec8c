import type { DataEncryption } from '../../../../main/contract/index.ts';
import { liveQuery, type LiveQuery } from '../../../client/live-query.svelte.ts';
import type { App } from '../../../context/app.svelte.ts';

export function encryptionQuery(app: App): LiveQuery<DataEncryption> {
  return liveQuery(app, () => app.client.dataEncryption({}), { when: ({ type }) => type === 'dataEncryption' });
}
