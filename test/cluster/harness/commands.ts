/** Runs commands of the command line in one long-lived process, because starting Node costs more than most commands. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { SerialQueue } from '../../../main/shared/serial-queue.ts';
import { PATIENCE_MS } from '../../patience.ts';
import type { CommandRequest, CommandResult } from '../../replay/command-host.ts';
import { ROOT } from '../../unit/house/documents.ts';

export interface Ended {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

interface CommandOptions {
  readonly cwd?: string;
  readonly input?: string | undefined;
}

const HOST = fileURLToPath(new URL('../../replay/command-host.ts', import.meta.url));
const ENTRY = process.env['TEST_LAUNCHER'] ?? fileURLToPath(new URL('../../../main/cli/index.ts', import.meta.url));

const queue = new SerialQueue();
let host: ChildProcess | undefined;

/** Commands run one after another. One that does not end, or needs a terminal or variables, needs its own process. */
export async function runCommand(
  dataDir: string,
  argv: readonly string[],
  { cwd = ROOT, input = '' }: CommandOptions = {},
): Promise<Ended> {
  const { exit, stdout, stderr } = await queue.run(() => send({ argv, cwd, dataDir, stdin: Buffer.from(input) }));
  return { code: exit, stdout: Buffer.from(stdout).toString(), stderr: Buffer.from(stderr).toString() };
}

/** @throws an error with `code`, `stdout` and `stderr` if the command fails, as `execFile` does. */
export async function execCommand(dataDir: string, argv: readonly string[], options?: CommandOptions): Promise<Ended> {
  const ended = await runCommand(dataDir, argv, options);
  if (ended.code === 0) return ended;
  throw Object.assign(new Error(`"ringleaf ${argv.join(' ')}" exited with ${ended.code}\n${ended.stderr}`), ended);
}

async function send(request: CommandRequest): Promise<CommandResult> {
  // The host exits when this process does, and must not keep it alive. The timer does that during a command.
  const child = (host ??= fork(HOST, [ENTRY], { serialization: 'advanced', execArgv: [] }));
  child.unref();
  const timer = setTimeout(() => child.kill('SIGKILL'), PATIENCE_MS);
  const exited = new AbortController();
  const onExit = (): void => exited.abort();
  child.once('exit', onExit).send(request);
  try {
    const [result] = (await once(child, 'message', { signal: exited.signal })) as [CommandResult];
    return result;
  } catch (cause) {
    host = undefined;
    throw new Error(`"ringleaf ${request.argv.join(' ')}" timed out or ended its process`, { cause });
  } finally {
    clearTimeout(timer);
    child.off('exit', onExit).channel?.unref();
  }
}
