/** Parses a command's arguments and options. */
import { parseArgs, type ParseArgsOptionsConfig } from 'node:util';
import { memberDataDir } from '../base/device/data-dir-name.ts';
import type { KeyName } from '../contract/index.ts';
import { messageOf } from '../shared/message-of.ts';
import { apiOf, type MemberApi } from './api.ts';
import type { Command } from './command.ts';
import { CliError } from './exit-codes.ts';
import { closestOption } from './help.ts';
import { memberClient, type MemberClient } from './member-client.ts';
import { OPTIONS, type ListOption, type Option, type OptionName, type ValueOption } from './options.ts';

export interface Invocation {
  /** All options that were given, including those that the command ignores. */
  readonly given: readonly OptionName[];
  readonly dataDir: string;
  readonly api: MemberApi;
  /** Sends the requests that `api` lacks: those with headers, bytes or a stream. */
  readonly client: MemberClient;
  readonly words: readonly string[];
  readonly json: boolean;
  readonly dryRun: boolean;
  has(name: OptionName): boolean;
  option(name: ValueOption): string | undefined;
  /** Returns each value of a repeatable option. */
  all(name: ListOption): readonly string[];
  /** Returns a required positional argument. @throws CliError (exit 1) if it is missing. */
  word(index: number, what: string): string;
  /** Picks the first given form of a value that may be positional or an option, and warns if the two differ. */
  either(first: string | undefined, second: string | undefined): string | undefined;
  out(text: string | Uint8Array): void;
  /** Prints the result as JSON with `--json`, otherwise as text. Returns the exit code of success. */
  print<Result>(result: Result, toText: (result: Result) => string): 0;
  /** Prints a warning on stderr. */
  warn(text: string): void;
}

/** Marks values that start with a dash, such as -5. Process arguments cannot contain this character. */
const VALUE_MARK = '\0';
const LIKE_OPTION = /^--?[a-z][\w-]*(?:=|$)/i;

/** @throws CliError (exit 1). */
export function invocationOf(command: Command, argv: readonly string[], env: NodeJS.ProcessEnv): Invocation {
  const { values, positionals } = parse(command, argv);
  const has = (name: OptionName): boolean => values[name] !== undefined;
  const all = (name: OptionName): readonly string[] => [values[name] ?? []].flat().map(String).map(unmarked);
  const option = (name: ValueOption): string | undefined => {
    const [value] = all(name);
    // An empty value usually comes from an unset shell variable.
    if (value === '' && (name === 'file' || name === 'from')) throw new CliError(1, `--${name} is empty`);
    return value;
  };
  const out = (text: string | Uint8Array): void => void process.stdout.write(text);
  const warn = (text: string): void => void process.stderr.write(`ringleaf: ${text}\n`);
  return {
    ...memberAt(memberDataDir(option('data-dir'), env)),
    given: Object.keys(values) as OptionName[],
    words: positionals,
    json: has('json'),
    dryRun: has('dry-run'),
    has,
    option,
    all,
    word(index, what) {
      const word = positionals[index];
      if (word === undefined) throw new CliError(1, `${what} is missing`);
      return word;
    },
    either(first, second) {
      if (first !== undefined && second !== undefined && first !== second)
        warn(`"${first}" and "${second}" are both given: "${command.name}" goes on with "${first}" alone`);
      return first ?? second;
    },
    out,
    print(result, toText) {
      out(has('json') ? `${JSON.stringify(result)}\n` : toText(result));
      return 0;
    },
    warn,
  };
}

/** The first two arguments of a command about one key. @throws CliError (exit 1) if one is missing. */
export function keyNamed(call: Invocation): KeyName {
  return { bucket: call.word(0, 'BUCKET'), key: call.word(1, 'KEY') };
}

export function pageOf(call: Invocation): Readonly<Record<'after' | 'limit', string | undefined>> {
  return { after: call.option('after'), limit: call.option('limit') };
}

/** The fields of an invocation that address the member on a data folder. */
export function memberAt(dataDir: string): Pick<Invocation, 'dataDir' | 'client' | 'api'> {
  const client = memberClient(dataDir);
  return { dataDir, client, api: apiOf(client) };
}

/** Accepts the options of all commands. `checkStrayOptions` deals with those that this command lacks. */
function parse(
  command: Command,
  argv: readonly string[],
): Pick<ReturnType<typeof parseArgs>, 'values' | 'positionals'> {
  const options: ParseArgsOptionsConfig = {};
  for (const [name, { value, multiple = false }] of Object.entries<Option>(OPTIONS))
    options[name] = { type: value === undefined ? 'boolean' : 'string', multiple };
  try {
    const { values, positionals } = parseArgs({ args: marked(argv), options, allowPositionals: true, strict: true });
    return { values, positionals: positionals.map(unmarked) };
  } catch (error) {
    const [message = ''] = messageOf(error).split('. ');
    if (!message.startsWith('Unknown option')) throw new CliError(1, message);
    const typed = /'--([^']+)'/.exec(message)?.[1];
    const hint = typed === undefined ? '' : hintOf(command, typed);
    throw new CliError(1, `${message}${hint === '' ? '; if' : `${hint} If`} it is a value, put -- before it`);
  }
}

/** Returns a "did you mean" suffix, or an empty string. */
export function hintOf(command: Command, typed: string): string {
  const close = closestOption(command, typed);
  return close === undefined ? '' : `; did you mean --${close}?`;
}

function marked(argv: readonly string[]): string[] {
  const end = argv.indexOf('--');
  const isValue = (word: string, at: number): boolean =>
    (end < 0 || at < end) && /^-./.test(word) && !LIKE_OPTION.test(word);
  return argv.map((word, at) => (isValue(word, at) ? VALUE_MARK + word : word));
}

function unmarked(word: string): string {
  return word.startsWith(VALUE_MARK) ? word.slice(VALUE_MARK.length) : word;
}
