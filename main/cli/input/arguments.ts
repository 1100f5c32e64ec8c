/** Parses a command's arguments and options. */
import { parseArgs, type ParseArgsOptionsConfig } from 'node:util';
import { memberDataDir } from '../../base/device/data-dir-name.ts';
import { messageOf } from '../../shared/message-of.ts';
import type { Command } from '../command.ts';
import { CliError } from '../exit-codes.ts';
import { closestOption } from '../output/suggestions.ts';
import { memberAt, type Invocation } from '../invocation.ts';
import { OPTIONS, type Option, type OptionName, type ValueOption } from '../options.ts';
import { refuseUnsupported } from './unsupported-options.ts';

/** Marks values that start with a dash, such as -5 or a descending column. Process arguments cannot contain this character. */
const VALUE_MARK = '\0';
const LIKE_OPTION = /^--?[a-z][\w-]*(?:=|$)/i;

/** @throws CliError (exit 1). */
export function invocationOf(command: Command, argv: readonly string[], env: NodeJS.ProcessEnv): Invocation {
  const { values, positionals } = parse(command, argv);
  const has = (name: OptionName): boolean => values[name] !== undefined;
  const all = (name: OptionName): readonly string[] => [values[name] ?? []].flat().map(String).map(unmarked);
  const option = (name: ValueOption): string | undefined => {
    const value = all(name).at(-1);
    // An empty value usually comes from an unset shell variable.
    if (value === '' && (name === 'file' || name === 'from')) throw new CliError(1, `--${name} is empty`);
    return value;
  };
  const out = (text: string | Uint8Array): void => void process.stdout.write(text);
  const warn = (text: string): void => void process.stderr.write(`ringleaf: ${text}\n`);
  const call: Invocation = {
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
        throw new CliError(1, `"${first}" and "${second}" conflict, so nothing was done. Remove one of them`);
      return first ?? second;
    },
    out,
    print(result, toText) {
      out(has('json') ? `${JSON.stringify(result)}\n` : toText(result));
      return 0;
    },
    warn,
  };
  refuseUnsupported(command, call);
  return call;
}

/** Accepts the options of all commands. `refuseUnsupported` refuses those that this command lacks. */
function parse(
  command: Command,
  argv: readonly string[],
): Pick<ReturnType<typeof parseArgs>, 'values' | 'positionals'> {
  const options: ParseArgsOptionsConfig = {};
  for (const [name, { value }] of Object.entries<Option>(OPTIONS))
    options[name] = value === undefined ? { type: 'boolean' } : { type: 'string', multiple: true };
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
function hintOf(command: Command, typed: string): string {
  const close = closestOption(command, typed);
  return close === undefined ? '' : `; did you mean --${close}?`;
}

function marked(argv: readonly string[]): string[] {
  const end = argv.indexOf('--');
  const isValue = (word: string, at: number): boolean =>
    (end < 0 || at < end) &&
    (argv[at - 1] === '--sort' ? /^-[^-]/.test(word) : /^-./.test(word) && !LIKE_OPTION.test(word));
  return argv.map((word, at) => (isValue(word, at) ? VALUE_MARK + word : word));
}

function unmarked(word: string): string {
  return word.startsWith(VALUE_MARK) ? word.slice(VALUE_MARK.length) : word;
}
