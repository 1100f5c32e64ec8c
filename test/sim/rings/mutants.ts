/** Deliberate defects, each with a history that catches it. */
import type { PartitionFetcher } from '../../../p2p/handoff/partition-fetcher.ts';
import type { Tamper } from '../mutants/tamper.ts';

interface RingMutant {
  readonly name: string;
  readonly caughtBy: 'kept' | 'found' | 'ends' | 'settled';
  readonly at: string;
  readonly tamper: Tamper;
}

export const RING_MUTANTS: readonly RingMutant[] = [
  {
    name: 'a transfer ignores a handover',
    caughtBy: 'ends',
    at: '5 folder acde:Da cde bde:Lb bde',
    tamper: withFetcher((fetcher) => (fetcher.handedOver = () => 0)),
  },
  {
    name: 'a provisional owner ignores a handover',
    caughtBy: 'settled',
    at: '6 keys af:Da ef be:Lb bd',
    tamper: withFetcher(({ provisional }) => (provisional.exempt = () => 0)),
  },
  {
    name: 'a forced leave counts as a handover',
    caughtBy: 'found',
    at: '4 keys abe:Je ade abe:Fa de',
    tamper: { node: ({ core: { team } }) => (team.hasHandedOver = (one) => team.roster.get(one)?.said === 'left') },
  },
  {
    name: 'a member considers only its own previous ring',
    caughtBy: 'found',
    at: '5 keys bcef:Jf bcef acef:Ra bce',
    tamper: withFetcher(({ earlierRings }) => (earlierRings.combinations = () => [])),
  },
  {
    name: 'a restart forgets the earlier rings',
    caughtBy: 'found',
    at: '5 keys bcef:Jf bcef acef:Ra bce bde b bde',
    tamper: withFetcher(({ earlierRings }) => (earlierRings.restore = () => undefined)),
  },
  {
    name: 'a member overlooks a device that came and went',
    caughtBy: 'found',
    at: '4 keys bde:Je bce bde:Fe bd',
    tamper: { node: ({ core }) => freeze(core.team, 'departures', []) },
  },
  {
    name: 'nobody covers the earlier rings for a newcomer',
    caughtBy: 'found',
    at: '4 keys ac:La ac bc:Rb ad ce:Je de ae',
    tamper: withFetcher(({ earlierRings }) => (earlierRings.newcomers = () => [])),
  },
  {
    name: 'an earlier ring of two needs both owners',
    caughtBy: 'settled',
    at: '3 keys ad:Jd bd ad:La ad bc:Db cd',
    tamper: withFetcher(
      ({ earlierRings, provisional }) => (earlierRings.provisional.exempt = (owners) => provisional.exempt(owners)),
    ),
  },
  {
    name: 'the heir of a removed leaver is not provisional',
    caughtBy: 'found',
    at: '5 keys ace:La ade ace:Fa cd',
    tamper: {
      node: ({ core: { team }, handoff }) => {
        const { provisional } = handoff.partitionFetcher;
        const add = provisional.add.bind(provisional);
        provisional.add = (transfers) => add(team.departures.length > 0 ? [] : transfers);
      },
    },
  },
  {
    name: 'a source that regains a partition does not count',
    caughtBy: 'ends',
    at: '4 keys abc:Da bc bce:Je bce cde:Le bce',
    tamper: withFetcher(({ provisional }) => (provisional.isRegaining = () => false)),
  },
  {
    name: 'two provisional owners wait for each other',
    caughtBy: 'settled',
    at: '3 keys bd:Jd ad ade:Je abe abe:De ab adf:Jf adf adfg:Jg abfg',
    tamper: withFetcher((fetcher) => (fetcher.awaitsDeliveries = (n, at) => fetcher.isProvisional(n, at))),
  },
  {
    name: 'a ring of two has no doubt',
    caughtBy: 'found',
    at: '4 keys de:Je be ab:Fa ce be:Fb ce',
    tamper: {
      node: ({ core: { team }, handoff: { partitionFetcher } }) => {
        const isProvisional = partitionFetcher.isProvisional.bind(partitionFetcher);
        partitionFetcher.isProvisional = (n, partition) =>
          team.placement.machineCount > 2 && isProvisional(n, partition);
      },
    },
  },
  {
    name: 'two heirs acknowledge a write past the previous owners',
    caughtBy: 'found',
    at: '5 keys ae:Ra ce bd',
    tamper: withFetcher(({ confirmations }) => (confirmations.hasUninformedQuorum = () => false)),
  },
  {
    name: 'a new weight counts at once',
    caughtBy: 'found',
    at: '5 keys ae:Wa',
    tamper: withFetcher(({ confirmations }) => (confirmations.hasUninformedQuorum = () => false)),
  },
  {
    name: 'a leaver vouches for a partition that it has not fetched',
    caughtBy: 'found',
    at: '6 keys ab:La b bd:Lb b cd:Fc bd',
    tamper: withFetcher((fetcher) => {
      fetcher.lacksLostWrites = () => false;
      // The confirmations would mask the defect.
      fetcher.confirmations.hasUninformedQuorum = () => false;
    }),
  },
  {
    name: 'nobody searches for the writes of a lost quorum',
    caughtBy: 'found',
    at: '5 keys bf:Jf df ab:Ra cf be:Rb ce',
    tamper: withFetcher(({ earlierRings }) => (earlierRings.searches = () => [])),
  },
  {
    name: 'a device that leaves during its join becomes an owner',
    caughtBy: 'found',
    at: '3 keys cd:Jd cd:Ld',
    tamper: { node: ({ membership }) => freeze(membership.members, 'isLeavingEarly', false) },
  },
  {
    name: 'only gets are marked',
    caughtBy: 'found',
    at: '3 keys bd:Jd cd bde:Je bde',
    tamper: {
      effects: (effects) =>
        effects.map((effect) =>
          effect.kind === 'reply' && 'unheard' in effect.outcome
            ? { ...effect, outcome: { ...effect.outcome, unheard: [] } }
            : effect,
        ),
    },
  },
  {
    name: 'a leave waits for nobody',
    caughtBy: 'kept',
    at: '5 keys ab:La ac ab:Fa ce bc:Lb bd',
    tamper: { node: ({ handoff }) => (handoff.partitionHandoff.successors.of = () => []) },
  },
];

function withFetcher(change: (fetcher: PartitionFetcher) => unknown): Tamper {
  return { node: ({ handoff }) => change(handoff.partitionFetcher) };
}

/** Makes a property ignore assignments. */
function freeze<T, K extends keyof T>(object: T, property: K, value: T[K]): void {
  Object.defineProperty(object, property, { get: () => value, set: () => undefined });
}
