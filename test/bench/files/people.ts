/** The latency of small requests: one client at each member alternates reads and writes of 1 KiB. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';

const PAUSE_MS = 50;
const KEYS = '/v1/buckets/people/keys/';
const VALUE = { body: 'x'.repeat(1_024) };

export interface Latency {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly requests: number;
  readonly failed: number;
  readonly seconds: number;
}

export async function latencyDuring(members: readonly RunningMember[], work: () => Promise<unknown>): Promise<Latency> {
  const note = KEYS + randomUUID();
  await members[0]?.ask('PUT', note, VALUE);
  const tookMs: number[] = [];
  let failed = 0;
  let isOver = false;
  const beganMs = performance.now();
  const clients = members.map(async (member) => {
    for (let turn = 0; !isOver; turn += 1) {
      const startMs = performance.now();
      const answer = await (turn % 2 === 0 ? member.ask('GET', note) : member.ask('PUT', KEYS + randomUUID(), VALUE));
      tookMs.push(performance.now() - startMs);
      if (answer.status !== 200) failed += 1;
      await sleep(PAUSE_MS);
    }
  });
  try {
    await work();
  } finally {
    isOver = true;
    await Promise.all(clients);
  }
  const sorted = tookMs.toSorted((a, b) => a - b);
  const at = (share: number): number => sorted[Math.floor(share * (sorted.length - 1))] ?? 0;
  const seconds = (performance.now() - beganMs) / 1_000;
  return { p50Ms: at(0.5), p99Ms: at(0.99), requests: sorted.length, failed, seconds };
}
