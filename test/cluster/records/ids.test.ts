// @tier full
/** Tests permanent ids on three real members, over HTTP. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  type RunningMember,
} from '../harness/member-harness.ts';
import { answered } from '../harness/team-steps.ts';

const headers = { 'content-type': 'application/json' };
const dir = await temporaryDir();
const members: RunningMember[] = [];
after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

const at = (index: number): RunningMember => members[index] ?? assert.fail();

async function send(index: number, method: string, path: string, body: object) {
  const answer = await answered(() => at(index).ask(method, path, { headers, body: JSON.stringify(body) }));
  assert.ok(answer.status < 300, answer.text);
  return answer;
}

test('an id that is issued offline follows a move made meanwhile', TIMEOUT, async () => {
  members.push(...(await startTeam(dir, 3)));
  await send(0, 'PUT', '/v1/buckets/stock/keys/Drill?w=all', { count: 1 });
  await at(1).stop();
  await send(0, 'POST', '/v1/move', {
    from: { bucket: 'stock', key: 'Drill' },
    to: { bucket: 'stock', key: 'Old drill' },
  });
  await Promise.all([at(0).stop(), at(2).stop()]);
  members[1] = await startMember(at(1).dataDir, 'm2', samePlace(at(1)));
  const [id] = (await send(1, 'POST', '/v1/buckets/stock/ids', { keys: ['Drill'] })).json().ids;
  assert.equal((await at(1).ask('GET', `/v1/ids/${id}`)).json().key, 'Drill');
  members[2] = await startMember(at(2).dataDir, 'm3', samePlace(at(2)));
  members[0] = await startMember(at(0).dataDir, 'm1', samePlace(at(0)));
  await soon(async () => {
    const entry = await at(2).ask('GET', `/v1/buckets/.ringleaf-ids/keys/${encodeURIComponent(`id/${id}`)}?r=all`);
    assert.match(entry.text, /Old drill/);
    const { records } = (await send(0, 'POST', '/v1/ids', { ids: [id] })).json();
    assert.deepEqual(records, [{ bucket: 'stock', key: 'Old drill' }]);
  });
});
