// @tier ci
/** Tests that members merge non-conflicting edits even when no window is open. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, soon, startTeam, temporaryDir, type RunningMember } from '../harness/member-harness.ts';
import { answered, writeToAll } from '../harness/team-steps.ts';

const JSON_TYPE = { 'content-type': 'application/json' };
const BASE = { name: 'Van', fuel: 'full', tyres: 'summer', where: 'yard' };
const EDITS: readonly Partial<typeof BASE>[] = [{ fuel: 'half' }, { tyres: 'winter' }, { where: 'garage' }];

let dir = '';
let members: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
  members = await startTeam(dir, 3);
}, TIMEOUT);

after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

const first = (): RunningMember => members[0] ?? assert.fail();

/** Has each member concurrently change a different field of the same base version. */
async function changeApart(path: string, edits = EDITS): Promise<void> {
  const base = await writeToAll(first(), path, { headers: JSON_TYPE, body: JSON.stringify(BASE) });
  const headers = { ...JSON_TYPE, 'x-causal-context': String(base.headers['x-causal-context']) };
  await Promise.all(
    members.map((member, at) => writeToAll(member, path, { headers, body: JSON.stringify({ ...BASE, ...edits[at] }) })),
  );
}

async function mergeAt({ url, token }: RunningMember, bucket: string, key: string): Promise<void> {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/v1/socket?token=${token}`);
  const reply = await new Promise((resolve, reject) => {
    socket.onerror = reject;
    socket.onopen = () => socket.send(JSON.stringify({ id: 1, call: 'mergeItself', params: { bucket, key } }));
    socket.onmessage = ({ data }) => void ('id' in JSON.parse(String(data)) && resolve(data));
  });
  socket.close();
  assert.equal(JSON.parse(String(reply)).error, undefined);
}

async function isOneEverywhere(path: string): Promise<void> {
  await soon(async () => {
    for (const member of members) {
      const read = await member.ask('GET', `${path}?r=one`);
      assert.equal(read.status, 200, read.text);
      assert.deepEqual(read.json(), Object.assign({}, BASE, ...EDITS));
    }
  });
  await soon(async () => assert.deepEqual((await first().ask('GET', '/v1/conflicts')).json().conflicts, []));
}

test('without a window an owner merges separate edits', TIMEOUT, async () => {
  const set = await first().ask('PUT', '/v1/buckets/cars', { headers: JSON_TYPE, body: '{"merging":"auto"}' });
  assert.equal(set.json().merging, 'auto');
  await soon(async () => {
    for (const member of members) assert.equal((await member.ask('GET', '/v1/buckets/cars')).json().merging, 'auto');
  });
  await changeApart('/v1/buckets/cars/keys/van');
  await isOneEverywhere('/v1/buckets/cars/keys/van');
});

test('concurrent merges by several members produce one value', TIMEOUT, async () => {
  for (const key of ['a', 'b', 'c', 'd']) {
    const path = `/v1/buckets/cars/keys/${key}`;
    await changeApart(path);
    await Promise.all(members.map((member) => mergeAt(member, 'cars', key)));
    await isOneEverywhere(path);
    const { versions } = (await first().ask('GET', `${path}/history`)).json() as { versions: { origin?: string }[] };
    assert.equal(versions.filter(({ origin }) => origin === 'merged').length, 0, 'no merge was merged again');
  }
});

test('different values for one field stay a conflict in a bucket that auto-merges', TIMEOUT, async () => {
  const path = '/v1/buckets/cars/keys/disputed';
  const edits = [{ where: 'garage' }, { where: 'road' }, { where: 'workshop' }];
  await changeApart(path, edits);
  await Promise.all(members.map((member) => mergeAt(member, 'cars', 'disputed')));
  for (const member of members) {
    assert.equal((await member.ask('GET', '/v1/buckets/cars')).json().merging, 'auto');
    const read = await answered(() => member.ask('GET', path));
    assert.equal(read.status, 300, read.text);
    const { siblings }: { siblings: { value: string }[] } = read.json();
    assert.deepEqual(
      siblings.map(({ value }) => value).toSorted(),
      edits.map((edit) => JSON.stringify({ ...BASE, ...edit })),
    );
  }
});

test('a bucket created over HTTP does not auto-merge by default', TIMEOUT, async () => {
  assert.equal((await first().ask('GET', '/v1/buckets/plain')).json().merging, 'people');
  await changeApart('/v1/buckets/plain/keys/van');
  await Promise.all(members.map((member) => mergeAt(member, 'plain', 'van')));
  for (const member of members)
    assert.equal((await answered(() => member.ask('GET', '/v1/buckets/plain/keys/van'))).status, 300);
});
