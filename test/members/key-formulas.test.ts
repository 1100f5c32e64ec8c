/** `KEY()` works in a query's filter at any level, and is stored only at level 4. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec, SavedView } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { loadRelease } from './releases.ts';
import { type Device, formTeam } from './virtual-team.ts';

const NAME: ColumnSpec = { field: 'name', label: 'Name', kind: 'text', role: 'title' };
const COLUMNS: readonly ColumnSpec[] = [NAME, { field: 'firm', label: 'Firm', kind: 'link', folder: 'firms' }];
const CODE: ColumnSpec = { field: 'code', label: 'Code', kind: 'formula', formula: 'KEY() & "@" & key(firm)' };
const VIEW: SavedView = {
  id: 'v',
  name: 'Acme',
  layout: 'table',

  colours: [{ name: 'Acme', colour: 'red', formula: 'KEY(firm) = "C-1"' }],
};
const bucket = 'jobs';

/** The title of one firm is the key of the other. */
async function fill(device: Device): Promise<void> {
  const put = (folder: string, key: string, values: object) =>
    device.call('put', {
      bucket: folder,
      key,
      value: JSON.stringify(values),
      contentType: 'application/json',
      encoding: 'utf8',
    });
  await device.call('setBucket', { bucket: 'firms', merging: 'auto' });
  await device.call('setColumns', { bucket: 'firms', columns: [NAME] });
  await device.call('setColumns', { bucket, columns: COLUMNS });
  await put('firms', 'C-1', { name: 'Acme' });
  await put('firms', 'D-2', { name: 'C-1' });
  const { ids } = await device.call('recordIds', { bucket: 'firms', keys: ['C-1', 'D-2'] });
  await put(bucket, 'j1', { name: 'Roof', firm: ids[0] });
  await put(bucket, 'j2', { name: 'j1', firm: ids[1] });
  await put(bucket, 'j3', { name: 'Door' });
}

async function found(device: Device, where: string): Promise<readonly string[]> {
  const { records, warnings = [] } = await device.call('queryRecords', { bucket, where, fields: '' });
  return [...records.map(({ key }) => key), ...warnings.map(({ code }) => code)];
}

const levelAt = async (device: Device) => (await device.call('status', {})).level;

test('KEY follows the rename, the move and the deletion of a linked record', TIMEOUT, async (t) => {
  const { ada, team } = await formTeam(t, ['ada']);
  await fill(ada);
  for (const where of ['KEY() = "j1"', 'KEY(Firm) = "C-1"', 'LEFT(KEY(firm)) = "C"'])
    assert.deepEqual(await found(ada, where), ['j1'], where);
  assert.deepEqual([await found(ada, 'KEY(Firm) = "Acme"'), await found(ada, 'ISBLANK(KEY(Firm))')], [[], ['j3']]);
  await assert.rejects(found(ada, 'KEY(Name) = "j1"'), { code: 'BAD_REQUEST', message: /isn’t a link/ });
  assert.ok((await levelAt(ada))!.current < 4, 'a filter raises no level');

  await ada.call('setColumns', { bucket, columns: [...COLUMNS, CODE] });
  assert.equal((await levelAt(ada))?.current, 4);
  assert.deepEqual(await found(ada, 'Code = "j1@C-1"'), ['j1']);
  let from = { bucket: 'firms', key: 'C-1' };
  for (const to of [
    { bucket: 'firms', key: 'C-9' },
    { bucket: 'former', key: '2026/C-9' },
  ]) {
    await ada.call('move', { from, to });
    await team.until(async () => assert.deepEqual(await found(ada, `Code = "j1@${to.key}"`), ['j1']));
    from = to;
  }
  await ada.call('deleteRecord', from);
  for (const read of ['Firm.Name', 'KEY(Firm)']) assert.deepEqual(await found(ada, `ISERROR(${read})`), ['j1'], read);
});

// @tier full: runs an earlier release
// @needs history
test('beside 0.5, KEY filters, and is stored once that device is updated', TIMEOUT, async (t) => {
  const released = await loadRelease('b5f3b76e');
  const { ada, team } = await formTeam(t, ['ada']);
  const ben = await team.add('ben', released);
  await ben.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await levelAt(ada))?.behind[0]?.understood, 3));
  await team.pass(10_000);
  await fill(ada);
  await ada.call('move', { from: { bucket: 'firms', key: 'D-2' }, to: { bucket: 'firms', key: 'D-3' } });
  assert.deepEqual(await found(ada, 'KEY(Firm) = "C-1"'), ['j1']);
  const { field, ...set } = CODE;
  const stores: readonly (() => Promise<unknown>)[] = [
    () => ada.call('setViews', { bucket, views: [VIEW] }),
    () => ada.call('changeSchema', { bucket, changes: [{ column: field, set }] }),
    () => ada.call('setColumns', { bucket, columns: [...COLUMNS, CODE] }),
  ];
  for (const store of stores) await assert.rejects(store, { code: 'NEEDS_UPDATE', message: /KEY.* ben/ });
  assert.deepEqual(await ada.call('schema', { bucket }), { columns: COLUMNS, views: [] });

  // Release 0.5 stores any text as a formula. Its table stays editable, and only a call needs the level.
  const theirs = { ...CODE, field: 'theirs', label: 'Theirs', formula: 'KEY()' };
  await team.until(() => ben.call('setColumns', { bucket, columns: [...COLUMNS, theirs] }));
  await ada.call('setColumns', {
    bucket,
    columns: [...COLUMNS, theirs, { ...CODE, formula: 'key & [KEY] & "KEY()"' }],
  });
  for (const store of stores) await assert.rejects(store, { code: 'NEEDS_UPDATE' });
  for (const device of [ada, ben]) await team.until(async () => assert.equal((await levelAt(device))?.current, 3));

  const cy = await team.add('cy');
  await cy.call('join', { invite: (await ben.call('invite', {})).invite });
  await team.until(async () => assert.equal((await cy.call('status', {})).membership?.status, 'up'));

  const restart = async (release: Device['release']): Promise<void> => {
    await ben.stop();
    ben.release = release;
    await ben.start();
  };
  await restart(undefined);
  await team.until(async () => assert.deepEqual((await levelAt(ada))?.behind, []));
  assert.equal((await levelAt(ada))?.current, 3);
  for (const store of stores) await team.until(store);
  await team.until(async () => assert.equal((await levelAt(ben))?.current, 4));
  await team.until(async () => assert.deepEqual(await found(ben, 'Code = "j1@C-1"'), ['j1']));

  const late = await team.add('dan', released);
  await assert.rejects(late.call('join', { invite: (await ada.call('invite', {})).invite }), /refused/);
  assert.notEqual((await levelAt(ada))?.refusedAt, null);

  // A downgraded device opens its data folder, keeps the formula, and syncs.
  await restart(released);
  await team.until(async () => assert.deepEqual(await found(ben, 'ISERROR(Code)'), ['j1', 'j2', 'j3']));
  await team.until(() => ben.call('changeSchema', { bucket, changes: [{ column: field, set: { label: 'Ref' } }] }));
  await team.until(async () => assert.deepEqual(await found(ada, 'Ref = "j1@C-1"'), ['j1']));
  assert.deepEqual(await levelAt(ben), { current: 4, understood: 3, behind: [], refusedAt: null });
});
