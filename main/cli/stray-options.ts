/**
 * Decides what happens to an option that a command does not have. It is ignored with a warning, unless the command
 * would then do more than the user asked for.
 */
import { CliError } from './exit-codes.ts';
import { COMMAND_HELP, optionsOf, type CommandName } from './help.ts';
import { hintOf, type Invocation } from './invocation.ts';
import type { OptionName, OPTIONS } from './options.ts';

/** These say how a command works. Any other option may have been meant to limit what it works on. */
const HARMLESS: ReadonlySet<string> = new Set<keyof typeof OPTIONS>([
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

/** Options that cannot limit these commands, although they could limit others. */
const HARMLESS_FOR: Readonly<Partial<Record<CommandName, readonly string[]>>> = {
  admit: ['name', 'person'],
  export: ['deleted'],
  invite: ['name', 'person'],
};

const always = (): boolean => true;
const hasWords = (count: number) => (call: Invocation) => call.words.length >= count;
const hasOption = (option: keyof typeof OPTIONS) => (call: Invocation) => call.given.includes(option);

/** Tells whether an invocation changes, discloses or grants access to more than one key. */
const IS_BULK: Readonly<Partial<Record<CommandName, (call: Invocation) => boolean>>> = {
  'empty-trash': always,
  'del-all': always,
  restore: hasOption('at'),
  mv: hasOption('folder'),
  'copy-to': hasOption('folder'),
  'move-to': hasOption('folder'),
  jobs: hasWords(1),
  copies: hasWords(1),
  batch: always,
  import: always,
  export: always,
  backups: ({ words: [action] }) => action !== undefined && action !== 'list',
  mirror: (call) => call.words.length > 1 || hasOption('stop')(call) || hasOption('answer')(call),
  keep: (call) => call.words.length < 2 || hasOption('folder')(call),
  kept: hasOption('discard'),
  invite: (call) => !call.list && !hasOption('withdraw')(call),
  admit: always,
  access: hasWords(1),
  remove: always,
  leave: always,
  teams: ({ words: [action] }) => action === 'remove',
};

/** @throws CliError (exit 1) if ignoring an option could widen the command's effect. */
export function checkStrayOptions(name: CommandName, call: Invocation): void {
  const stray = call.given.filter((option) => !optionsOf(name).some((known) => known === option));
  const isBulk = IS_BULK[name]?.(call) ?? false;
  const isHarmless = (option: string): boolean =>
    HARMLESS.has(option) || HARMLESS_FOR[name]?.includes(option) === true || repeatsWord(name, call, option);
  const narrowing = stray.find((option) => option === 'dry-run' || (isBulk && !isHarmless(option)));
  if (narrowing !== undefined) throw new CliError(1, `"${name}" has no --${narrowing}; nothing was done`);
  for (const option of stray) call.warn(`"${name}" has no --${option}, and goes on without it${hintOf(name, option)}`);
}

/** True for `--bucket notes` if the argument BUCKET is `notes`. */
function repeatsWord(name: CommandName, call: Invocation, option: string): boolean {
  const names: readonly string[] = COMMAND_HELP[name].words.toLowerCase().match(/[a-z_|-]+/g) ?? [];
  const word = call.words[names.indexOf(option)];
  return word !== undefined && word === call.option(option as OptionName);
}
