/** `ringleaf COMMAND …`: runs one command and ends with its exit code. */
import { readFileSync } from 'node:fs';
import { CliError, type ExitCode } from './exit-codes.ts';
import { closestCommand, helpOf, helpTopic, OVERVIEW, usageOf, wordsMax, type CommandName } from './help.ts';
import type { Invocation } from './invocation.ts';

type Command = (call: Invocation) => Promise<ExitCode>;

const keys = () => import('./key-commands.ts');
const team = () => import('./team-commands.ts');
const moving = () => import('./job-commands.ts');
const allTeams = () => import('./teams-command.ts');
const editing = () => import('./editing-commands.ts');
const emptying = () => import('./trash-commands.ts');
const linking = () => import('./link-commands.ts');
const declaring = () => import('./column-commands.ts');
const reminding = () => import('./reminder-commands.ts');
const keeping = () => import('./local-commands.ts');
const transfer = () => import('./transfer-commands.ts');
const neighbours = () => import('./neighbour-commands.ts');
const finding = () => import('./doctor-commands.ts');

/** Commands load lazily, so that `put` does not load the member or the doctor. */
const COMMANDS: Readonly<Record<CommandName, () => Promise<Command>>> = {
  get: async () => (await keys()).get,
  put: async () => (await keys()).put,
  patch: async () => (await keys()).patch,
  batch: async () => (await import('./batch-command.ts')).batch,
  movements: async () => (await keys()).movements,
  columns: async () => (await declaring()).columns,
  views: async () => (await declaring()).views,
  del: async () => (await keys()).del,
  undelete: async () => (await keys()).undelete,
  trash: async () => (await emptying()).trash,
  'empty-trash': async () => (await emptying()).emptyTrash,
  space: async () => (await emptying()).space,
  mv: async () => (await moving()).mv,
  duplicate: async () => (await moving()).duplicate,
  'del-all': async () => (await moving()).deleteAll,
  jobs: async () => (await moving()).jobs,
  teams: async () => (await allTeams()).teams,
  'copy-to': async () => (await allTeams()).copyTo,
  'move-to': async () => (await allTeams()).moveTo,
  copies: async () => (await allTeams()).copies,
  edit: async () => (await editing()).edit,
  edits: async () => (await editing()).edits,
  'edit-done': async () => (await editing()).editDone,
  'keep-both': async () => (await editing()).keepBoth,
  mirror: async () => (await import('./mirror-command.ts')).mirror,
  resolve: async () => (await keys()).resolve,
  history: async () => (await keys()).history,
  restore: async () => (await keys()).restore,
  where: async () => (await keys()).where,
  keep: async () => (await keeping()).keep,
  local: async () => (await keeping()).local,
  ls: async () => (await team()).ls,
  watch: async () => (await team()).watch,
  search: async () => (await team()).search,
  id: async () => (await import('./id-commands.ts')).id,
  locate: async () => (await import('./id-commands.ts')).locate,
  links: async () => (await linking()).links,
  tags: async () => (await linking()).tags,
  titles: async () => (await linking()).titles,
  due: async () => (await reminding()).due,
  done: async () => (await reminding()).done,
  undone: async () => (await reminding()).undone,
  conflicts: async () => (await team()).conflicts,
  status: async () => (await team()).status,
  members: async () => (await team()).members,
  ring: async () => (await team()).ring,
  invite: async () => (await team()).invite,
  join: async () => (await team()).join,
  near: async () => (await neighbours()).near,
  admit: async () => (await neighbours()).admit,
  names: async () => (await team()).names,
  leave: async () => (await team()).leave,
  remove: async () => (await team()).remove,
  access: async () => (await import('./access-commands.ts')).access,
  kept: async () => (await import('./access-commands.ts')).kept,
  export: async () => (await transfer()).exportAll,
  import: async () => (await transfer()).importAll,
  backups: async () => (await import('./backup-commands.ts')).backups,
  repair: async () => (await team()).repair,
  doctor: async () => (await finding()).doctor,
  dial: async () => (await finding()).dial,
  relay: async () => (await import('./relay-command.ts')).relay,
};

/** The options that are sent as headers, by header name. */
const HEADERS: Readonly<Record<string, string>> = { 'Idempotency-Key': 'write-id', 'X-Causal-Context': 'context' };

const line = commandFirst(process.argv.slice(2));
process.stdout.on('error', unwritten);
process.exitCode = await main(line);
await Promise.all([process.stdout, process.stderr].map(flushed));
if (line[0] === 'start') process.exit();

