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
  await send('key,n,price\nBolt,70,1\nNut,49,3', '?key=key');
  const edited = (await readFile(file, 'utf8')).replace('Nut,50,1,base1:', 'Nut,50,2,base1:');
  await writeFile(file, edited);

  const refused = ringleaf('import', file, '--bucket', 'stock');
  assert.equal(refused.status, 1);
  assert.match(refused.stdout, /row 3: KEY_EXISTS .*--on-conflict/);
  assert.equal(ringleaf('import', file, '--bucket', 'stock', '--on-conflict', 'overwrite').status, 0);
  assert.deepEqual(await stock(), ['key,n,price', 'Bolt,70,1', 'Nut,49,2']);

  await send('key,price,size\nBolt,2.5,3/4', '?key=key');
  await writeFile(file, 'key,price,size\nBolt,2.5,03/04/26\nNut,"1,125",');
  const { stdout } = ringleaf('import', file, '--bucket', 'stock', '--on-conflict', 'overwrite', '--dry-run');
  assert.match(stdout, /row 2: AMBIGUOUS_TEXT .*--edited-texts[^]*row 3: AMBIGUOUS_NUMBER .*--edited-numbers/);
  const answers = ['--on-conflict', 'overwrite', '--edited-numbers', 'comma', '--edited-texts', 'keep'];
  ringleaf('import', file, '--bucket', 'stock', ...answers);
  assert.deepEqual(await stock(), ['key,n,price,size', 'Bolt,70,2.5,3/4', 'Nut,49,1.125,']);

  const workbook = join(dir, 'stock.xlsx');
  for (const [price, flags, status] of [
    [45, [], 0],
    [46, ['--no-base'], 1],
  ] as const) {
    ringleaf('export', 'stock', '--format', 'xlsx', '--file', workbook, ...flags);
    await member.ask('PATCH', `${URL}/keys/Bolt`, { body: JSON.stringify({ set: { price } }) });
    assert.equal(ringleaf('import', workbook, '--bucket', 'stock').status, status);
    assert.equal((await stock())[1], `Bolt,70,${price},3/4`);
  }

  await send('key,n\n007,1');
  await writeFile(file, 'key,n\n7,1');
  assert.match(ringleaf('import', file, '--bucket', 'stock').stdout, /row 2: BAD_REQUEST .*--no-respelled/);
  assert.equal(ringleaf('import', file, '--bucket', 'stock', '--no-respelled').status, 0);

  for (const option of ['onConflict', 'editedNumbers', 'editedTexts'])
    assert.equal((await send(edited, `?${option}=merge`)).status, 400);
  assert.equal((await member.ask('GET', `${URL}/export?format=zip&base=true`)).status, 400);
  assert.match(ringleaf('export', 'stock', '--base').stderr, /--base requires --format csv or xlsx/);
});
