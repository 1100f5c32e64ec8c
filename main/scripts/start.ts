import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { build, DESKTOP_APP, PROJECT_ROOT } from './build.ts';
import { findElectron } from './electron-binary.ts';
import { diagnoseCrash } from './no-window.ts';

/** `npm start`: opens the desktop app, or the same window in a browser if Electron cannot run. */
interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly afterMs: number;
  /** The start of the process's stderr, if it was piped. */
  readonly errorOutput: string;
}

/** If Electron crashes this early, a library or its sandbox is missing. */
const FAILED_START_MS = 5_000;
const FATAL_SIGNALS: readonly unknown[] = ['SIGTRAP', 'SIGABRT', 'SIGSEGV', 'SIGILL'];
const MISSING_LIBRARY_EXIT = 127;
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
  const exit = await run(electron.path, [...(asRoot ? ['--no-sandbox'] : []), DESKTOP_APP, ...args], 'pipe');
  const died = FATAL_SIGNALS.includes(exit.signal) || exit.code === MISSING_LIBRARY_EXIT;
  return died && exit.afterMs < FAILED_START_MS
    ? diagnoseCrash(exit.errorOutput, join(dirname(electron.path), 'chrome-sandbox'))
    : exitCodeOf(exit);
}

function hasDisplay(): boolean {
  if (process.platform !== 'linux') return true;
  return ['DISPLAY', 'WAYLAND_DISPLAY'].some((name) => (process.env[name] ?? '') !== '');
}

async function run(program: string, args: readonly string[], stderr: 'inherit' | 'pipe'): Promise<Exit> {
  const startedAt = performance.now();
  const env = { ...process.env };
  delete env['ELECTRON_RUN_AS_NODE'];
  const child = spawn(program, args, { stdio: ['inherit', 'inherit', stderr], env });
  let errorOutput = '';
  child.stderr?.on('data', (chunk: Buffer) => {
    if (errorOutput.length < ERROR_OUTPUT_CHARS_MAX) errorOutput += String(chunk);
    process.stderr.write(chunk);
  });
  const pass = (signal: NodeJS.Signals): void => void child.kill(signal);
  process.on('SIGINT', pass).on('SIGTERM', pass);
  const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals | null];
  process.off('SIGINT', pass).off('SIGTERM', pass);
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
