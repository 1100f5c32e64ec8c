// @tier ci: runs full garbage collections
/** Compares the bytes that the row cache counts with the growth of the heap. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { RowCache } from '../../../../../main/data/records/row-cache.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;
const contentType = 'application/json';

const fields = (count: number, field: (at: number) => [string, unknown]): string =>
  `{${Array.from({ length: count }, (_, at) =>
    field(at)
      .map((part) => JSON.stringify(part))
      .join(':'),
  ).join()}}`;

const TABLES: Record<string, readonly [rows: number, textOf: (n: number) => string]> = {
  'six short fields': [8_000, (n) => fields(6, (at) => [`f${at}`, at % 2 === 0 ? n + 0.5 : `Part ${n} ${at}`])],
  '200 fields': [300, (n) => fields(200, (at) => [`f${at}`, n + 0.5])],
  'no common names': [3_000, (n) => fields(6, (at) => [`f${n}-${at}`, n])],
  'numeric names': [3_000, (n) => fields(4, (at) => [`${at * 17}`, n])],
  'Korean text': [3_000, (n) => fields(1, () => ['text', `${'한글'.repeat(150)}${n}`])],
  'nested values': [500, (n) => fields(10, (at) => [`f${at}`, [{}, [[]], { [`g${n}-${at}`]: 'a\nb' }]])],
  'a field named __proto__': [3_000, (n) => fields(1, () => ['__proto__', { n }])],
};

async function heapBytes(): Promise<number> {
  await setImmediate();
  collect();
  collect();
  const data = getHeapSpaceStatistics().filter(({ space_name: name }) => !/code|trusted/.test(name));
  return data.reduce((sum, space) => sum + space.space_used_size, 0);
}

function cacheOf(textOf: (n: number) => string): RowCache {
  const execute: Engine['execute'] = (command) => {
    assert.ok(command.kind === 'scan');
    const token = (): string => Buffer.alloc(40).toString('base64url');
    const values = command.entries.map(({ key }) => ({ value: Buffer.from(textOf(Number(key))), contentType, token }));
    return Promise.resolve({ kind: 'scanned', values });
  };
  const clock = new VirtualClock();
  const engine = { execute, clock, bucketSettings: () => ({}), onKeyChange: () => () => undefined };
  return new RowCache(testScope(clock), {
    engine: engine as unknown as Engine,
    store: { list: () => assert.fail() },
    ownership: { ownsAll: () => false },
  });
}

async function search(cache: RowCache, length: number): Promise<void> {
  const entries = Array.from({ length }, (_, n) => {
    return { key: `${n}`, live: 1, siblings: 1, contentType, size: 1, hash: BigInt(n), cached: undefined };
  });
  for (const { key, text = '', row } of await cache.readParsed('Stock', entries, () => assert.fail())) {
    assert.ok(row !== undefined && row.sought.startsWith(key) && row.fields.size > 0);
    assert.deepEqual(row.values, JSON.parse(text));
  }
}

/** A cache that is collected during a later test would hide that test's growth. */
const caches: RowCache[] = [];

for (const [name, [rows, textOf]] of Object.entries(TABLES))
  test(`rows with ${name} take no more memory than the cache counts`, async (t) => {
    const cache = cacheOf(textOf);
    caches.push(cache);
    await search(cache, 10);
    const before = await heapBytes();
    await search(cache, rows);
    const share = ((await heapBytes()) - before) / cache.bytes;
    t.diagnostic(`${share.toFixed(2)} of ${Math.round(cache.bytes / rows)} bytes a row`);
    assert.ok(share <= 1);
  });
