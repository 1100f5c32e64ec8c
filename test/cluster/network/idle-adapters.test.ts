// @tier ci
// @needs namespaces
/** Counts how often a real member lists its network adapters. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import { removeDir, soon, temporaryDir, until, type SeatedMember } from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { joinTeamIn } from '../harness/team-steps.ts';

const COUNTER = new URL('count-listings.ts', import.meta.url).href;
/** The cache's lifetime, less a margin for a process that is descheduled while it lists. */
const PAUSE_MS_MIN = 8_000;

test('an idle member with two teams lists its adapters about every 10 s, and follows a change', TIMEOUT, async (t) => {
  await provideNamespaces();
  const dir = await temporaryDir();
  const lab = new NamespaceLab(['m1', 'm2'].map((name) => ({ name, subnet: 0 })));
  const members: SeatedMember[] = [];
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    lab.destroy();
    await removeDir(dir);
  });
  const seats = [
    { name: 'm1', prefix: [...lab.prefix('m1'), 'env', `NODE_OPTIONS=--import=${COUNTER}`] },
    { name: 'm2', prefix: lab.prefix('m2') },
  ];
  members.push(...(await joinTeamIn(dir, seats, [])));
  const [counted, teammate] = members as [SeatedMember, SeatedMember];
  assert.equal((await counted.ask('POST', '/v1/teams', { body: '{"name":"Second"}' })).status, 200);

  const idleSinceMs = Date.now();
  const listings = (): number[] =>
    [...counted.log().matchAll(/^adapters listed at (\d+)$/gm)]
      .map(([, atMs]) => Number(atMs))
      .filter((atMs) => atMs > idleSinceMs);
  // A busy machine can delay an mDNS query, which causes an extra listing.
  await soon(async () => {
    const [previous = 0, latest = 0] = listings().slice(-2);
    assert.ok(latest - previous >= PAUSE_MS_MIN, `${listings().length} listings in ${Date.now() - idleSinceMs} ms`);
  });

  const address = `/ip4/${lab.readdress('m1')}/`;
  await until('the teammate knows the new address', async () =>
    (await teammate.ask('GET', '/v1/members')).text.includes(address),
  );
});
