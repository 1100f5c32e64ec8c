/** Deliberate defects, each with the seed or scenario of the office that catches it. */
import type { Successors } from '../../../p2p/handoff/successors.ts';
import type { Tamper } from '../mutants/tamper.ts';
import type { LEAVES } from './leaves.ts';

interface OfficeMutant {
  readonly name: string;
  readonly caughtBy: string;
  readonly at: number | keyof typeof LEAVES;
  readonly tamper: Tamper;
}

export const OFFICE_MUTANTS: readonly OfficeMutant[] = [
  {
    name: 'a joiner forgets its deliveries at a restart',
    caughtBy: 'O1',
    at: 6,
    tamper: { node: ({ handoff }) => (handoff.partitionFetcher.deliveries.restore = () => undefined) },
  },
  {
    name: 'a leave waits for offline future owners',
    caughtBy: 'O2',
    at: 1,
    tamper: withSuccessors({ isRequired: ({ n }) => n > 0 }),
  },
  {
    name: 'hints stay with their holder',
    caughtBy: 'O3',
    at: 1,
    tamper: { node: ({ handoff }) => (handoff.hintedHandoff.drain = () => undefined) },
  },
  {
    name: 'a standby pulls nothing',
    caughtBy: 'O4',
    at: 1,
    tamper: { node: ({ handoff }) => (handoff.standby.shouldPull = () => false) },
  },
  {
    name: 'one future owner suffices for a leave',
    caughtBy: 'O7',
    at: 'TR-34 an absent future owner fetches before it answers reads',
    tamper: withSuccessors({ quorum: () => 1 }),
  },
  {
    name: 'a leave ignores w',
    caughtBy: 'O7',
    at: 'TR-34 a leave needs the largest w',
    tamper: withSuccessors({ quorum: ({ n }) => Math.floor(n / 2) + 1 }),
  },
  {
    name: 'a leave needs no majority',
    caughtBy: 'O7',
    at: 'TR-34 a leave needs a majority',
    tamper: withSuccessors({ quorum: () => 2 }),
  },
  {
    name: 'a leave skips an online future owner',
    caughtBy: 'O7',
    at: 'TR-34 a leave waits for every online future owner',
    tamper: withSuccessors({ isRequired: () => false }),
  },
  {
    name: 'a leave counts an owner that is still fetching',
    caughtBy: 'O7',
    at: 'TR-35 a future owner that is still fetching does not count',
    tamper: {
      node: ({ handoff }) => {
        const { deliveries } = handoff.partitionHandoff;
        const get = deliveries.get.bind(deliveries);
        deliveries.get = (...args) => {
          const delivery = get(...args);
          return delivery && { ...delivery, isFetching: false };
        };
      },
    },
  },
  {
    name: 'a leave counts an owner with another placement',
    caughtBy: 'O7',
    at: 'TR-35 a future owner with another placement does not count',
    tamper: { message: (message) => (message.kind === 'tree-top-reply' ? { ...message, verdict: 'same' } : message) },
  },
  {
    name: 'a leave ignores the other leaving owners',
    caughtBy: 'O7',
    at: 'TR-37 a write keeps its quorum between two departures',
    tamper: withSuccessors({ otherLeavers: () => [] }),
  },
  {
    name: 'a strict read trusts one owner',
    caughtBy: 'O5',
    at: 'TR-37 a write keeps its quorum between two departures',
    tamper: {
      event: (event) =>
        event.kind === 'client' && event.command.kind === 'get'
          ? { ...event, command: { ...event.command, r: 1 } }
          : event,
      effects: (effects) =>
        effects.map((effect) =>
          effect.kind === 'reply' && effect.outcome.kind === 'read'
            ? { ...effect, outcome: { ...effect.outcome, isMaybeStale: false } }
            : effect,
        ),
    },
  },
];

export function withSuccessors(methods: Partial<Successors>): Tamper {
  return { node: ({ handoff }) => Object.assign(handoff.partitionHandoff.successors, methods) };
}
