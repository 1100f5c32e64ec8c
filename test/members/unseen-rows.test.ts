// @tier ci
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fieldsMaybeStored, isKnownEmpty } from '../../main/data/columns/contents.ts';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

test('a table whose only row is on an offline device does not count as empty', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  const [bucket, key] = ['stock', 'Saw'];
  await ada.call('setBucket', { bucket, n: 1 });
  await team.until(async () => assert.equal((await ben.call('getBucket', { bucket })).n, 1));
  await ada.call('put', { bucket, key, value: '{"price":3}', encoding: 'utf8', contentType: 'application/json' });
  const { primaries } = await ada.call('placement', { bucket, key });
  const [owner, other] = primaries[0] === ada.member.backend.memberId ? [ada, ben] : [ben, ada];
  const { engine } = other.member.backend.activeSession;
  const findings = async () => ({
    isEmpty: await team.run(isKnownEmpty(engine, bucket)),
    isSubfolderEmpty: await team.run(isKnownEmpty(engine, bucket, 'old/')),
    fields: [...(await team.run(fieldsMaybeStored(engine, bucket, ['price', 'colour'])))],
  });
  assert.deepEqual(await findings(), { isEmpty: false, isSubfolderEmpty: true, fields: ['price'] });

  await owner.stop();
  assert.deepEqual(await findings(), { isEmpty: false, isSubfolderEmpty: false, fields: ['price', 'colour'] });
  assert.equal(await team.run(isKnownEmpty(engine, 'unused')), true);

  await other.call('put', { bucket, key: 'Axe', value: 'new', encoding: 'utf8', contentType: 'text/plain', w: 'any' });
  assert.equal((await other.call('everywhere', {}))?.isWhole, false);
});
