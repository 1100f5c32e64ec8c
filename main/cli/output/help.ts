/** The texts that `--help` prints. */
import type { Command } from '../command.ts';
import { commandNamed, COMMANDS } from '../commands.ts';
import { OPTIONS, type Option } from '../options.ts';

const START = `ringleaf start [options]: run a member in the foreground

  --data-dir DIR       the data folder
  --team NAME          the team that these options are for; the device's other teams start too
  --name NAME          what this device is called
  --person NAME        who works at it; "" for nobody
  --create-team NAME   create a team (--partitions Q: a power of two up to 4,096)
  --join INVITE        join a team
  --listen MULTIADDR   listen here; repeatable
  --peer MULTIADDR     dial this address too; repeatable
  --relay              relay for members that cannot reach each other
  --keep-everything    fetch and serve every file of the team from now on
  --announce MULTIADDR name this public address too, such as /dns4/HOST/tcp/PORT; repeatable
  --no-mdns, --no-dht  do not search for members in this way
  --http HOST:PORT     serve HTTP; port 0 picks a free one
  --http-host NAME     accept this NAME or NAME:PORT as the Host too; repeatable
  --tls-cert FILE      serve --http as HTTPS with this certificate chain
  --tls-key FILE       its private key, if that is in another file
  --hide-token         omit the token from the ready line, for output that is logged
  --phones HOST:PORT   where phones come in, once somebody has added one in the window
  --open               open the window in a browser
  --zone NAME          copies are spread over zones, such as rooms; saved, "" for none
  --weight X           how much this device keeps compared to others, 0 to 64; saved
  --machine ID         machine id, for several members on one machine
  --wait-if-locked     without the right passphrase, wait and run the other teams instead of exiting
  --new-identity       join as another member with the records that are here
  --recover            read the unlock words from standard input, and set a new passphrase

Each but the last two is an environment variable too: --data-dir is RINGLEAF_DATA_DIR.
`;

const COLUMN = 36;
const OTHER_NAMES: Readonly<Record<string, string>> = {
  add: 'put',
  set: 'put',
  write: 'put',
  read: 'get',
  cat: 'get',
  show: 'get',
  delete: 'del',
  rm: 'del',
  list: 'ls',
  keys: 'ls',
  find: 'search',
  merge: 'resolve',
  backup: 'backups',
};

/** Suggests the option for an abbreviated or mistyped `--typed`. */
export function closestOption({ options }: Command, typed: string): string | undefined {
  return options.find(
    (option) => option.startsWith(`${typed}-`) || isOneTypo(typed, option) || isOneTypo(option, typed),
  );
}

/** The maximum number of positional arguments. */
export function wordsMax({ words }: Command): number {
  return words.includes('…') ? Number.POSITIVE_INFINITY : words.split(' ').filter((word) => word !== '').length;
}

/** A command's usage line. */
export const usageOf = ({ name, words }: Pick<Command, 'name' | 'words'>): string =>
  `ringleaf ${name} ${words}`.trimEnd();

export const OVERVIEW = `${usageOf({ name: 'start', words: '[options]' }).padEnd(COLUMN)}run a member
${COMMANDS.map((command) => `${usageOf(command).padEnd(COLUMN - 1)} ${command.does}\n`).join('')}
Everywhere: --data-dir DIR, --team NAME, --json. "ringleaf COMMAND --help" has the options of a command.
Exit codes: 0 done, 1 wrong use, 2 not found, 3 several siblings, 4 not possible now, 5 no member runs there,
6 the condition of a write is false.
`;

/** Suggests the command for a common synonym or a typo. */
export function closestCommand(name: string): string | undefined {
  if (Object.hasOwn(OTHER_NAMES, name)) return OTHER_NAMES[name];
  return ['start', ...COMMANDS.map((command) => command.name)].find(
    (command) => isOneTypo(name, command) || isOneTypo(command, name),
  );
}

/** Detects one inserted letter, one replaced letter or two transposed letters. */
function isOneTypo(typed: string, meant: string): boolean {
  const at = [...typed].findIndex((letter, index) => letter !== meant[index]);
  if (at < 0) return false;
  const rest = typed.slice(at);
  const wanted = meant.slice(at);
  return [
    rest.slice(1),
    (wanted[0] ?? '') + rest.slice(1),
    `${rest[1] ?? ''}${rest[0] ?? ''}${rest.slice(2)}`,
  ].includes(wanted);
}

/** Returns `undefined` for an unknown command. */
export function helpOf(name: string): string | undefined {
  if (name === 'start') return START;
  const command = commandNamed(name);
  if (command === undefined) return undefined;
  const { does, options, more } = command;
  const rows = options.map((option) => {
    const { value = '', help }: Option = OPTIONS[option];
    return `  ${`--${option} ${value}`.padEnd(22)}${help}\n`;
  });
  return `${usageOf(command)}: ${does}\n\n${rows.join('')}${more === undefined ? '' : `\n${more}\n`}`;
}

/** Returns the command that help was requested for, `''` for the overview, or `undefined` if help was not requested. */
export function helpTopic(name: string, rest: readonly string[]): string | undefined {
  if (['--help', '-h', 'help'].includes(name)) return rest[0] ?? '';
  const end = rest.indexOf('--');
  return rest.slice(0, end < 0 ? undefined : end).some((word) => word === '--help' || word === '-h') ? name : undefined;
}
