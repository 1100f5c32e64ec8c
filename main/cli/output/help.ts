/** The texts that `--help` prints. */
import type { Command } from '../command.ts';
import { ALL_COMMANDS, GROUPS } from '../commands.ts';
import { GLOBAL_OPTIONS, OPTIONS, type Option } from '../options.ts';

type Row = readonly [term: string, description: string];

const WIDTH = 80;
const EXIT_CODES: readonly Row[] = [
  ['0', 'Success'],
  ['1', 'Usage error'],
  ['2', 'Not found'],
  ['3', 'The key has siblings'],
  ['4', 'Temporary failure, such as no quorum'],
  ['5', 'No member is running, or it has no team'],
  ['6', "The write's condition wasn't met"],
  ['70', 'The member crashed'],
];

/** The maximum number of positional arguments. */
export function wordsMax({ words }: Command): number {
  return words.includes('…') ? Number.POSITIVE_INFINITY : words.split(' ').filter((word) => word !== '').length;
}

/** A command's usage line. */
export const usageOf = ({ name, words }: Pick<Command, 'name' | 'words'>): string =>
  `ringleaf ${name} ${words}`.trimEnd();

export function overview(): string {
  const nameWidth = Math.max(...ALL_COMMANDS.map(({ name }) => name.length));
  return joinParts([
    "Work with your team's Ringleaf data from the command line.",
    section('Usage', '  ringleaf COMMAND [ARGUMENTS] [OPTIONS]'),
    ...GROUPS.map(({ title, commands }) =>
      section(
        title,
        columns(
          commands.map(({ name, does }) => [name, does]),
          nameWidth,
        ),
      ),
    ),
    section(
      'Global options',
      columns([
        ...GLOBAL_OPTIONS.map((name) => optionRow([name, OPTIONS[name]])),
        ['-h, --help', 'Show help'],
        ['-v, --version', 'Show the version'],
      ]),
    ),
    section('Exit codes', columns(EXIT_CODES)),
    'Run "ringleaf COMMAND --help" for a command\'s options and examples.',
  ]);
}

/** Returns `undefined` for an unknown command. */
export function helpOf(name: string): string | undefined {
  const command = ALL_COMMANDS.find((one) => one.name === name);
  if (command === undefined) return undefined;
  const { does, more, actions = {}, describedOptions, examples } = command;
  const options = Object.entries(describedOptions);
  const isGlobal = ([option]: readonly [string, Option]): boolean => GLOBAL_OPTIONS.some((one) => one === option);
  return joinParts([
    `${does}.`,
    ...(more?.split('\n\n') ?? []).map((text) => (text.startsWith(' ') ? text : wrap(text, WIDTH).join('\n'))),
    section('Usage', `  ${usageOf(command)}${options.length > 0 ? ' [OPTIONS]' : ''}`),
    section('Actions', columns(Object.entries(actions))),
    section('Options', columns(options.filter((one) => !isGlobal(one)).map(optionRow))),
    section('Global options', columns(options.filter(isGlobal).map(optionRow))),
    section('Examples', examples.map((example) => `  $ ${example}`).join('\n')),
  ]);
}

/** Returns the command that help was requested for, `''` for the overview, or `undefined` if help was not requested. */
export function helpTopic(name: string, rest: readonly string[]): string | undefined {
  if (['--help', '-h', 'help'].includes(name)) return rest[0] ?? '';
  const end = rest.indexOf('--');
  return rest.slice(0, end < 0 ? undefined : end).some((word) => word === '--help' || word === '-h') ? name : undefined;
}

function joinParts(parts: readonly string[]): string {
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

function section(title: string, body: string): string {
  return body === '' ? '' : `${title.toUpperCase()}\n${body}`;
}

function optionRow([name, { value, help }]: readonly [string, Option]): Row {
  return [value === undefined ? `--${name}` : `--${name} ${value}`, help];
}

function columns(rows: readonly Row[], termWidth = Math.max(...rows.map(([term]) => term.length))): string {
  return rows
    .map(([term, description]) => {
      const start = `  ${term.padEnd(termWidth)}  `;
      return start + wrap(description, WIDTH - start.length).join(`\n${' '.repeat(start.length)}`);
    })
    .join('\n');
}

/** Never breaks inside quotes, so that a quoted command can be copied. */
function wrap(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.replaceAll('\n', ' ').match(/(?:"[^"]*"|\S)+/g) ?? []) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
