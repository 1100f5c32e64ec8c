import { spawn } from 'node:child_process';
import { app } from 'electron';
import { ownCommand } from '../base/device/own-command.ts';

/** Waits up to 30 s for process `$0` to exit and release its locks, then runs the arguments. */
// eslint-disable-next-line ringleaf/no-bare-text -- a shell script
const AFTER_EXIT = 'for _ in $(seq 300); do kill -0 "$0" || break; sleep 0.1; done; exec "$@"';

/**
 * Starts the app again after this process, which must be about to exit. On Linux, `app.relaunch()` sets `no_new_privs`
 * (electron/electron#41463, still so in Electron 46), under which Chromium's setuid sandbox cannot start.
 */
export function relaunch(args: string[]): void {
  if (process.platform !== 'linux') return app.relaunch({ args });
  const command = [String(process.pid), ownCommand().command, ...args];
  spawn('/bin/sh', ['-c', AFTER_EXIT, ...command], { detached: true, stdio: 'ignore' }).unref();
}
