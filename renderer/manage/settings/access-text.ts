/** Text about this device's HTTP access and key file. It states only what the member has verified. */
import type { AccessInfo } from '../../../main/contract/index.ts';
import type { KeychainStatus } from '../../../main/contract/device/desktop.ts';
import { t } from './messages.ts';

export interface AccessText {
  readonly value: string;
  readonly hint: string;
}

export type Protection = 'nothing' | 'keychain' | 'passphrase';

export interface ProtectionChoice {
  readonly value: Protection;
  readonly label: string;
  readonly detail: string;
  readonly canChoose: boolean;
}

const HTTP_OPTION = '--http 127.0.0.1:0';

export function httpText({ http }: AccessInfo): AccessText {
  if (http === null) return { value: t('httpOff'), hint: t('httpOffHint', { option: HTTP_OPTION }) };
  return { value: http.address, hint: `${t('httpHint', { file: http.tokenFile })} ${exposureText(http.address)}` };
}

export function keyText({ key: { file, mode, protectedBy } }: AccessInfo): AccessText {
  const access = mode === null ? t('keyModeUnknown') : t(isPrivate(mode) ? 'keyModePrivate' : 'keyModeOpen', { mode });
  const protection = t('keyFileProtection', { protection: protectedBy ?? 'nothing' });
  return { value: file, hint: `${t('keyIsFile')} ${access} ${protection}` };
}

/** @param keychain `null` in a browser, which has no access to the keychain. */
export function protectionChoices(
  keychain: KeychainStatus | null,
  isDataEncrypted = false,
): readonly ProtectionChoice[] {
  return [
    {
      value: 'nothing',
      label: t('noProtection'),
      detail: t(isDataEncrypted ? 'protectionNeeded' : 'noProtectionHint'),
      canChoose: !isDataEncrypted,
    },
    {
      value: 'keychain',
      label: t('keychainProtection'),
      detail: keychainText(keychain),
      canChoose: keychain?.isUsable === true,
    },
    { value: 'passphrase', label: t('passphraseProtection'), detail: t('passphraseProtectionHint'), canChoose: true },
  ];
}

function keychainText(keychain: KeychainStatus | null): string {
  if (keychain === null) return t('keychainNeedsDesktop');
  return keychain.isUsable
    ? t('keychainUsable', { keychain: keychain.words })
    : t('keychainUnusable', { reason: keychain.words });
}

/** Whether the octal mode grants nothing to group and others. */
function isPrivate(mode: string): boolean {
  return mode.endsWith('00');
}

function exposureText(address: string): string {
  const { hostname } = new URL(address);
  const isLoopback = hostname === 'localhost' || hostname === '[::1]' || hostname.startsWith('127.');
  return isLoopback ? t('httpLoopback') : t('httpExposed');
}
