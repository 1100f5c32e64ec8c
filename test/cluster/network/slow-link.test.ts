// @tier ci
// @needs namespaces
/** Files cross a laptop's link, which has a limited rate, delay, jitter and loss. */
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import type { LinkShape } from '../harness/shaped-wire.ts';
import { openOffice, watchTransfer } from '../harness/slow-office.ts';

const BAD_WIFI: LinkShape = { kbitPerSecond: 2_000, delayMs: 25, jitterMs: 10, loss: 0.002 };
const FILE_BYTES = 3_000_000;

before(provideNamespaces, TIMEOUT);

test('a file reaches a laptop on bad Wi-Fi', TIMEOUT, async (t) => {
  const office = await openOffice();
  t.after(() => office.close());
  await office.slowDown(BAD_WIFI);
  const { everywhereMs } = await watchTransfer(office, office.desk, FILE_BYTES);
  assert.ok(everywhereMs > (FILE_BYTES * 8) / BAD_WIFI.kbitPerSecond, 'the link limits the rate');
});
