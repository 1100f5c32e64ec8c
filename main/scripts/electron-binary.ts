import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const STALL_MS = 30_000;
const POLL_MS = 500;
const RETRY_AFTER_MS = 24 * 60 * 60 * 1_000;

export type ElectronSearch =
  | { readonly found: true; readonly path: string }
  | { readonly found: false; readonly why: string };

/** The path of the `electron` package's executable, which may not be downloaded yet. */
export function electronPath(root: string): string {
  const dist = process.env['ELECTRON_OVERRIDE_DIST_PATH'] ?? join(root, 'node_modules/electron/dist');
  if (process.platform === 'darwin') return join(dist, 'Electron.app/Contents/MacOS/Electron');
  return join(dist, process.platform === 'win32' ? 'electron.exe' : 'electron');
}

/** Downloads Electron on first use. After a failed download, the next attempt is a day later. */
export async function findElectron(root: string): Promise<ElectronSearch> {
  const path = electronPath(root);
  if (existsSync(path)) return { found: true, path };
  const why = 'Electron could not be downloaded (try `npx install-electron`)';
  const installer = join(root, 'node_modules/electron/install.js');
  if (process.env['ELECTRON_OVERRIDE_DIST_PATH'] !== undefined || !existsSync(installer)) return { found: false, why };
  const marker = join(root, '.cache/electron-download-failed');
  if (existsSync(marker) && Date.now() - statSync(marker).mtimeMs < RETRY_AFTER_MS) return { found: false, why };
  console.error('Downloading Electron…');
  await download(installer, join(root, '.cache/electron-download'));
  if (existsSync(path)) return { found: true, path };
  writeFileSync(marker, '');
  return { found: false, why };
}

/** Aborts after `STALL_MS` without progress. There is no overall timeout, so slow connections work. */
async function download(installer: string, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const env = { ...process.env, TMPDIR: folder, TEMP: folder, TMP: folder };
  const child = spawn(process.execPath, [installer], { env, stdio: 'ignore' });
  let running = true;
  for (const end of ['exit', 'error']) child.once(end, () => (running = false));
  let bytes = 0;
  for (let quietMs = 0; running && quietMs < STALL_MS; quietMs += POLL_MS) {
    await sleep(POLL_MS);
    const now = bytesIn(folder);
    if (now !== bytes) quietMs = 0;
    bytes = now;
  }
  if (running) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true });
}

function bytesIn(folder: string): number {
  let bytes = 0;
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    bytes += statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0;
  }
  return bytes;
}
