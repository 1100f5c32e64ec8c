// @tier ci
/**
 * A script imports a changed list each night, and names its key column. In the fixture, 0.10 has imported `EARLIER` into
 * `command`, which that import made, and into `folder`, which a window made. A teammate has then set Nut's price to 45.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { SheetReport } from '../../main/contract/index.ts';
import { importNow, type SheetState } from '../../main/exchange/sheets/sheet-job.ts';
import { TIMEOUT } from '../patience.ts';
import { unpackTeam } from './released-devices.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const EARLIER = ['Bolt,10,1 Nut,20,2 Saw,30,3', 'Bolt,11,1 Nut,21,2 Saw,30,3'];
const DAY_MS = 24 * 3_600_000;

function scriptOf(team: VirtualTeam, device: Device, bucket: string) {
  const run = (list: string, options: Partial<SheetState['request']> = {}): Promise<SheetReport> => {
    const { dispatch } = device.member;
    const file = Buffer.from(`Part,n,price\n${list.replaceAll(' ', '\n')}`);
    const request = { bucket, contentType: 'text/csv', dryRun: false, keyColumn: 'Part', ...options };
    return team.run(importNow({ engine: dispatch.engine(), runner: dispatch.session().sheets }, file, '', request));
  };
  const table = async (): Promise<string> =>
    (await device.call('rows', { bucket })).rows
      .map(({ text = '' }) => Object.values(JSON.parse(text) as object))
      .join(' ');
  /** Returns the failed rows and the table. */
  const night = async (list: string, options?: Partial<SheetState['request']>) => {
    team.clock.jump(DAY_MS);
    await team.pass(3_000);
    const { failures } = await run(list, options);
    return [failures.map(({ row }) => row), await table()];
  };
  const setPrice = (key: string, to: string) => device.call('patch', { bucket, key, fields: [{ field: 'price', to }] });
  return { run, table, night, setPrice };
}

async function fiveNights(team: VirtualTeam, device: Device, bucket: string): Promise<void> {
  const { run, table, night, setPrice } = scriptOf(team, device, bucket);
  assert.deepEqual(await night('Bolt,12,1 Nut,22,2 Saw,30,3'), [[], 'Bolt,12,1 Nut,22,45 Saw,30,3']);
  await setPrice('Saw', '9');
  assert.deepEqual(await night('Axe,1,1 Bolt,11,2 Nut,23,2 Saw,31,3'), [[], 'Axe,1,1 Bolt,11,2 Nut,23,45 Saw,31,9']);
  assert.deepEqual(await night('Axe,2,1 Bolt,12,2 Nut,24,3 Saw,31,3'), [[4], 'Axe,2,1 Bolt,12,2 Nut,23,45 Saw,31,9']);
  const keeping = await night('Axe,3,1 Bolt,12,2 Nut,25,3 Saw,31,3', { onConflict: 'keep' });
  assert.deepEqual(keeping, [[], 'Axe,3,1 Bolt,12,2 Nut,25,45 Saw,31,9']);
  assert.deepEqual(await night('Axe,4,1 Bolt,12,3 Nut,26,3 Saw,32,3'), [[], 'Axe,4,1 Bolt,12,3 Nut,26,45 Saw,32,9']);

  const { job: id = '' } = await run('Bolt,13,3');
  await device.call('awaitJob', { id: (await device.call('undoJob', { id })).id });
  assert.deepEqual([(await run('Bolt,13,3')).written, await table()], [1, 'Axe,4,1 Bolt,13,3 Nut,26,45 Saw,32,9']);
}

test('a nightly list updates its own values, and spares a teammate’s', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const { night, setPrice } = scriptOf(team, ada, 'parts');
  for (const list of EARLIER) assert.deepEqual(await night(list), [[], list]);
  await setPrice('Nut', '45');
  await fiveNights(team, ada, 'parts');
});

for (const bucket of ['command', 'folder'])
  test(`a nightly list continues in the bucket "${bucket}" of 0.10`, TIMEOUT, async (t) => {
    const team = await unpackTeam(t, 'nightly-e0e8b487', ['ada']);
    const ada = await team.open('ada');
    assert.equal((await ada.call('job', { id: '0a9a7ebd77fe6a38' })).state, 'done');
    await fiveNights(team, ada, bucket);
  });
