import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as v from 'valibot';
import { parseOrNull } from '../../../../main/base/formats/parse.ts';
import { type SafeStorage, SystemKeychain } from '../../../../main/desktop/keychain.ts';
import { KeychainProxy } from '../../../../main/base/device/keychain-proxy.ts';
import { parseKeychainResponse, keychainRequest } from '../../../../main/base/device/keychain-messages.ts';
import { openersOf } from '../../../../main/base/device/key-secrets.ts';
import { FakeSafeStorage } from './fake-safe-storage.ts';

const SECRET = Uint8Array.from({ length: 32 }, (_, at) => 255 - at);

/** Connects the member's keychain proxy to the system keychain, as in the two real processes. */
function started(storage: SafeStorage, platform = 'linux'): KeychainProxy {
  const system = new SystemKeychain(platform, storage);
  const member: KeychainProxy = new KeychainProxy((message) => {
    const ask = v.parse(keychainRequest, structuredClone(message));
    void system.answer(ask).then((answer) => member.receive(structuredClone(answer)));
  });
  return member;
}

test('SC-17 the keychain opens what it sealed, also after a restart', async () => {
  for (const [platform, backend] of [
    ['linux', 'gnome_libsecret'],
    ['linux', 'kwallet6'],
    ['darwin', ''],
    ['win32', ''],
  ] as const) {
    const storage = Object.assign(new FakeSafeStorage(platform), { backend });
    const sealed = await started(storage, platform).seal(SECRET);
    assert.equal(Buffer.from(sealed).includes(Buffer.from(SECRET)), false);
    assert.deepEqual(await started(storage, platform).open(sealed), SECRET, platform);
  }
});

test('Electron’s own fallback does not count as a keychain', async () => {
  for (const backend of ['basic_text', 'unknown', 'something new']) {
    const storage = Object.assign(new FakeSafeStorage(), { backend });
    const { isUsable, words } = new SystemKeychain('linux', storage).status;
    assert.equal(isUsable, false);
    assert.match(words, /No keychain was found/i);
    await assert.rejects(started(storage).seal(SECRET), { name: 'KeychainError', message: words });
    await assert.rejects(started(storage).open(SECRET), { name: 'KeychainError', message: words });
    assert.equal(storage.asked, 0);
  }
  assert.equal(new SystemKeychain('freebsd', new FakeSafeStorage()).status.isUsable, false);
});

test('checking availability does not access the keychain', () => {
  const storage = new FakeSafeStorage();
  assert.deepEqual(new SystemKeychain('linux', storage).status, { isUsable: true, words: 'the system keyring' });
  assert.equal(storage.asked, 0);
});

test('a locked keychain asks to be unlocked, and is not reported as reset', async () => {
  const passphrase = (): never => assert.fail();
  for (const platform of ['linux', 'darwin']) {
    const storage = new FakeSafeStorage(platform);
    const keychain = started(storage, platform);
    const sealed = await keychain.seal(SECRET);
    storage.isLocked = true;
    const isAdvised = ({ message }: Error): boolean => {
      assert.match(message, /It’s locked or not running.* Unlock it, then quit and reopen Ringleaf\./);
      assert.doesNotMatch(message, /reset|new-identity/);
      return true;
    };
    await assert.rejects(openersOf({ passphrase, keychain }, '/data').keychain(sealed, false), isAdvised);
    await assert.rejects(keychain.seal(SECRET), isAdvised);
    storage.isLocked = false;
    assert.deepEqual(await keychain.open(sealed), SECRET);
    storage.decryptStringAsync = () => Promise.reject(new Error('decryptStringAsync is temporarily unavailable.'));
    await assert.rejects(keychain.open(sealed), isAdvised);
  }
});

test('a keychain with another key is reported as reset', async () => {
  const storage = new FakeSafeStorage();
  const sealed = await started(storage).seal(SECRET);
  storage.keyring = 'ada-2';
  await assert.rejects(started(storage).open(sealed), {
    name: 'KeychainError',
    message: /has a different key\. .*been reset.*another account/,
  });
});

test('a keychain that loses secrets is not used', async () => {
  const forgetful = Object.assign(new FakeSafeStorage(), {
    decryptStringAsync: async () => ({ result: 'something else' }),
  });
  await assert.rejects(started(forgetful).seal(SECRET), /didn’t store the key correctly/);
  await assert.rejects(
    started(forgetful).open(SECRET),
    /has a different key/,
    'a secret of the wrong length must be rejected',
  );
  const text = Buffer.from(SECRET).toString('base64url');
  const failing = Object.assign(new FakeSafeStorage(), {
    decryptStringAsync: () => Promise.reject(new Error(`cannot return ${text}`)),
  });
  await assert.rejects(
    started(failing).seal(SECRET),
    ({ message }: Error) => !message.includes(text) && /didn’t store the key correctly/.test(message),
  );
});

test('SC-17 responses match their requests, and invalid messages are ignored', async () => {
  const asked: number[] = [];
  const member = new KeychainProxy(({ id }) => asked.push(id));
  const [one, two] = [member.seal(SECRET), member.open(SECRET)];
  const [first = 0, second = 0] = asked;
  for (const noise of [
    null,
    'keychain',
    { type: 'unlock' },
    { type: 'keychain', id: first },
    { type: 'keychain', id: first, bytes: [1] },
    { type: 'keychain', id: 99, bytes: SECRET },
  ])
    member.receive(noise);
  member.receive({ type: 'keychain', id: second, refusal: 'no' });
  member.receive({ type: 'keychain', id: first, bytes: SECRET });
  assert.deepEqual(await one, SECRET);
  await assert.rejects(two, /^KeychainError: no$/);
  for (const bytes of [new Uint8Array(), new Uint8Array(513), 'x', null]) {
    assert.equal(parseOrNull(keychainRequest, { type: 'keychain', id: 1, verb: 'seal', bytes }), null);
    assert.equal(parseKeychainResponse({ type: 'keychain', id: 1, bytes }), null);
  }
  for (const odd of [{ id: 1.5, verb: 'seal' }, { id: 1, verb: 'look' }, { verb: 'open' }])
    assert.equal(parseOrNull(keychainRequest, { type: 'keychain', bytes: SECRET, ...odd }), null);
});
