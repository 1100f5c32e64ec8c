import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { withLock } from './build-lock.ts';

const PACKAGE = 'node_modules/electron';
/** The installer writes this file after it has unpacked everything. */
const COMPLETE_FILE = `${PACKAGE}/path.txt`;
const STALL_MS = 30_000;
const POLL_MS = 500;
const RETRY_AFTER_MS = 10 * 60 * 1_000;
const FAILURE_FILE = '.cache/electron-download-failed';
const ERROR_OUTPUT_CHARS_MAX = 16_384;
/** The environment variables that decide whether the download can succeed. */
const NETWORK_SETTING = /_proxy$|electron_mirror$|^node_(?:extra_ca_certs|use_system_ca)$/i;
/** The installer prints only "fetch failed". This module prints the cause before that. */
const PRINT_CAUSE = `import { subscribe } from 'node:diagnostics_channel';
subscribe('undici:request:error', ({ error }) => console.error('Error:', error.message || error.code));`;

export type ElectronSearch =
  | { readonly found: true; readonly path: string }
  | { readonly found: false; readonly why: string };

/** The path of the `electron` package's executable, which may not be downloaded yet. */
export function electronPath(root: string): string {
  const dist = process.env['ELECTRON_OVERRIDE_DIST_PATH'] ?? join(root, PACKAGE, 'dist');
  if (process.platform === 'darwin') return join(dist, 'Electron.app/Contents/MacOS/Electron');
  return join(dist, process.platform === 'win32' ? 'electron.exe' : 'electron');
}

/** Downloads Electron on first use. A failure may take long, so it is remembered for a while under the same settings. */
export async function findElectron(root: string): Promise<ElectronSearch> {
  const path = electronPath(root);
  const isOverridden = process.env['ELECTRON_OVERRIDE_DIST_PATH'] !== undefined;
  const isComplete = (): boolean => existsSync(path) && (isOverridden || existsSync(join(root, COMPLETE_FILE)));
  if (isComplete()) return { found: true, path };
  if (isOverridden || !existsSync(join(root, PACKAGE, 'install.js')))
    return { found: false, why: `Electron was not found at ${path}` };
  mkdirSync(join(root, '.cache'), { recursive: true });
  // Another process may be unpacking into the same folder.
  return withLock(join(root, '.cache/electron.lock'), async (): Promise<ElectronSearch> => {
    if (isComplete()) return { found: true, path };
    const failureFile = join(root, FAILURE_FILE);
    let error = recentError(failureFile);
    if (error === undefined) {
      console.error('Downloading Electron…');
      error = await download(root);
      if (isComplete()) return { found: true, path };
      writeFileSync(failureFile, `${settingsHash()}\n${error}`);
    }
    const advice = `Behind a proxy, set HTTPS_PROXY. To retry now, delete ${FAILURE_FILE}`;
    return { found: false, why: `Electron could not be downloaded (${error}). ${advice}` };
  });
}

function recentError(failureFile: string): string | undefined {
  if (!existsSync(failureFile) || Date.now() - statSync(failureFile).mtimeMs >= RETRY_AFTER_MS) return undefined;
  const [settings, error] = readFileSync(failureFile, 'utf8').split('\n');
  return settings === settingsHash() ? error : undefined;
}

/** The settings are hashed, because a proxy's URL may contain a password. */
function settingsHash(): string {
  const names = Object.keys(process.env).filter((name) => NETWORK_SETTING.test(name));
  const settings = names.sort().map((name) => [name, process.env[name]]);
  return createHash('sha256').update(JSON.stringify(settings)).digest('hex');
}

/**
 * Aborts after `STALL_MS` without progress. There is no overall timeout, so slow connections work.
 * @returns The explanation in case Electron is still missing.
 */
async function download(root: string): Promise<string> {
  const installer = join(root, PACKAGE, 'install.js');
  const dist = join(root, PACKAGE, 'dist');
  for (const stale of [join(root, COMPLETE_FILE), dist]) rmSync(stale, { recursive: true, force: true });
  const folder = mkdtempSync(join(root, '.cache/electron-download-'));
  // Without ELECTRON_GET_USE_PROXY, the installer ignores HTTPS_PROXY, HTTP_PROXY and NO_PROXY.
  const env = { ELECTRON_GET_USE_PROXY: '1', ...process.env, TMPDIR: folder, TEMP: folder, TMP: folder };
  const args = ['--import', `data:text/javascript,${encodeURIComponent(PRINT_CAUSE)}`, installer];
  const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  let errorOutput = '';
  child.stderr.on('data', (chunk: Buffer) => {
    if (errorOutput.length < ERROR_OUTPUT_CHARS_MAX) errorOutput += String(chunk);
  });
  let running = true;
  for (const end of ['close', 'error']) child.once(end, () => (running = false));
  let bytes = 0;
  for (let quietMs = 0; running && quietMs < STALL_MS; quietMs += POLL_MS) {
    await sleep(POLL_MS);
    // Unpacking counts as progress.
    const now = bytesIn(folder) + bytesIn(dist);
    if (now !== bytes) quietMs = 0;
    bytes = now;
  }
  if (running) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true });
  if (running) return `no data arrived for ${STALL_MS / 1_000} seconds`;
  return /^\w*Error\b.*?: (.+)/m.exec(errorOutput)?.[1] ?? `the installer exited with ${String(child.exitCode)}`;
}

function bytesIn(folder: string): number {
  if (!existsSync(folder)) return 0;
  let bytes = 0;
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    bytes += statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0;
  }
  return bytes;
}
