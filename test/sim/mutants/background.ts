/** Defects of handoff and repair: they drop a copy too early, or keep background work from ending. */
import type { Node } from '../../../p2p/node/node.ts';
import { focused } from './focused.ts';
import type { Mutant } from './mutant.ts';

const STEADY = { more: { steadyWrites: true }, suits: ({ members }) => members > 3 } satisfies Partial<Mutant>;
const DEATHS = { ...STEADY, more: { deaths: true } } satisfies Partial<Mutant>;

function skipsFirstLeaf({ repair: { exchange } }: Node): void {
  const sync = exchange.sync.bind(exchange);
  exchange.sync = (request) => sync({ ...request, ...(request.within && { within: request.within.slice(1) }) });
}

function waitsForPause({ core, repair: { exchange }, local: { replica } }: Node): void {
  const sync = exchange.sync.bind(exchange);
  const all = Array.from({ length: core.team.partitions }, (_, partition) => partition);
  const isQuiet = (): boolean => all.every((partition) => replica.recentWrites.isQuiet(partition, () => true));
  exchange.sync = (request) => sync(isQuiet() ? request : { ...request, partitions: [] });
}

function countsFetches({ local: { replica } }: Node): void {
  const merge = replica.merge.bind(replica);
  replica.merge = (ref, bytes, origin, done) => merge(ref, bytes, { ...origin, mayCount: true }, done);
}

function countsAllBuckets({
  local: {
    replica: { recentWrites },
  },
}: Node): void {
  const isQuiet = recentWrites.isQuiet.bind(recentWrites);
  recentWrites.isQuiet = (partition) => isQuiet(partition, () => true);
}

function comparesOnce({
  handoff: {
    partitionHandoff: { surplus },
  },
}: Node): void {
  const dropLeaves = surplus.dropLeaves.bind(surplus);
  surplus.dropLeaves = (scope, leaves) => dropLeaves(scope, leaves, 1);
}

function pullsOnlyOwnKeys({ repair: { exchange } }: Node): void {
  const sync = exchange.sync.bind(exchange);
  exchange.sync = (request) => sync({ ...request, pullsAll: false });
}

function pullsOnlyWhenUp({ handoff: { standby, partitionFetcher } }: Node): void {
  const shouldPull = standby.shouldPull.bind(standby);
  standby.shouldPull = (partition, n) => partitionFetcher.hasFetchedAll && shouldPull(partition, n);
}

export const BACKGROUND_MUTANTS: readonly Mutant[] = [
  {
    name: 'repair waits for a pause in the writes',
    isSample: true,
    breaks: 'the replicas of a busy team never agree',
    caughtBy: ['B1'],
    atSeed: 5,
    tamper: { node: waitsForPause },
    ...STEADY,
  },
  {
    name: 'a handoff treats its own fetches as writes',
    isSample: true,
    breaks: 'surplus copies remain while their keys are being written',
    caughtBy: ['B2'],
    atSeed: 1,
    tamper: { node: countsFetches },
    more: focused({ members: 4, steadyWriteMs: 500, latencyMs: 20 }),
  },
  {
    name: 'a handoff waits for writes to buckets that the member owns',
    breaks: 'a busy folder keeps the surplus copies of other buckets',
    caughtBy: ['B2'],
    atSeed: 11,
    tamper: { node: countsAllBuckets },
    ...STEADY,
  },
  {
    name: 'a handoff confirms a repaired key only in the next round',
    breaks: 'the surplus copy of a busy key stays',
    caughtBy: ['B2'],
    atSeed: 2,
    tamper: { node: comparesOnce },
    more: focused({ members: 4, steadyWriteMs: 100, latencyMs: 5 }),
  },
  {
    name: 'a handoff never backs off',
    isSample: true,
    breaks: 'a fallback makes the online owners scan for ever',
    caughtBy: ['B3'],
    atSeed: 5,
    tamper: { node: ({ handoff: { partitionHandoff } }) => (partitionHandoff.isBackingOff = () => false) },
    ...STEADY,
  },
  {
    name: 'a leaving member hands its folders to one successor',
    breaks: 'fewer owners have a write than reads rely on',
    caughtBy: ['I5'],
    atSeed: 5,
    tamper: { node: ({ handoff: { partitionHandoff } }) => (partitionHandoff.successors.quorum = () => 1) },
    more: focused({ ringChanges: 3, faults: { stop: 2_000 } }, 'all'),
  },
  {
    name: 'a handoff ignores running writes',
    breaks: 'a write counts a dropped copy',
    caughtBy: ['I5'],
    atSeed: 8,
    tamper: { node: ({ local: { replica } }) => (replica.recentWrites.record = () => undefined) },
    ...STEADY,
  },
  {
    name: 'a handoff compares fewer leaves than it drops',
    breaks: "a copy is dropped without any owner's confirmation",
    caughtBy: ['I5'],
    atSeed: 7,
    tamper: { node: skipsFirstLeaf },
    ...STEADY,
  },
  {
    name: 'a standby pulls only the keys that it has',
    isSample: true,
    breaks: 'each permanent failure loses a copy',
    caughtBy: ['B4'],
    atSeed: 5,
    tamper: { node: pullsOnlyOwnKeys },
    ...DEATHS,
  },
  {
    name: 'a standby counts before it has pulled',
    breaks: 'the status shows copies that do not exist',
    caughtBy: ['B4'],
    atSeed: 5,
    tamper: { node: ({ handoff: { standby } }) => (standby.copies.isComplete = () => true) },
    ...DEATHS,
  },
  {
    name: 'a standby does not pull while it is joining',
    breaks: 'replacements that wait for dead devices stay empty',
    caughtBy: ['B4'],
    atSeed: 7,
    tamper: { node: pullsOnlyWhenUp },
    ...DEATHS,
  },
];
