// @tier ci
/** Commands report a short answer on stderr, and keep their output and exit code. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run, withMember } from '../fake-member.ts';

const json = JSON.stringify;
const CASES = [
  { command: 'inbox', answer: json({ items: [], complete: true, partial: true }), out: '', err: /didn't respond/ },
  {
    command: 'trash',
    answer: json({ items: 0, bytes: 0, emptying: null, partial: [1] }),
    out: '0 items (0 B)\n',
    err: /not counted/,
  },
  {
    command: 'mv a k a l',
    answer: json({ moved: 1, relinked: 0, job: 'j', failures: [], attachmentsLeft: true }),
    out: 'moved 1, relinked 0; job j\n',
    err: /attachments weren't moved/,
  },
  {
    command: 'watch',
    answer: ': watching\n\n',
    headers: { 'x-partial': 'true' },
    out: ': watching\n\n',
    err: /may be missing/,
    code: 5,
  },
  { command: 'watch a', answer: ': watching\n\n: partial\n\n', out: ': watching\n\n', err: /may be missing/, code: 5 },
];

for (const { command, answer, headers, out, err, code = 0 } of CASES)
  test(`"${command}" warns of a short answer`, () =>
    withMember(
      (_, response) => response.writeHead(200, headers).end(answer),
      async (dir) => {
        const result = await run(dir, ...command.split(' '));
        assert.match(result.err, err);
        assert.deepEqual([result.out, result.code], [out, code]);
      },
    ));
