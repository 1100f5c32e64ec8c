/** Fills the tables of the manual from the declarations of routes, commands and options. */
import type { Command, CommandHelp } from '../cli/command.ts';
import { ALL_COMMANDS, GROUPS } from '../cli/commands.ts';
import { GLOBAL_OPTIONS, OPTIONS, type Option } from '../cli/options.ts';
import type { Route } from '../server/api/http/router.ts';
import type { ContractSchemas } from '../server/api/openapi/contract.ts';
import { parametersOf } from '../server/api/openapi/schemas.ts';

/** A table stands between `<!-- generated: NAME… -->` and `<!-- end -->`. */
const BLOCK = /(<!-- generated: (.*) -->\n)[^]*?(?=<!-- end -->)/g;
/** The page says once which commands take these. */
const COMMON: readonly string[] = [...GLOBAL_OPTIONS, 'r', 'w', 'sloppy', 'timeout-ms', 'write-id'];

/** A block names OpenAPI tags. The block `others` gets the routes of all tags that no block names. */
export function withRoutes(page: string, routes: readonly Route[], calls: ContractSchemas['calls']): string {
  const named = [...page.matchAll(BLOCK)].flatMap(([, , names = '']) => names.split(' '));
  const tagOf = ({ operation: { tag, call } }: Route): string =>
    named.find((name) => name === (tag ?? calls[call ?? '']?.tag)) ?? 'others';
  return filled(page, (tags) => [
    ['request', 'action'],
    ...tags
      .flatMap((tag) => routes.filter((route) => tagOf(route) === tag))
      .map((route) => [code(requestOf(route)), route.operation.summary]),
  ]);
}

export function withCommands(page: string): string {
  const commands = GROUPS.flatMap((group) => [[`**${group.title}**`, ''], ...group.commands.map(commandRow)]);
  const options = Object.entries<Option>(OPTIONS)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(optionRows);
  return filled(page, ([name]) =>
    name === 'commands' ? [['command', 'action'], ...commands] : [['option', 'meaning', 'commands'], ...options],
  );
}

/** An option has a row for each meaning that commands give it. */
function optionRows([name, { value = '', help }]: readonly [string, Option]): readonly (readonly string[])[] {
  const commands = ALL_COMMANDS.filter((command) => 'options' in command);
  const meaningIn = ({ describedOptions }: CommandHelp): string | undefined => describedOptions[name]?.help;
  const isGlobal = GLOBAL_OPTIONS.some((option) => option === name);
  return [...new Set(commands.flatMap((command) => meaningIn(command) ?? []))].map((meaning) => {
    const names = commands.filter((command) => meaningIn(command) === meaning).map((command) => code(command.name));
    return [code(`--${name}`, value), meaning, isGlobal && meaning === help ? 'all' : names.join(', ')];
  });
}

function commandRow(command: Command | CommandHelp): readonly string[] {
  // The options of `start` have a table of their own.
  const options = 'options' in command ? command.options : [];
  const own = options.filter((option) => !COMMON.includes(option)).map((option) => `[--${option}]`);
  return [code(command.name, command.words, ...own), command.does];
}

function requestOf({ method, path, operation }: Route): string {
  const { query = {}, body = {} } = operation;
  const search = Object.keys(query).map((name, index) => `${index === 0 ? '?' : '&'}${name}=`);
  const fields = [...parametersOf(operation)]
    .filter(([name]) => Object.values(body).includes('params') && !(name in query))
    .filter(([name]) => !path.split('/').includes(`:${name}`))
    .map(([name, { isRequired }]) => (isRequired ? name : `${name}?`));
  const address = path.replaceAll(/:(\w+)/g, '{$1}') + search.join('');
  return `${method} ${address}${fields.length === 0 ? '' : ` {${fields.join(', ')}}`}`;
}

/** @param rowsOf Returns the heading and the rows of a block's table. */
export function filled(page: string, rowsOf: (names: readonly string[]) => readonly (readonly string[])[]): string {
  return page.replaceAll(BLOCK, (_, start: string, names: string) => {
    const [head = [], ...rows] = rowsOf(names.split(' '));
    const lines = [head, head.map(() => '---'), ...rows].map((row) => row.map((cell) => cell.replaceAll('|', '\\|')));
    return `${start}\n${lines.map((cells) => `| ${cells.join(' | ')} |\n`).join('')}\n`;
  });
}

function code(...words: readonly string[]): string {
  const text = words.filter((word) => word !== '').join(' ');
  return `\`${text}\``;
}
