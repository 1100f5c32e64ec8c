import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../../../../main/client/index.ts';
import { run, withMember } from './fake-member.ts';

// @tier ci, portable
test('client and command send no condition to a release that would ignore it', async () => {
  let version = '0.3.0';
  let writes = 0;
  await withMember(
    (request, response) => {
      if (request.method !== 'GET') writes += 1;
      response.end(JSON.stringify({ version, context: '', copies: [] }));
    },
    async (dataDir) => {
      const client = await connect({ dataDir });
      try {
        const bucket = client.bucket('b');
        await assert.rejects(bucket.put('k', 1, { ifAbsent: true }), { code: 'NEEDS_UPDATE' });
        await assert.rejects(bucket.delete('k', { ifMatch: '"a"' }), { code: 'NEEDS_UPDATE' });
        assert.equal((await run(dataDir, 'put', 'b', 'k', '1', '--if-absent')).code, 4);
        assert.equal(writes, 0);
        await bucket.put('k', 1);
        version = '0.10.0';
        await bucket.put('k', 1, { ifAbsent: true });
        assert.equal(writes, 2);
      } finally {
        client.close();
      }
    },
  );
});

test('siblings without contexts are an error only if the member ignores the option', async () => {
  let isCurrent = false;
  const siblings = ['1', '2'].map((value) => ({ value, encoding: 'utf8' }));
  await withMember(
    (request, response) => {
      if (isCurrent && /contexts=(?!true)/.test(request.url!)) response.writeHead(400).end('{"code":"BAD_REQUEST"}');
      else response.end(JSON.stringify({ context: 'all', siblings }));
    },
    async (dataDir) => {
      await using client = await connect({ dataDir });
      const read = () => client.bucket('b').read('k', { contexts: true });
      await assert.rejects(read(), { code: 'NEEDS_UPDATE' });
      isCurrent = true;
      assert.equal((await read()).siblings.length, 2);
    },
  );
});
