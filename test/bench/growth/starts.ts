/** The phases that measure a start, after a clean stop and after `kill -9`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { BATCH_KEYS, indexesOf, sampleOf } from './keys.ts';
import { putInBatches, withServer } from './server.ts';
import { SAMPLE_KEYS, type Trial, verify } from './trial.ts';
import { type Memory, memoryOf, settle, usageOf } from './usage.ts';

export interface Start {
  readonly readyMs: number;
  /** The bytes read until the server is ready. */
  readonly readyBytes: number;
  /** The same, until a minute later. */
  readonly minuteBytes: number;
  readonly rested: Memory;
}

/** These batches are still being written when the server is killed. */
const INTERRUPTED_BATCHES = 20;

export async function measureStart(trial: Trial): Promise<Start> {
  const folder = await trial.copy();
  // The first start fills the checkout's code cache.
  await withServer(trial.database.start(folder), settle);
  return restart(trial, folder, []);
}

export async function measureCrash(trial: Trial): Promise<Start> {
  const { database, size, requests, copy } = trial;
  const folder = await copy();
  const lastBatch = size + requests;
  const acknowledged = lastBatch + BATCH_KEYS;
  const server = await database.start(folder);
  try {
    await settle(server);
    await putInBatches(server, indexesOf(size, lastBatch));
    const last = server.putBatch(indexesOf(lastBatch, acknowledged));
    const interrupted = indexesOf(acknowledged, acknowledged + INTERRUPTED_BATCHES * BATCH_KEYS);
    void putInBatches(server, interrupted).catch(() => undefined);
    await last;
  } finally {
    await server.kill();
  }
  return restart(trial, folder, indexesOf(size, acknowledged).slice(-SAMPLE_KEYS));
}

/** Sends no request in the first minute. Then it reads back a sample of the snapshot's keys, and the `recent` ones. */
function restart({ database, size, restMs }: Trial, folder: string, recent: readonly number[]): Promise<Start> {
  const beganMs = performance.now();
  return withServer(database.start(folder), async (server) => {
    const readyMs = performance.now() - beganMs;
    const readyBytes = usageOf(server).readBytes;
    await sleep(restMs);
    const start = { readyMs, readyBytes, minuteBytes: usageOf(server).readBytes, rested: memoryOf(server) };
    await verify(server, [...sampleOf(size, SAMPLE_KEYS), ...recent]);
    return start;
  });
}
