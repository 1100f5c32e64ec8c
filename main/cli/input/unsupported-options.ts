/** Refuses the options that a command does not take, before it changes anything. */
import type { Command } from '../command.ts';
import { CliError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import type { OptionName } from '../options.ts';
import { closestOption } from '../output/suggestions.ts';

/** Every command accepts these, so that a script can pass one set of options to all its commands. */
const SHARED: ReadonlySet<OptionName> = new Set(['r', 'w', 'sloppy', 'fallback', 'timeout-ms']);

/** @throws CliError (exit 1). */
export function refuseUnsupported(command: Command, call: Invocation): void {
  const unsupported = call.given.find((option) => !command.options.includes(option) && !SHARED.has(option));
  if (unsupported !== undefined) {
    const close = closestOption(command, unsupported);
    const step = close === undefined ? 'Remove it' : `Remove it, or use --${close}`;
    throw new CliError(1, `"${command.name}" doesn't support --${unsupported}, so nothing was done. ${step}`);
  }
  for (const { options, applies, when } of command.forms ?? []) if (!when(call)) refuseOptions(call, options, applies);
}

/**
 * Refuses options that belong to another form of the command.
 * @param applies Continues "--option only applies", as in "with --at".
 * @throws CliError (exit 1) if one of them is given.
 */
export function refuseOptions(call: Invocation, options: readonly OptionName[], applies: string): void {
  const option = options.find((name) => call.has(name));
  if (option !== undefined)
    throw new CliError(1, `--${option} only applies ${applies}, so nothing was done. Remove it`);
}
