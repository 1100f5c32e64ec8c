/** Parses a command's arguments and options. */
import { parseArgs } from 'node:util';
import { memberDataDir } from '../base/device/data-dir-name.ts';
import { CliError } from './exit-codes.ts';
import { closestOption, type CommandName } from './help.ts';
import { memberClient, type MemberClient } from './member-client.ts';
import { OPTIONS, type OptionName } from './options.ts';

export interface Invocation {
  /** All options that were given, including those that the command ignores. */
  readonly given: readonly string[];
  readonly dataDir: string;
  readonly client: MemberClient;
  readonly words: readonly string[];
  /** `--words` */
  readonly memberWords: boolean;
  readonly list: boolean;
  readonly json: boolean;
  readonly dryRun: boolean;
  /** `--bring-back` */
  readonly bringsBack: boolean;
  /** `--respelled` */
  readonly findsRespelled: boolean;
  /** `--reachable` */
  readonly isReachable: boolean;
  readonly deleted: boolean;
  readonly loose: boolean;
  readonly force: boolean;
  readonly forget: boolean;
  readonly fallback: boolean;
  /** Each `--set FIELD=VALUE`. */
  readonly set: readonly string[];
  readonly add: readonly string[];
  readonly unset: readonly string[];
  option(name: OptionName): string | undefined;
  /** Returns a required positional argument. @throws CliError (exit 1) if it is missing. */
  word(index: number, what: string): string;
  /** Picks the first given form of a value that may be positional or an option, and warns if the two differ. */
  either(first: string | undefined, second: string | undefined): string | undefined;
  out(text: string | Uint8Array): void;
  /** Prints a warning on stderr. */
  warn(text: string): void;
}

/** Marks values that start with a dash, such as -5. Process arguments cannot contain this character. */
const VALUE_MARK = '\0';
const LIKE_OPTION = /^--?[a-z][\w-]*(?:=|$)/i;

/** @throws CliError (exit 1). */
export function invocationOf(command: CommandName, argv: readonly string[], env: NodeJS.ProcessEnv): Invocation {
  const { values, positionals } = parse(command, argv);
  const dataDir = memberDataDir(values['data-dir'], env);
  const option = (name: OptionName): string | undefined => {
    // An empty value usually comes from an unset shell variable.
    if (values[name] === '' && (name === 'file' || name === 'from')) throw new CliError(1, `--${name} is empty`);
    return values[name];
  };
  const warn = (text: string): void => void process.stderr.write(`ringleaf: ${text}\n`);
  return {
    given: Object.keys(values),
    dataDir,
    client: memberClient(dataDir),
    words: positionals,
    memberWords: values.words ?? false,
    list: values.list ?? false,
    json: values.json ?? false,
    dryRun: values['dry-run'] ?? false,
    bringsBack: values['bring-back'] ?? false,
    findsRespelled: values.respelled ?? false,
    isReachable: values.reachable ?? false,
    deleted: values.deleted ?? false,
    loose: values.loose ?? false,
    force: values.force ?? false,
    forget: values.forget ?? false,
    fallback: values.fallback ?? false,
    set: values.set?.map(unmarked) ?? [],
    add: values.add?.map(unmarked) ?? [],
    unset: values.unset?.map(unmarked) ?? [],
    option,
    word(index, what) {
      const word = positionals[index];
      if (word === undefined) throw new CliError(1, `${what} is missing`);
      return word;
    },
    either(first, second) {
      if (first !== undefined && second !== undefined && first !== second)
        warn(`"${first}" and "${second}" are both given: "${command}" goes on with "${first}" alone`);
      return first ?? second;
    },
    out: (text) => void process.stdout.write(text),
    warn,
  };
}

function parse(
  command: CommandName,
  argv: readonly string[],
): ReturnType<typeof parseArgs<{ options: typeof OPTIONS; allowPositionals: true }>> {
  try {
    const { values, positionals } = parseArgs({
      args: marked(argv),
      options: OPTIONS,
      allowPositionals: true,
      strict: true,
    });
    const plain = Object.entries(values).map(([name, value]) => [
      name,
      typeof value === 'string' ? unmarked(value) : value,
    ]);
    return { values: Object.fromEntries(plain) as typeof values, positionals: positionals.map(unmarked) };
  } catch (error) {
    const message = error instanceof Error ? (error.message.split('. ')[0] ?? '') : String(error);
    if (!message.startsWith('Unknown option')) throw new CliError(1, message);
    const typed = /'--([^']+)'/.exec(message)?.[1];
    const hint = typed === undefined ? '' : hintOf(command, typed);
    throw new CliError(1, `${message}${hint === '' ? '; if' : `${hint} If`} it is a value, put -- before it`);
  }
}

/** Returns a "did you mean" suffix, or an empty string. */
export function hintOf(command: CommandName, typed: string): string {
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
