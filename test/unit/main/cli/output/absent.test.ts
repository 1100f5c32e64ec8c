// @tier ci
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run, withMember } from '../fake-member.ts';

test('a job that took effect reports a gap on stderr, and keeps its output and exit code', () =>
  withMember(
    (_, response) =>
      response.end(JSON.stringify({ moved: 1, relinked: 0, job: 'j', failures: [], attachmentsLeft: true })),
    async (dir) => {
      const { code, out, err } = await run(dir, 'mv', 'a', 'k', 'a', 'l');
      assert.match(err, /attachments weren't moved/);
      assert.deepEqual([out, code], ['moved 1, relinked 0; job j\n', 0]);
    },
  ));
