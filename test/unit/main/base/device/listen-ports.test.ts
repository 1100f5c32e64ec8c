import assert from 'node:assert/strict';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { planListening } from '../../../../../main/base/device/listen-ports.ts';

const ANY = '/ip4/127.0.0.1/tcp/0';
const portOf = (address = ''): number => Number(address.split('/')[4]);

test('MB-150 the first port is outside the ephemeral range', async () => {
  const { listen, lost } = await planListening([ANY, '/ip4/127.0.0.1/tcp/4001'], []);
  assert.ok(portOf(listen[0]) >= 20_000 && portOf(listen[0]) < 32_768, listen.join());
  assert.deepEqual([listen[1], lost], ['/ip4/127.0.0.1/tcp/4001', []]);
});

test('MB-150 the port in the member record is reused unless it is taken', async () => {
  const [first = ''] = (await planListening([ANY], [])).listen;
  const recorded = [`${first}/p2p/x`];
  assert.deepEqual(await planListening([ANY], recorded), { listen: [first], lost: [] });
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(portOf(first), '127.0.0.1', resolve));
  const { listen, lost } = await planListening([ANY], recorded);
  other.close();
  assert.deepEqual(lost, [portOf(first)]);
  assert.notEqual(listen[0], first);
});
