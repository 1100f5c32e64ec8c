/** Tests patch, undelete and the offline fallback on real members, over HTTP and from the command line. */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { HistoryResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { runCommand } from '../harness/commands.ts';
import { type RunningMember } from '../harness/member-harness.ts';
import { useSharedTeam } from '../harness/shared-team.ts';
import { answered, writeToAll } from '../harness/team-steps.ts';

const KEYS = '/v1/buckets/lab/keys';

const members = useSharedTeam();

const ada = (): RunningMember => members[0] ?? assert.fail();
const read = (key: string, r = 'all') => answered(() => ada().ask('GET', `${KEYS}/${key}?r=${r}`));
const write = (key: string, type: string, body: string) =>
  writeToAll(ada(), `${KEYS}/${key}`, { headers: { 'content-type': type }, body });
const cli = (...words: readonly string[]) => runCommand(ada().dataDir, words);

async function remove(key: string): Promise<void> {
  const context = String((await read(key)).headers['x-causal-context']);
  const headers = { 'x-causal-context': context, 'idempotency-key': `delete-${key.replace('.', '-')}` };
  assert.equal((await answered(() => ada().ask('DELETE', `${KEYS}/${key}`, { headers }))).status, 200);
}

test('PATCH and ringleaf patch change single fields', TIMEOUT, async () => {
  await write('scope', 'application/json', '{"price": 1.50, "room": "A"}');
  const body = '{"set": {"serial": 12345678901234567890}, "unset": ["room"]}';
  const answer = await ada().ask('PATCH', `${KEYS}/scope?fallback=true`, { body });
  assert.equal(answer.json().siblings, 1, answer.text);
  const run = await cli('patch', 'lab', 'scope', '--fallback', '--set', 'lent=true', '--set', 'note=a=b');
  assert.equal(run.code, 0, run.stderr);
  const expected = '{"price": 1.50, "serial": 12345678901234567890, "lent": true, "note": "a=b"}';
  assert.equal((await read('scope')).text, expected);
});

test('PATCH reads a declared charset, and refuses to guess one', TIMEOUT, async () => {
  await write('keyring', 'application/json', '{"room": "A"}');
  const body = Buffer.from('{"set": {"room": "\xca\xeb\xfe\xf7"}}', 'latin1');
  const path = `${KEYS}/keyring?fallback=true`;
  const refused = await ada().ask('PATCH', path, { body });
  assert.deepEqual([refused.status, /not in UTF-8/.test(refused.text)], [400, true]);
  await ada().ask('PATCH', path, { body, headers: { 'content-type': 'application/json; charset=windows-1251' } });
  assert.equal((await read('keyring')).text, '{"room": "Ключ"}');
});

test('a retried PATCH does not undo a later one', TIMEOUT, async () => {
  await write('drill', 'application/json', '{"room":"A"}');
  for (const room of ['B', 'C', 'B']) {
    const request = { headers: { 'idempotency-key': `to-${room}` }, body: JSON.stringify({ set: { room } }) };
    assert.equal((await answered(() => ada().ask('PATCH', `${KEYS}/drill`, request))).status, 200);
  }
  assert.equal((await read('drill')).text, '{"room":"C"}');
  const { versions } = JSON.parse(
    (await answered(() => ada().ask('GET', `${KEYS}/drill/history`))).text,
  ) as HistoryResult;
  assert.equal(versions.length, 2);
});

test('a bad PATCH names its cause and writes nothing', TIMEOUT, async () => {
  await write('lamp', 'application/json', '{"a":1}');
  for (const [body, cause] of [
    ['', /not a JSON object/],
    ['{}', /names no field/],
    ['{"times": {"a": 1}}', /times: the body takes/],
    ['{"unset": [1]}', /unset: the body takes/],
    ['{"set": {"a": 2}, "unset": ["a"]}', /each field only once/],
  ] as const) {
    const answer = await answered(() => ada().ask('PATCH', `${KEYS}/lamp`, { body }));
    assert.equal(answer.status, 400, answer.text);
    assert.match(answer.text, cause);
  }
  assert.equal((await read('lamp')).text, '{"a":1}');
  assert.equal((await cli('patch', 'lab', 'missing', '--fallback', '--set', 'a=1')).code, 2);
  assert.equal((await cli('patch', 'lab', 'lamp', '--set', 'a')).code, 1);
});

test('undelete restores a note with its picture', TIMEOUT, async () => {
  await write('roof.md', 'text/markdown', '![roof](roof.png)');
  await write('roof.png', 'image/png', 'picture');
  for (const key of ['roof.md', 'roof.png']) await remove(key);
  assert.equal((await cli('undelete', 'lab', 'roof.md')).stdout, 'undeleted lab roof.md\nundeleted lab roof.png\n');
  assert.equal((await read('roof.png')).text, 'picture');
  assert.deepEqual((await ada().ask('POST', `${KEYS}/roof.md/undelete`)).json(), { undeleted: [] });
  assert.equal((await ada().ask('POST', `${KEYS}/never/undelete`)).status, 404);
});

test('QP-120 with fallback, an isolated member stores values and files once', TIMEOUT, async () => {
  await members[1]?.kill();
  assert.equal((await ada().ask('PUT', `${KEYS}/strict`, { body: 'x' })).status, 503);
  for (const body of ['note', 'f'.repeat(1_200_000)]) {
    const key = `alone-${body.length}`;
    const answer = await ada().ask('PUT', `${KEYS}/${key}?fallback=true`, { body });
    assert.deepEqual([answer.status, answer.json().siblings], [202, 1], answer.text);
    assert.equal((await read(key, 'one')).text, body);
  }
  const headers = { 'x-causal-context': String((await read('alone-4', 'one')).headers['x-causal-context']) };
  assert.equal((await ada().ask('DELETE', `${KEYS}/alone-4?fallback=true`, { headers })).status, 202);
  assert.equal((await ada().ask('POST', `${KEYS}/alone-4/undelete`)).status, 202);
});

test('an isolated member imports a backup with --fallback', TIMEOUT, async () => {
  await members[1]?.kill();
  // The second name is that of a daily backup, which the member reads itself.
  for (const key of ['export', 'ringleaf-2026-01-05-0001']) {
    const file = join(ada().dataDir, '..', `${key}.jsonl`);
    await writeFile(file, JSON.stringify({ bucket: 'lab', key, value: 'restored' }));
    const run = await cli('import', file, '--fallback');
    assert.equal(run.code, 0, run.stdout + run.stderr);
    assert.equal((await read(key, 'one')).text, 'restored');
  }
});
