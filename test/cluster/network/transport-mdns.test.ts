// @tier ci
// @needs namespaces
/**
 * Tests mDNS between two network namespaces joined by veth pairs. Members must be found on every adapter, including one
 * that was unplugged and reconnected. Requires root and iproute2.
 */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { afterEach, before, beforeEach, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { provideNamespaces } from '../../provide/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { until } from '../harness/member-harness.ts';

type Side = 0 | 1;

const SPACES = [`rl-mdns-a-${process.pid}`, `rl-mdns-b-${process.pid}`] as const;
const PEER_SCRIPT = fileURLToPath(new URL('transport-mdns-peer.ts', import.meta.url));
let children: ChildProcess[] = [];

before(provideNamespaces, TIMEOUT);
beforeEach(() => {
  for (const space of SPACES) {
    ip('netns', 'add', space);
    ip('-n', space, 'link', 'set', 'lo', 'up');
  }
});
afterEach(() => {
  for (const child of children) child.kill('SIGKILL');
  children = [];
  for (const space of SPACES) ip('netns', 'del', space);
});

test('mDNS connects only members of one team over a LAN', TIMEOUT, async () => {
  plugIn('eth0', 77);
  const outputs = ['team-1', 'team-2'].flatMap((team) => [start(0, team, 77), start(1, team, 77)]);
  await until('both teams are connected', async () => outputs.every((output) => output().includes('connected')));
  for (const output of outputs) assert.equal(new Set(output().match(/(?<=^connected ).+/gm)).size, 1);
});

test('MB-152 members are found on a non-default adapter', TIMEOUT, async () => {
  plugIn('eth0', 77);
  plugIn('eth1', 78);
  // Multicast defaults to eth0, where the other member is unreachable.
  for (const space of SPACES) ip('-n', space, 'route', 'add', 'default', 'dev', 'eth0');
  ip('-n', SPACES[1], 'link', 'set', 'eth0', 'down');
  const outputs = [start(0, 'team-1', 78), start(1, 'team-1', 78)];
  await until('both members are connected', async () => outputs.every((output) => output().includes('connected')));
});

test('MB-152 a reconnected network adapter is used again', TIMEOUT, async () => {
  plugIn('eth0', 77);
  const first = start(0, 'team-1', 77);
  await until('the first member is running', async () => first().includes('listening'));
  await until('mDNS has joined its multicast group', async () =>
    ip('-n', SPACES[0], 'maddr', 'show', 'dev', 'eth0').includes('224.0.0.251'),
  );
  ip('-n', SPACES[0], 'link', 'del', 'eth0');
  plugIn('eth0', 77);
  const second = start(1, 'team-1', 77);
  await until('both members are connected', async () =>
    [first, second].every((output) => output().includes('connected')),
  );
});

/** Connects the two namespaces with a veth pair, addressed `10.<net>.0.1` and `.2`. */
function plugIn(adapter: string, net: number): void {
  ip('link', 'add', adapter, 'netns', SPACES[0], 'type', 'veth', 'peer', 'name', adapter, 'netns', SPACES[1]);
  for (const [side, space] of SPACES.entries()) {
    ip('-n', space, 'addr', 'add', `10.${net}.0.${side + 1}/24`, 'dev', adapter);
    ip('-n', space, 'link', 'set', adapter, 'up');
    if (adapter === 'eth0') ip('-n', space, 'route', 'replace', '224.0.0.0/4', 'dev', adapter);
  }
}

function start(side: Side, team: string, net: number): () => string {
  const args = ['netns', 'exec', SPACES[side], process.execPath, PEER_SCRIPT, team, `10.${net}.0.${side + 1}`];
  const child = spawn('ip', args, { stdio: ['ignore', 'pipe', 'inherit'] });
  children.push(child);
  let output = '';
  child.stdout.on('data', (data: Buffer) => {
    output += data.toString();
  });
  return () => output;
}

function ip(...args: string[]): string {
  return execFileSync('ip', args, { stdio: 'pipe', encoding: 'utf8' });
}
