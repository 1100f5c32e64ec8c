// @tier full: unusual networks, load or rare administration
/** Tests that members keep their loopback ports across restarts, so peers and windows find them without mDNS. */
import assert from 'node:assert/strict';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  startMember,
  startTeam,
  temporaryDir,
  until,
  type RunningMember,
} from '../harness/member-harness.ts';
import { allSeeAll, writeToAll } from '../harness/team-steps.ts';

let dir: string;
let members: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
  members = await startTeam(dir, 2);
}, TIMEOUT);
after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

test('MB-150 two restarted members reconnect without mDNS', TIMEOUT, async () => {
  const before = members.map(({ listen, url }) => ({ listen, url }));
  await restart();
  assert.deepEqual(
    members.map(({ listen, url }) => ({ listen, url })),
    before,
  );
  await allSeeAll(members);
  const written = await writeToAll(members[0]!, '/v1/buckets/b/keys/met', { body: 'again' });
  assert.equal(written.json().acks, 2, written.text);
});

test('MB-150 a member whose ports were taken picks new ones and reports it', TIMEOUT, async () => {
  const [first] = members as [RunningMember];
  const ports = [Number(/\/tcp\/(\d+)/.exec(first.listen[0] ?? '')?.[1]), first.port];
  let others: readonly Server[] = [];
  await restart(async () => {
    others = await Promise.all(ports.map(hold));
  });
  try {
    const [now] = members as [RunningMember];
    assert.equal(
      now.listen.some((address) => address.includes(`/tcp/${ports[0]}/`)),
      false,
    );
    assert.notEqual(now.port, ports[1]);
    await allSeeAll(members);
    const report = (await now.ask('GET', '/v1/doctor')).json();
    const finding = report.findings.find(({ id }: { id: string }) => id === 'port-taken');
    assert.match(finding?.seen.join(' ') ?? '', new RegExp(`${ports[0]}`));
  } finally {
    for (const other of others) other.close();
  }
  const moved = members.map(({ listen, url }) => ({ listen, url }));
  await restart();
  assert.deepEqual(
    members.map(({ listen, url }) => ({ listen, url })),
    moved,
    'the new ports must be reused',
  );
  await until('the doctor reports no problem', async () => {
    const { findings } = (await members[0]!.ask('GET', '/v1/doctor')).json();
    return !findings.some(({ id }: { id: string }) => id === 'port-taken');
  });
});

async function restart(meanwhile: () => Promise<void> = () => Promise.resolve()): Promise<void> {
  assert.deepEqual(await Promise.all(members.map((member) => member.stop())), [0, 0]);
  await meanwhile();
  members = await Promise.all([1, 2].map((number) => startMember(join(dir, `m${number}`), `m${number}`)));
}

async function hold(port: number): Promise<Server> {
  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, '127.0.0.1', resolve));
  return server;
}
