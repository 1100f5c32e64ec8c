/** The `access` and `kept` commands. */
import type { KeptChanges, MemberInfo } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import { saveTo } from '../input/files.ts';
import type { Invocation } from '../invocation.ts';
import { at } from '../connection/member-client.ts';
import { showName, formatTerminalTable } from '../output/table.ts';
import { resolveMemberId } from './team-commands.ts';

/** Shows everybody's access, switches access on, or grants a member its access. */
export async function accessCommand(call: Invocation): Promise<ExitCode> {
  const [wanted, granted] = call.words;
  if (wanted === undefined) return showAccess(call);
  if (wanted === 'on' && granted === undefined)
    return call.print(
      await call.api.enableAccess({ enabled: true }),
      () => 'access is on; this device is an administrator\n',
    );
  if (granted === undefined) throw new CliError(1, `specify the access for ${wanted}: admin, editor or reader`);
  const change = { memberId: await resolveMemberId(call, wanted), access: granted, force: call.has('force') };
  return call.print(await call.api.setAccess(change), (one) => `${showName(one.name)}: ${accessText(one)}\n`);
}

async function showAccess(call: Invocation): Promise<ExitCode> {
  const all = await call.api.members({});
  const rows = all
    .filter(({ status }) => status !== 'left' && status !== 'removed')
    .map((one) => [one.self ? `${one.name} (this device)` : one.name, one.person, accessText(one), one.memberId]);
  return call.print(await call.api.teamAccess({}), ({ enabled }) =>
    enabled
      ? formatTerminalTable(['name', 'person', 'access', 'member'], rows)
      : 'access is off: every device may do everything. "ringleaf access on" switches it on for good\n',
  );
}

function accessText({ access: granted, handingOver, removalAskedBy }: MemberInfo): string {
  const notes = [handingOver && 'handing over', removalAskedBy && 'somebody asked for its removal'];
  return [granted, ...notes.filter((note) => note !== undefined)].join(', ');
}

/** Lists the kept changes, or saves and discards them, in that order. */
export async function kept(call: Invocation): Promise<ExitCode> {
  const file = call.option('file');
  const isDiscarding = call.has('discard');
  if (file === undefined && !isDiscarding) return call.print(await call.api.keptChanges({}), keptTable);
  if (file === '-') throw new CliError(1, '--file needs the name of a file');
  if (file !== undefined && isDiscarding) await requireAllKept(call);
  const bytes =
    file === undefined ? undefined : await saveTo(file, await call.client.stream({ path: at('kept', 'export') }));
  if (!call.json && file !== undefined) call.out(`saved to ${file}; an editor adds it with "ringleaf import"\n`);
  const discarded = isDiscarding ? (await call.api.discardKept({})).discarded : undefined;
  return call.print({ file, bytes, discarded }, () =>
    discarded === undefined ? '' : `changes discarded: ${discarded}\n`,
  );
}

/** A change that is kept between saving and discarding would be lost. */
async function requireAllKept(call: Invocation): Promise<void> {
  const { handingOver, hasCopy } = await call.api.teamAccess({});
  if (handingOver || !hasCopy)
    throw new CliError(
      1,
      'this device is still comparing its changes with the team; use --file without --discard, or try again later',
    );
}

function keptTable({ changes, count }: KeptChanges): string {
  const rows = changes.map(({ bucket, key, deleted, writtenAt }) => [
    showName(bucket),
    showName(key),
    deleted ? 'deleted' : 'written',
    writtenAt,
  ]);
  const more = count > changes.length ? `and ${count - changes.length} more\n` : '';
  return formatTerminalTable(['bucket', 'key', 'change', 'at'], rows) + more;
}
