import assert from 'node:assert/strict';
import type { RequestListener } from 'node:http';
import { test } from 'node:test';
import { run, withMember } from './fake-member.ts';

// @tier ci, portable
test('commands send no write, option or scope to a member before 0.11', async () => {
  const asked: string[] = [];
  const answer: RequestListener = ({ method, url }, response) => {
    asked.push(`${method} ${url}`);
    response.end('{"context":"","copies":[],"buckets":[]}');
  };
  const status = { version: '0.10.0' };
  const put = ['put', 'b', 'k', '1', '--if-absent'];
  await withMember(
    answer,
    async (dir) => {
      const others = [['get', 'b', 'k', '--contexts'], ['mcp', '--bucket', 'b'], ['indexing', 'b'], ['status']];
      for (const words of [put, ...others]) {
        const { code, err } = await run(dir, ...words);
        assert.equal(code, 4, words[0]);
        assert.match(err, /older than 0\.11\. Update Ringleaf there, and restart it/);
      }
      assert.equal(JSON.parse((await run(dir, ...put, '--json')).out).code, 'NEEDS_UPDATE');
      assert.deepEqual(asked, []);

      assert.equal((await run(dir, 'ls')).code, 0);
      status.version = '0.11.0';
      assert.equal((await run(dir, ...put)).code, 0);
      assert.deepEqual(asked, ['GET /v1/buckets', 'PUT /v1/buckets/b/keys/k']);
    },
    status,
  );
});
