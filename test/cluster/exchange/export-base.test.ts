// @tier ci
/** Exports a table with its base from a real member, and imports the edited file on the command line. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { LAUNCHER, removeDir, startMember, temporaryDir } from '../harness/member-harness.ts';

const URL = '/v1/buckets/stock';

test('a base and the options for edited cells work over HTTP and on the command line', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const member = await startMember(join(dir, 'ada'), 'ada', ['--create-team', 'Shop', '--partitions', '8']);
  t.after(async () => {
    await member.kill();
    await removeDir(dir);
  });
  const ringleaf = (...words: readonly string[]) =>
    spawnSync(process.execPath, [LAUNCHER, ...words, '--data-dir', member.dataDir], { encoding: 'utf8' });
  const send = (body: string, query = '') => member.ask('POST', `${URL}/import${query}`, { body });
  const stock = async () => (await member.ask('GET', `${URL}/export`)).text.trim().split('\r\n');
  const file = join(dir, 'stock.csv');

  await send('key,n,price\nBolt,85,1\nNut,50,1');
  assert.equal(ringleaf('export', 'stock', '--format', 'csv', '--base', '--file', file).status, 0);
  await send('key,n,price\nBolt,70,1\nNut,49,3');
  const edited = (await readFile(file, 'utf8')).replace('Nut,50,1,base1:', 'Nut,50,2,base1:');
  await writeFile(file, edited);

  const { written, warnings } = (await send(edited)).json() as { written: number; warnings: { code: string }[] };
  assert.deepEqual([written, warnings.map(({ code }) => code)], [0, ['EDIT_KEPT', 'CELL_CONFLICT', 'EDIT_KEPT']]);
  assert.equal(ringleaf('import', file, '--bucket', 'stock', '--on-conflict', 'overwrite').status, 0);
  assert.deepEqual(await stock(), ['key,n,price', 'Bolt,70,1', 'Nut,49,2']);

  await send('key,price,size\nBolt,2.5,3/4');
  await writeFile(file, 'key,price,size\nBolt,2.5,03/04/26\nNut,"1,125",');
  const { stdout } = ringleaf('import', file, '--bucket', 'stock', '--dry-run');
  assert.match(stdout, /row 2: AMBIGUOUS_TEXT .*--edited-texts[^]*row 3: AMBIGUOUS_NUMBER .*--edited-numbers/);
  ringleaf('import', file, '--bucket', 'stock', '--edited-numbers', 'comma', '--edited-texts', 'keep');
  assert.deepEqual(await stock(), ['key,n,price,size', 'Bolt,70,2.5,3/4', 'Nut,49,1.125,']);

  for (const option of ['onConflict', 'editedNumbers', 'editedTexts'])
    assert.equal((await send(edited, `?${option}=merge`)).status, 400);
  assert.equal((await member.ask('GET', `${URL}/export?format=zip&base=true`)).status, 400);
  assert.match(ringleaf('export', 'stock', '--base').stderr, /--base requires --format csv or xlsx/);
});
