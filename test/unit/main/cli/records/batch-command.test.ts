import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { CLI, run, withMember } from '../fake-member.ts';

const LISTS = '{"puts":[{"key":"a","value":"one"}],"gets":["a","b"]}';
const WRITTEN = { key: 'a', status: 200, context: 'Ctx', copies: [] };
const READ = { key: 'a', status: 200, siblings: [{ value: 'one', encoding: 'utf8' }] };
const MISSING = { key: 'b', status: 404, code: 'NOT_FOUND', message: 'There is no such key.' };
const UNREACHABLE = { key: 'a', status: 503, code: 'QUORUM_UNREACHABLE', message: 'Too few answers.' };

test('batch sends a file or standard input, and ends with the code of the worst key', async () => {
  const answers = [
    { puts: [WRITTEN], deletes: [], gets: [READ, MISSING] },
    { puts: [UNREACHABLE], deletes: [], gets: [READ, MISSING] },
  ];
  const requests: string[] = [];
  const member: RequestListener = (request, response) =>
    void text(request).then((body) => {
      response.end(JSON.stringify(answers[requests.length]));
      requests.push(`${request.method} ${request.url} ${body}`);
    });
  await withMember(member, async (dir) => {
    await writeFile(join(dir, 'lists.json'), LISTS);
    const { code, out } = await run(dir, 'batch', 'notes', join(dir, 'lists.json'), '--w', 'all');
    assert.equal(code, 2);
    assert.match(out, /put +a +200 +context Ctx\nget +a +200 +one\nget +b +404 +There is no such key/);

    const child = spawn(process.execPath, [CLI, 'batch', 'notes', '--json', '--data-dir', dir]);
    child.stdin.end(LISTS);
    const [json, [ended]] = await Promise.all([text(child.stdout), once(child, 'close')]);
    assert.deepEqual([JSON.parse(json), ended], [answers[1], 4]);
  });
  assert.deepEqual(requests, [`POST /v1/buckets/notes/batch?w=all ${LISTS}`, `POST /v1/buckets/notes/batch ${LISTS}`]);
});
