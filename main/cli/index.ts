/** `ringleaf COMMAND …`: runs one command and ends with its exit code. */
import { readResourceSync } from '../base/disk/app-resources.ts';
import { messageOf } from '../shared/message-of.ts';
import type { Command, CommandHelp } from './command.ts';
import { ALL_COMMANDS, commandNamed } from './commands.ts';
import { COMPLETION } from './declarations/built-in.ts';
import { CliError } from './exit-codes.ts';
import { commandFirst } from './input/command-first.js';
import { helpOf, helpTopic, overview, usageOf, wordsMax } from './output/help.ts';
import { closestCommands } from './output/suggestions.ts';
import { unitHint } from './output/unit-hint.ts';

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
  if (name === 'start') return start(rest);
  if (name === 'completion') return completion(rest);
  const command = commandNamed(name);
  if (command === undefined) return noCommand(name);
  try {
    const [run, { invocationOf }, { withBucketNames }, { inChosenTeam }] = await Promise.all([
      command.load(),
      import('./input/arguments.ts'),
      import('./connection/titled-buckets.ts'),
      import('./connection/chosen-team.ts'),
    ]);
    const call = invocationOf(command, rest, process.env);
    const surplus = call.words[wordsMax(command)];
    if (surplus !== undefined)
      throw new CliError(
        1,
        `"${surplus}" is an unexpected argument. Put quotes around names and values that contain spaces`,
      );
    // `mcp` resolves its team and titles once the member runs.
    return await run(name === 'mcp' ? call : await withBucketNames(command, await inChosenTeam(call)));
  } catch (error) {
    return report(error, command, rest);
  }
}

async function start(argv: readonly string[]): Promise<number> {
  (await import('../server/member/compile-cache.ts')).useCompileCache(argv, process.env);
  return (await import('../server/member/start.ts')).start(argv, process.env);
}

/** Handles errors on stdout. A running member prints only its ready line, so it keeps serving. */
function unwritten(error: NodeJS.ErrnoException): void {
  if (line[0] === 'start') return;
  // The reader closed the pipe, as `head` does.
  if (error.code === 'EPIPE') process.exit(0);
  process.stderr.write(`ringleaf: couldn't write all output: ${error.message}\n`);
  process.exit(1);
}

/** Writes to a pipe are asynchronous, and an explicit exit drops those that are still queued. */
async function flushed(stream: NodeJS.WriteStream): Promise<void> {
  if (stream.writableLength > 0) await new Promise((resolve) => stream.write('', resolve));
  // A failed write emits its error in a later tick.
  await new Promise((resolve) => setImmediate(resolve));
}

function help(topic: string): number {
  const text = topic === '' ? overview() : helpOf(topic);
  if (text === undefined) return noCommand(topic);
  process.stdout.write(text);
  return 0;
}

function version(): number {
  const { version: release } = JSON.parse(readResourceSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
    readonly version: string;
  };
  process.stdout.write(`${release}\n`);
  return 0;
}

function noCommand(name: string): number {
  const close = closestCommands(ALL_COMMANDS, name).map((command) => `"ringleaf ${command}"`);
  const hint = close.length === 0 ? '' : `; did you mean ${close.join(' or ')}?`;
  process.stderr.write(
    name === ''
      ? overview()
      : `ringleaf: unknown command "${name}"${hint}\nRun "ringleaf --help" to list all commands.\n`,
  );
  return 1;
}

async function completion(argv: readonly string[]): Promise<number> {
  const { completionScript } = await import('./completion/scripts.ts');
  const script = completionScript(argv.join(' '));
  if (script === undefined)
    process.stderr.write(`ringleaf: specify a shell: bash, zsh or fish\n${usageHint(COMPLETION)}`);
  else process.stdout.write(script);
  return script === undefined ? 1 : 0;
}

function usageHint(command: CommandHelp): string {
  return `Usage: ${usageOf(command)}\nRun "ringleaf ${command.name} --help" for details.\n`;
}

/** Prints an error and returns its exit code. With `--json`, the API's error body also goes to stdout. */
function report(error: unknown, command: Command, given: readonly string[]): number {
  const isCommandLine = error instanceof CliError && error.exitCode === 1 && error.api === undefined;
  const api = error instanceof CliError ? error.api : undefined;
  if (given.includes('--json') && api !== undefined) process.stdout.write(`${api.body}\n`);
  const message = withOption(messageOf(error), given);
  process.stderr.write(`ringleaf: ${message}\n${unitHint(message, given)}`);
  if (api?.code === 'NO_TEAM')
    process.stderr.write(
      'To join a team, run "ringleaf join INVITE". To create one, restart this member with --create-team NAME\n',
    );
  if (isCommandLine) process.stderr.write(usageHint(command));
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
