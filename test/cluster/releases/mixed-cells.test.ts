// @tier ci
// @needs history
/** Cells with several people and files, in a team in which one of two real members runs 0.10. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import {
  otherPlace,
  removeDir,
  type RunningMember,
  soon,
  startMember,
  temporaryDir,
} from '../harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const JOBS = '/v1/buckets/jobs';
const headers = { 'content-type': 'application/json' };

async function send(member: RunningMember, method: string, path: string, body?: unknown) {
  const answer = await answered(() => member.ask(method, path, body ? { headers, body: JSON.stringify(body) } : {}));
  assert.ok([200, 201].includes(answer.status), `${method} ${path}: ${answer.text}`);
  return answer.json();
}

/** Reads the columns, changes one, and sends the list back. */
async function editColumn(member: RunningMember, field: string, set: Partial<ColumnSpec>): Promise<void> {
  const { columns }: { columns: ColumnSpec[] } = await send(member, 'GET', `${JOBS}/columns`);
  const edited = columns.map((column) => (column.field === field ? { ...column, ...set } : column));
  await send(member, 'PUT', `${JOBS}/columns`, { columns: edited });
}

test('several people and files survive the work of a device with 0.10', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const released = join(await provideRelease('e0e8b4878'), 'main/ringleaf.js');
  const [oldPlace, newPlace] = [await otherPlace(), await otherPlace()];
  const started: RunningMember[] = [];
  t.after(() => Promise.all(started.map((member) => member.kill())).then(() => removeDir(dir)));
  async function start(name: 'old' | 'new', ...args: string[]): Promise<RunningMember> {
    const [place, launcher] = name === 'old' ? [oldPlace, released] : [newPlace, undefined];
    started.push(await startMember(join(dir, name), name, [...place, ...args], launcher));
    return started.at(-1)!;
  }
  let old = await start('old', '--create-team', 'Test', '--partitions', '8');
  let own = await start('new', '--join', (await send(old, 'POST', '/v1/invites')).invite);
  await allSeeAll([old, own]);
  await send(own, 'PUT', JOBS, { n: 'all', merging: 'auto' });
  const columns = [
    { field: 'who', kind: 'person' },
    { field: 'photos', kind: 'file', multiple: true },
  ];
  await send(own, 'PUT', `${JOBS}/columns`, { columns });
  await soon(async () => assert.equal((await send(old, 'GET', `${JOBS}/columns`)).columns[1]?.multiple, true));

  // Each release edits the columns while the other is off, and both join the edits.
  await old.stop();
  await editColumn(own, 'who', { multiple: true });
  await own.stop();
  old = await start('old');
  for (const field of ['who', 'photos']) await editColumn(old, field, { label: field.toUpperCase() });
  own = await start('new');
  await allSeeAll([old, own]);
  const joined = columns.map((column) => ({ ...column, label: column.field.toUpperCase(), multiple: true }));
  for (const member of [old, own])
    await soon(async () => assert.deepEqual((await send(member, 'GET', `${JOBS}/columns`)).columns, joined));

  for (const name of ['a', 'b', 'c'])
    await writeToAll(own, `${JOBS}/keys/${name}.png`, { headers: { 'content-type': 'image/png' }, body: name });
  const write = (row: object, context?: string) =>
    writeToAll(own, `${JOBS}/keys/Roof`, {
      headers: { ...headers, 'x-causal-context': context },
      body: JSON.stringify(row),
    });
  const context = String((await write({ who: 'Anna', photos: '![a](a.png)' })).headers['x-causal-context']);
  await write({ who: ['Anna', 'Ben'], photos: '![a](a.png) ![b](b.png)' }, context);
  await write({ who: ['Anna', 'Cleo'], photos: '![a](a.png) ![c](c.png)' }, context);
  const row = { who: ['Anna', 'Ben', 'Cleo'], photos: '![a](a.png) ![b](b.png) ![c](c.png)' };
  const expect = async (path: string, expected: object): Promise<void> => {
    for (const member of [old, own])
      await soon(async () => assert.deepEqual(await send(member, 'GET', path), expected));
  };
  await expect(`${JOBS}/keys/Roof`, row);

  await send(old, 'PATCH', `${JOBS}/keys/Roof`, { set: { note: 'wet' } });
  const move = (from: string, to: string, bucket = 'jobs') =>
    send(old, 'POST', '/v1/move', { from: { bucket: 'jobs', key: from }, to: { bucket, key: to } });
  await move('Roof', 'Attic');
  await move('b.png', 'z.png');
  await expect(`${JOBS}/keys/Attic`, { ...row, photos: row.photos.replace('b.png', 'z.png'), note: 'wet' });
  for (const name of ['a', 'z', 'c'])
    await soon(async () => {
      const { backlinks }: { backlinks: { key: string }[] } = await send(old, 'GET', `${JOBS}/keys/${name}.png/links`);
      assert.deepEqual(
        backlinks.map(({ key }) => key),
        ['Attic'],
      );
    });

  await move('Attic', 'Attic', 'archive');
  await soon(async () => assert.deepEqual((await send(own, 'GET', '/v1/buckets/archive/columns')).columns, joined));
});
