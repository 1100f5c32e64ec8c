/** Deliberate defects that let a get without options miss a put without options. */
import type { DrawMore } from '../plans/swarm.ts';
import { focused } from './focused.ts';
import type { Mutant } from './mutant.ts';

/** Five members that split and change the ring, with no other faults and few other requests. */
const SPLITS: DrawMore = { ...focused({ members: 5, clients: 0 }), defaults: true, devices: true, batches: false };

export const DEFAULTS_MUTANTS: readonly Mutant[] = [
  {
    name: 'a put without options is sloppy',
    breaks: 'fallbacks acknowledge a write that a quorum of owners lacks',
    caughtBy: ['D1'],
    atSeed: 2,
    isSample: true,
    tamper: {
      event: (event) =>
        event.kind === 'client' && event.command.kind === 'put'
          ? { ...event, command: { sloppy: true, ...event.command } }
          : event,
    },
    more: SPLITS,
  },
  {
    name: 'a new weight counts at once',
    breaks: 'the former owners answer a read without a write of the new ones',
    caughtBy: ['D1'],
    atSeed: 11,
    tamper: { node: ({ handoff }) => (handoff.partitionFetcher.confirmations.hasUninformedQuorum = () => false) },
    more: SPLITS,
  },
];
