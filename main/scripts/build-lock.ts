import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { codeOf } from '../base/disk/local-file.ts';

const POLL_MS = 100;
/** How long to wait for the lock. A build takes seconds, but minutes on a busy machine. */
const WAIT_MAX_MS = 900_000;
const NOTICE_AFTER_MS = 10_000;

/** Runs `work` under a lock file, so that test processes that start together do not replace each other's output. */
export async function withLock<T>(file: string, work: () => Promise<T>): Promise<T> {
  await acquire(file);
  try {
    return await work();
  } finally {
    rmSync(file, { force: true });
  }
}

async function acquire(file: string): Promise<void> {
  for (let waitedMs = 0; waitedMs < WAIT_MAX_MS; waitedMs += POLL_MS) {
    if (tryCreate(file)) return;
    if (waitedMs === NOTICE_AFTER_MS) console.error(`waiting for another build, which holds ${file}`);
    if (holderIsGone(file)) rmSync(file, { force: true });
    else await sleep(POLL_MS);
  }
  throw new Error(`another build holds ${file}; delete it if no build is running`);
}

function tryCreate(file: string): boolean {
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return false;
    throw error;
  }
}

function holderIsGone(file: string): boolean {
  try {
    const pid = Number(readFileSync(file, 'utf8'));
    // The file is empty if its owner has not written its process id yet.
    if (pid > 0) process.kill(pid, 0);
    return false;
  } catch (error) {
    return codeOf(error) === 'ESRCH';
  }
}
