import { CLI_SWITCH } from '../base/device/own-command.ts';

export { CLI_SWITCH, HEADLESS_SWITCHES } from '../base/device/own-command.ts';

/** Returns the command line's arguments, or `null` for a normal start. A deep link cannot trigger this mode. */
export function cliArgsOf(argv: readonly string[]): readonly string[] | null {
  const end = argv.indexOf('--');
  if (end < 2 || argv[end - 1] !== CLI_SWITCH) return null;
  return argv.slice(end + 1);
}

/**
 * On Windows, Electron writes CRLF to descriptor 1 before any script runs, and cmd.exe passes no descriptor above 2.
 * `ringleaf.cmd` therefore swaps descriptors 1 and 2 and passes this switch, so the CRLF goes to the caller's stderr.
 */
export const SWAPPED_SWITCH = '--ringleaf-swapped-output';

/** Undoes the launcher's swap. Call this before the first use of `console`, which keeps its streams. */
export function restoreOutputStreams(argv: readonly string[]): void {
  if (!argv.slice(0, argv.indexOf('--')).includes(SWAPPED_SWITCH)) return;
  const { stdout, stderr } = process;
  Object.defineProperties(process, { stdout: { get: () => stderr }, stderr: { get: () => stdout } });
}
