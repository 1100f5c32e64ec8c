/** Locates the data folder. Every command loads this module, so it imports nothing from the member. */
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

type Env = Readonly<Record<string, string | undefined>>;

/** Resolves the data folder. Shared by the member and the command line, so that they agree on the path. */
export function dataDirOf(given: string | undefined, env: Env): string {
  return resolve(given ?? defaultDataDir(env));
}

/** The `Ringleaf` folder in the user's application data folder. */
export function defaultDataDir(env: Env): string {
  const home = homedir();
  if (process.platform === 'win32') return join(env['APPDATA'] ?? join(home, 'AppData', 'Roaming'), 'Ringleaf');
  if (process.platform === 'darwin') return join(home, 'Library', 'Application Support', 'Ringleaf');
  return join(env['XDG_CONFIG_HOME'] || join(home, '.config'), 'Ringleaf');
}
