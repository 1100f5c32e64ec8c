import assert from 'node:assert/strict';
import type { RequestListener } from 'node:http';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { run, withMember } from '../fake-member.ts';

const COMMENT = {
  record: 'R',
  id: '1',
  at: '2026-01-05T09:00:00.000Z',
  by: 'Ada\u202E',
  mentions: ['Ben'],
  quote: 'bell\u0007',
  text: '\u001B[2Jone\r\nR/2\rtwo',
  otherTexts: ['\u009B1m'],
};

test('comments prints control characters as text, and indents every line of a user', async () => {
  const member: RequestListener = (_, response) => response.end(JSON.stringify({ found: true, comments: [COMMENT] }));
  await withMember(member, async (dir) =>
    assert.deepEqual((await run(dir, 'comments', 'notes', 'Plan.md')).out.split('\n'), [
      'R/1  2026-01-05T09:00:00.000Z  Ada⟨U+202E⟩',
      '  mentions Ben',
      '  > bell�',
      '    �[2Jone',
      '    R/2�two',
      '  a concurrent edit:',
      '    �1m',
      '',
    ]),
  );
});

// @tier ci
test('comment prints the name that edit-comment takes, and an edit keeps the mentions', async () => {
  const requests: string[] = [];
  const member: RequestListener = (request, response) =>
    void text(request).then((body) => {
      requests.push(`${request.method} ${request.url?.split('?')[0]} ${body}`);
      response.end(JSON.stringify(COMMENT));
    });
  await withMember(member, async (dir) => {
    const { out } = await run(dir, 'comment', 'notes', 'a/b', 'When?', '--mention', 'Ben', '--write-id', 'w');
    await run(dir, 'edit-comment', out.trim(), 'Where?');
    await run(dir, 'comment', 'notes', 'c', 'Why?', '--quote', 'b', '--quote-prefix', 'a', '--quote-suffix', 'c');
  });
  assert.deepEqual(requests, [
    'POST /v1/buckets/notes/keys/a%2Fb/comments {"text":"When?","mentions":["Ben"],"writeId":"w"}',
    'PUT /v1/comments/R/1 {"text":"Where?"}',
    'POST /v1/buckets/notes/keys/c/comments {"text":"Why?","mentions":[],"quote":"b","quotePrefix":"a","quoteSuffix":"c"}',
  ]);
});
