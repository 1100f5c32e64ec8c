import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CALLS } from '../../../../../main/server/api/calls.ts';
import { checkParams } from '../../../../../main/base/formats/schemas.ts';
import { FolderLockedError } from '../../../../../main/base/device/folder-keys.ts';
import {
  type Keychain,
  KeychainError,
  openersOf,
  createKeyProtection,
} from '../../../../../main/base/device/key-secrets.ts';

const SEALED = new Uint8Array([9, 9, 9]);
const passphrase = (): Promise<string> => Promise.resolve('correct horse');
const failing = (error: Error): Keychain => ({ seal: () => Promise.reject(error), open: () => Promise.reject(error) });

test('a key in the keychain needs the desktop, exit 5', async () => {
  const { keychain } = openersOf({ passphrase, keychain: undefined }, '/data');
  await assert.rejects(keychain(SEALED, false), ({ message, exitCode }: Error & { exitCode: number }) => {
    assert.match(
      message,
      /keychain, which only the desktop app can use\. Open \/data in the desktop app\. .*change Key protection in Settings/,
    );
    assert.equal(message.includes('\n'), false);
    return exitCode === 5;
  });
});

test('a failing keychain explains how to recover, exit 5', async () => {
  const way =
    /rejoin the team and keep its data\. [^]*\n\nringleaf start --new-identity --data-dir "?\/data"? --join INVITE$/;
  const refusing = openersOf({ passphrase, keychain: failing(new KeychainError('It is locked.')) }, '/data');
  await assert.rejects(refusing.keychain(SEALED, false), {
    exitCode: 5,
    message: /Couldn't unlock this device's key with the keychain\. It is locked\.\n\nNothing was changed/,
  });
  await assert.rejects(refusing.keychain(SEALED, false), { message: way });
  const other = openersOf(
    { passphrase, keychain: { ...failing(new Error()), open: () => Promise.resolve(SEALED) } },
    '/data',
  );
  assert.equal(await other.keychain(SEALED, false), SEALED);
  await assert.rejects(other.keychain(SEALED, true), { exitCode: 5, message: /may have been reset/ });
  await assert.rejects(other.keychain(SEALED, true), { message: way });
});

test('the advised commands quote a data folder with a space', async () => {
  const dir = '/Users/ada/Library/Application Support/Ringleaf';
  const message = new RegExp(`--data-dir (['"])${dir}\\1`);
  const { keychain } = openersOf({ passphrase, keychain: failing(new KeychainError('It is locked.')) }, dir);
  await assert.rejects(keychain(SEALED, false), { message });
  assert.match(new FolderLockedError('Locked.', dir).message, message);
});

test('SC-17 each choice of a keychain has its own secret', async () => {
  const given: Uint8Array[] = [];
  const keychain: Keychain = {
    seal: (secret) => Promise.resolve(given.push(secret) > 0 ? SEALED : SEALED),
    open: () => assert.fail('the keychain must not be opened'),
  };
  const one = await createKeyProtection({ keychain: true }, keychain);
  assert.deepEqual(one, { by: 'keychain', secret: given[0], sealed: SEALED });
  await createKeyProtection({ keychain: true }, keychain);
  assert.equal(given[0]?.byteLength, 32);
  assert.notDeepEqual(given[0], given[1]);
  assert.deepEqual(await createKeyProtection({ passphrase: 'correct horse' }, undefined), {
    by: 'passphrase',
    passphrase: 'correct horse',
  });
  assert.equal(await createKeyProtection({ passphrase: null }, keychain), null);
  await assert.rejects(createKeyProtection({ keychain: true }, undefined), {
    code: 'KEYCHAIN_UNAVAILABLE',
    message: /only available in the desktop app/,
  });
  await assert.rejects(createKeyProtection({ keychain: true }, failing(new KeychainError('It is locked.'))), {
    code: 'KEYCHAIN_UNAVAILABLE',
    message: 'It is locked.',
  });
});

test('SC-17 one protection is chosen, and no message reveals it', () => {
  assert.deepEqual(checkParams(CALLS.protectKey.params, { keychain: true }), { keychain: true });
  assert.deepEqual(checkParams(CALLS.protectKey.params, { passphrase: null }), { passphrase: null });
  assert.deepEqual(checkParams(CALLS.protectKey.params, { passphrase: 'correct horse' }), {
    passphrase: 'correct horse',
  });
  for (const neither of [{}, { keychain: true, passphrase: 'correct horse' }, { keychain: true, passphrase: null }]) {
    assert.throws(() => checkParams(CALLS.protectKey.params, neither), {
      code: 'BAD_REQUEST',
      message: /either passphrase or keychain$/,
    });
  }
  assert.throws(() => checkParams(CALLS.protectKey.params, { keychain: false }), { code: 'BAD_REQUEST' });
  assert.throws(
    () => checkParams(CALLS.protectKey.params, { passphrase: 'seven77' }),
    ({ message }: Error) => !message.includes('seven77'),
  );
});
