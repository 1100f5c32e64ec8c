/** The `recovery` command. The words are never an argument, which the shell's history and the process list would show. */
import { text } from 'node:stream/consumers';
import { standardInput } from '../../base/device/standard-input.ts';
import { toUtf8 } from '../../base/formats/utf8-body.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';

export async function recovery(call: Invocation): Promise<ExitCode> {
  switch (call.words.join(' ')) {
    case '':
      return call.print(await call.api.recovery({}), ({ exists }) =>
        exists
          ? 'the team has recovery words\n'
          : 'the team has no recovery words; an administrator creates them with "ringleaf recovery new"\n',
      );
    case 'new': {
      const created = await call.api.createRecovery({});
      if (!call.json) call.warn('write these words on paper; they are shown only once, and replace any earlier ones');
      return call.print(created, ({ words }) => `${words}\n`);
    }
    case 'use': {
      // Reading only one line would leave the rest of a pasted list to the shell and its history.
      const end = process.platform === 'win32' ? 'Ctrl-Z and Enter' : 'Ctrl-D';
      if (standardInput().isTTY) call.warn(`type the twelve words, then press Enter and ${end}`);
      const words = await text(toUtf8(standardInput(), undefined));
      return call.print(await call.api.useRecovery({ words }), () => 'this device is an administrator\n');
    }
    default:
      throw new CliError(1, 'ACTION is "new" or "use"; "use" reads the words from standard input');
  }
}
