// @tier ci
// @needs history
/** The order of rows in a team with a member of 0.10, which does not know the bucket of places. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { ORDER_BUCKET } from '../../../main/base/formats/internal-buckets.ts';
import { dragRow, readOrder } from '../../members/row-order-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { removeDir, type RunningMember, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import { openSocketApi } from '../harness/socket-api.ts';
import { allSeeAll } from '../harness/team-steps.ts';

const bucket = 'tasks';

test('the order survives while 0.10 syncs, edits, renames, restores and backs up', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const released = join(await provideRelease('e0e8b4878'), 'main/ringleaf.js');
  const running: RunningMember[] = [];
  const start = async (name: string, args: readonly string[], launcher?: string) => {
    const member = await startMember(join(dir, name), name, args, launcher);
    running.push(member);
    const { api, close } = await openSocketApi(member);
    t.after(close);
    return { member, api };
  };
  t.after(() => Promise.all(running.map((member) => member.kill())).then(() => removeDir(dir)));
  const current = await start('new', ['--create-team', 'Test', '--partitions', '8']);
  const old = await start('old', ['--join', (await current.api.invite({})).invite], released);
  await allSeeAll(running);

  const csv = { headers: { 'content-type': 'text/csv' }, body: 'key,n\nMeasure,1\nDraw,2\nOrder,3\nBuild,4' };
  assert.equal((await current.member.ask('POST', `/v1/buckets/${bucket}/import`, csv)).status, 200);
  await dragRow(current.api, bucket, 'Order', 'before', 'Draw');
  await current.api.setViews({ bucket, views: [{ id: 'plan', name: 'Plan', layout: 'table', rowOrder: 'manual' }] });
  await soon(async () => {
    assert.equal((await old.api.keys({ bucket: ORDER_BUCKET, here: true })).keys.length, 2);
    assert.equal((await old.api.schema({ bucket })).views.length, 1);
  });

  await old.api.patch({ bucket, key: 'Draw', fields: [{ field: 'n', to: '5' }] });
  await old.api.move({ from: { bucket, key: 'Measure' }, to: { bucket, key: 'Survey' } });
  await old.api.deleteRecord({ bucket, key: 'Order' });
  await old.api.undelete({ bucket, key: 'Order' });
  await old.api.put({ bucket, key: 'Added', value: '{}', encoding: 'utf8', contentType: 'application/json' });
  await old.api.changeSchema({ bucket, changes: [{ view: 'plan', set: { name: 'Steps' } }] });
  const expected = ['Survey', 'Order', 'Draw', 'Build', 'Added'];
  await soon(async () => {
    const { records } = await current.api.queryRecords({ bucket, view: 'Steps' });
    assert.deepEqual(
      records.map(({ key }) => key),
      expected,
    );
  });

  assert.ok(!(await old.api.buckets({})).buckets.includes(ORDER_BUCKET));
  assert.deepEqual((await old.api.conflicts({})).conflicts, []);
  assert.doesNotMatch((await old.member.ask('GET', '/metrics')).text, /^ringleaf_events_total\{.*kind="rejected"/m);
  await old.api.setBackups({ dir: join(dir, 'backups'), passphrase: null });
  const { last } = await old.api.runBackup({});
  assert.equal(last?.complete, true);
  const other = await start('other', ['--create-team', 'Other', '--partitions', '8']);
  assert.deepEqual((await other.api.restoreBackup({ file: last.file })).failed, []);
  assert.deepEqual((await readOrder(other.api, bucket)).keys, expected);

  const backup = await current.member.ask('GET', `/v1/export?bucket=${bucket}`);
  assert.ok(backup.text.includes(ORDER_BUCKET));
  const restored = await old.member.ask('POST', '/v1/import', { body: backup.text });
  assert.deepEqual([restored.status, restored.json().failures], [200, 0]);
});
