import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { run, withMember } from '../fake-member.ts';

// @tier ci, portable
test('the list of jobs says which ones failed, wholly or in part', async () => {
  const job = { id: 'id', kind: 'move', state: 'done', total: 2 };
  const jobs = [0, 1, 2].map((done) => ({ ...job, done, failed: 2 - done }));
  await withMember(
    (_, response) => response.end(JSON.stringify({ jobs })),
    async (dir) =>
      assert.match((await run(dir, 'jobs')).out, / failed +0\/2 +no\n.* incomplete +1\/2 +no\n.* done +2\/2 +no\n/),
  );
});

test('the ring’s summary gives each owner’s virtual nodes and share', async () => {
  const ring = {
    partitions: 3,
    tokensPerMember: 32,
    version: 'v',
    owners: ['ab', 'ab', 'ba'].map((ids) => ids.split('')),
  };
  const members = Object.entries({ a: 2, b: 1, c: 0 }).map(([id, weight]) => ({
    memberId: id,
    name: `Desk-${id}`,
    machine: `pc-${id}`,
    weight,
  }));
  await withMember(
    ({ url }, response) => response.end(JSON.stringify(url === '/v1/ring' ? ring : members)),
    async (dir) =>
      assert.match((await run(dir, 'ring', '--summary')).out, /\nDesk-a +pc-a +64 +2 +3\nDesk-b +pc-b +32 +1 +3\n$/),
  );
});

// @tier ci, portable
test('in a pipe, status and teams report `closing`', async () => {
  const answers = await readFile(new URL('../../../../fixtures/answers-078ea04b/team.json', import.meta.url), 'utf8');
  const verdicts = {
    closing: { isSafe: true, words: 'Safe to close', detail: 'Copied.' },
    safety: { isSafe: false, words: 'Waiting', detail: 'Unconfirmed.' },
  };
  const status = { ...JSON.parse(answers)['GET /v1/status'].body, version: '0.11.0', ...verdicts };
  const teams = [{ id: 'a', name: 'Office', state: 'running', conflicts: 0, dataDir: 'office', ...verdicts }];
  await withMember(
    (_, response) => response.end(JSON.stringify({ teams })),
    async (dir) => {
      assert.match((await run(dir, 'status')).out, /^safe to close +yes: Copied\.$/m);
      assert.match((await run(dir, 'teams')).out, / CONFLICTS .*\na +Office +Safe to close /);
    },
    status,
  );
});
