/** Members merge the body of a record as a note. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BODY_FIELD } from '../../main/shared/merge/body-field.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'Machines';

async function save(device: Device, record: object): Promise<void> {
  const name = { bucket, key: 'Lathe' };
  const { context } = await device.call('get', { ...name, r: 'one' });
  const version = { value: JSON.stringify(record), encoding: 'utf8', contentType: 'application/json' } as const;
  await device.call('put', { ...name, ...version, w: 'any', ...(context !== '' && { context }) });
}

for (const field of [BODY_FIELD, 'notes'])
  for (const key of ['Lathe', 'Renamed'])
    // @tier ci
    test(`bodies in ${field} that were begun apart merge in ${key}`, TIMEOUT, async (t) => {
      const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
      await ada.call('beginBucket', { bucket });
      await save(ada, { room: 'A' });
      await team.pass(5_000);
      await team.separate([ada], [ben]);
      for (const [device, line] of [
        [ada, 'Oil the spindle\n'],
        [ben, 'Check the belt\n'],
      ] as const) {
        await device.call('changeSchema', {
          bucket,
          changes: [{ column: field, set: { kind: 'text', role: 'body' } }],
        });
        await save(device, { room: 'A', [field]: line });
      }
      if (key !== 'Lathe') await ada.call('move', { from: { bucket, key: 'Lathe' }, to: { bucket, key } });
      await team.heal();
      await team.until(async () => {
        const { siblings } = await ben.call('get', { bucket, key, r: 'all' });
        const bodies = siblings.map(({ value }) =>
          JSON.parse(value ?? '')
            [field].trim()
            .split('\n')
            .sort(),
        );
        assert.deepEqual(bodies, [['Check the belt', 'Oil the spindle']]);
        assert.deepEqual(
          (await ben.call('search', { q: 'spindle belt' })).hits.map((hit) => hit.key),
          [key],
        );
      });
      assert.equal((await ben.call('schema', { bucket })).columns.length, 1);
    });

test('the pictures of a body move with their row', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  await ada.call('changeSchema', { bucket, changes: [{ column: BODY_FIELD, set: { kind: 'text', role: 'body' } }] });
  for (const key of ['a.png', 'b.png'])
    await ada.call('put', { bucket, key, value: '/w==', encoding: 'base64', contentType: 'image/png' });
  await save(ada, { [BODY_FIELD]: 'Front\n![](a.png)\n![[b.png]]\n' });
  const to = { bucket: 'Sold', key: 'Lathe' };
  await ada.call('move', { from: { bucket, key: 'Lathe' }, to });
  await team.until(async () =>
    assert.deepEqual(
      (await ada.call('links', to)).links.map((link) => link.to?.bucket),
      ['Sold', 'Sold'],
    ),
  );
});
