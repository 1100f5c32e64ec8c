/** Reads what a server has used from Linux's `/proc`. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { cpuMicros } from '../processes.ts';
import type { Server } from './server.ts';

/** Bytes are those of system calls, without the client's traffic. Reads of mapped files are missing. */
export interface Usage {
  readonly cpuMicros: number;
  readonly writtenBytes: number;
  readonly compactedBytes: number;
  readonly readBytes: number;
}

export interface Cost extends Usage {
  readonly keys: number;
}

export interface Memory {
  readonly residentBytes: number;
  /** Without mapped files. */
  readonly anonymousBytes: number;
}

export const NO_COST: Cost = { keys: 0, cpuMicros: 0, writtenBytes: 0, compactedBytes: 0, readBytes: 0 };
/** The limits for each second. A member opens its search index 10 s after its start, and flushes 6 s after a load. */
const IDLE = { seconds: 12, cpuMicros: 120_000, writtenBytes: 64 * 1024, readBytes: 8 * 1024 ** 2 };
const IDLE_WITHIN_S = 3_600;
const KIB = 1024;

/** The usage since the server's start. */
export function usageOf(server: Server): Usage {
  const io = readFileSync(`/proc/${server.pid}/io`, 'utf8');
  const { received, sent } = server.traffic();
  return {
    cpuMicros: cpuMicros([server.pid]),
    writtenBytes: fieldOf(io, 'wchar') - sent,
    compactedBytes: server.compactedBytes(),
    readBytes: fieldOf(io, 'rchar') - received,
  };
}

/** Adds the usage between two readings, in which the server handled `keys` keys. */
export function addUsage(cost: Cost, keys: number, before: Usage, after: Usage): Cost {
  const sum = (field: keyof Usage): number => cost[field] + after[field] - before[field];
  return {
    keys: cost.keys + keys,
    cpuMicros: sum('cpuMicros'),
    writtenBytes: sum('writtenBytes'),
    compactedBytes: sum('compactedBytes'),
    readBytes: sum('readBytes'),
  };
}

/** Waits until compactions and table checks have ended, and returns the usage at that time. */
export async function settle(server: Server): Promise<Usage> {
  let before = usageOf(server);
  let idleSeconds = 0;
  for (let second = 0; second < IDLE_WITHIN_S; second += 1) {
    await sleep(1_000);
    const after = usageOf(server);
    const used = addUsage(NO_COST, 0, before, after);
    const isIdle = (['cpuMicros', 'writtenBytes', 'readBytes'] as const).every((field) => used[field] <= IDLE[field]);
    idleSeconds = isIdle ? idleSeconds + 1 : 0;
    if (idleSeconds === IDLE.seconds) return after;
    before = after;
  }
  throw new Error(`the server is still busy after ${IDLE_WITHIN_S} s`);
}

/** Measures `work` from an idle server to an idle server, so that it pays for its own compactions and no others. */
export async function costOf(server: Server, keys: number, work: () => Promise<void>): Promise<Cost> {
  const before = await settle(server);
  await work();
  return addUsage(NO_COST, keys, before, await settle(server));
}

export function memoryOf({ pid }: Server): Memory {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  return { residentBytes: fieldOf(status, 'VmRSS') * KIB, anonymousBytes: fieldOf(status, 'RssAnon') * KIB };
}

export function higherOf(one: Memory, other: Memory): Memory {
  return {
    residentBytes: Math.max(one.residentBytes, other.residentBytes),
    anonymousBytes: Math.max(one.anonymousBytes, other.anonymousBytes),
  };
}

function fieldOf(text: string, name: string): number {
  return Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(text)?.[1] ?? assert.fail(`/proc has no ${name}`));
}
