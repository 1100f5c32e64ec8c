/** Locates the data folder and its socket. Commands and the client load this module, so it imports only from Node. */
import { createHash } from 'node:crypto';
import { homedir } from 'node:os';
import { join, resolve, win32 } from 'node:path';
import { existsSync } from 'node:fs';

/** Exists in an encrypted data folder. See `folder-keys.ts`. */
export const RECOVERY_FILE = 'identity.recovery';
export type Env = Readonly<Record<string, string | undefined>>;

/** `sun_path` holds 104 bytes on macOS and 108 on Linux, including the terminating zero. */
const SOCKET_PATH_BYTES_MAX = 103;

/** Resolves the data folder. Shared by the member and the command line, so that they agree on the path. */
export function dataDirOf(given: string | undefined, env: Env): string {
  return resolve(given ?? defaultDataDir(env));
}

/** The data folder of the member that a command or a program connects to. */
export function memberDataDir(given: string | undefined, env: Env): string {
  return dataDirOf(given ?? (env['RINGLEAF_DATA_DIR'] || undefined), env);
}

/** The `Ringleaf` folder in the user's application data folder. */
export function defaultDataDir(env: Env): string {
  const home = homedir();
  if (process.platform === 'win32') return windowsDataDir(env['APPDATA'] ?? join(home, 'AppData', 'Roaming'), env);
  if (process.platform === 'darwin') return join(home, 'Library', 'Application Support', 'Ringleaf');
  return join(env['XDG_CONFIG_HOME'] || join(home, '.config'), 'Ringleaf');
}

/**
 * A roaming profile would copy the device's key to other computers, so a new data folder is local. Releases up to 0.3
 * used the roaming folder, which stays in use.
 */
export function windowsDataDir(roamingAppData: string, env: Env): string {
  const roaming = join(roamingAppData, 'Ringleaf');
  const local = join(env['LOCALAPPDATA'] || join(homedir(), 'AppData', 'Local'), 'Ringleaf');
  // A roaming folder that arrives from another computer must not hide this computer's teams.
  if (hasTeam(local)) return local;
  // A redirected folder whose server is offline may hold a team.
  if (!existsSync(roamingAppData)) return roaming;
  // The folder alone proves nothing, because Electron may create it for Chromium.
  return hasTeam(roaming) || ['identity.key', 'store'].some((name) => existsSync(join(roaming, name)))
    ? roaming
    : local;
}

function hasTeam(dataDir: string): boolean {
  return existsSync(join(dataDir, 'team.charter')) || existsSync(join(`${dataDir}-teams`, 'teams.json'));
}

/** The socket on which the member serves the command line, or `undefined` if the path is too long. */
export function socketPath(dataDir: string): string | undefined {
  if (process.platform === 'win32') return pipePath(dataDir);
  const path = join(dataDir, 'ringleaf.sock');
  return Buffer.byteLength(path) > SOCKET_PATH_BYTES_MAX ? undefined : path;
}

/**
 * Normalizes case and slashes, so that every spelling of a Windows folder maps to one pipe.
 * @param dataDir An absolute path.
 */
export function pipePath(dataDir: string): string {
  const folder = win32.resolve(dataDir).toLowerCase();
  return `\\\\.\\pipe\\ringleaf-${createHash('sha256').update(folder).digest('hex').slice(0, 32)}`;
}
