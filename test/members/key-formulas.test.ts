/** `KEY()` in the filters of queries and in the formulas of columns. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const NAME: ColumnSpec = { field: 'name', label: 'Name', kind: 'text', role: 'title' };
const COLUMNS: readonly ColumnSpec[] = [NAME, { field: 'firm', label: 'Firm', kind: 'link', folder: 'firms' }];
const CODE: ColumnSpec = { field: 'code', label: 'Code', kind: 'formula', formula: 'KEY() & "@" & key(firm)' };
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

test('KEY follows the rename, the move and the deletion of a linked record', TIMEOUT, async (t) => {
  const { ada, team } = await formTeam(t, ['ada']);
  await fill(ada);
  for (const where of ['KEY() = "j1"', 'KEY(Firm) = "C-1"', 'LEFT(KEY(firm)) = "C"'])
    assert.deepEqual(await found(ada, where), ['j1'], where);
  assert.deepEqual([await found(ada, 'KEY(Firm) = "Acme"'), await found(ada, 'ISBLANK(KEY(Firm))')], [[], ['j3']]);
  await assert.rejects(found(ada, 'KEY(Name) = "j1"'), { code: 'BAD_REQUEST', message: /isn’t a link/ });

  await ada.call('setColumns', { bucket, columns: [...COLUMNS, CODE] });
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
