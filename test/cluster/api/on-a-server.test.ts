// @tier ci
/** A member as an operator runs it: under a host name, probed and scraped. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import WebSocket from 'ws';
import { allRoutes } from '../../../main/server/api/http/routes/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { execCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, soon, temporaryDir, type ServingMember } from '../harness/member-harness.ts';

const HOSTS = ['--http-host', 'NAS.example', '--http-host', 'localhost:9401'];
const AS_TERMINAL = ['--import', 'data:text/javascript,process.stdout.isTTY=true'];
const ANONYMOUS = { headers: { authorization: undefined } };

let dir: string;
let member: ServingMember;

async function ringleaf(...words: readonly string[]): Promise<string> {
  return (await execCommand(member.dataDir, words)).stdout;
}

before(async () => {
  dir = await temporaryDir();
  const first = ['--create-team', 'Test', '--partitions', '2', '--zone', 'attic', '--weight', '2'];
  member = await startLocalMember(join(dir, 'nas'), 'nas', [...first, ...HOSTS]);
});

after(async () => {
  await member.stop();
  await removeDir(dir);
});

test('the named hosts are served, and no others', TIMEOUT, async () => {
  const statusFor = async (host: string) => (await member.ask('GET', '/v1/status', { headers: { host } })).status;
  for (const host of [`nas.example:${member.port}`, 'nas.example', 'localhost:9401'])
    assert.equal(await statusFor(host), 200, host);
  for (const host of [`other.example:${member.port}`, 'nas.example:9401', 'localhost:9402'])
    assert.equal(await statusFor(host), 403, host);
});

test('a member without a team is healthy, but not ready', TIMEOUT, async (t) => {
  const alone = await startLocalMember(join(dir, 'alone'), 'alone');
  t.after(() => alone.stop());
  const refusal = await alone.ask('GET', '/readyz', ANONYMOUS);
  assert.deepEqual([refusal.status, refusal.json().status], [503, 'no-team']);
  assert.equal((await alone.ask('GET', '/healthz', ANONYMOUS)).status, 200);
  const ready = await member.ask('GET', '/readyz', ANONYMOUS);
  assert.deepEqual([ready.status, ready.json()], [200, { status: 'ready' }]);
});

test('a metrics token opens only the metrics, until it is revoked', TIMEOUT, async () => {
  const { id, token } = JSON.parse(await ringleaf('tokens', 'create', 'Prometheus', '--metrics', '--json'));
  await member.stop();
  member = await startLocalMember(member.dataDir, 'nas', HOSTS);
  const headers = { authorization: `Bearer ${token}` };
  assert.equal((await member.ask('GET', '/metrics', { headers })).status, 200);
  for (const { method, path } of allRoutes({} as never, {} as never, {} as never))
    if (path.startsWith('/v1/')) assert.equal((await member.ask(method, path, { headers })).status, 403, path);
  const scoped = { ...headers, 'x-scope': '{"buckets":["notes"]}' };
  assert.equal((await member.ask('GET', '/v1/buckets', { headers: scoped })).status, 403);
  await assert.rejects(once(new WebSocket(`ws://127.0.0.1:${member.port}/v1/socket?token=${token}`), 'open'), /403/);
  assert.match(await ringleaf('tokens'), / Prometheus +metrics /);

  await member.ask('DELETE', `/v1/tokens/${id}`);
  assert.equal((await member.ask('GET', '/metrics', { headers })).status, 401);
});

test('a token is either for buckets or for the metrics', TIMEOUT, async () => {
  for (const scope of [{}, { metrics: false }, { metrics: true, write: true }, { metrics: true, buckets: ['a'] }]) {
    const body = JSON.stringify({ name: 'T', ...scope });
    const answer = await member.ask('POST', '/v1/tokens', { headers: { 'content-type': 'application/json' }, body });
    assert.equal(answer.status, 400, body);
  }
});

test('the metrics have the version, readiness, disk use and pending transfers', TIMEOUT, async () => {
  const { version } = (await member.ask('GET', '/v1/status')).json();
  const { text } = await member.ask('GET', '/metrics');
  for (const line of [`build_info{version="${version}"} 1`, 'ready 1', 'transfers_pending 0'])
    assert.ok(text.includes(`\nringleaf_${line}\n`), line);
  for (const name of ['store', 'disk_free', 'disk_size'])
    assert.match(text, new RegExp(`^ringleaf_${name}_bytes [1-9]\\d*$`, 'm'));
});

test('in a pipe, the rows of the members and the ring end with an id', TIMEOUT, async () => {
  for (const command of ['members', 'ring'])
    assert.match(await ringleaf(command), new RegExp(` ${member.memberId}\n$`));
});

test('with --wide, the members end with zone, weight and encryption, and the ring with names', TIMEOUT, async () => {
  assert.match(await ringleaf('members', '--wide'), / member +zone +weight +encrypted\n.* attic +2 +(off|unknown)\n$/);
  assert.match(
    await ringleaf('ring', '--wide'),
    new RegExp(`\npartition +owners +names\n0 +${member.memberId} +nas\n`),
  );
});

test('the ready line has the token only on a terminal, and never with --hide-token', TIMEOUT, async () => {
  const dataDir = join(dir, 'logged');
  const args = ['start', '--data-dir', dataDir, '--no-mdns', '--no-dht', '--http', '127.0.0.1:0'];
  for (const [node, options, hasToken] of [
    [[], [], false],
    [AS_TERMINAL, [], true],
    [AS_TERMINAL, ['--hide-token'], false],
  ] as const) {
    const child = spawn(process.execPath, [...node, LAUNCHER, ...args, ...options]);
    const exited = once(child, 'exit');
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
    try {
      await soon(async () => assert.match(output, /"event":"ready".*"ui":"http:.*\n/));
    } finally {
      child.kill();
      await exited;
    }
    const token = (await readFile(join(dataDir, 'http-token'), 'utf8')).trim();
    assert.equal(output.includes(token), hasToken, [...node, ...options].join(' '));
  }
});
