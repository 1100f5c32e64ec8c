/** `ringleaf machine`. */
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { show } from '../output/table.ts';

export async function machine(call: Invocation): Promise<ExitCode> {
  const [action] = call.words;
  if (action !== undefined && action !== 'own' && action !== 'reset')
    throw new CliError(1, `"${action}" is not a valid action; use own or reset`);
  const info = await (action === undefined ? call.api.machine({}) : call.api.setMachine({ own: action === 'own' }));
  return call.print(info, () => `${show(info.machine)} (${info.own ? 'this member only' : 'this computer'})\n`);
}
