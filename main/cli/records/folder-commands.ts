/** The commands that read and set a folder's title and its search setting. */
import { checkVersion } from '../connection/member-client.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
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

export async function indexing(call: Invocation): Promise<ExitCode> {
  const bucket = call.word(0, 'BUCKET');
  const action = call.words[1];
  if (action !== undefined && action !== 'on' && action !== 'off')
    throw new CliError(1, `"${action}" is not a valid action; use on or off`);
  // The settings of an outdated member lack `search`, which would read as off.
  if (action === undefined) checkVersion(await call.api.status({}), call.dataDir);
  const settings = await (action === undefined
    ? call.api.getBucket({ bucket })
    : call.api.setBucket({ bucket, search: action === 'on' }));
  return call.print(settings, ({ search }) => (search ? 'on\n' : 'off\n'));
}
