/** The `encrypt` command. The words are never an argument, which the shell's history and the process list would show. */
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { standardInput } from '../../base/device/standard-input.ts';
import { toUtf8 } from '../../base/formats/utf8-body.ts';
import type { Conversion, DataEncryption, DataEncryptionAnswer, PlainPlace } from '../../contract/index.ts';
import { messageOf } from '../../shared/message-of.ts';
import { CliError, type ExitCode, jobError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';

const POLL_MS = 200;
const WORDS = 12;
const PLACES: Readonly<Record<PlainPlace['kind'], string>> = {
  archive: 'an earlier store',
  damagedTables: 'damaged database files',
  formerKey: 'a former device key',
  workingCopies: 'working copies',
  opened: 'opened files',
  mirror: 'a mirror',
  backups: 'backups without a passphrase',
  team: 'another team of this device',
};

export async function encrypt(call: Invocation): Promise<ExitCode> {
  switch (call.words.join(' ')) {
    case '':
      return call.print(await call.api.dataEncryption({}), describe);
    case 'on':
      return call.print(await switchOn(call), describe);
    case 'off':
      return call.print(await follow(call, await call.api.setDataEncryption({ enabled: false }), false), describe);
    default:
      throw new CliError(1, 'ACTION is "on" or "off"; "on" reads the unlock words from standard input');
  }
}

/** Returns when the data folder is encrypted. With `--json` and no input, it only returns the words. */
export async function switchOn(call: Invocation): Promise<DataEncryptionAnswer> {
  if ((await call.api.dataEncryption({})).obstacle?.reason === 'keyUnprotected') await protectKey(call);
  const offer = await call.api.setDataEncryption({ enabled: true });
  if (offer.words === undefined) return follow(call, offer, true);
  const { isTTY } = standardInput();
  // With --json the output is one document, so a program gets the words from a run without input.
  if (!call.json) {
    call.warn(
      'a service cannot start this team without the passphrase: set RINGLEAF_PASSPHRASE_FILE before it restarts',
    );
    call.warn("write this computer's unlock words on paper; they are not the team's recovery words");
    call.out(`${offer.words}\n`);
    if (isTTY) call.warn('type the twelve words from your paper, then press Enter');
  }
  const words = call.json && isTTY ? '' : await readWords();
  if (words.trim() !== '') return follow(call, await call.api.setDataEncryption({ enabled: true, words }), true);
  if (call.json) return offer;
  throw new CliError(1, 'nothing is encrypted yet: repeat the command with the words on standard input');
}

async function protectKey(call: Invocation): Promise<void> {
  if (call.json || !standardInput().isTTY)
    return call.warn('to set a passphrase, run "ringleaf encrypt on" in a terminal, or use PUT /v1/key-protection');
  call.warn('choose a passphrase; each start needs it');
  const { askNewPassphrase } = await import('../../base/device/recovery-input.ts');
  const passphrase = await askNewPassphrase().catch((error: unknown) => {
    throw new CliError(1, messageOf(error));
  });
  await call.api.protectKey({ passphrase });
}

async function readWords(): Promise<string> {
  const input = standardInput();
  if (!input.isTTY) return text(toUtf8(input, undefined));
  let typed = '';
  for await (const line of input) {
    typed += String(line);
    if (String(line).trim() === '' || (typed.match(/\p{L}+/gu) ?? []).length >= WORDS) break;
  }
  return typed;
}

/** Ctrl+C ends the command, and the conversion goes on. */
async function follow(call: Invocation, first: DataEncryption, enabled: boolean): Promise<DataEncryption> {
  const show = (line: string): void => void (process.stderr.isTTY && process.stderr.write(`\r\x1b[K${line}`));
  let state = first;
  try {
    while (state.converting !== null && state.error === null) {
      show(progressOf(state.converting));
      await sleep(POLL_MS);
      state = await call.api.dataEncryption({});
    }
  } finally {
    show('');
  }
  if (state.error !== null) throw jobError(state.error);
  if (state.enabled !== enabled) throw new CliError(4, 'the conversion did not finish; repeat the command');
  return state;
}

function describe({ enabled, converting, error, obstacle, staysPlain }: DataEncryption): string {
  const lines = [
    converting === null ? `the data folder is ${enabled ? '' : 'not '}encrypted` : progressOf(converting),
    ...(error === null ? [] : [error.message]),
    ...(obstacle === null || enabled ? [] : [obstacle.error.message]),
    ...staysPlain.map(({ kind, path }) => `not covered by encryption: ${path} (${PLACES[kind]})`),
  ];
  return `${lines.join('\n')}\n`;
}

function progressOf({ to, percent }: Conversion): string {
  return `${to === 'encrypted' ? 'encrypting' : 'decrypting'}: ${percent}%`;
}
