// @tier ci
/** A whole member leaves a team with a folder while most devices are offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'notes';
const DRAFT = { bucket, key: 'Draft.md' };
const PLAN = { bucket, key: 'Plan.md' };

test('a leave names the devices that it waits for, and needs two of them for a folder', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, dan, eve, fay } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay']);
  await fay.call('beginBucket', { bucket });
  await fay.call('put', { ...DRAFT, value: 'first', encoding: 'utf8', contentType: 'text/markdown' });
  await fay.call('addComment', { ...DRAFT, text: 'Early' });
  await fay.call('move', { from: DRAFT, to: PLAN });
  await fay.call('setFolderTitle', { bucket, title: 'Drafts' });
  await team.pass(30_000);
  for (const device of [ben, cleo, dan, eve]) await device.stop();
  const { context } = await fay.call('get', { ...PLAN, r: 'one' });
  await fay.call('put', { ...PLAN, value: 'second', encoding: 'utf8', contentType: 'text/markdown', context });
  await fay.call('addComment', { ...PLAN, text: 'Late' });
  await fay.call('setFolderTitle', { bucket, title: 'Handbook' });

  const { status, waitingFor } = await fay.call('leave', { timeoutMs: 30_000 });
  assert.deepEqual([status, waitingFor.length], ['leaving', 4]);
  assert.match((await fay.call('status', {})).warnings.join(), /Waiting for: ben, cleo, dan, eve\./);
  await ben.start();
  assert.equal((await fay.call('leave', { timeoutMs: 60_000 })).status, 'left');

  await ada.stop();
  for (const device of [cleo, dan, eve]) await device.start();
  await team.until(async () => {
    const { siblings } = await eve.call('get', PLAN);
    assert.deepEqual(
      siblings.map(({ value }) => value),
      ['second'],
    );
    assert.ok((await eve.call('history', PLAN)).versions.some(({ value }) => value === 'first'));
    assert.match(JSON.stringify(await eve.call('comments', PLAN)), /Early.*Late/);
    assert.equal((await eve.call('buckets', {})).titles?.[bucket], 'Handbook');
  }, 60_000);
});
