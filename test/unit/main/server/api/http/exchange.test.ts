import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { sendWhole } from '../../../../../../main/server/api/http/exchange.ts';

const EVERY_BYTE = Uint8Array.from({ length: 256 }, (_, byte) => byte);
const LARGE_BYTES = 64 * 1024;

test('a single-write response preserves every byte and character', async () => {
  const bodies = [
    new Uint8Array(),
    EVERY_BYTE,
    EVERY_BYTE.subarray(100, 200),
    new Uint8Array(LARGE_BYTES).fill(0xe9),
    '',
    '{"a":1}',
    'Größe: 1 € 🦉',
    'é'.repeat(LARGE_BYTES),
  ];
  const server = createServer((request, response) =>
    sendWhole(response, 200, ['X-Given', 'yes'], bodies[Number(request.url?.slice(1))] ?? ''),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    for (const [at, body] of bodies.entries()) {
      const answer = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${at}`);
      assert.deepEqual(Buffer.from(await answer.arrayBuffer()), Buffer.from(body as Uint8Array), `body ${at}`);
      assert.deepEqual([answer.headers.get('x-given'), answer.headers.get('cache-control')], ['yes', 'no-store']);
    }
  } finally {
    server.closeAllConnections();
    server.close();
  }
});
