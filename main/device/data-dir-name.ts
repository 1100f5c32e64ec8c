/** Where a data folder is. Every command asks this, so it brings in nothing of the member. */
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

type Env = Readonly<Record<string, string | undefined>>;

/** The one way in which a data folder is named, by the member and by the command line that looks for it. */
export function dataDirOf(given: string | undefined, env: Env): string {
  return resolve(given ?? defaultDataDir(env));
}

/** The OS's folder for a person's application data, and `Ringleaf` in it. */
export function defaultDataDir(env: Env): string {
  const home = homedir();
  if (process.platform === 'win32') return join(env['APPDATA'] ?? join(home, 'AppData', 'Roaming'), 'Ringleaf');
  if (process.platform === 'darwin') return join(home, 'Library', 'Application Support', 'Ringleaf');
  return join(env['XDG_CONFIG_HOME'] || join(home, '.config'), 'Ringleaf');
}
