import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('encryption', {
  heading: 'If this computer is lost',
  state: `{ $state ->
    [on] Disk encrypted
    [off] Disk not encrypted
   *[unknown] Disk encryption unknown
  }`,
  stateOf: '{ $state }: { $name }',
  meaning: `{ $state ->
    [on] While the computer is shut down, its disk cannot be read without a password or key.
    [off] The system does not protect the disk. Assume that whoever finds the computer can read the team’s records.
   *[unknown] Ringleaf cannot tell whether the system encrypts the disk with the team’s records.
  }`,
  reported: 'Reported by the computer on { $time }.',
  notReported: 'No report has arrived. A computer sends one while it runs Ringleaf 0.4 or later.',
  steps: `{ $system ->
    [windows] Switch it on in Windows
    [macos] Switch it on in macOS
   *[linux] Switch it on in Linux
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
