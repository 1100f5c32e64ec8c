/** Derives from the declarations what a shell offers at each place of a command line. */
import type { CommandHelp } from '../command.ts';
import { ALL_COMMANDS } from '../commands.ts';
import { ACCESS_LEVELS, GLOBAL_OPTIONS, OPTIONS, type Option } from '../options.ts';

type Candidate = readonly [word: string, description: string];
export type Offer = 'files' | 'folders' | readonly Candidate[];

/**
 * A script describes the cursor's place as `COMMAND:SLOT:ACTION`, and applies the first rule that matches. COMMAND is
 * empty until one is typed. SLOT is the option that awaits its value, `-` within an option's name, or else the number
 * of arguments before the cursor. ACTION is the command's first argument.
 */
interface Rule {
  /** A shell pattern whose only special character is `*`. */
  readonly pattern: string;
  readonly offer: Offer;
}

const valueOptions = new Map(
  ALL_COMMANDS.flatMap(({ describedOptions }) => Object.entries(describedOptions))
    .filter(([, { value }]) => value !== undefined)
    .map(([name, option]) => [`--${name}`, option]),
);

/** The options that consume the next word. */
export const VALUE_OPTIONS: readonly string[] = [...valueOptions.keys()];

export function completionRules(): readonly Rule[] {
  const commands = ALL_COMMANDS.map(({ name, does }): Candidate => [name, does]);
  const globals = optionNames(GLOBAL_OPTIONS.map((name) => [name, OPTIONS[name]]));
  return [
    { pattern: ':0:', offer: [...commands, ['help', 'Show help for a command']] satisfies Offer },
    { pattern: ':-:', offer: [...globals, ['--version', 'Show the version']] satisfies Offer },
    { pattern: 'help:0:', offer: commands },
    ...[...valueOptions].map(([name, { value = '', choices }]) => ({
      pattern: `*:${name}:*`,
      offer: choices === undefined ? offerFor(value) : undescribed(choices),
    })),
    ...ALL_COMMANDS.flatMap(commandRules),
  ].filter(({ offer }) => offer.length > 0);
}

function commandRules({ name, words, actions, describedOptions }: CommandHelp): readonly Rule[] {
  const options = { pattern: `${name}:-:*`, offer: optionNames(Object.entries(describedOptions)) };
  const argumentRules = (usage: string, action: string): readonly Rule[] =>
    usage.split(' ').map((word, at) => ({ pattern: `${name}:${at}:${action}`, offer: offerFor(word) }));
  if (actions === undefined) return [options, ...argumentRules(words, '*')];
  // A usage such as `MEMBER ACCESS` starts with a placeholder instead of an action's name.
  const forms = Object.entries(actions).map(([usage, does]) => ({ usage, does, action: /^[a-z]+/.exec(usage)?.[0] }));
  const names = forms.flatMap(({ action, does }): Candidate[] => (action === undefined ? [] : [[action, does]]));
  return [
    options,
    { pattern: `${name}:0:`, offer: names },
    ...forms.flatMap(({ usage, action = '*' }) => argumentRules(usage, action).slice(1)),
  ];
}

function optionNames(options: readonly (readonly [string, Option])[]): readonly Candidate[] {
  return [...options.map(([name, { help }]): Candidate => [`--${name}`, help]), ['--help', 'Show help']];
}

function offerFor(placeholder: string): Offer {
  if (placeholder.includes('FILE')) return 'files';
  if (placeholder.includes('DIR')) return 'folders';
  return undescribed(placeholder === 'ACCESS' ? ACCESS_LEVELS : (placeholder.match(/[a-z]+/g) ?? []));
}

function undescribed(words: readonly string[]): readonly Candidate[] {
  return words.map((word) => [word, '']);
}
