import { CLI_SWITCH } from '../base/device/own-command.ts';

export { CLI_SWITCH, HEADLESS_SWITCHES } from '../base/device/own-command.ts';

/** Returns the command line's arguments, or `null` for a normal start. A deep link cannot trigger this mode. */
export function cliArgsOf(argv: readonly string[]): readonly string[] | null {
  const end = argv.indexOf('--');
  if (end < 2 || argv[end - 1] !== CLI_SWITCH) return null;
  return argv.slice(end + 1);
}
