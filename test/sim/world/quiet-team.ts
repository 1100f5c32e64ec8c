/** A simulated team of three without checkers, keeping one copy of each key in `notes`. */
import { QUIET } from '../plans/options.ts';
import { Simulator, UNWATCHED } from './simulator.ts';
import { DEFAULT_SETTINGS } from '../../../p2p/buckets.ts';

export function quietTeam(joiners = 0): Simulator {
  const sim = new Simulator(
    { ...QUIET, joiners, buckets: [{ name: 'notes', settings: { ...DEFAULT_SETTINGS, n: 1, r: 1, w: 1 } }] },
    UNWATCHED,
  );
  sim.startAll();
  sim.run(5_000);
  return sim;
}
