import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as v from 'valibot';
import { parseOrNull } from '../../../../main/base/formats/parse.ts';
import { type SafeStorage, SystemKeychain } from '../../../../main/desktop/keychain.ts';
import { KeychainProxy } from '../../../../main/base/device/keychain-proxy.ts';
import { parseKeychainResponse, keychainRequest } from '../../../../main/base/device/keychain-messages.ts';
import { installFakeKeychain } from '../../../e2e/desktop/fake-keychain.ts';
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
    const storage = Object.assign(new FakeSafeStorage(), { backend, mark: platform === 'linux' ? 'v11' : 'v10' });
    const sealed = await started(storage, platform).seal(SECRET);
    assert.equal(Buffer.from(sealed).includes(Buffer.from(SECRET)), false);
    assert.deepEqual(await started(storage, platform).open(sealed), SECRET, platform);
  }
});

test('SC-17 the asynchronous calls open a synchronously sealed secret', async () => {
  const keyring = new FakeSafeStorage();
  const current: SafeStorage = {
    getSelectedStorageBackend: () => keyring.backend,
    isAsyncEncryptionAvailable: async () => true,
    encryptStringAsync: async (text) => keyring.encryptString(text),
    decryptStringAsync: async (sealed) => {
      if (!keyring.isAvailable)
        throw new Error('safeStorage.decryptStringAsync is temporarily unavailable. Please try again.');
      return { result: keyring.decryptString(sealed) };
    },
  };
  const sealed = keyring.encryptString(Buffer.from(SECRET).toString('base64url'));
  assert.deepEqual(await started(current).open(sealed), SECRET);
  assert.deepEqual(await started(keyring).open(await started(current).seal(SECRET)), SECRET);
  keyring.isAvailable = false;
  await assert.rejects(started(current).open(sealed), /Couldn’t access .*It’s locked/);
});

test('the desktop tests’ keychain replaces the calls of Electron 33 and 45', async () => {
  const real = (): never => assert.fail('the real keychain was used');
  const older = {
    getSelectedStorageBackend: real,
    isEncryptionAvailable: real,
    encryptString: real,
    decryptString: real,
  };
  const newer = { ...older, isAsyncEncryptionAvailable: real, encryptStringAsync: real, decryptStringAsync: real };
  for (const safeStorage of [older, newer]) {
    installFakeKeychain({ safeStorage }, 'ada-1');
    const sealed = await started(safeStorage).seal(SECRET);
    assert.deepEqual(await started(safeStorage).open(sealed), SECRET);
    installFakeKeychain({ safeStorage }, 'ada-2');
    await assert.rejects(started(safeStorage).open(sealed), /has a different key/);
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

test('a locked keychain and a reset one give different errors', async () => {
  const storage = new FakeSafeStorage();
  const sealed = await started(storage).seal(SECRET);
  storage.isAvailable = false;
  const denied = { name: 'KeychainError', message: /Couldn’t access .*locked or not running/ };
  await assert.rejects(started(storage).open(sealed), denied);
  await assert.rejects(started(storage).seal(SECRET), denied);
  storage.isAvailable = true;
  assert.deepEqual(await started(storage).open(sealed), SECRET);
  for (const keyring of ['ada-2', 'ben-1']) {
    storage.keyring = keyring;
    await assert.rejects(started(storage).open(sealed), {
      name: 'KeychainError',
      message: /has a different key\. .*been reset.*another account/,
    });
  }
});

test('a keychain that loses secrets is not used', async () => {
  const forgetful = new (class extends FakeSafeStorage {
    override decryptString(): string {
      return 'something else';
    }
  })();
  const plain = Object.assign(new FakeSafeStorage(), { mark: 'v10' });
  for (const storage of [forgetful, plain])
    await assert.rejects(started(storage).seal(SECRET), /didn’t store the key correctly/);
  await assert.rejects(
    started(forgetful).open(SECRET),
    /has a different key/,
    'a secret of the wrong length must be rejected',
  );
  const failing = Object.assign(new FakeSafeStorage(), {
    encryptString: (text: string) => {
      throw new Error(`cannot take ${text}`);
    },
  });
  await assert.rejects(
    started(failing).seal(SECRET),
    ({ message }: Error) =>
      !message.includes(Buffer.from(SECRET).toString('base64url')) && /Couldn’t save the key/.test(message),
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
