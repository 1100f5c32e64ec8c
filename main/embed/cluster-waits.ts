/** Polls a cluster's members until their connections match its partition, or until they agree. */
import { systemClock } from '../base/runtime/clock.ts';
import { RingleafError } from '../client/index.ts';
import type { ClusterNode } from './cluster-node.ts';
import type { Peer } from './protocol.ts';

type Nodes = readonly ClusterNode[];
/** Returns the member's remaining differences, as sentences without their subject. */
type Check = (node: ClusterNode, nodes: Nodes) => Promise<readonly string[]>;

const TIMEOUT_MS = 60_000;
const POLL_MS = 50;

export function untilConnected(nodes: Nodes): Promise<void> {
  const block: Check = (node) => node.process.call('block', blockedFor(nodes, node)).then(() => []);
  return untilAllPass(nodes, [block, checkTeam, ifInTeam(checkConnections)], TIMEOUT_MS);
}

export async function untilSettled(nodes: Nodes, timeoutMs = TIMEOUT_MS): Promise<void> {
  const views = new Map<ClusterNode, Readonly<Record<string, string>>>();
  const compareKeys: Check = async (node) => {
    const { differences, view } = await node.process.call('compare', peersOf(nodes, node));
    views.set(node, view);
    return differences;
  };
  const compareViews: Check = async (node) => {
    const first = nodes.find(({ isRunning, isInTeam, group }) => isRunning && isInTeam && group === node.group) ?? node;
    const [own, other] = [views.get(node), views.get(first)];
    return Object.keys({ ...own, ...other })
      .filter((subject) => own?.[subject] !== other?.[subject])
      .map((subject) => `disagrees with ${first.name} on ${subject}`);
  };
  const merge: Check = async (node) => (await node.process.call('merge')).map((bucket) => `is merging "${bucket}"`);
  // One comparison is no snapshot: a hint or a scheduled merge may reach a member just after its turn.
  const checks = [checkConnections, compareKeys, compareViews, merge, compareKeys, merge];
  await untilAllPass(nodes, [checkTeam, ...checks.map(ifInTeam)], timeoutMs);
  for (const { name, crash } of nodes)
    if (crash !== undefined) throw new RingleafError('NO_CONNECTION', `${name}: ${crash.message}`, { cause: crash });
}

/** Runs each check on all running members, and starts over at the first difference. */
async function untilAllPass(nodes: Nodes, checks: readonly Check[], timeoutMs: number): Promise<void> {
  const awaited = new Set<ClusterNode>();
  let differences: readonly string[] = [];
  let cancel: (() => void) | undefined;
  const timedOut = new Promise<never>((_, reject) => {
    cancel = systemClock.after(timeoutMs, () => {
      const reasons = [...differences, ...[...awaited].map(({ name }) => `${name} has not answered`)];
      reject(
        new RingleafError(
          'TEAM_UNAVAILABLE',
          `The cluster did not settle within ${timeoutMs} ms: ${reasons.join('; ')}.`,
        ),
      );
    });
  });
  const run = async (check: Check, node: ClusterNode): Promise<readonly string[]> => {
    awaited.add(node);
    const found = await check(node, nodes);
    awaited.delete(node);
    return found.map((difference) => `${node.name} ${difference}`);
  };
  try {
    for (;;) {
      let found: readonly string[] = [];
      for (const check of checks) {
        const answers = nodes.filter(({ isRunning }) => isRunning).map((node) => run(check, node));
        found = (await Promise.race([timedOut, Promise.all(answers)])).flat();
        if (found.length > 0) break;
      }
      if (found.length === 0) return;
      differences = found;
      await Promise.race([timedOut, systemClock.sleep(POLL_MS)]);
    }
  } finally {
    cancel?.();
  }
}

function checkTeam(node: ClusterNode): Promise<readonly string[]> {
  return node.checkTeam().then(() => []);
}

function ifInTeam(check: Check): Check {
  return async (node, nodes) => (node.isInTeam ? check(node, nodes) : []);
}

function checkConnections(node: ClusterNode, nodes: Nodes): Promise<readonly string[]> {
  return node.process.call('reconnect', peersOf(nodes, node));
}

export function blockedFor(nodes: Nodes, self: ClusterNode): readonly string[] {
  return nodes.filter(({ group }) => group !== self.group).map(({ member }) => member.memberId);
}

function peersOf(nodes: Nodes, self: ClusterNode): readonly Peer[] {
  return nodes
    .filter((node) => node !== self && node.isInTeam)
    .map(({ member: { memberId, name, listen }, isRunning, group }) => ({
      memberId,
      name,
      listen,
      isReachable: isRunning && group === self.group,
    }));
}
