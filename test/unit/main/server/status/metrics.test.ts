import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMetrics } from '../../../../../main/server/status/metrics.ts';
import type { StoreCounts } from '../../../../../p2p/index.ts';
import { testScope } from '../../../../virtual-time.ts';

const EMPTY_STORE: StoreCounts = {
  keys: 0,
  conflicts: new Map(),
  hints: new Map(),
  hintBytes: new Map(),
  knowsHints: true,
  isCounted: true,
  fileBytes: 0,
  corrupt: 0,
  rowsRead: 7,
  readOnly: undefined,
};

test('the first metrics count processor time and rows read from the start', async () => {
  const used = process.cpuUsage();
  const metrics = createMetrics({
    scope: testScope(),
    dataDir: import.meta.dirname,
    version: '1.2.3',
    counts: () => EMPTY_STORE,
    engine: () => undefined,
    backups: { summary: () => undefined },
    unstoredFiles: () => ({ held: [{ path: '/a', reason: 'paused' }], writing: ['/b'] }),
    certificates: () => [],
  });
  const text = await metrics.text();
  const value = (name: string): number =>
    Number(
      text
        .split('\n')
        .find((line) => line.startsWith(`${name} `))
        ?.split(' ')
        .at(-1),
    );
  assert.ok(value('process_cpu_seconds_total') >= (used.user + used.system) / 1_000_000);
  assert.equal(value('ringleaf_unstored_files'), 1);
  // In seconds. An empty histogram would report centuries.
  assert.ok(value('nodejs_eventloop_lag_min_seconds') < 3_600);
  for (const scrape of [text, await metrics.text()]) assert.match(scrape, /^ringleaf_store_rows_read_total 7$/m);
});
