import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../shared/message-of.ts';
import { build, DESKTOP_APP, PROJECT_ROOT } from './build.ts';
import { findElectron } from './electron-binary.ts';
import { diagnoseCrash, type ExitStatus, isCrash } from './no-window.ts';

/** `npm start`: opens the desktop app, or the same window in a browser if Electron cannot run. */
interface Exit extends ExitStatus {
  readonly afterMs: number;
  /** The start of the process's stderr, if it was piped. */
  readonly errorOutput: string;
}

/** If Electron crashes this early, a library or its sandbox is missing. */
const FAILED_START_MS = 5_000;
const ERROR_OUTPUT_CHARS_MAX = 16_384;
/** Electron's helper processes may keep stderr open briefly after it exits. */
const STDERR_CLOSE_MS = 1_000;

async function start(args: readonly string[]): Promise<number> {
  await build();
  const why = hasDisplay()
    ? await startDesktop(args)
    : 'there is no display (neither DISPLAY nor WAYLAND_DISPLAY is set)';
  if (typeof why === 'number') return why;
  console.error(`Opening Ringleaf in a browser instead of a window: ${why}`);
  const http = args.some((one) => one === '--http' || one.startsWith('--http=')) ? [] : ['--http', '127.0.0.1:0'];
  const cli = join(PROJECT_ROOT, 'main/cli/index.ts');
  return exitCodeOf(await run(process.execPath, [cli, 'start', '--open', ...http, ...args], 'inherit'));
}

/** @returns Electron's exit code, or the reason why it could not open a window. */
async function startDesktop(args: readonly string[]): Promise<number | string> {
  const electron = await findElectron(PROJECT_ROOT);
  if (!electron.found) return electron.why;
  const asRoot = process.platform === 'linux' && process.getuid?.() === 0;
  if (asRoot) console.error('Running as root, so Electron starts without its sandbox (--no-sandbox).');
  try {
    const exit = await run(electron.path, [...(asRoot ? ['--no-sandbox'] : []), DESKTOP_APP, ...args], 'pipe');
    return isCrash(exit) && exit.afterMs < FAILED_START_MS
      ? diagnoseCrash(exit.errorOutput, dirname(electron.path))
      : exitCodeOf(exit);
  } catch (error) {
    // For example, a policy of Windows blocks unsigned programs.
    return `the system refused to run Electron (${messageOf(error)})`;
  }
}

function hasDisplay(): boolean {
  if (process.platform !== 'linux') return true;
  return ['DISPLAY', 'WAYLAND_DISPLAY'].some((name) => (process.env[name] ?? '') !== '');
}

async function run(program: string, args: readonly string[], stderr: 'inherit' | 'pipe'): Promise<Exit> {
  const env = { ...process.env };
  delete env['ELECTRON_RUN_AS_NODE'];
  const child = spawn(program, args, { stdio: ['inherit', 'inherit', stderr], env });
  // `spawn` blocks while a virus scanner reads the program.
  const startedAt = performance.now();
  let errorOutput = '';
  child.stderr?.on('data', (chunk: Buffer) => {
    if (errorOutput.length < ERROR_OUTPUT_CHARS_MAX) errorOutput += String(chunk);
    process.stderr.write(chunk);
  });
  const pass = (signal: NodeJS.Signals): void => void child.kill(signal);
  process.on('SIGINT', pass).on('SIGTERM', pass);
  const exited = once(child, 'exit').finally(() => process.off('SIGINT', pass).off('SIGTERM', pass));
  const [code, signal] = (await exited) as [number | null, NodeJS.Signals | null];
  const afterMs = performance.now() - startedAt;
  const { stderr: pipe } = child;
  if (pipe?.closed === false) await Promise.race([once(pipe, 'close'), sleep(STDERR_CLOSE_MS)]);
  pipe?.destroy();
  return { code, signal, afterMs, errorOutput };
}

function exitCodeOf(exit: Exit): number {
  return exit.code ?? 1;
}

process.exitCode = await start(process.argv.slice(2));
