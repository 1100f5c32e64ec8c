// @tier ci
/** A command fails for an answer that omits something, unless an option accepts it. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { run, withMember } from '../fake-member.ts';

const MEMBERS = JSON.stringify([{ memberId: 'm2', name: 'Attic', status: 'up', liveness: 'down' }]);
const CASES = {
  ls: [{ buckets: [], partial: [1] }, /Attic/],
  conflicts: [{ conflicts: [], partial: [1] }, /Attic/],
  inbox: [{ items: [], complete: true, partial: true }, /Attic/],
  trash: [{ items: 0, bytes: 0, emptying: null, partial: [1] }, /Attic/],
  tags: [{ tags: [], complete: false }, /Indexing is in progress/],
  due: [{ items: [], total: 1_200, complete: true, partial: [] }, /1200 reminders/],
} as const;

for (const [command, [answer, cause]] of Object.entries(CASES))
  test(`"${command}" fails for a short answer`, () =>
    withMember(
      ({ url }, response) => response.end(url === '/v1/members' ? MEMBERS : JSON.stringify(answer)),
      async (dir) => {
        const refused = await run(dir, command);
        assert.deepEqual([refused.code, refused.out], [4, '']);
        assert.match(refused.err, cause);
        assert.match(refused.err, /--reachable/);
        const accepted = await run(dir, command, '--reachable');
        assert.equal(accepted.code, 0);
        assert.match(accepted.err, /incomplete/);
      },
    ));

test('an export whose trailers report a gap replaces no file', async () => {
  for (const trailers of [{ 'X-Maybe-Stale': 'true' }, { 'X-Without-Contents': '2' }, { 'X-Missing': '1' }])
    await withMember(
      ({ url }, response) => {
        if (url === '/v1/members') return void response.end(MEMBERS);
        response.write('new');
        response.addTrailers(trailers);
        response.end();
      },
      async (dir) => {
        const file = join(dir, 'backup.jsonl');
        writeFileSync(file, 'old');
        const { code, err } = await run(dir, 'export', '--file', file);
        assert.deepEqual([code, readFileSync(file, 'utf8')], [4, 'old']);
        assert.match(err, /--reachable to accept it/);
      },
    );
});

test('a watch fails once it misses changes, unless --partial accepts that', () =>
  withMember(
    (_, response) => response.end(': watching\n\n: partial\n\n'),
    async (dir) => {
      const refused = await run(dir, 'watch', 'a');
      assert.deepEqual([refused.code, refused.out], [1, ': watching\n\n']);
      assert.match(refused.err, /misses changes.*--partial/);
      assert.equal((await run(dir, 'watch', 'a', '--partial')).code, 5);
    },
  ));
