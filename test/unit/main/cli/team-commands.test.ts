import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run, withMember } from './fake-member.ts';

test('CL-192 each list says how many partitions it lacks', async () => {
  await withMember(
    (_, response) => response.end(JSON.stringify({ buckets: ['notes'], keys: [], conflicts: [], partial: [1, 2, 3] })),
    async (dir) => {
      for (const words of [['ls'], ['ls', 'notes'], ['conflicts']])
        assert.match((await run(dir, ...words)).out, /\n3 partitions could not be reached\n$/, words.join(' '));
    },
  );
});

test('CL-193 a list prints the option that fetches the next page', async () => {
  const row = { key: 'milk 2', siblings: 1, contentType: 'text/plain', size: 1, writtenAt: '' };
  await withMember(
    (_, response) => response.end(JSON.stringify({ keys: [row], next: row.key })),
    async (dir) => {
      assert.match((await run(dir, 'ls', 'notes', '--limit', '1')).out, /\nmore: --after='milk 2'\n$/);
    },
  );
});
