/** The command that reads and sets the titles of folders. */
import type { ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { showName } from '../output/table.ts';

export async function titleCommand(call: Invocation): Promise<ExitCode> {
  const bucket = call.word(0, 'BUCKET');
  const given = call.words[1];
  const result = await (given === undefined
    ? call.api.folderTitle({ bucket })
    : call.api.setFolderTitle({ bucket, title: given }));
  return call.print(result, () => `${showName(result.title)}\n`);
}
