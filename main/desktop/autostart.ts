/* eslint-disable ringleaf/no-bare-text -- the content of a desktop entry file */
/**
 * Start at login on Linux, using a file that follows the freedesktop.org Autostart and Desktop Entry specifications. On
 * other systems, `app.setLoginItemSettings` does this.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFileSync } from '../base/disk/durable.ts';
import { readTextOrEmpty } from '../base/disk/local-file.ts';
import type { Env } from '../base/device/data-dir-name.ts';

export const AUTOSTART_FILE = 'ringleaf.desktop';
/** Starts in the tray without showing the window. Ignored if there is no tray. */
export const HIDDEN_SWITCH = '--hidden';

export function autostartDir(env: Env, home: string): string {
  const asked = env['XDG_CONFIG_HOME'];
  // The specification says to ignore relative paths.
  return join(asked?.startsWith('/') === true ? asked : join(home, '.config'), 'autostart');
}

/**
 * @param command The program and its arguments, unquoted.
 * @throws if an argument contains a control character.
 */
export function autostartText(command: readonly string[]): string {
  return [
    '[Desktop Entry]',
    'Type=Application',
    'Name=Ringleaf',
    'Comment=Keeps your team’s records in step',
    `Exec=${command.map(execArgument).join(' ')}`,
    'Icon=ringleaf',
    'Terminal=false',
    'X-GNOME-Autostart-enabled=true',
    '',
  ].join('\n');
}

/**
 * The specification requires two levels of escaping, for the argument and for the string value. `%` starts a field
 * code.
 */
function execArgument(argument: string): string {
  if (/\p{Cc}/u.test(argument)) throw new Error('a command of a desktop entry holds no control character');
  const quoted = argument.replace(/["`$\\]/g, '\\$&');
  return `"${quoted}"`.replaceAll('\\', '\\\\').replaceAll('%', '%%');
}

/** The desktop's own settings disable an entry with a key, and keep its file. */
export function isAutostartOn(folder: string): boolean {
  const entry = readTextOrEmpty(join(folder, AUTOSTART_FILE));
  return entry !== '' && !/^(?:Hidden *= *true|X-GNOME-Autostart-enabled *= *false)$/m.test(entry);
}

/** @throws if the folder is not writable. */
export function setAutostart(folder: string, command: readonly string[] | null): void {
  const file = join(folder, AUTOSTART_FILE);
  if (command === null) rmSync(file, { force: true });
  else replaceFileSync(file, autostartText(command), 0o644);
}
