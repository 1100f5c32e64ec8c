/** Reads the JSON input of a command. */
import { buffer } from 'node:stream/consumers';
import { standardInput } from '../../base/device/standard-input.ts';
import { decodeText } from '../../shared/decode-text.ts';
import { messageOf } from '../../shared/message-of.ts';
import { CliError } from '../exit-codes.ts';
import { openInputFile } from './files.ts';

/** Reads a file, or standard input for `-`. A guessed code page is refused, because no option could correct it. */
export async function readJsonInput(file: string): Promise<unknown> {
  const name = file === '-' ? 'the standard input' : file;
  const text = decodeText(await buffer(file === '-' ? standardInput() : await openInputFile(file)));
  if (text === undefined || text.isGuess)
    throw new CliError(1, `${name} is not UTF-8${text ? `, but may be ${text.charset}` : ''}. Save it as UTF-8`);
  try {
    return JSON.parse(text.value);
  } catch (error) {
    throw new CliError(1, `${name} is not JSON: ${messageOf(error)}`);
  }
}
