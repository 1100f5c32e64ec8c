/** How another program starts the command line of this installation, without a shell or a `PATH`. */
import { fileURLToPath } from 'node:url';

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

/** Tells the member the app's executable. On macOS, a utility process runs a helper executable instead. */
export const APP_VARIABLE = 'RINGLEAF_APP';

interface Runtime extends Pick<NodeJS.Process, 'execPath' | 'env'> {
  readonly versions: Readonly<Record<string, string | undefined>>;
}

/** @param module The URL of this module: a source file, or a chunk in `dist/main`. */
export function ownCommand(
  { execPath, env, versions }: Runtime = process,
  module = import.meta.url,
): { readonly command: string; readonly args: readonly string[] } {
  const pathOf = (relative: string): string => fileURLToPath(new URL(relative, module));
  if (versions['electron'] === undefined)
    return {
      command: execPath,
      args: [pathOf(module.endsWith('.ts') ? '../../ringleaf.js' : '../../main/ringleaf.js')],
    };
  const { [APP_VARIABLE]: program = execPath, APPIMAGE: image, APPDIR: mount } = env;
  // An AppImage is mounted at a new path on each start. Programs that another AppImage starts inherit its variables.
  const isImage = image !== undefined && mount !== undefined && program.startsWith(`${mount}/`);
  const app = module.includes('/app.asar/') ? [] : [pathOf('.')];
  return { command: isImage ? image : program, args: [...app, ...HEADLESS_SWITCHES, CLI_SWITCH, '--'] };
}
