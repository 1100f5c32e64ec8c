/**
 * `npm run bench -- overload [SECONDS]`: offers a member ten times its write capacity. Accepted writes should be about
 * as fast as at full capacity, memory should stay flat, and the excess should be refused.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { figure, printTable } from './results.ts';
import { System } from './system.ts';

const VALUE_BYTES = 1024;
const SECONDS = Number(process.argv[2] ?? 8);
const CAPACITY_WRITES = 1_500 * SECONDS;
const MEBIBYTE = 1024 * 1024;

const dir = await mkdtemp(join(tmpdir(), 'ringleaf-overload-'));
const system = await System.start('./product-member.ts', dir);
try {
  const { opsPerSecond } = await system.run({
    op: 'put',
    inFlight: 256,
    operations: CAPACITY_WRITES,
    keys: CAPACITY_WRITES,
    valueBytes: VALUE_BYTES,
  });
  const rows = [
    [
      'load (×)',
      'offered a second',
      'accepted',
      'refused',
      'failed',
      'accepted: p50 (ms)',
      'p99 (ms)',
      'memory: start (MiB)',
      'peak (MiB)',
    ],
  ];
  for (const times of [0.5, 1, 10]) {
    const perSecond = Math.round(opsPerSecond * times);
    const { accepted, refused, failed, p50Ms, p99Ms, rssStartBytes, rssMaxBytes } = await system.flood({
      perSecond,
      seconds: SECONDS,
      valueBytes: VALUE_BYTES,
    });
    rows.push([
      String(times),
      figure(perSecond),
      ...[accepted, refused].map((count) => figure(count / SECONDS)),
      (failed / SECONDS).toLocaleString('en'),
      ...[p50Ms, p99Ms, rssStartBytes / MEBIBYTE, rssMaxBytes / MEBIBYTE].map((value) => figure(value)),
    ]);
  }
  printTable('overload', rows);
} finally {
  await system.stop();
  await rm(dir, { recursive: true, force: true });
}
