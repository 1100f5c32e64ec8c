// @tier full: waits in real time; the simulator covers the logic
/** Tests reminders on two real members, over HTTP and from the command line. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { DueList } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import {
  LAUNCHER,
  removeDir,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  type RunningMember,
} from '../harness/member-harness.ts';
import { answered, writeToAll } from '../harness/team-steps.ts';

const COLUMNS = [
  { field: 'service', label: 'Service', kind: 'date', reminder: { repeat: { every: 1, unit: 'month' } } },
  { field: 'warranty', label: 'Warranty', kind: 'date', reminder: {} },
];
/** By their `merging` setting. */
const BUCKETS = ['auto', 'people'];

let dir = '';
let members: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
  members = await startTeam(dir, 2);
  for (const merging of BUCKETS) {
    await ada().ask('PUT', `/v1/buckets/${merging}`, { body: JSON.stringify({ n: 'all', merging }) });
    const declared = await ada().ask('PUT', `/v1/buckets/${merging}/columns`, {
      body: JSON.stringify({ columns: COLUMNS }),
    });
    assert.equal(declared.status, 200, declared.text);
    await soon(async () => assert.equal((await ben().ask('GET', `/v1/buckets/${merging}`)).json().n, 'all'));
  }
}, TIMEOUT);

after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

const ada = (): RunningMember => members[0] ?? assert.fail();
const ben = (): RunningMember => members[1] ?? assert.fail();
const path = (key: string, bucket = 'auto'): string => `/v1/buckets/${bucket}/keys/${key}`;
const create = (at: string, body: string) =>
  writeToAll(ada(), at, { headers: { 'content-type': 'application/json' }, body });
const textAt = async (at: string, by = ada()): Promise<string> => (await answered(() => by.ask('GET', at))).text;
const done = (by: RunningMember, at: string, field: string, date: string) =>
  by.ask('POST', `${at}/done`, { body: JSON.stringify({ field, date }) });
const cli = (...words: readonly string[]): string =>
  spawnSync(process.execPath, [LAUNCHER, '--data-dir', ada().dataDir, ...words], { encoding: 'utf8' }).stdout;
const dueAt = async (by: RunningMember): Promise<readonly string[]> =>
  (JSON.parse(await textAt('/v1/due', by)) as DueList).items.map(({ key, date }) => `${key} ${date}`);

test('done and undo are shared, and survive a rename', TIMEOUT, async () => {
  const text = '{ "service": "2020-01-31", "price": 12.50, "warranty": "2020-03-01" }';
  await create(path('lathe'), text);
  await soon(async () => assert.match(cli('due'), /overdue +auto +lathe +service +2020-01-31 +everybody$/m));
  assert.equal(cli('done', 'auto', 'lathe', 'service', '2020-01-31'), 'done; the date is 2020-02-29\n');
  for (const changed of [true, false])
    assert.deepEqual((await done(ben(), path('lathe'), 'warranty', '2020-03-01')).json(), {
      changed,
      date: '2020-03-01',
    });
  assert.equal((await done(ben(), path('lathe'), 'service', '2020-01-31')).json().changed, false);

  cli('mv', 'auto', 'lathe', 'auto', 'mill');
  await soon(async () => assert.deepEqual(await dueAt(ben()), ['mill 2020-02-29']));
  assert.equal(cli('undone', 'auto', 'mill', 'service', '2019-12-31'), 'nothing changed; the date is 2020-02-29\n');
  cli('undone', 'auto', 'mill', 'service', '2020-01-31');
  cli('undone', 'auto', 'mill', 'warranty', '2020-03-01');
  assert.equal(await textAt(path('mill'), ben()), text);
  assert.equal((await done(ada(), path('mill'), 'warranty', '2020-03-01')).json().changed, true);
});

test('done names the cause of a refusal', TIMEOUT, async () => {
  await create(path('saw', 'people'), '{"service":"2999-01-01"}');
  await create(path('saw', 'people'), '{"service":"2999-01-02"}');
  const answers = await Promise.all([
    done(ada(), path('saw', 'people'), 'service', '2999-01-01'),
    done(ada(), path('saw', 'people'), 'price', '2999-01-01'),
    done(ada(), path('saw', 'people'), 'service', '2999-02-30'),
    done(ada(), path('gone'), 'service', '2999-01-01'),
  ]);
  assert.deepEqual(
    answers.map(({ text }) => /"code":"(\w+)"/.exec(text)?.[1]),
    ['HAS_SIBLINGS', 'BAD_REQUEST', 'BAD_REQUEST', 'NOT_FOUND'],
  );
});

test('two people who press done apart advance the date once', TIMEOUT, async () => {
  const same = BUCKETS.map((bucket) => path('same', bucket));
  const all = [...same, path('edited'), path('twice')];
  for (const at of all) await create(at, '{"service":"2020-01-31","room":1}');
  const start = async (index: number): Promise<void> => {
    const old = members[index] ?? assert.fail();
    members[index] = await startMember(old.dataDir, `m${index + 1}`, samePlace(old));
  };
  const press = async (by: RunningMember): Promise<void> => {
    for (const at of all) assert.equal((await done(by, at, 'service', '2020-01-31')).json().changed, true);
  };
  await ben().stop();
  await ada().ask('PATCH', `${path('edited')}?fallback=true`, { body: JSON.stringify({ set: { room: 2 } }) });
  await press(ada());
  await done(ada(), path('twice'), 'service', '2020-02-29');
  await ada().stop();
  await start(1);
  await press(ben());
  await start(0);

  const advanced = { service: '2020-02-29', room: 1, 'service (reminder)': 'nominal 2020-02-31' };
  const read = async (at: string): Promise<unknown> => JSON.parse(await textAt(`${at}?r=all`));
  await soon(async () => {
    for (const at of same) assert.deepEqual(await read(at), advanced);
    assert.deepEqual(await read(path('edited')), { ...advanced, room: 2 });
    assert.deepEqual(await read(path('twice')), { service: '2020-03-31', room: 1 });
  });
});

test('a device that joins later lists what is due', TIMEOUT, async () => {
  await create(path('late'), '{"warranty":"2021-05-05"}');
  const { invite } = (await ada().ask('POST', '/v1/invites')).json();
  const cleo = await startMember(join(dir, 'm3'), 'm3', ['--join', invite]);
  members.push(cleo);
  await soon(async () => assert.ok((await dueAt(cleo)).includes('late 2021-05-05')));
});
