/** Reads from Linux's `/proc` what a pair has used. Times and writes include all threads and child processes. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { cpuMicros, untilQuiet } from '../processes.ts';
import type { Pair } from './pair.ts';

export interface Usage {
  readonly cpuSeconds: number;
  readonly writtenBytes: number;
  /** Bytes on the namespace's loopback, with TCP and IP headers. */
  readonly wireBytes: number;
  /** Disk space of each device's folder. */
  readonly storedBytes: readonly number[];
}

export interface Memory {
  readonly residentBytes: number;
  /** Resident bytes without mapped files, such as the program itself, which the system can reclaim. */
  readonly ownBytes: number;
}

/** Measures `work` from rest to rest, so deferred work counts. */
export async function usageOf(pair: Pair, work: () => Promise<void>): Promise<Usage> {
  await untilSettled(pair);
  const before = usageNow(pair);
  await work();
  await untilSettled(pair);
  const after = usageNow(pair);
  return {
    cpuSeconds: after.cpuSeconds - before.cpuSeconds,
    writtenBytes: after.writtenBytes - before.writtenBytes,
    wireBytes: after.wireBytes - before.wireBytes,
    storedBytes: after.storedBytes.map((bytes, device) => bytes - (before.storedBytes[device] ?? 0)),
  };
}

export function untilSettled(pair: Pair): Promise<void> {
  return untilQuiet(() => pair.pids().flatMap(withChildren));
}

export function cpuSeconds(pids: readonly number[]): number {
  return cpuMicros(pids.flatMap(withChildren)) / 1_000_000;
}

export function memoryOf(pid: number): Memory {
  const bytes = (field: string): number => 1_024 * sumOf([pid], 'status', field);
  return { residentBytes: bytes('VmRSS'), ownBytes: bytes('RssAnon') };
}

function usageNow(pair: Pair): Usage {
  return {
    cpuSeconds: cpuSeconds(pair.pids()),
    writtenBytes: sumOf(pair.pids(), 'io', 'write_bytes'),
    wireBytes: Number(/^\s*lo:\s*(\d+)/m.exec(readFileSync('/proc/net/dev', 'utf8'))?.[1]),
    storedBytes: pair.folders.map((folder) => Number.parseInt(execFileSync('du', ['-sB1', folder]).toString(), 10)),
  };
}

function sumOf(pids: readonly number[], file: string, field: string): number {
  const pattern = new RegExp(`^${field}:\\s*(\\d+)`, 'm');
  const values = pids.flatMap(withChildren).map((pid) => pattern.exec(readFileSync(`/proc/${pid}/${file}`, 'utf8')));
  return values.reduce((sum, found) => sum + Number(found?.[1]), 0);
}

export function withChildren(pid: number): readonly number[] {
  const children = readdirSync('/proc').filter((name) => /^\d+$/.test(name) && parentOf(name) === pid);
  return [pid, ...children.flatMap((child) => withChildren(Number(child)))];
}

/** Returns `undefined` if the process has ended. */
function parentOf(pid: string): number | undefined {
  try {
    return Number(readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ')[1]);
  } catch {
    return undefined;
  }
}
