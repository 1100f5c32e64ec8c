/** `npm run test:thirty`: runs thirty real members on one machine. Takes a minute or two on two cores. */
import { idleShare, proveLargeTeam } from './large-team.ts';

const MEMBERS = 30;

let idlePercent = NaN;
const { settledMs, noticedMs } = await proveLargeTeam(
  MEMBERS,
  async (members) => void (idlePercent = await idleShare(members)),
);
console.log(
  `${MEMBERS} members settled after ${(settledMs / 1_000).toFixed(1)} s; idle they take ${idlePercent.toFixed(1)} % of a core each; a kill was noticed by all in ${Math.round(noticedMs)} ms`,
);
