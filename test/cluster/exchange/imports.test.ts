// @tier full: waits in real time; the simulator covers the logic
/** Importing files over HTTP and on the command line, with a real member. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { zipOf } from '../../unit/main/exchange/imports/archives.ts';
import { folderWith } from '../../unit/main/exchange/imports/folders.ts';
import {
  LAUNCHER,
  removeDir,
  startMember,
  temporaryDir,
  until,
  type RunningMember,
} from '../harness/member-harness.ts';

let dir: string;
let anna: RunningMember;

function ringleaf(...args: string[]) {
  const child = spawn(process.execPath, [LAUNCHER, ...args, '--data-dir', anna.dataDir]);
  const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
  return { child, ended: ended.then(([out, err, [code]]) => ({ out, err, code: code as number })) };
}

const post = (query: string, body: Buffer) =>
  anna.ask('POST', `/v1/buckets/posted/import${query}`, { body, headers: { 'content-type': 'text/csv' } });
const latest = async () => (await anna.ask('GET', '/v1/imports')).json().imports[0];

before(async () => {
  dir = await temporaryDir();
  anna = await startMember(join(dir, 'anna'), 'anna', ['--create-team', 'Shed']);
}, TIMEOUT);
after(async () => {
  await anna?.kill();
  await removeDir(dir);
});

test('a posted archive of any size is imported, whatever its content type', TIMEOUT, async () => {
  const film = randomBytes(33 * 1024 ** 2);
  const zip = zipOf([
    { name: 'a.md', content: 'a' },
    { name: 'film.mp4', content: film, method: 0 },
    { name: '.DS_Store' },
  ]);
  const { written, unchanged, failures, leftOut } = (await post('?prefix=in', zip)).json();
  assert.deepEqual([written, unchanged, failures], [2, 0, []]);
  assert.deepEqual(leftOut, { files: [{ name: '.DS_Store', reason: 'system' }], counts: { system: 1 } });
  assert.ok(film.equals((await anna.ask('GET', '/v1/buckets/posted/keys/in%2Ffilm.mp4')).bytes));
  assert.equal((await post('?dryRun=true', zipOf([{ name: 'b.md' }]))).json().written, 1);
  assert.equal((await anna.ask('GET', '/v1/buckets/posted/keys/b.md')).status, 404);
  const refused = await post('', zip.subarray(0, 500));
  assert.deepEqual([refused.status, /damaged/.test(refused.json().message)], [400, true]);
  assert.equal((await post('', Buffer.from('name,count\nsaw,3\n'))).json().rows, 1);
  assert.equal((await post('', Buffer.alloc(film.length, 'a,b\n'))).status, 413);
  assert.equal(readdirSync(join(anna.dataDir, 'imports')).length, 1);
});

test('Ctrl-C stops the command, a restart continues it, and --undo takes it back', TIMEOUT, async (t) => {
  const folder = folderWith(t, Object.fromEntries(Array.from({ length: 6_000 }, (_, n) => [`${n}.md`, `${n}`])));
  const begin = async (bucket: string) => {
    const command = ringleaf('import', folder, '--bucket', bucket, '--json');
    await until('keys are written', async () => {
      const now = await latest();
      return now?.bucket === bucket && now.written > 0;
    });
    return command;
  };
  const interrupted = await begin('stopped');
  interrupted.child.kill('SIGINT');
  const { out, code } = await interrupted.ended;
  const { id, stopped, written } = JSON.parse(out);
  assert.deepEqual([code, stopped, written < 6_000], [1, true, true]);
  assert.match((await ringleaf('import', '--undo', id).ended).out, new RegExp(`^${written} +0 +0`, 'm'));
  assert.deepEqual((await anna.ask('GET', '/v1/buckets/stopped/keys')).json().keys, []);

  const killed = await begin('killed');
  await anna.kill();
  assert.match((await killed.ended).err, /resumes the job at its next start/);
  anna = await startMember(anna.dataDir, 'anna');
  await until('the import has ended', async () => (await latest()).state === 'done');
  assert.deepEqual([(await latest()).written, (await latest()).unchanged], [6_000, 0]);
});

test('the command chooses the layout of a sheet, and lists what it would replace', TIMEOUT, async (t) => {
  const folder = folderWith(t, {
    'first.csv': 'Part^Cost\nFuse^2\n"Relay^3"\nTotal cost^5',
    'second.csv': 'Part,Cost\nFuse,4\nDiode,1',
  });
  const take = (name: string, ...options: string[]) =>
    ringleaf('import', join(folder, name), '--bucket', 'parts', ...options).ended;
  const first = await take('first.csv', '--separator', '^', '--quoted-rows', 'split', '--total-row', 'skip', '--json');
  assert.partialDeepStrictEqual(JSON.parse(first.out), { added: 2, warned: 0, leftOut: { totalRow: 4 } });
  const { out } = await take('second.csv', '--key', 'Part', '--dry-run');
  assert.match(out, /new records: 1, changed records: 1\nrow 2 would replace Cost of Fuse: "2" -> "4"\n/);
  assert.equal(JSON.parse((await take('second.csv', '--as-new', '--json')).out).added, 2);
});

test('an invalid layout option is refused, and so is asNew for an archive', TIMEOUT, async () => {
  for (const query of ['?separator=ab', '?separator=%22', '?totalRow=yes', '?quotedRows=1'])
    assert.equal((await post(query, Buffer.from('a,b\n1,2'))).status, 400, query);
  assert.equal((await post('?asNew=true', zipOf([{ name: 'a.md', content: 'a' }]))).status, 400);
});

test('programs get the defaults of columns only with an option', TIMEOUT, async (t) => {
  const path = '/v1/buckets/tasks';
  await anna.ask('PUT', `${path}/columns`, {
    body: JSON.stringify({ columns: [{ field: 'state', default: { value: 'Open' } }] }),
    headers: { 'content-type': 'application/json' },
  });
  for (const defaults of [false, true]) {
    const options = defaults ? ['--defaults'] : [];
    const csv = (key: string) => `key,room\n${key}-${defaults},B2\n`;
    const file = join(folderWith(t, { 'tasks.csv': csv('file') }), 'tasks.csv');
    await ringleaf('put', 'tasks', `put-${defaults}`, '{"room":"B2"}', ...options).ended;
    await ringleaf('import', file, '--bucket', 'tasks', ...options).ended;
    await anna.ask('POST', `${path}/import${defaults ? '?defaults=true' : ''}`, {
      body: csv('posted'),
      headers: { 'content-type': 'text/csv' },
    });
    for (const key of ['put', 'file', 'posted']) {
      const record = (await anna.ask('GET', `${path}/keys/${key}-${defaults}`)).json();
      assert.deepEqual(record, { room: 'B2', ...(defaults && { state: 'Open' }) }, key);
    }
  }
  assert.match((await ringleaf('put', 'tasks', 'list', '[]', '--defaults').ended).err, /must be a JSON object/);
});
