import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('encryption', {
  heading: 'If this computer is lost',
  state: `{ $state ->
    [data] Data encrypted
    [on] Disk encrypted
    [off] Not encrypted
   *[unknown] Encryption unknown
  }`,
  stateOf: '{ $state }: { $name }',
  meaning: `{ $state ->
    [data] Ringleaf encrypts this team’s data on the computer. While it’s shut down, the data can’t be read without its passphrase, keychain or unlock words.
    [on] While the computer is shut down, its disk can’t be read without a password or key.
    [off] The disk isn’t encrypted. Anyone who finds the computer may be able to read the team’s data.
   *[unknown] Ringleaf can’t tell whether the disk that stores the team’s data is encrypted.
  }`,
  otherFiles: `{ $disk ->
    [on] The whole disk is also encrypted.
    [off] The disk itself isn’t encrypted, so exports, other files and traces of older data may be readable.
   *[unknown] Unless the disk is encrypted, exports, other files and traces of older data may be readable.
  }`,
  dataPlain: 'Ringleaf encryption is off.',
  dataAdvice: 'Turn it on in Settings on that computer.',
  converting: `{ $to ->
    [encrypted] Encrypting data on { $name }…
   *[plain] Decrypting data on { $name }…
  }`,
  convertingHint: 'Keep this window open. Your edits will be saved when this finishes.',
  dismiss: 'Close',
  reported: 'Last reported on { $time }.',
  notReported: 'No status reported yet.',
  steps: `{ $system ->
    [windows] Or encrypt the whole disk in Windows
    [macos] Or encrypt the whole disk in macOS
   *[linux] Or encrypt the whole disk in Linux
  }`,
  firstStep: `{ $system ->
    [windows] Search the Start menu for “Device encryption” or “Manage BitLocker”.
    [macos] Open System Settings, then Privacy & Security, then FileVault.
   *[linux] Quit Ringleaf. Back up your files and Ringleaf’s data folder.
  }`,
  secondStep: `{ $system ->
    [windows] Turn on or resume encryption for the drive with Ringleaf’s data folder, and wait for it to finish.
    [macos] Turn on FileVault. For an external disk, Control-click it in the Finder and choose Encrypt.
   *[linux] Reinstall the system with disk encryption (LUKS), or move the data folder to an encrypted disk.
  }`,
  lastStep: 'Keep the disk’s recovery key or passphrase away from the computer.',
  checksAgain: 'Ringleaf checks at startup and every hour.',
});
