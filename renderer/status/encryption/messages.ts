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
    [data] Ringleaf encrypts this team’s data on the computer. While it is shut down, reading the data takes its passphrase, its keychain or its unlock words.
    [on] While the computer is shut down, its disk cannot be read without a password or key.
    [off] The system does not protect the disk. Assume that whoever finds the computer can read the team’s records.
   *[unknown] Ringleaf cannot tell whether the system encrypts the disk with the team’s records.
  }`,
  otherFiles: `{ $disk ->
    [on] The system encrypts the whole disk too.
    [off] The disk itself is not encrypted, so exports, other files and traces from before may be readable.
   *[unknown] Exports, other files and traces from before may be readable, unless the system encrypts the disk.
  }`,
  dataPlain: 'Ringleaf’s own encryption is off.',
  dataAdvice: 'Switch it on in Settings on that computer. Ringleaf 0.4 needs an update first.',
  converting: `{ $to ->
    [encrypted] Encrypting the data on { $name }…
   *[plain] Removing the encryption on { $name }…
  }`,
  convertingHint: 'Keep this window open: what you type is saved afterwards.',
  dismiss: 'Close',
  reported: 'Reported by the computer on { $time }.',
  notReported: 'No report has arrived. A computer sends one while it runs Ringleaf 0.4 or later.',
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
    [windows] Turn it on, or resume it, for the drive with Ringleaf’s data folder, and let it finish.
    [macos] Turn FileVault on. For an external disk, Control-click it in the Finder and choose Encrypt.
   *[linux] Reinstall the system with disk encryption (LUKS), or move the data folder to an encrypted disk.
  }`,
  lastStep: 'Keep the disk’s recovery key or passphrase away from the computer.',
  checksAgain: 'Ringleaf checks at each start and every hour.',
});