async function main([name = '', ...rest]: readonly string[]): Promise<number> {
  const topic = helpTopic(name, rest);
  if (topic !== undefined) return help(topic);
  if (name === '--version' || name === '-v') return version();
  if (name === 'start') return (await import('../server/member/start.ts')).start(rest, process.env);
  if (!isCommand(name)) return noCommand(name);
  try {
    const [command, { invocationOf }, { checkStrayOptions }] = await Promise.all([
      COMMANDS[name](),
      import('./invocation.ts'),
      import('./stray-options.ts'),
    ]);
    const call = await inChosenTeam(invocationOf(name, rest, process.env));
    const surplus = call.words[wordsMax(name)];
    if (surplus !== undefined)
      throw new CliError(1, `"${surplus}" is one word too many. A name or value of several words stands in quotes`);
    checkStrayOptions(name, call);
    return await command(call);
  } catch (error) {
    return report(error, name, rest);
  }
}

async function inChosenTeam(call: Invocation): Promise<Invocation> {
  const chosen = call.option('team') ?? (process.env['RINGLEAF_TEAM'] || undefined);
  if (chosen === undefined) return call;
  return (await import('./chosen-team.ts')).inTeam(call, chosen);
}

/** Handles errors on stdout. A running member prints only its ready line, so it keeps serving. */
function unwritten(error: NodeJS.ErrnoException): void {
  if (line[0] === 'start') return;
  // The reader closed the pipe, as `head` does.
  if (error.code === 'EPIPE') process.exit(0);
  process.stderr.write(`ringleaf: the output is not complete: ${error.message}\n`);
  process.exit(1);
}

/** Writes to a pipe are asynchronous, and an explicit exit drops those that are still queued. */
async function flushed(stream: NodeJS.WriteStream): Promise<void> {
  if (stream.writableLength > 0) await new Promise((resolve) => stream.write('', resolve));
  // A failed write emits its error in a later tick.
  await new Promise((resolve) => setImmediate(resolve));
}

function isCommand(name: string): name is CommandName {
  return Object.hasOwn(COMMANDS, name);
}

function help(topic: string): number {
  const text = topic === '' ? OVERVIEW : helpOf(topic);
  if (text === undefined) return noCommand(topic);
  process.stdout.write(text);
  return 0;
}

function version(): number {
  const { version: release } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
    readonly version: string;
  };
  process.stdout.write(`${release}\n`);
  return 0;
}

function noCommand(name: string): number {
  const close = closestCommand(name);
  const hint =
    close === undefined
      ? '"ringleaf --help" lists them'
      : `did you mean "ringleaf ${close}"? "ringleaf --help" lists all`;
  process.stderr.write(name === '' ? OVERVIEW : `ringleaf: there is no command "${name}"; ${hint}\n`);
  return 1;
}

/** Prints an error and returns its exit code. With `--json`, the API's error body also goes to stdout. */
function report(error: unknown, command: CommandName, given: readonly string[]): number {
  const isCommandLine = error instanceof CliError && error.exitCode === 1 && error.api === undefined;
  const api = error instanceof CliError ? error.api : undefined;
  if (given.includes('--json') && api !== undefined) process.stdout.write(`${api.body}\n`);
  process.stderr.write(`ringleaf: ${withOption(error instanceof Error ? error.message : String(error), given)}\n`);
  if (api?.code === 'NO_TEAM')
    process.stderr.write(
      '"ringleaf join INVITE" joins a team. To create one, stop this member and start it with --create-team NAME\n',
    );
  if (isCommandLine) process.stderr.write(`usage: ${usageOf(command)}   ("ringleaf ${command} --help" says more)\n`);
  return error instanceof CliError ? error.exitCode : 5;
}

/**
 * Replaces the parameter name at the start of an API error, such as `timeoutMs`, with the option that the user typed.
 */
function withOption(message: string, given: readonly string[]): string {
  return message.replace(/^([\w-]+)(?=: )/, (parameter) => {
    const option = `--${HEADERS[parameter] ?? parameter.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    return given.some((word) => word === option || word.startsWith(`${option}=`)) ? option : parameter;
  });
}

/** Moves leading global options after the command's name, as in `ringleaf --data-dir D get notes lamp`. */
function commandFirst(argv: readonly string[]): readonly string[] {
  let at = 0;
  while (at < argv.length) {
    const word = argv[at] ?? '';
    if (word === '--json' || /^--(?:data-dir|team)=/.test(word)) at += 1;
    else if (word === '--data-dir' || word === '--team') at += 2;
    else break;
  }
  const [name, ...rest] = argv.slice(at);
  return name === undefined ? [] : [name, ...argv.slice(0, at), ...rest];
}
