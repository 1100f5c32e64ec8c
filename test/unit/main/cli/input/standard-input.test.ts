// @tier ci, portable
/** Runs the command line with the empty, unchangeable `process.stdin` that Electron has on Windows. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { connectAssistant } from '../../../../cluster/api/assistant.ts';
import { CLI, withMember } from '../fake-member.ts';

const EMPTY_STDIN = `data:text/javascript,${encodeURIComponent(`
  import { Readable } from 'node:stream';
  Object.defineProperty(process, 'stdin', { value: Readable.from([]), configurable: false });
`)}`;
const VALUE = Buffer.of(0x61, 0x0d, 0x0a, 0x1a, 0, 0xff);

const argsOf = (dir: string, ...args: string[]) => ['--import', EMPTY_STDIN, CLI, ...args, '--data-dir', dir];

test('put reads a pipe and a file although process.stdin is empty', async () => {
  const stored: Buffer[] = [];
  await withMember(
    (request, response) =>
      void buffer(request).then((body) => {
        if (request.method === 'PUT') stored.push(body);
        response.end('{"siblings":[]}');
      }),
    async (dir) => {
      writeFileSync(join(dir, 'value'), VALUE);
      const file = openSync(join(dir, 'value'), 'r');
      for (const input of ['pipe', file] as const) {
        const args = argsOf(dir, 'put', 'n', 'k', '-', '--json');
        const child = spawn(process.execPath, args, { stdio: [input, 'ignore', 'inherit'] });
        child.stdin?.end(VALUE);
        assert.deepEqual(await once(child, 'exit'), [0, null]);
      }
      closeSync(file);
    },
  );
  assert.deepEqual(stored, [VALUE, VALUE]);
});

test('mcp answers although process.stdin is empty', async () => {
  await withMember(
    (_request, response) => response.setHeader('x-scope', 'applied').end('{"buckets":["n"],"keys":[]}'),
    async (dir) => {
      const assistant = await connectAssistant([process.execPath, ...argsOf(dir, 'mcp', '--bucket', 'n')]);
      const { keys } = await assistant.use('list', { bucket: 'n' }).finally(() => assistant.client.close());
      assert.deepEqual(keys, []);
    },
  );
});
