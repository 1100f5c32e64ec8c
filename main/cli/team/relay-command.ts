/** The `relay` command, which shows or changes whether this device relays for its team. */
import type { RelayInfo } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { show } from '../output/table.ts';

export async function relay(call: Invocation): Promise<ExitCode> {
  const [action, address] = call.words;
  if (action !== undefined && action !== 'on' && action !== 'off')
    throw new CliError(1, `"${action}" is not a valid action; use on or off`);
  const change = { enabled: action === 'on', address };
  return call.print(await (action === undefined ? call.api.relay({}) : call.api.setRelay(change)), describe);
}

function describe({ enabled, port, announced, reservations, circuits }: RelayInfo): string {
  if (!enabled) return 'This device does not relay.\n';
  return [
    'This device relays for its team.',
    `TCP port        ${port ?? '-'}`,
    `public address  ${announced.map(show).join(' ') || '-'}`,
    `members         ${reservations}`,
    `circuits        ${circuits}\n`,
  ].join('\n');
}
