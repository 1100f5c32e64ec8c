/** People turn a bucket's search off. Moves and expiry keep their laws meanwhile, and the rebuilt index keeps its own. */
import { demand } from '../checkers/violation.ts';
import type { Operation } from './operation.ts';
import { skip } from './person.ts';
import { apiOf } from './view.ts';
import type { World } from './world.ts';

export const TURN_OFF_SEARCH: Operation = {
  weight: 0,
  draw: (choose) => [choose.bucket()],
  async run({ api, device }, bucket) {
    if (device.member.backend.activeSession.engine.standing().access !== 'admin') skip();
    await api.setBucket({ bucket, search: false });
    const { unindexed } = await api.tags({ bucket });
    demand(unindexed?.[0] === bucket, 'search', () => `the tags of ${bucket} are not marked as unindexed`);
  },
};

/** Demands that the devices at rest agree on the switches, and turns every search on again. */
export async function restoreSearch(world: World): Promise<void> {
  const { devices } = world;
  const sessions = devices.map(({ member }) => member.backend.activeSession);
  const views = sessions.map(({ switches }) => [...switches.off].sort());
  demand(new Set(views.map(String)).size === 1, 'search', () => `search is off in ${views.join(' or in ')}`);
  if (views[0]!.length === 0) return;
  const admin = devices[sessions.findIndex(({ engine }) => engine.standing().access === 'admin')]!;
  for (const bucket of views[0]!) await apiOf(admin).setBucket({ bucket, search: true });
  await world.settle();
}
