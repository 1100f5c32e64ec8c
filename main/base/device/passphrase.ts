/** `ringleaf start` reads the device key's passphrase from the environment, from a file or from a terminal prompt. */
import { readFileSync } from 'node:fs';
import { PASSPHRASE_CHARS_MAX } from '../../../p2p/bounds.ts';
import type { AskPassphrase } from './key-secrets.ts';
import { StartError } from '../engine/start-error.ts';
import { messageOf } from '../../shared/message-of.ts';

const VARIABLE = 'RINGLEAF_PASSPHRASE';
const FILE_VARIABLE = 'RINGLEAF_PASSPHRASE_FILE';
const TRIES_MAX = 5;
const INTERRUPT = '\u0003';
const END = '\u0004';
const BACKSPACES: readonly string[] = ['\u0008', '\u007f'];

/** The parts of `process.stdin` that are used here. */
export interface Terminal {
  readonly isTTY?: boolean;
  setRawMode(isRaw: boolean): unknown;
  setEncoding(encoding: 'utf8'): unknown;
  resume(): unknown;
  pause(): unknown;
  on(event: 'data', handler: (text: string) => void): unknown;
  off(event: 'data', handler: (text: string) => void): unknown;
}

/** Reads the variable, or else the file, and deletes both names from `env`, so that child processes do not inherit them. */
export function takePassphrase(env: NodeJS.ProcessEnv): string | undefined {
  const { [VARIABLE]: given = '', [FILE_VARIABLE]: file = '' } = env;
  delete env[VARIABLE];
  delete env[FILE_VARIABLE];
  const passphrase = given === '' && file !== '' ? readPassphrase(file) : given;
  return passphrase === '' ? undefined : passphrase;
}

/**
 * An unreadable file is reported and counts as empty, because teams without a passphrase can still start. The file is
 * always decoded as UTF-8, whatever its encoding: keys are derived from this exact text, and open with no other.
 */
function readPassphrase(file: string): string {
  try {
    return new TextDecoder().decode(readFileSync(file)).replace(/\r?\n$/, '');
  } catch (error) {
    process.stderr.write(`ringleaf: couldn't read ${FILE_VARIABLE}: ${messageOf(error)}\n`);
    return '';
  }
}

/** Tries the given passphrase once. Without one, delegates to `otherwise`. */
export function askGiven(given: string | undefined, otherwise: AskPassphrase): AskPassphrase {
  if (given === undefined) return otherwise;
  return (wasWrong) => {
    if (wasWrong) return Promise.reject(new StartError(5, `The passphrase in ${VARIABLE} is incorrect.`));
    return Promise.resolve(given);
  };
}

export function askAtTerminal(terminal: Terminal, say: (text: string) => void): AskPassphrase {
  let tries = 0;
  return async (wasWrong) => {
    if (terminal.isTTY !== true) {
      throw new StartError(
        5,
        `This device's key is encrypted. Set ${VARIABLE} to its passphrase, or start Ringleaf in a terminal. For a service, set ${FILE_VARIABLE} to a file that contains the passphrase.`,
      );
    }
    tries += 1;
    if (tries > TRIES_MAX) throw new StartError(5, `${TRIES_MAX} incorrect passphrase attempts. Nothing was changed.`);
    say(`${wasWrong ? 'Incorrect passphrase. ' : ''}Passphrase for this device's key: `);
    try {
      return await hiddenLine(terminal);
    } finally {
      say('\n');
    }
  };
}

/** Reads one line without echo. */
export function hiddenLine(terminal: Terminal): Promise<string> {
  return new Promise((resolve, reject) => {
    let line: readonly string[] = [];
    const end = (settle: () => void): void => {
      terminal.off('data', onData);
      terminal.setRawMode(false);
      terminal.pause();
      settle();
    };
    const onData = (text: string): void => {
      for (const letter of text) {
        if (letter === '\r' || letter === '\n') return end(() => resolve(line.join('')));
        if (letter === INTERRUPT || letter === END)
          return end(() => reject(new StartError(5, 'No passphrase was entered.')));
        if (BACKSPACES.includes(letter)) line = line.slice(0, -1);
        else if (line.length < PASSPHRASE_CHARS_MAX) line = [...line, letter];
      }
    };
    terminal.setEncoding('utf8');
    terminal.setRawMode(true);
    terminal.on('data', onData);
    terminal.resume();
  });
}
