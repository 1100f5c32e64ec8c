/** The data folder and the files beside the store, such as the HTTP token and the command line's socket. */
import { randomBytes } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { chmod, lstat, readFile, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { unlessMissing } from '../disk/local-file.ts';
import { StartError } from '../engine/start-error.ts';
import { PORT_MAX } from '../formats/multiaddr.ts';
import { socketPath } from './data-dir-name.ts';
import { writeDurably, makeFolder } from '../disk/durable.ts';
import { renameWithRetry } from '../disk/rename.ts';

/** Never encrypted, so that a conversion by a release that does not know the file leaves it readable. */
export const OWN_MACHINE_FILE = 'own-machine-id.json';

/** The active store. Archived stores have a suffix. */
export const STORE_DIR = 'store';
/** Matches the names that `archivePath` gives a store. */
export const ARCHIVED_STORE = /^store\.[a-z]+-\d+$/;
/** The prefix of the marker file that exists during a conversion. */
export const CONVERSION_PREFIX = 'store.to-';
const HTTP_PORT_FILE = 'http-port';
const TOKEN = /^[0-9a-f]{64}$/;

export async function makeDataDir(dataDir: string): Promise<void> {
  await makeFolder(dataDir, 0o700);
  await chmod(dataDir, 0o700);
}

export function httpTokenFile(dataDir: string): string {
  return join(dataDir, 'http-token');
}

/** A file's permissions as three octal digits, or `null` on Windows or if the file is missing. */
export function fileMode(path: string): string | null {
  const found = process.platform === 'win32' ? undefined : statSync(path, { throwIfNoEntry: false });
  return found === undefined ? null : (found.mode & 0o777).toString(8).padStart(3, '0');
}

/** Returns the HTTP token, creating it on first start. Call with the store's lock held. */
export async function httpToken(dataDir: string): Promise<string> {
  const path = httpTokenFile(dataDir);
  const kept = (await readFile(path, 'utf8').catch(() => '')).trim();
  if (TOKEN.test(kept)) {
    await chmod(path, 0o600);
    return kept;
  }
  const token = randomBytes(32).toString('hex');
  await rm(path, { force: true });
  await writeFile(path, token, { mode: 0o600, flag: 'wx' });
  return token;
}

/** The port that `--http HOST:0` used last time. It is reused because browsers store drafts per origin. */
export async function httpPort(dataDir: string): Promise<number | undefined> {
  const text = (await readFile(join(dataDir, HTTP_PORT_FILE), 'utf8').catch(() => '')).trim();
  return /^\d{1,5}$/.test(text) && Number(text) > 0 && Number(text) <= PORT_MAX ? Number(text) : undefined;
}

export async function saveHttpPort(dataDir: string, port: number): Promise<void> {
  await writeDurably(join(dataDir, HTTP_PORT_FILE), `${port}\n`, { mode: 0o600 });
}

/**
 * Whether a member listens on this folder's socket. Checking the store's lock is not enough, because a member that
 * started on a full disk does not hold the lock.
 */
export function isServed(dataDir: string): Promise<boolean> {
  const path = socketPath(dataDir);
  if (path === undefined) return Promise.resolve(false);
  return new Promise((resolve) => {
    const socket = connect(path, () => {
      socket.destroy();
      resolve(true);
    }).on('error', () => resolve(false));
  });
}

/** Removes the socket left by a killed member. Call with the store's lock held. */
export async function removeStaleSocket(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  const found = await lstat(path).catch(() => undefined);
  if (found === undefined) return;
  if (!found.isSocket()) throw new StartError(5, `${path} exists but isn't a socket. Move or delete it and try again.`);
  await rm(path);
}

export async function readIfExists(path: string): Promise<Uint8Array | undefined> {
  return unlessMissing(readFile(path));
}

/** Renames a file or folder to `<path>.<why>-<n>` with the first free `n`, and returns the new path. */
export async function archivePath(path: string, why: string): Promise<string> {
  let n = 1;
  while (existsSync(`${path}.${why}-${n}`)) n += 1;
  await renameWithRetry(path, `${path}.${why}-${n}`);
  return `${path}.${why}-${n}`;
}
