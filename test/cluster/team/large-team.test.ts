// @tier full: unusual networks, load or rare administration
// @serial: measures or causes load
/** More members than gossipsub tolerates on one IP address by default, and more than one heartbeat probes. */
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { proveLargeTeam } from './large-team.ts';

const MEMBERS = 12;

test(`${MEMBERS} members on one machine converge and detect a killed member`, TIMEOUT, async (context) => {
  const { settledMs, noticedMs } = await proveLargeTeam(MEMBERS);
  context.diagnostic(`settled after ${Math.round(settledMs)} ms; a kill noticed in ${Math.round(noticedMs)} ms`);
});
