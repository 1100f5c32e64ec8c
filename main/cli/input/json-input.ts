/** Reads the JSON input of a command. */
import { buffer } from 'node:stream/consumers';
import { standardInput } from '../../base/device/standard-input.ts';
import { toUtf8 } from '../../base/formats/utf8-body.ts';
import { messageOf } from '../../shared/message-of.ts';
import { CliError } from '../exit-codes.ts';
import { openInputFile } from './files.ts';

/** Reads a file, or standard input for `-`. Also reads UTF-16, which a redirection in Windows PowerShell writes. */
export async function readJsonInput(file: string): Promise<unknown> {
  const bytes = await buffer(toUtf8(file === '-' ? standardInput() : await openInputFile(file), undefined));
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch (error) {
    throw new CliError(1, `${file === '-' ? 'the standard input' : file} is not JSON: ${messageOf(error)}`);
  }
}
