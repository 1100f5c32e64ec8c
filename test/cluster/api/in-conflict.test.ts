// @tier ci
/** Patches and exports of a record in conflict over HTTP, with the client and on the command line. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { execCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { removeDir, temporaryDir } from '../harness/member-harness.ts';

const PATH = '/v1/buckets/jobs/keys/Bench';

test('programs change or export a record in conflict only with an option', TIMEOUT, async (t) => {
  const member = await startLocalMember(await temporaryDir(), 'shop', ['--create-team', 'Shop', '--partitions', '16']);
  const client = await connect({ url: member.url, token: member.token });
  t.after(async () => {
    client.close();
    await member.kill();
    await removeDir(member.dataDir);
  });
  const send = (method: string, path: string, body: object, headers = {}) =>
    member.ask(method, path, {
      body: JSON.stringify(body),
      headers: { 'content-type': 'application/json', ...headers },
    });
  const { context } = (await send('PUT', PATH, { price: 420 })).json();
  for (const price of [435, 460]) await send('PUT', PATH, { price }, { 'x-causal-context': context });

  assert.equal((await send('PATCH', PATH, { set: { wood: 'oak' } })).status, 409);
  assert.equal((await send('PATCH', `${PATH}?inConflict=true`, { set: { wood: 'oak' } })).status, 200);
  const refused = await send('PATCH', `${PATH}?inConflict=true`, { set: { price: 1, wood: 'elm' } });
  assert.equal(refused.status, 409);
  assert.match(refused.text, /"HAS_SIBLINGS".*"disputed":\["price"\]/);

  const jobs = client.bucket<Record<string, unknown>>('jobs');
  await assert.rejects(jobs.patch('Bench', { set: { hours: 4 } }), { code: 'HAS_SIBLINGS' });
  await jobs.patch('Bench', { set: { hours: 4 } }, { inConflict: true });
  const words = ['patch', 'jobs', 'Bench', '--in-conflict', '--set', 'legs=3'];
  await execCommand(member.dataDir, words);

  const { siblings } = (await member.ask('GET', PATH)).json();
  assert.deepEqual(
    siblings.map(({ value }: { value: string }) => value).toSorted(),
    [435, 460].map((price) => JSON.stringify({ price, wood: 'oak', hours: 4, legs: 3 })),
  );

  const other = `/v1/buckets/jobs/keys/${encodeURIComponent('Tür, alt')}`;
  const seen = { 'x-causal-context': (await send('PUT', other, { price: 1 })).json().context };
  await send('PUT', other, { price: 2 }, seen);
  await member.ask('DELETE', other, { headers: seen });
  await send('PUT', '/v1/buckets/jobs/keys/Stool', { price: 30 });
  const { status, headers } = await member.ask('GET', '/v1/buckets/jobs/export');
  assert.deepEqual(
    [status, headers['x-in-conflict'], headers['x-conflict-keys']],
    [200, '2', 'Bench,T%C3%BCr%2C%20alt'],
  );

  const file = join(member.dataDir, 'jobs.csv');
  const exportJobs = (...options: string[]) => execCommand(member.dataDir, ['export', 'jobs', ...options]);
  await assert.rejects(exportJobs('--format', 'csv', '--file', file), {
    code: 3,
    stderr: /2 rows have conflicts.*Bench.*Tür, alt.*--in-conflict/s,
  });
  assert.match(await readFile(file, 'utf8'), /Stool,30/);
  assert.match((await exportJobs('--format', 'xlsx', '--file', file, '--in-conflict')).stderr, /Bench/);
  assert.match((await exportJobs()).stdout, /435.*460|460.*435/s);
});
