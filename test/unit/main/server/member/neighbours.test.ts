/** Both sides of pairing, without a network. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Identity } from '../../../../../main/base/engine/engine.ts';
import { PairingHost } from '../../../../../main/team/pairing-host.ts';
import { PairingGuest, type PairingGuestInit } from '../../../../../main/team/pairing-guest.ts';
import type { PairingApprover, PairingEnd } from '../../../../../p2p/libp2p/joining/pairing.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

const ANNA = { member: 'anna', team: 'Orchard', person: 'Anna Berg', addresses: [] };
const BEN = { member: 'ben', name: 'Workshop', person: '', digest: new Uint8Array(32) };

async function openedDoor() {
  let desk: PairingApprover | undefined;
  let isServed = false;
  const pairingHost = new PairingHost(testScope(), {
    host: async () => ({
      acceptPairing: async (_, served) => {
        [desk, isServed] = [served, true];
        return async () => void (isServed = false);
      },
    }),
    offer: () => ANNA,
    inviteFor: async (joiner) => `for ${joiner}`,
  });
  const { openUntil } = await pairingHost.open(60_000);
  assert.notEqual(openUntil, null);
  return { pairingHost, desk: desk ?? assert.fail('pairing is not open'), isServed: () => isServed };
}

test('SC-163 the user sees the requester and answers only that device', async () => {
  const { pairingHost, desk, isServed } = await openedDoor();
  assert.equal(desk.begin('ben'), undefined);
  const decided = desk.decide(BEN, new AbortController().signal);
  const { asking } = pairingHost.info;
  assert.deepEqual(
    [asking?.memberId, asking?.name, asking?.person, asking?.words.length],
    ['ben', 'Workshop', null, 6],
  );
  assert.throws(() => pairingHost.answer('eve', true), { code: 'NOT_FOUND' });
  pairingHost.answer('ben', true);
  assert.equal(await decided, 'for ben');
  desk.end('ben', 'let-in');
  assert.equal(pairingHost.info.asking, null);
  assert.equal((await pairingHost.close()).openUntil, null);
  assert.equal(isServed(), false);
  assert.equal(desk.begin('ben'), 'no');
});

test('SC-163 stopping pairing or disconnecting clears the request', async () => {
  const { pairingHost, desk } = await openedDoor();
  const gone = new AbortController();
  desk.begin('ben');
  const first = desk.decide(BEN, gone.signal);
  gone.abort();
  await assert.rejects(first, /nobody has decided/);
  desk.end('ben', 'gone');
  desk.begin('ben');
  const second = desk.decide(BEN, new AbortController().signal);
  const closed = pairingHost.close();
  await assert.rejects(second, /nobody has decided/);
  assert.deepEqual(await closed, { openUntil: null, asking: null });
  assert.throws(() => pairingHost.answer('ben', true), { code: 'NOT_FOUND' });
});

test('SC-163 a request begun before pairing stopped is not shown', async () => {
  const { pairingHost, desk } = await openedDoor();
  assert.equal(desk.begin('ben'), undefined);
  await pairingHost.close();
  await pairingHost.open(60_000);
  const decided = desk.decide(BEN, new AbortController().signal);
  assert.equal(pairingHost.info.asking, null);
  await assert.rejects(decided, /the door was closed/);
});

function guestAt(end: PairingEnd, over: Partial<PairingGuestInit> = {}, inviter = 'anna') {
  const joined: unknown[] = [];
  const clock = new VirtualClock();
  const pairingGuest = new PairingGuest(testScope(clock), {
    parts: {
      searchNeighbours: () => ({ all: [ANNA], stop: () => undefined }),
      askToBeLetIn: async ({ onCompare }) => {
        onCompare(new Uint8Array(32));
        return end;
      },
      readInvite: () => ({ ok: true, teamId: 't', teamName: 'Orchard', inviter, expiresAt: 0 }),
    },
    identity: () => ({}) as Identity,
    asker: () => ({ name: 'Workshop', person: 'Ben Ito' }),
    assertCanJoin: async () => undefined,
    onFailure: () => undefined,
    join: async (init) => {
      joined.push(init);
      return { teamId: 't', name: 'Orchard', partitions: 8 };
    },
    mdns: true,
    ...over,
  });
  pairingGuest.poll();
  return { pairingGuest, joined, clock };
}

const settled = (): Promise<unknown> => new Promise((resolve) => setImmediate(resolve));
const INVITED = { kind: 'invited', invite: 'link' } as const;

test('an admitted device joins after showing the words long enough', async () => {
  const { pairingGuest, joined, clock } = guestAt(INVITED);
  const { asked } = await pairingGuest.ask('anna', undefined);
  assert.deepEqual([asked?.state, asked?.words.length], ['comparing', 6]);
  await clock.advance(4_999);
  assert.deepEqual(joined, [], 'the device must not join while the words are still shown');
  await clock.advance(1);
  assert.deepEqual(joined, [{ invite: 'link' }]);
});

test('a failed or cancelled pairing is reported, so that its choice of encryption ends with it', async (t) => {
  const onFailure = t.mock.fn();
  const { pairingGuest, joined, clock } = guestAt(INVITED, { onFailure });
  await assert.rejects(pairingGuest.ask('nobody', undefined), { code: 'NOT_FOUND' });
  await pairingGuest.ask('anna', undefined);
  pairingGuest.stopAsking();
  await clock.advance(5_000);
  assert.deepEqual([onFailure.mock.callCount(), joined], [2, []]);
});

test('a device that compares the words joins once both users confirm', async () => {
  const letIn = Promise.withResolvers<PairingEnd>();
  const { pairingGuest, joined } = guestAt(INVITED, {
    parts: {
      searchNeighbours: () => ({ all: [ANNA], stop: () => undefined }),
      askToBeLetIn: ({ onCompare }) => {
        onCompare(new Uint8Array(32));
        return letIn.promise;
      },
      readInvite: () => ({ ok: true, teamId: 't', teamName: 'Orchard', inviter: 'anna', expiresAt: 0 }),
    },
  });
  assert.equal((await pairingGuest.ask('anna', undefined, true)).asked?.toConfirm, true);
  letIn.resolve(INVITED);
  await settled();
  assert.deepEqual(
    [joined, pairingGuest.poll().asked?.state],
    [[], 'comparing'],
    'the device must not join before its user confirms',
  );
  assert.equal(pairingGuest.confirm().asked?.toConfirm, false);
  await settled();
  assert.deepEqual(joined, [{ invite: 'link' }]);
});

test('words are confirmed no sooner than they are shown', async () => {
  const reached = Promise.withResolvers<undefined>();
  const { pairingGuest, joined } = guestAt(INVITED, {
    parts: {
      searchNeighbours: () => ({ all: [ANNA], stop: () => undefined }),
      askToBeLetIn: async ({ onCompare }) => {
        await reached.promise;
        onCompare(new Uint8Array(32));
        return INVITED;
      },
      readInvite: () => ({ ok: true, teamId: 't', teamName: 'Orchard', inviter: 'anna', expiresAt: 0 }),
    },
  });
  const asking = pairingGuest.ask('anna', undefined, true);
  pairingGuest.confirm();
  reached.resolve(undefined);
  await asking;
  await settled();
  assert.deepEqual([joined, pairingGuest.poll().asked?.toConfirm], [[], true]);
  pairingGuest.confirm();
  await settled();
  assert.deepEqual(joined, [{ invite: 'link' }]);
});

test('a cancelled request does not join', async () => {
  const { pairingGuest, joined, clock } = guestAt(INVITED);
  await pairingGuest.ask('anna', undefined);
  assert.equal(pairingGuest.stopAsking().asked, null);
  await clock.advance(6_000);
  assert.deepEqual([joined, pairingGuest.poll().asked], [[], null]);
});

test('an invalid or foreign invite is reported and not used', async () => {
  const cases = [
    [INVITED, 'eve', /invalid response/],
    [{ kind: 'refused', why: 'no' }, 'anna', /request was declined/],
    [{ kind: 'unanswered' }, 'anna', /No one responded/],
  ] as const;
  for (const [end, inviter, words] of cases) {
    const { pairingGuest, joined } = guestAt(end, {}, inviter);
    await pairingGuest.ask('anna', undefined);
    await settled();
    const { asked } = pairingGuest.poll();
    assert.deepEqual([asked?.state, joined], ['failed', []]);
    assert.match(asked?.message ?? '', words);
  }
  const { pairingGuest } = guestAt(INVITED);
  await assert.rejects(pairingGuest.ask('eve', undefined), { code: 'NOT_FOUND' });
});
