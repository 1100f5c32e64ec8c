import assert from 'node:assert/strict';
import { test } from 'node:test';
import { generateKeyPair } from '@libp2p/crypto/keys';
import type { DiallerInit } from '../../../../p2p/libp2p/dialling/dialler.ts';
import { Dialler } from '../../../../p2p/libp2p/dialling/dialler.ts';
import { identityOf } from '../../../../p2p/libp2p/keys/identity.ts';
import { DIALS_AT_ONCE_MAX, PEER_BOOK_MAX } from '../../../../p2p/libp2p/limits.ts';

test('new addresses are tried at once, not after the back-off', async () => {
  const { peerId: member } = identityOf(await generateKeyPair('Ed25519'));
  const dialled: string[] = [];
  const fails: ((error: Error) => void)[] = [];
  const dialler = new Dialler({
    self: 'self',
    nowMs: () => 1_000,
    requestTick: () => undefined,
    isMember: () => true,
    isConnected: () => false,
    isRelayed: () => false,
    dial: (_, addresses) => {
      dialled.push(String(addresses[0]));
      return new Promise((_resolve, reject) => fails.push(reject));
    },
    onFailed: () => undefined,
    onDialled: () => undefined,
  });
  dialler.introduce(member, ['/ip4/127.0.0.1/tcp/1']);
  dialler.tick();
  dialler.introduce(member, ['/ip4/127.0.0.1/tcp/2']);
  fails[0]?.(new Error('refused'));
  await new Promise((resolve) => setImmediate(resolve));
  dialler.tick();
  assert.equal(dialled.length, 2);
  assert.match(dialled[1] ?? '', /tcp\/2/);
});

/** A dialler whose dials never complete. `dialled` lists the attempted addresses in order. */
function silentNetwork(init: Partial<DiallerInit> = {}): { readonly dialler: Dialler; readonly dialled: string[] } {
  const dialled: string[] = [];
  const dialler = new Dialler({
    self: 'self',
    nowMs: () => 1_000,
    requestTick: () => undefined,
    isMember: () => false,
    isConnected: () => false,
    isRelayed: () => false,
    dial: async (_, addresses) => {
      dialled.push(String(addresses[0]));
      return new Promise(() => undefined);
    },
    onFailed: () => undefined,
    onDialled: () => undefined,
    ...init,
  });
  return { dialler, dialled };
}

async function peerIds(count: number): Promise<readonly string[]> {
  return Promise.all(Array.from({ length: count }, async () => identityOf(await generateKeyPair('Ed25519')).peerId));
}

// @tier ci, portable
test('SC-12 an mDNS flood does not evict user-entered addresses', async () => {
  const [named = '', ...found] = await peerIds(PEER_BOOK_MAX + 40);
  const { dialler } = silentNetwork();
  dialler.addManual(`/ip4/127.0.0.1/tcp/1/p2p/${named}`);
  for (const member of found) dialler.discovered(member, ['/ip4/127.0.0.1/tcp/2']);
  assert.equal(dialler.mayDial(named), true);
  assert.equal(found.filter((member) => dialler.mayDial(member)).length, PEER_BOOK_MAX - 1);
  const [late = ''] = await peerIds(1);
  dialler.addManual(`/ip4/127.0.0.1/tcp/3/p2p/${late}`);
  assert.deepEqual([dialler.mayDial(named), dialler.mayDial(late)], [true, true]);
});

test('SC-12 addresses from mDNS take half of the dials, members first', async () => {
  const [member = '', ...found] = await peerIds(40);
  const { dialler, dialled } = silentNetwork({ isMember: (who) => who === member });
  for (const who of found) dialler.discovered(who, ['/ip4/127.0.0.1/tcp/2']);
  dialler.addManual('/ip4/127.0.0.1/tcp/3');
  dialler.introduce(member, ['/ip4/127.0.0.1/tcp/1']);
  dialler.tick();
  assert.match(dialled[0] ?? '', /tcp\/1\//);
  assert.match(dialled[1] ?? '', /tcp\/3$/);
  assert.equal(dialled.length, 2 + DIALS_AT_ONCE_MAX / 2);
});

test('the dialler asks for a tick at the end of a backoff, and for none while connected', async () => {
  const { peerId: member } = identityOf(await generateKeyPair('Ed25519'));
  const delays: number[] = [];
  let isConnected = true;
  const { dialler } = silentNetwork({
    isMember: () => true,
    isConnected: () => isConnected,
    requestTick: (delayMs = 0) => delays.push(delayMs),
  });
  dialler.introduce(member, ['/ip4/127.0.0.1/tcp/1']);
  dialler.tick();
  assert.deepEqual(delays.splice(0), [0]);
  isConnected = false;
  dialler.disconnected(member);
  assert.deepEqual(delays.splice(0), [0]);
  dialler.tick();
  assert.deepEqual(
    delays.map((ms) => ms >= 250 && ms <= 500),
    [true],
  );
});
