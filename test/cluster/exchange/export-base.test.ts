// @tier ci
/** Exports a table with its base from a member, and imports the edited file on the command line. */
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { runCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { removeDir, temporaryDir } from '../harness/member-harness.ts';

const URL = '/v1/buckets/stock';

test('a base and the options for edited cells work over HTTP and on the command line', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const member = await startLocalMember(join(dir, 'ada'), 'ada', ['--create-team', 'Shop', '--partitions', '8']);
  t.after(async () => {
    await member.kill();
    await removeDir(dir);
  });
  const ringleaf = (...words: readonly string[]) => runCommand(member.dataDir, words);
  const send = (body: string, query = '') => member.ask('POST', `${URL}/import${query}`, { body });
  const stock = async () => (await member.ask('GET', `${URL}/export`)).text.trim().split('\r\n');
  const file = join(dir, 'stock.csv');

  await send('key,n,price\nBolt,85,1\nNut,50,1');
  assert.equal((await ringleaf('export', 'stock', '--format', 'csv', '--base', '--file', file)).code, 0);
  await send('key,n,price\nBolt,70,1\nNut,49,3', '?key=key');
  const edited = (await readFile(file, 'utf8')).replace('Nut,50,1,base1:', 'Nut,50,2,base1:');
  await writeFile(file, edited);

  const refused = await ringleaf('import', file, '--bucket', 'stock');
  assert.equal(refused.code, 1);
  assert.match(refused.stdout, /row 3: KEY_EXISTS .*--on-conflict/);
  assert.equal((await ringleaf('import', file, '--bucket', 'stock', '--on-conflict', 'overwrite')).code, 0);
  assert.deepEqual(await stock(), ['key,n,price', 'Bolt,70,1', 'Nut,49,2']);

  await send('key,price,size\nBolt,2.5,3/4', '?key=key');
  await writeFile(file, 'key,price,size\nBolt,2.5,03/04/26\nNut,"1,125",');
  const { stdout } = await ringleaf('import', file, '--bucket', 'stock', '--on-conflict', 'overwrite', '--dry-run');
  assert.match(stdout, /row 2: AMBIGUOUS_TEXT .*--edited-texts[^]*row 3: AMBIGUOUS_NUMBER .*--edited-numbers/);
  const answers = ['--on-conflict', 'overwrite', '--edited-numbers', 'comma', '--edited-texts', 'keep'];
  await ringleaf('import', file, '--bucket', 'stock', ...answers);
  assert.deepEqual(await stock(), ['key,n,price,size', 'Bolt,70,2.5,3/4', 'Nut,49,1.125,']);

  const workbook = join(dir, 'stock.xlsx');
  for (const [price, flags, code] of [
    [45, [], 0],
    [46, ['--no-base'], 1],
  ] as const) {
    await ringleaf('export', 'stock', '--format', 'xlsx', '--file', workbook, ...flags);
    await member.ask('PATCH', `${URL}/keys/Bolt`, { body: JSON.stringify({ set: { price } }) });
    assert.equal((await ringleaf('import', workbook, '--bucket', 'stock')).code, code);
    assert.equal((await stock())[1], `Bolt,70,${price},3/4`);
  }

  await send('key,n\n007,1');
  await writeFile(file, 'key,n\n7,1');
  assert.match((await ringleaf('import', file, '--bucket', 'stock')).stdout, /row 2: BAD_REQUEST .*--no-respelled/);
  assert.equal((await ringleaf('import', file, '--bucket', 'stock', '--no-respelled')).code, 0);

  for (const option of ['onConflict', 'editedNumbers', 'editedTexts'])
    assert.equal((await send(edited, `?${option}=merge`)).status, 400);
  assert.equal((await member.ask('GET', `${URL}/export?format=zip&base=true`)).status, 400);
  assert.match((await ringleaf('export', 'stock', '--base')).stderr, /--base requires --format csv or xlsx/);
});
