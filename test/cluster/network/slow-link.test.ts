// @tier full: measures real time
// @needs namespaces
/** Files cross a laptop's link, which has a limited rate, delay, jitter and loss. */
import assert from 'node:assert/strict';
import { before, test, type TestContext } from 'node:test';
import type { MemberInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import type { SeatedMember } from '../harness/member-harness.ts';
import type { LinkShape } from '../harness/shaped-wire.ts';
import { openOffice, watchTransfer, type Office, type OfficeInit } from '../harness/slow-office.ts';

const BAD_WIFI: LinkShape = { kbitPerSecond: 2_000, delayMs: 25, jitterMs: 10, loss: 0.002 };
const FILE_BYTES = 3_000_000;
/** A note takes about 0.2 s, and several seconds if it waits behind the file. */
const NOTE_MAX_MS = 1_500;

before(provideNamespaces, TIMEOUT);

async function assertCalm(office: Office, source: SeatedMember): Promise<void> {
  const { everywhereMs, laptopNotesMs, suspected, resets } = await watchTransfer(office, source, FILE_BYTES);
  assert.ok(everywhereMs > (FILE_BYTES * 8) / BAD_WIFI.kbitPerSecond, 'the link limits the rate');
  assert.deepEqual({ suspected, resets }, { suspected: 0, resets: 0 });
  const late = laptopNotesMs.filter((tookMs) => tookMs > NOTE_MAX_MS);
  assert.ok(late.length <= laptopNotesMs.length / 10, `${late.length} of ${laptopNotesMs.length} notes were late`);
}

async function slowOffice(t: TestContext, init?: OfficeInit): Promise<Office> {
  const office = await openOffice(init);
  t.after(() => office.close());
  await office.slowDown(BAD_WIFI);
  return office;
}

test('heartbeats and notes pass a file that a laptop sends', TIMEOUT, async (t) => {
  const office = await slowOffice(t);
  await assertCalm(office, office.laptop);
});

test('heartbeats and notes pass a file through a relay, in both directions', TIMEOUT, async (t) => {
  const office = await slowOffice(t, { isRelayed: true });
  const seen: MemberInfo[] = (await office.desk.ask('GET', '/v1/members')).json();
  assert.equal(seen.find(({ memberId }) => memberId === office.laptop.memberId)?.connection?.kind, 'relayed');
  await assertCalm(office, office.desk);
  await assertCalm(office, office.laptop);
});
