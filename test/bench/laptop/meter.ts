/** Reads from Linux's `/proc` what a process and its descendants cost. Reading does not wake them. */
import { closeSync, existsSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { withChildren } from '../files/usage.ts';
import { cpuMicros } from '../processes.ts';

/** `stat` rounds user and system time to 10 ms each. */
const ROUNDING_MS = 20;
/** An entry of `pagemap` has 8 bytes. The last has the bits "present" and "file or shared". */
const PAGEMAP = { entryBytes: 8, residentFile: 0b1010_0000 };
const FILE_MAPPING = /^(\w+)-(\w+) \S+ (\w+) (\S+ [1-9]\d*)/gm;

export interface Cost {
  readonly mib: number;
  /** Seconds an hour. */
  readonly cpu: number;
  /** The part of `cpu` in Chromium's renderer and GPU processes. */
  readonly pageCpu: number;
  /** Voluntary context switches a second. */
  readonly wakeUps: number;
}

interface Thread {
  readonly cpuMs: number;
  readonly wakeUps: number;
}

interface Counters {
  readonly isPage: boolean;
  /** Coarser than the threads' times, but includes ended threads. */
  readonly cpuMs: number;
  readonly threads: ReadonlyMap<string, Thread>;
}

export async function measureCost(root: number, settleS: number, seconds: number): Promise<Cost> {
  await sleep(1_000 * settleS);
  const read = () => new Map(withChildren(root).map((pid) => [pid, readCounters(pid)]));
  const [before, beganMs] = [read(), performance.now()];
  await sleep(1_000 * seconds);
  const [after, elapsedMs] = [read(), performance.now() - beganMs];
  const cost = { mib: memoryMib([...after.keys()]), cpu: 0, pageCpu: 0, wakeUps: 0 };
  for (const [pid, { isPage, cpuMs, threads }] of after) {
    const earlier = before.get(pid);
    const growth = (field: keyof Thread): number =>
      [...threads].reduce((sum, [id, thread]) => sum + thread[field] - (earlier?.threads.get(id)?.[field] ?? 0), 0);
    const cpu = (3_600 * Math.max(growth('cpuMs'), cpuMs - (earlier?.cpuMs ?? 0) - ROUNDING_MS)) / elapsedMs;
    cost.cpu += cpu;
    if (isPage) cost.pageCpu += cpu;
    cost.wakeUps += (1_000 * growth('wakeUps')) / elapsedMs;
  }
  return cost;
}

function readCounters(pid: number): Counters {
  const threads = new Map<string, Thread>();
  for (const id of readdirSync(`/proc/${pid}/task`)) {
    const dir = `/proc/${pid}/task/${id}`;
    try {
      threads.set(id, {
        cpuMs: Number.parseInt(readFileSync(`${dir}/schedstat`, 'utf8'), 10) / 1e6,
        wakeUps: readField(`${dir}/status`, 'voluntary_ctxt_switches'),
      });
    } catch (error) {
      // The thread may have ended since it was listed.
      if (existsSync(dir)) throw error;
    }
  }
  const isPage = /--type=(?:renderer|gpu-process)/.test(readFileSync(`/proc/${pid}/cmdline`, 'utf8'));
  return { isPage, cpuMs: cpuMicros([pid]) / 1_000, threads };
}

/**
 * The PSS that the processes would have alone on the machine. The kernel's figure divides the pages of Electron and its
 * libraries among all running apps, so this counts each resident page of a file once instead.
 */
function memoryMib(pids: readonly number[]): number {
  const pageKib = readField('/proc/self/smaps', 'KernelPageSize');
  const filePages = new Set(pids.flatMap((pid) => residentFilePages(pid, 1_024 * pageKib)));
  const anonymousKib = pids.reduce((sum, pid) => sum + readField(`/proc/${pid}/smaps_rollup`, 'Pss_Anon'), 0);
  return (anonymousKib + filePages.size * pageKib) / 1_024;
}

/** Identifies each page by its device, inode and position. */
function residentFilePages(pid: number, pageBytes: number): readonly string[] {
  const { entryBytes, residentFile } = PAGEMAP;
  const pageAt = (hex = ''): number => Number.parseInt(hex, 16) / pageBytes;
  const pages: string[] = [];
  const pagemap = openSync(`/proc/${pid}/pagemap`, 'r');
  try {
    for (const [, from, to, offset, file] of readFileSync(`/proc/${pid}/maps`, 'utf8').matchAll(FILE_MAPPING)) {
      const count = pageAt(to) - pageAt(from);
      const entries = Buffer.alloc(count * entryBytes);
      readSync(pagemap, entries, { position: pageAt(from) * entryBytes });
      for (let page = 0; page < count; page += 1)
        if ((entries.readUInt8((page + 1) * entryBytes - 1) & residentFile) === residentFile)
          pages.push(`${file} ${pageAt(offset) + page}`);
    }
  } finally {
    closeSync(pagemap);
  }
  return pages;
}

function readField(file: string, name: string): number {
  return Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(readFileSync(file, 'utf8'))?.[1]);
}
