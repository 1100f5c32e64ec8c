// @tier ci
/** Patches of a record in conflict over HTTP, with the client and on the command line, against a real member. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { LAUNCHER, removeDir, startMember, temporaryDir } from '../harness/member-harness.ts';

const PATH = '/v1/buckets/jobs/keys/Bench';

test('programs change the undisputed fields of a record only with an option', TIMEOUT, async (t) => {
  const member = await startMember(await temporaryDir(), 'shop', ['--create-team', 'Shop', '--partitions', '16']);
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
  const words = ['patch', 'jobs', 'Bench', '--in-conflict', '--set', 'legs=3', '--data-dir', member.dataDir];
  await promisify(execFile)(process.execPath, [LAUNCHER, ...words]);

  const { siblings } = (await member.ask('GET', PATH)).json();
  assert.deepEqual(
    siblings.map(({ value }: { value: string }) => value).toSorted(),
    [435, 460].map((price) => JSON.stringify({ price, wood: 'oak', hours: 4, legs: 3 })),
  );
});
