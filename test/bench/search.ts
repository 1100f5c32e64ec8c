/**
 * `npm run bench -- search [KEYS…]`: measures the search index over that many 1 KiB records. Query time is the CPU time
 * of all threads in the best of several rounds, which approximates latency on an idle machine. Memory is the growth of
 * the resident set.
 *
 * Each size is measured in a new process, because memory that filling the store has freed would hide that growth. The
 * process is bundled as the product is, because a thread that runs TypeScript loads a compiler of its own.
 *
 * Targets: p95 of 100 ms, at most 120 MB of memory, and changes searchable within a second.
 */
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundle, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { openStore } from '../../storage/index.ts';
import { mutation, recordText } from './search/corpus.ts';

const KEYS_A_BATCH = 1_000;
const OUT_DIR = join(PROJECT_ROOT, '.cache/bench-search');

await rm(OUT_DIR, { recursive: true, force: true });
await bundle({
  format: 'es',
  entries: { measure: 'test/bench/search/measure.ts', 'search-worker': 'main/data/search/worker.ts' },
  folder: PROJECT_ROOT,
  outDir: OUT_DIR,
  packages: new Set(),
});

const sizes = process.argv.slice(2).map(Number);
for (const keys of sizes.length > 0 ? sizes : [1_000, 10_000, 100_000]) {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-search-bench-'));
  try {
    const dataBytes = await fill(dir, keys);
    execFileSync(process.execPath, [join(OUT_DIR, 'measure.js'), dir, String(keys), String(dataBytes)], {
      stdio: 'inherit',
    });
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}

/** @returns the size of the records. */
async function fill(dir: string, keys: number): Promise<number> {
  const store = await openStore({ dir: join(dir, 'store') });
  let dataBytes = 0;
  for (let from = 0; from < keys; from += KEYS_A_BATCH) {
    const texts = Array.from({ length: Math.min(KEYS_A_BATCH, keys - from) }, (_, at) => recordText(from + at));
    dataBytes += texts.reduce((sum, text) => sum + text.length, 0);
    await store.commit(texts.map((text, at) => mutation(from + at, text)));
  }
  await store.close();
  return dataBytes;
}
