/** Inspects a data folder whose member does not respond. Read-only. */
import { access, constants, open, readFile, stat, statfs } from 'node:fs/promises';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { socketPath } from '../../base/device/data-dir-name.ts';
import { keyProtectedBy } from '../../base/device/key-file.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import type { FolderFacts } from '../../contract/status/doctor-facts.ts';
import { folderFindings, placeFindings } from './folder-findings.ts';
import { reportOf, type DoctorReport } from '../../contract/status/doctor-report.ts';

const PROBE_MS = 2_000;

export async function folderReport(dataDir: string): Promise<DoctorReport> {
  const facts = await folderFacts(dataDir);
  return reportOf(folderFindings(facts), facts, new Date().toISOString());
}

/**
 * Explains why a folder could not be used, and adds advice if the folder or its disk shows the cause.
 * @param error A system or LevelDB error. Its innermost cause has the most useful message.
 */
export async function explainFolderError(dataDir: string, error: unknown): Promise<string> {
  const [finding] = placeFindings(await placeFacts(dataDir));
  // Skip the `folder-missing` advice: it does not help when the folder could not be created.
  const help = finding === undefined || finding.id === 'folder-missing' ? [] : [`${finding.title}.`, ...finding.todo];
  return [`${messageIn(error).replace(/\.$/, '')}.`, ...help].join(' ');
}

async function placeFacts(dataDir: string): Promise<Pick<FolderFacts, 'dataDir' | 'folder' | 'freeBytes'>> {
  const folder = await folderState(dataDir);
  return { dataDir, folder, freeBytes: await readFreeDiskBytes(folder === 'missing' ? dirname(dataDir) : dataDir) };
}

async function folderFacts(dataDir: string): Promise<FolderFacts> {
  const lock = join(dataDir, 'store', 'LOCK');
  return {
    ...(await placeFacts(dataDir)),
    socket: await probeSocket(socketPath(dataDir)),
    ...(await lockState(lock)),
    hasStore: (await catchErrorCode(stat(join(dataDir, 'store', 'CURRENT')))) === undefined,
    keyBy: await keyProtectedBy(dataDir),
  };
}

async function folderState(dataDir: string): Promise<FolderFacts['folder']> {
  try {
    if (!(await stat(dataDir)).isDirectory()) return 'no-folder';
  } catch (error) {
    return codeOf(error) === 'ENOENT' ? 'missing' : codeOf(error) === 'ENOTDIR' ? 'no-folder' : 'denied';
  }
  const refusal = await catchErrorCode(access(dataDir, constants.R_OK | constants.W_OK | constants.X_OK));
  return refusal === undefined ? 'there' : refusal === 'EROFS' ? 'read-only' : 'denied';
}

function probeSocket(path: string | undefined): Promise<FolderFacts['socket']> {
  if (path === undefined) return Promise.resolve('too-long');
  return new Promise((resolve) => {
    const socket = connect(path);
    const settle = (state: FolderFacts['socket']): void => {
      socket.destroy();
      resolve(state);
    };
    socket.setTimeout(PROBE_MS, () => settle('silent'));
    socket.once('connect', () => settle('silent'));
    socket.once('error', (error) =>
      settle(codeOf(error) === 'ENOENT' ? 'missing' : codeOf(error) === 'EACCES' ? 'denied' : 'nobody'),
    );
  });
}

/** Linux lists lock holders in /proc/locks, and Windows refuses to open a locked file. Other systems offer no check. */
async function lockState(path: string): Promise<Pick<FolderFacts, 'lock' | 'lockedBy'>> {
  if (process.platform === 'win32') {
    const refusal = await catchErrorCode(open(path, 'r+').then((file) => file.close()));
    return { lock: refusal === 'EBUSY' ? 'held' : 'free', lockedBy: null };
  }
  const [locks, inode] = await Promise.all([
    readFile('/proc/locks', 'utf8').catch(() => null),
    stat(path).then(
      ({ ino }) => ino,
      () => null,
    ),
  ]);
  if (inode === null) return { lock: 'free', lockedBy: null };
  if (locks === null) return { lock: 'unknown', lockedBy: null };
  const held = new RegExp(` WRITE +(\\d+) [0-9a-f]+:[0-9a-f]+:${inode} `).exec(locks);
  return held === null ? { lock: 'free', lockedBy: null } : { lock: 'held', lockedBy: Number(held[1]) };
}

async function catchErrorCode(attempt: Promise<unknown>): Promise<string | undefined> {
  try {
    await attempt;
    return undefined;
  } catch (error) {
    return codeOf(error);
  }
}

function messageIn(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? messageIn(error.cause) : error.message;
}

/** The disk space available to this user, or `null` if unknown. */
export async function readFreeDiskBytes(folder: string): Promise<number | null> {
  try {
    const { bavail, bsize } = await statfs(folder);
    return bavail * bsize;
  } catch {
    return null;
  }
}
