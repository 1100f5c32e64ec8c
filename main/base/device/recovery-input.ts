/** Reads the unlock words and the new passphrase. No argument takes them, since arguments show in the list of processes. */
import { PASSPHRASE_CHARS_MAX, PASSPHRASE_CHARS_MIN } from '../../../p2p/bounds.ts';
import type { DataKey } from '../../../storage/cipher/data-key.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/membership.ts';
import { messageOf } from '../../shared/message-of.ts';
import type { Recovery } from '../engine/engine.ts';
import { StartError } from '../engine/start-error.ts';
import { keyOfWords, WORDS_CHARS_MAX } from '../formats/printed-words.ts';
import { assertOpens, folderKeyCheck, FolderLockedError, readDataKeys, requireKeyCheck } from './folder-keys.ts';
import { askGiven, hiddenLine, takePassphrase } from './passphrase.ts';
import { standardInput } from './standard-input.ts';

const WORDS_PROMPT = 'Enter the 12 unlock words on one line';

/** @param given The value of `RINGLEAF_PASSPHRASE`. @throws StartError */
export async function askRecovery(dataDir: string, given: string | undefined): Promise<Recovery> {
  await requireKeyCheck(dataDir);
  const key = await keyOfWords(await readSecret(WORDS_PROMPT)).catch((error: unknown) => {
    throw new FolderLockedError(messageOf(error), dataDir);
  });
  await assertOpens(dataDir, key);
  const passphrase = given ?? (await askNewPassphrase());
  if (passphrase.length < PASSPHRASE_CHARS_MIN || passphrase.length > PASSPHRASE_CHARS_MAX)
    throw unchanged(`The new passphrase must be ${PASSPHRASE_CHARS_MIN} to ${PASSPHRASE_CHARS_MAX} characters.`);
  return { key, passphrase };
}

/** Gets the key of an encrypted store from `RINGLEAF_PASSPHRASE`, or else from the unlock words. @throws StartError */
export async function askDataKey(check: string, dataDir: string): Promise<DataKey> {
  const given = takePassphrase(process.env);
  const noPassphrase = (): Promise<never> => Promise.reject(new Error('The key is protected by a keychain.'));
  try {
    const by =
      given === undefined
        ? await keyOfWords(await readSecret(WORDS_PROMPT))
        : { passphrase: askGiven(given, noPassphrase), keychain: noPassphrase };
    const key = (await readDataKeys(dataDir, by)).find((one) => one.check === check);
    if (key !== undefined) return key;
    throw new Error(given === undefined ? t('otherUnlockWords') : "identity.key doesn't match this data.");
  } catch (error) {
    throw unchanged(
      `The store is encrypted. ${messageOf(error)} Pass the unlock words on standard input, or set RINGLEAF_PASSPHRASE.`,
    );
  }
}

/** Checks the input of a call. @throws ApiError `BAD_REQUEST`. */
export async function validateRecoveryInput(dataDir: string, words: string, passphrase: string): Promise<Recovery> {
  const key = await keyOfWords(words);
  if (key.check !== (await folderKeyCheck(dataDir))) throw new ApiError('BAD_REQUEST', t.phrase('otherUnlockWords'));
  if (passphrase.length < PASSPHRASE_CHARS_MIN)
    throw new ApiError('BAD_REQUEST', t.phrase('newPassphraseShort', { min: PASSPHRASE_CHARS_MIN }));
  return { key, passphrase };
}

/** Reads one line without echo from a terminal, or else all of standard input. */
async function readSecret(prompt: string): Promise<string> {
  const input = standardInput();
  if (input.isTTY) {
    process.stderr.write(`${prompt}: `);
    return hiddenLine(input).finally(() => process.stderr.write('\n'));
  }
  let text = '';
  for await (const chunk of input.setEncoding('utf8')) {
    text += String(chunk);
    if (text.length > WORDS_CHARS_MAX) break;
  }
  return text.slice(0, WORDS_CHARS_MAX);
}

/** @throws StartError */
export async function askNewPassphrase(): Promise<string> {
  if (!standardInput().isTTY)
    throw unchanged('Set RINGLEAF_PASSPHRASE to a new passphrase, or start Ringleaf in a terminal.');
  const passphrase = await readSecret('New passphrase');
  if (passphrase !== (await readSecret('Confirm new passphrase'))) throw unchanged("The passphrases don't match.");
  return passphrase;
}

function unchanged(why: string): StartError {
  return new StartError(5, `${why} Nothing was changed.`);
}
