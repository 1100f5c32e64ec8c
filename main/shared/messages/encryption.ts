/** Errors about encrypting and decrypting the data folder. */
import { translator } from '../i18n/translator.ts';

export const t = translator('conversion', {
  converting: 'This computer is encrypting or decrypting its data. Try again when it has finished.',
  teamNeedsChoice:
    'Choose whether to encrypt the new team on this device. To encrypt it, use --encrypt true (over HTTP: add a member without a name or invite, encrypt it, and repeat this request). To leave it unencrypted, use --encrypt false ("encrypt": false).',
  memberNeedsChoice:
    'Another team on this device is encrypted. While this member is running, use "ringleaf encrypt on" to encrypt it too, or "ringleaf encrypt off" to leave it unencrypted. Then create or join the team. Over HTTP, use PUT /v1/data-encryption.',
  keyUnprotected: 'Protect the device key with a passphrase or the keychain first.',
  noSpace: 'Not enough disk space for a temporary copy of your data. Free up { $megabytes } MB and try again.',
  jobRunning: 'An import, backup or other large job is running. Try again when it has finished.',
  busy: 'This computer is joining or leaving a team. Try again when it has finished.',
  wordsDiffer: 'These words don’t match this computer’s unlock words. Check the spelling and order.',
  wordsOutdated: 'These unlock words aren’t valid. Discard them and start again to get new ones.',
  diskFull: 'The disk is full or can’t be written to.',
  failed: 'Couldn’t change encryption. Your data is unchanged. { $reason }',
  delayed: 'Couldn’t finish changing encryption. Ringleaf will keep trying. { $reason }',
  leftovers:
    'Some files were left over from changing encryption and may be unencrypted. Ringleaf will delete them the next time it starts. { $reason }',
  interrupted: `{ $to ->
    [encrypted] Encryption was interrupted. Nothing was lost, but your data isn’t encrypted. Turn on encryption again.
   *[plain] Decryption was interrupted. Nothing was lost, and your data is still encrypted.
  }`,
});
