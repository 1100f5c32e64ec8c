/** The `relay` command, which shows or changes whether this device relays for its team. */
import type { Params, RelayInfo } from '../contract/index.ts';
import { CliError, type ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at } from './member-client.ts';
import { show } from './table.ts';

export async function relay(call: Invocation): Promise<ExitCode> {
  const [action, address] = call.words;
  if (action !== undefined && action !== 'on' && action !== 'off')
    throw new CliError(1, `"${action}" is neither on nor off`);
  const change: Params<'setRelay'> = { enabled: action === 'on', ...(address !== undefined && { address }) };
  const info = (await call.client.json({
    path: at('relay'),
    ...(action !== undefined && { method: 'PUT', body: JSON.stringify(change) }),
  })) as RelayInfo;
  call.out(call.json ? `${JSON.stringify(info)}\n` : describe(info));
  return 0;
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
