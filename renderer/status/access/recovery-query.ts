import type { Recovery } from '../../../main/contract/index.ts';
import { type LiveQuery, liveQuery } from '../../client/live-query.svelte.ts';
import { getApp } from '../../context/app.svelte.ts';

/** The state of the recovery key, for the component that is being created. */
export function recoveryQuery(): LiveQuery<Recovery> {
  const app = getApp();
  return liveQuery(app, () => app.client.recovery({}), { when: ({ type }) => type === 'members' });
}
