/** Errors about encrypting and decrypting the data folder. */
import { translator } from '../i18n/translator.ts';

export const t = translator('conversion', {
  converting: 'This computer is encrypting or decrypting its data. Try again when it has finished.',
  keyUnprotected: 'Protect the key of this computer with a passphrase or the keychain first.',
  noSpace: 'The disk needs room for a second copy of the data. Free another { $megabytes } MB.',
  jobRunning: 'An import, a backup or another large task is running. Try again when it has finished.',
  busy: 'This computer is joining or leaving a team. Try again when it has finished.',
  wordsDiffer: 'These are not the unlock words of this computer. Check each word and their order.',
  wordsOutdated: 'These unlock words are not valid. Discard them, and start again to get new ones.',
  diskFull: 'The disk is full or accepts no changes.',
  failed: 'Encryption was not changed, and all data is as it was. { $reason }',
  delayed: 'The change of encryption cannot finish yet, and Ringleaf keeps trying. { $reason }',
  leftovers:
    'A change of encryption has left files behind, which may be unencrypted. The next start deletes them. { $reason }',
  interrupted: `{ $to ->
    [encrypted] Encrypting was interrupted. Nothing is lost, but the data is not encrypted. Switch encryption on again.
   *[plain] Decrypting was interrupted. Nothing is lost, and the data is still encrypted.
  }`,
});
