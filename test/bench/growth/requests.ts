/** The phases that measure what a key costs in each kind of request. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '../../sim/world/random.ts';
import { indexesOf, sampleOf } from './keys.ts';
import { putInBatches, readInBatches, sendAll, withServer } from './server.ts';
import { SAMPLE_KEYS, type Trial, verify } from './trial.ts';
import { type Cost, costOf, type Memory, memoryOf } from './usage.ts';

export interface MoreBatches extends Cost {
  readonly rested: Memory;
}

const IN_FLIGHT = 64;

/** Continues the load on a copy, to try another checkout or environment without a new load. */
export async function measureBatches({ database, size, requests, restMs, copy }: Trial): Promise<MoreBatches> {
  return withServer(database.start(await copy()), async (server) => {
    const cost = await costOf(server, requests, () => putInBatches(server, indexesOf(size, size + requests)));
    await sleep(restMs);
    return { ...cost, rested: memoryOf(server) };
  });
}

export async function measurePuts({ database, size, requests, copy }: Trial): Promise<Cost> {
  const indexes = indexesOf(size, size + requests);
  return withServer(database.start(await copy()), (server) =>
    costOf(server, requests, () => sendAll(indexes, IN_FLIGHT, (index) => server.put(index))),
  );
}

export async function measureOverwrites({ database, size, requests, copy }: Trial): Promise<Cost> {
  const indexes = sampleOf(size, requests);
  // Reads fill caches and trigger compactions, so the contexts come from another copy.
  const found = await withServer(database.start(await copy()), (server) => readInBatches(server, indexes));
  const writes = indexes.map((index, at) => ({
    index,
    context: found[at]?.context ?? assert.fail('a key is missing'),
  }));
  return withServer(database.start(await copy()), async (server) => {
    const cost = await costOf(server, writes.length, () =>
      sendAll(writes, IN_FLIGHT, ({ index, context }) => server.overwrite(index, context)),
    );
    await verify(server, indexes.slice(0, SAMPLE_KEYS), 1);
    return cost;
  });
}

export async function measureGets({ database, size, requests, copy }: Trial): Promise<Cost> {
  const random = new SeededRandom(1, 'gets');
  const indexes = Array.from({ length: requests }, () => random.between(0, size - 1));
  return withServer(database.start(await copy()), (server) =>
    costOf(server, requests, () => sendAll(indexes, IN_FLIGHT, (index) => server.get(index))),
  );
}
