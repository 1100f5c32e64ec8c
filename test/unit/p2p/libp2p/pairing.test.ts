/** Pairing over real connections on 127.0.0.1, with a user who decides immediately, later or never. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { requestPairing } from '../../../../p2p/libp2p/joining/pairing.ts';
import type { PairingPrompt, PairingApprover, PairingEnd } from '../../../../p2p/libp2p/joining/pairing.ts';
import type { Refusal } from '../../../../p2p/pairing/messages.ts';
import { TIMEOUT } from '../../../patience.ts';
import { newIdentity, quiet, startPeer, until, stopPeers } from './harness.ts';
import type { Peer } from './harness.ts';

after(stopPeers);

const OFFER = { team: 'Orchard', person: 'Anna Berg' };
const BEN = { name: 'Workshop', person: 'Ben Ito' };

function deskThat(decide: PairingApprover['decide'], refusal?: Refusal): PairingApprover & { readonly ends: string[] } {
  const ends: string[] = [];
  return { ends, decide, begin: () => refusal, end: (_, outcome) => void ends.push(outcome) };
}

async function ask(
  { id, host }: Peer,
  signal = new AbortController().signal,
): Promise<{ readonly end: PairingEnd; readonly digest: Uint8Array | undefined }> {
  let digest: Uint8Array | undefined;
  const neighbour = { member: id, addresses: host.addresses() };
  const end = await requestPairing({
    identity: await newIdentity(),
    neighbour,
    asker: BEN,
    signal,
    log: quiet,
    onCompare: (shown) => (digest = shown),
  });
  return { end, digest };
}

test('SC-160 SC-165 a member accepts pairing requests only while pairing is enabled', TIMEOUT, async () => {
  const member = await startPeer(new Set());
  assert.deepEqual(await ask(member), { end: { kind: 'closed' }, digest: undefined });
  const shown: PairingPrompt[] = [];
  const desk = deskThat(async (asked) => (shown.push(asked) === 1 ? 'link' : undefined));
  const close = await member.host.acceptPairing(OFFER, desk);
  const welcome = await ask(member);
  assert.deepEqual(welcome.end, { kind: 'invited', invite: 'link' });
  assert.deepEqual([shown[0]?.digest, shown[0]?.name, shown[0]?.person], [welcome.digest, BEN.name, BEN.person]);
  assert.deepEqual((await ask(member)).end, { kind: 'refused', why: 'no' });
  assert.deepEqual(desk.ends, ['let-in', 'refused']);
  await close();
  assert.deepEqual((await ask(member)).end, { kind: 'closed' });
  await member.host.stop();
});

test('SC-163 a second device is refused as busy', TIMEOUT, async () => {
  const member = await startPeer(new Set());
  await member.host.acceptPairing(
    OFFER,
    deskThat(async () => 'link', 'busy'),
  );
  assert.deepEqual(await ask(member), { end: { kind: 'refused', why: 'busy' }, digest: undefined });
  await member.host.stop();
});

test('SC-163 a request is withdrawn when its device disconnects', TIMEOUT, async () => {
  const member = await startPeer(new Set());
  let isAsked = false;
  const desk = deskThat((_, signal) => {
    isAsked = true;
    return new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(new Error('gone'))));
  });
  await member.host.acceptPairing(OFFER, desk);
  const leaving = new AbortController();
  const asking = ask(member, leaving.signal);
  await until(() => isAsked, 'the user is asked to confirm');
  leaving.abort();
  assert.deepEqual((await asking).end, { kind: 'unanswered' });
  await until(() => desk.ends.join() === 'gone', 'the pairing request has ended');
  await member.host.stop();
});
