/**
 * The installed package has no Node except Electron's, and the `RunAsNode` fuse is off. The `ringleaf` command
 * therefore starts the app with `--ringleaf-cli -- ARGS`, which runs the command line without a window or an instance
 * lock. Chromium ignores everything after `--`.
 */
export const CLI_SWITCH = '--ringleaf-cli';

/** The command line shows no page, so it needs neither display nor sandbox. Chromium logs only fatal errors to its stderr. */
export const HEADLESS_SWITCHES = [
  '--ozone-platform=headless',
  '--no-sandbox',
  '--no-zygote',
  '--disable-gpu',
  '--disable-logging',
  '--log-level=3',
] as const;

/** Returns the command line's arguments, or `null` for a normal start. A deep link cannot trigger this mode. */
export function cliArgsOf(argv: readonly string[]): readonly string[] | null {
  const end = argv.indexOf('--');
  if (end < 2 || argv[end - 1] !== CLI_SWITCH) return null;
  return argv.slice(end + 1);
}
