/** The text about HTTP access and the key file. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { httpText, keyText, protectionChoices } from '../../../../../renderer/manage/settings/access-text.ts';

const access = (mode: string | null, address?: string, protectedBy: 'passphrase' | 'keychain' | null = null) => ({
  http: address === undefined ? null : { address, tokenFile: '/data/http-token' },
  key: { file: '/data/identity.key', mode, isProtected: protectedBy !== null, protectedBy },
});

test('HTTP is described by who can reach it', () => {
  assert.match(httpText(access('600')).hint, /start Ringleaf with --http 127\.0\.0\.1:0/);
  assert.equal(httpText(access('600')).value, 'Off');
  for (const address of ['http://127.0.0.1:80', 'http://localhost:80', 'http://[::1]:80', 'http://127.1.2.3:9']) {
    assert.deepEqual(httpText(access('600', address)), {
      value: address,
      hint: 'Programs authenticate with the token in /data/http-token. Only this computer can connect.',
    });
  }
  for (const address of ['http://192.168.1.2:80', 'http://[fd00::1]:80', 'http://0.0.0.0:80'])
    assert.match(httpText(access('600', address)).hint, /Other computers can connect/);
});

test('the key’s protection is described as it is', () => {
  assert.match(keyText(access('600')).hint, /Only your account .*mode 0600.*isn’t encrypted/);
  assert.match(keyText(access('400')).hint, /Only your account/);
  for (const mode of ['644', '640', '606', '660'])
    assert.match(keyText(access(mode)).hint, /Other accounts on this computer can open it/);
  assert.match(
    keyText(access('600', undefined, 'passphrase')).hint,
    /Only your account .*The key is encrypted with a passphrase/,
  );
  assert.doesNotMatch(keyText(access('600', undefined, 'passphrase')).hint, /isn’t encrypted/);
  assert.match(
    keyText(access('600', undefined, 'keychain')).hint,
    /Only your account .*The key is encrypted with this computer’s keychain/,
  );
  assert.match(keyText(access(null)).hint, /folder’s permissions.*isn’t encrypted/);
});

test('an unavailable protection gives the reason', () => {
  const choosable = (keychain: Parameters<typeof protectionChoices>[0]) =>
    protectionChoices(keychain)
      .filter(({ canChoose }) => canChoose)
      .map(({ value }) => value);
  const detail = (keychain: Parameters<typeof protectionChoices>[0]) =>
    protectionChoices(keychain).find(({ value }) => value === 'keychain')?.detail;
  assert.deepEqual(choosable(null), ['nothing', 'passphrase']);
  assert.equal(detail(null), 'Only available in the desktop app.');
  assert.deepEqual(choosable({ isUsable: false, words: 'There is none.' }), ['nothing', 'passphrase']);
  assert.match(detail({ isUsable: false, words: 'There is none.' }) ?? '', /^There is none\. Use a passphrase instead/);
  assert.deepEqual(choosable({ isUsable: true, words: 'KWallet' }), ['nothing', 'keychain', 'passphrase']);
  assert.match(detail({ isUsable: true, words: 'KWallet' }) ?? '', /Unlocks automatically with KWallet/);
});
