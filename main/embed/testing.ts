/** `ringleaf/testing`: see docs/reference/embedding.md. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { RingleafError } from '../client/index.ts';
import { SerialQueue } from '../shared/serial-queue.ts';
import { ClusterNode } from './cluster-node.ts';
import type { Cluster, ClusterMember, ClusterMemberOptions, ClusterOptions } from './cluster-types.ts';
import { blockedFor, untilConnected, untilSettled } from './cluster-waits.ts';
import { checkOptions, DEFAULT_TEAM_NAME, MEMBER_RULES, type Rule } from './options.ts';

export type * from './cluster-types.ts';

type Nodes = readonly ClusterNode[];

/** Each member is a process, so a mistyped count could exhaust the computer's memory. */
const MEMBERS_MAX = 50;
/** Fewer partitions than in a real team make joins and comparisons faster. */
const PARTITIONS = 64;
/** Node's timers fire at once for longer delays. */
const TIMEOUT_MAX_MS = 2 ** 31 - 1;

const isCount = (value: unknown, max: number): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= max;

const CLUSTER_RULES: Readonly<Record<keyof ClusterOptions, Rule>> = {
  members: [
    `an integer from 1 to ${MEMBERS_MAX}, or an array with the options of each member`,
    (value) => isCount(Array.isArray(value) ? value.length : value, MEMBERS_MAX),
  ],
  createTeam: MEMBER_RULES.createTeam,
  partitions: MEMBER_RULES.partitions,
  dir: MEMBER_RULES.dataDir,
};
const NODE_RULES = Object.fromEntries(
  (['name', 'person', 'zone', 'weight', 'onLog', 'logLevel'] as const).map((name) => [name, MEMBER_RULES[name]]),
);
const TIMEOUT_RULE: Rule = [`an integer from 1 to ${TIMEOUT_MAX_MS}`, (value) => isCount(value, TIMEOUT_MAX_MS)];

/**
 * Starts a team of real members on loopback, each of which counts as a machine. Resolves when all have joined.
 * @throws TypeError for a bad option, and RingleafError if a member cannot start.
 */
export function startCluster<const Count extends number = 3>(options?: ClusterOptions<Count>): Promise<Cluster<Count>>;
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  checkOptions('startCluster', options, CLUSTER_RULES);
  const { members = 3, createTeam = DEFAULT_TEAM_NAME, partitions = PARTITIONS } = options;
  const each: readonly ClusterMemberOptions[] =
    typeof members === 'number' ? Array.from({ length: members }, () => ({})) : members;
  for (const one of each) checkOptions('A cluster member', one, NODE_RULES);

  const dir = resolve(options.dir ?? (await mkdtemp(join(tmpdir(), 'ringleaf-'))));
  const temporaryDir = options.dir === undefined ? dir : undefined;
  const nodes = each.map((one, index) => {
    const id = `member-${index + 1}`;
    const founding = index === 0 && { createTeam, partitions };
    return new ClusterNode(
      { ...one, ...founding, name: one.name ?? id, machine: id, dataDir: join(dir, id) },
      temporaryDir,
    );
  });
  const release = async (): Promise<void> => {
    // Pending writes matter only if the data is kept. They need the other members for their quorums.
    if (temporaryDir === undefined) await Promise.all(nodes.map((node) => node.closeClientAfterWrites()));
    await Promise.all(nodes.map((node) => node.close()));
    if (temporaryDir !== undefined) await rm(temporaryDir, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    await formTeam(nodes);
    await untilSettled(nodes);
  } catch (error) {
    await release();
    throw error;
  }
  return clusterOf(nodes, release);
}

async function formTeam([founder, ...joiners]: Nodes): Promise<void> {
  if (founder === undefined) return;
  const founded = founder.start([]);
  const invite = (): Promise<string> => founded.then(() => founder.process.call('invite', {}));
  await finishAll([founded, ...joiners.map((joiner) => joiner.start([], invite))]);
}

function clusterOf(nodes: Nodes, release: () => Promise<void>): Cluster {
  const queue = new SerialQueue();
  let closing: Promise<void> | undefined;
  const close = (): Promise<void> => (closing ??= release());
  const assertOpen = (): void => {
    if (closing !== undefined) throw new RingleafError('CLOSED', 'The cluster is closed.');
  };
  const inTurn = (operation: () => Promise<void>): Promise<void> =>
    queue.run(async () => {
      assertOpen();
      await operation().finally(assertOpen);
    });
  return {
    members: nodes.map(({ member }) => member),
    partition: (...groups) =>
      inTurn(async () => {
        if (!groups.every((group) => Array.isArray(group)))
          throw new TypeError('partition takes arrays of members, as in partition([a], [b, c]).');
        select(nodes, groups.flat());
        await regroup(nodes, groups);
      }),
    heal: () => inTurn(() => regroup(nodes, [])),
    stop: (...members) => inTurn(async () => stop(nodes, select(nodes, members))),
    restart: (...members) =>
      inTurn(async () => {
        const chosen = select(nodes, members);
        await stop(nodes, chosen);
        assertOpen();
        await finishAll(chosen.map((node) => node.start(blockedFor(nodes, node))));
        await untilConnected(nodes);
      }),
    settle: (options = {}) =>
      inTurn(async () => {
        checkOptions('settle', options, { timeoutMs: TIMEOUT_RULE });
        await untilSettled(nodes, options.timeoutMs);
      }),
    close,
    [Symbol.asyncDispose]: close,
  };
}

/** @throws TypeError unless `members` lists some of the cluster's members, each once. */
function select(nodes: Nodes, members: readonly ClusterMember[]): Nodes {
  const chosen = nodes.filter(({ member }) => members.includes(member));
  if (chosen.length > 0 && chosen.length === members.length) return chosen;
  throw new TypeError('Pass one or more items of cluster.members, each only once.');
}

async function regroup(nodes: Nodes, groups: readonly (readonly ClusterMember[])[]): Promise<void> {
  const groupOf = ({ member }: ClusterNode): number => groups.findIndex((group) => group.includes(member));
  // New cuts come first. Otherwise a member that changes sides could briefly connect both.
  await applyGroups(nodes, (node) => `${node.group}/${groupOf(node)}`);
  await applyGroups(nodes, (node) => String(groupOf(node)));
}

async function applyGroups(nodes: Nodes, groupOf: (node: ClusterNode) => string): Promise<void> {
  for (const node of nodes) node.group = groupOf(node);
  await untilConnected(nodes);
}

async function stop(nodes: Nodes, chosen: Nodes): Promise<void> {
  await Promise.all(chosen.map((node) => node.stop()));
  await untilConnected(nodes);
}

/** Like `Promise.all`, but leaves no task running after a failure. */
async function finishAll(tasks: readonly Promise<void>[]): Promise<void> {
  await Promise.allSettled(tasks);
  await Promise.all(tasks);
}
