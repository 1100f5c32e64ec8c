// @tier ci
/** Labels and titles over HTTP, on the command line and in MCP. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { TIMEOUT } from '../../patience.ts';
import { execCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, temporaryDir, type ServingMember } from '../harness/member-harness.ts';
import { type Assistant, connectAssistant } from './assistant.ts';

const bucket = 'parts';
const NORD = 'Nord A\u2215S ~0123456789ab';
const AS_TERMINAL = ['--import', 'data:text/javascript,process.stdout.isTTY=true'];

let member: ServingMember;
let assistant: Assistant;
let nordId: string;

async function send(method: string, path: string, body?: object) {
  const answer = await member.ask(
    method,
    encodeURI(`/v1/buckets/${path}`),
    body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } },
  );
  assert.equal(answer.status, 200, answer.text);
  return answer.json();
}

const command = (...words: string[]) => [LAUNCHER, ...words, '--data-dir', member.dataDir];
const run = (...words: string[]) => execCommand(member.dataDir, words);
const stored = (key: string) => send('GET', `parts/keys/${key}`);

before(async () => {
  member = await startLocalMember(await temporaryDir(), 'shop', ['--create-team', 'Shop', '--partitions', '16']);
  await send('PUT', 'shops/columns', { columns: [{ field: 'name', label: 'Name', kind: 'text', role: 'title' }] });
  await send('PUT', 'parts/columns', {
    columns: [
      { field: 'qty', label: 'In stock', kind: 'count' },
      { field: 'shop', label: 'Supplier', kind: 'link', folder: 'shops' },
      { field: 'due', label: 'Due', kind: 'date', reminder: {} },
      { field: 'state', label: 'State', kind: 'choice', choices: ['Open'] },
      { field: 'who', label: 'Who', kind: 'person' },
      { field: 'secret', label: 'Secret', kind: 'link', folder: 'hidden' },
    ],
  });
  await send('PUT', `shops/keys/${NORD}`, { name: 'Nordic A/S' });
  await send('PUT', 'hidden/keys/Zebra', {});
  [nordId] = (await send('POST', 'shops/ids', { keys: [NORD] })).ids;
  assistant = await connectAssistant([
    process.execPath,
    ...command('mcp', '--bucket', bucket, '--bucket', 'shops', '--write'),
  ]);
}, TIMEOUT);

after(async () => {
  await Promise.all([assistant.client.close(), member.kill()]);
  await removeDir(member.dataDir);
});

test('a label is refused, unless an option resolves it', TIMEOUT, async () => {
  await send('PUT', 'parts/keys/Bolt.json', { qty: 10 });
  await send('PATCH', 'parts/keys/Bolt.json?labels=true', { add: { 'In stock': -1 } });
  await run('patch', bucket, 'Bolt', '--add', 'In stock=-2', '--labels');
  await run('change', bucket, 'Bolt.json', '--set', 'Supplier=Nordic A/S', '--labels');
  const refusal = { code: 1, stderr: /Use the field "qty".*--labels/ };
  await assert.rejects(run('patch', bucket, 'Bolt.json', '--add', 'In stock=-2'), refusal);
  await assert.rejects(run('change', bucket, 'Bolt.json', '--set', 'In stock=1'), refusal);
  assert.match((await run('change', bucket, 'Bolt.json', '--set', 'due=soon')).stderr, /does not fit/);
  assert.deepEqual(await stored('Bolt.json'), { qty: 7, shop: nordId, due: 'soon' });
});

test('an assistant writes back what the tools show', TIMEOUT, async () => {
  const row = { qty: 500, shop: nordId, due: '2027-03-04', state: 'Open', who: 'Ada' };
  await send('PUT', 'parts/keys/Nut.json', row);
  const [{ values }] = (await assistant.use('query', { bucket, where: '[In stock] = 500' })).records;
  await assistant.use('create', { bucket, key: 'Copy.json', text: JSON.stringify(values) });
  await assistant.use('patch', { bucket, key: 'Nut.json', set: values });
  assert.deepEqual([await stored('Copy.json'), await stored('Nut.json')], [row, row]);

  const etagOf = async (key: string) => (await assistant.use('read', { bucket, key })).etag;
  await assistant.use('patch', { bucket, key: 'Nut', add: { 'In stock': -2 }, etag: await etagOf('Nut') });
  assert.deepEqual(await stored('Nut.json'), { ...row, qty: 498 });
  const text = '{"Supplier":"Nordic A/S","State":"open"}';
  await assistant.use('replace', { bucket, key: 'Copy', text, etag: await etagOf('Copy') });
  assert.deepEqual(await stored('Copy.json'), { shop: nordId, state: 'Open' });
});

test('an assistant’s unclear write is stored as given, with warnings', TIMEOUT, async () => {
  const set = { due: '03/04/2027', secret: 'Zebra', body: 'x'.repeat(70_000) };
  await send('PUT', 'parts/keys/Pin.json', { qty: 1, 'In stock': -2 });
  const { warnings } = await assistant.use('patch', { bucket, key: 'Pin.json', set, unset: ['In stock'] });
  assert.match(JSON.stringify(warnings), /AMBIGUOUS.*cannot read the linked table/);
  assert.deepEqual(await stored('Pin.json'), { qty: 1, ...set });
  const wide = Object.fromEntries(Array.from({ length: 50 }, (_, at) => [`f${at}`, 'x'.repeat(2_000)]));
  await assistant.use('create', { bucket: 'shops', key: 'Wide.json', text: JSON.stringify(wide) });
});

test('neither a shared title nor the key of a deleted row leads to a row', TIMEOUT, async () => {
  for (const key of ['Cap', 'Cap.json', 'Lid.json', 'Lid ~0123456789ab'])
    await send('PUT', `parts/keys/${key}`, { qty: 1 });
  await run('del', bucket, 'Cap');
  const take = async (key: string) => (await assistant.attempt('patch', { bucket, key, add: { qty: -1 } })).text;
  assert.match(await take('Cap'), /NOT_FOUND/);
  assert.match(await take('Lid'), /"Lid ~0123456789ab" or "Lid.json"/);
});

test('a terminal shows titles, and a pipe gets keys', TIMEOUT, async () => {
  await send('PUT', 'parts/keys/Tube 26\u221528', { qty: 77, shop: nordId });
  const query = ['query', bucket, '--where', 'qty = 77', '--fields', 'shop'];
  const shown = await promisify(execFile)(process.execPath, [...AS_TERMINAL, ...command(...query)]);
  assert.equal(shown.stdout.split('\n')[1], 'Tube 26/28  Nordic A/S');
  assert.equal((await run(...query)).stdout.split('\n')[1], `Tube 26\u221528  ${NORD}`);
});

test('an assistant that removes a stray field keeps the column with that label', TIMEOUT, async () => {
  await send('PUT', 'parts/keys/Peg.json', { qty: 3 });
  const { warnings } = await assistant.use('patch', { bucket, key: 'Peg.json', unset: ['In stock'] });
  assert.deepEqual(await stored('Peg.json'), { qty: 3 });
  assert.match(warnings[0].message, /"qty"/);
});

test('an assistant’s patch that names a column twice makes no second field', TIMEOUT, async () => {
  const name = { bucket, key: 'Rivet.json' };
  await send('PUT', 'parts/keys/Rivet.json', { qty: 3 });
  assert.match((await assistant.attempt('patch', { ...name, set: { qty: 1, 'In stock': 2 } })).text, /BAD_REQUEST/);
  assert.deepEqual(await stored(name.key), { qty: 3 });
});

test('an assistant that replaces a row keeps the cells that it did not change', TIMEOUT, async () => {
  const name = { bucket, key: 'Rod.json' };
  await send('PUT', 'parts/keys/Rod.json', { due: 'tomorrow' });
  const { etag } = await assistant.use('read', name);
  await assistant.use('replace', { ...name, etag, text: '{"due":"tomorrow","State":"open"}' });
  assert.deepEqual(await stored('Rod.json'), { due: 'tomorrow', state: 'Open' });
});

test('done takes the title that a terminal shows', TIMEOUT, async () => {
  await send('PUT', 'parts/keys/Saw ~0123456789ab', { due: '2027-03-04' });
  assert.match((await run('done', bucket, 'Saw', 'Due', '2027-03-04')).stdout, /^done/);
});
