import type { Mirror } from '../../../main/contract/index.ts';
import { liveQuery, type LiveQuery } from '../../client/live-query.svelte.ts';
import type { App } from '../../context/app.svelte.ts';

/** The member's mirrors, kept current while a component shows them. */
export function liveMirrors(app: App): LiveQuery<readonly Mirror[]> {
  return liveQuery(app, async () => (await app.client.mirrors({})).mirrors, {
    when: ({ type }) => type === 'mirrors' || type === 'team',
  });
}
