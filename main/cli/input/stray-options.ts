/**
 * Decides what happens to an option that a command does not have. It is ignored with a warning, unless the command
 * would then do more than the user asked for.
 */
import { hintOf } from './arguments.ts';
import type { Command } from '../command.ts';
import { CliError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import type { OptionName, ValueOption } from '../options.ts';

/** These say how a command works. Any other option may have been meant to limit what it works on. */
const HARMLESS = new Set<OptionName>([
  'w',
  'r',
  'sloppy',
  'timeout-ms',
  'fallback',
  'write-id',
  'yes',
  'force',
  'folder',
  'format',
  'loose',
  'words',
  'amounts',
  'respelled',
  'reachable',
  'bring-back',
]);

/** Ignoring one of these would make a write that the user has ruled out. */
const BINDING = new Set<OptionName>(['dry-run', 'if-match', 'if-absent']);

/** @throws CliError (exit 1) if ignoring an option could widen the command's effect. */
export function checkStrayOptions(command: Command, call: Invocation): void {
  const { name, options, harmless = [] } = command;
  const stray = call.given.filter((option) => !options.includes(option));
  const isBulk = command.isBulk === true || command.isBulk?.(call) === true;
  const isHarmless = (option: OptionName): boolean =>
    HARMLESS.has(option) || harmless.includes(option) || repeatsWord(command, call, option);
  const narrowing = stray.find((option) => BINDING.has(option) || (isBulk && !isHarmless(option)));
  if (narrowing !== undefined) throw new CliError(1, `"${name}" doesn't support --${narrowing}; nothing was done`);
  for (const option of stray)
    call.warn(`"${name}" doesn't support --${option}, so it was ignored${hintOf(command, option)}`);
}

/** True for `--bucket notes` if the argument BUCKET is `notes`. */
function repeatsWord({ words }: Command, call: Invocation, option: OptionName): boolean {
  const names: readonly string[] = words.toLowerCase().match(/[a-z_|-]+/g) ?? [];
  const word = call.words[names.indexOf(option)];
  return word !== undefined && word === call.option(option as ValueOption);
}
