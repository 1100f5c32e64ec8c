/**
 * Makes Electron's main process end as Node does, for the command line. By default its `process.exit()` returns and a later
 * call replaces the exit code, a signal ends it with code 0, and an uncaught error opens a dialog.
 */
import { app } from 'electron';

const SIGNALS = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const;

/** Call after `ready`: before it, Chromium installs its own signal handlers over Node's. */
export function exitLikeNode(): void {
  let isExiting = false;
  const exit = (code = process.exitCode): void => {
    if (isExiting) return;
    isExiting = true;
    // Code keeps running until Electron has shut down, and must print nothing more.
    for (const stream of [process.stdout, process.stderr]) stream.cork();
    // Electron emits no `exit` if its message loop has not started yet.
    process.emit('exit', Number(code ?? 0));
    app.exit(Number(code ?? 0));
  };
  process.exit = exit as typeof process.exit;

  const crash = (error: unknown): void => {
    console.error(error);
    exit(1);
  };
  process.on('uncaughtException', crash).on('unhandledRejection', crash);

  for (const signal of SIGNALS) {
    process.on(signal, () => {
      const isHandledByCommand = process.listenerCount(signal) > 1;
      if (isHandledByCommand) return;
      process.emit('exit', 1);
      process.removeAllListeners(signal).kill(process.pid, signal);
    });
  }
}
