/**
 * `npm run check`: runs every `check:*` script and reports all failures. A check whose inputs have not changed since it
 * last passed is skipped; delete `.cache/checks` to run everything from scratch.
 */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CONCURRENCY } from './runner/plan.ts';
import { runPool } from './runner/pool.ts';
import { findFiles, readCache, ROOT, updateCache } from './runner/project.ts';

const CONFIGURATION = ['*.{json,js,ts,yml}', '.*.{json,cjs}', 'test/lint/**'];
const ALL_CODE = ['{p2p,storage,main,renderer,test}/**'];
/** The contract imports types from `p2p`. */
const WINDOW_CODE = ['{renderer,main/shared,main/contract,p2p}/**'];

/** The inputs of each check in addition to `CONFIGURATION`, slowest check first. */
const CHECKS: Readonly<Record<string, readonly string[]>> = {
  components: WINDOW_CODE,
  svelte: WINDOW_CODE,
  lint: ALL_CODE,
  law: ALL_CODE,
  dead: ALL_CODE,
  types: ALL_CODE,
  bundle: [...WINDOW_CODE, 'main/client/**', 'main/scripts/**', 'test/e2e/install/bundle.test.ts'],
  format: [...ALL_CODE, '.github/**', 'build/*.ts'],
  platforms: ['test/e2e/install/platforms.test.ts'],
};

const PASSED = 'checks/passed.json';

const passed = readCache<string>(PASSED);
const failed: string[] = [];

await runPool(Object.entries(CHECKS), CONCURRENCY.computing, async ([name, inputs]) => {
  const hash = hashFiles([...CONFIGURATION, ...inputs]);
  if (passed[name] === hash) console.log(`✔ check:${name} (cached)`);
  else if (await runCheck(name)) updateCache(PASSED, { [name]: hash });
  else failed.push(name);
});
if (failed.length > 0) {
  console.log(`failed: ${failed.map((name) => `npm run check:${name}`).join(', ')}`);
  process.exitCode = 1;
}

function hashFiles(patterns: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of findFiles(patterns)) hash.update(`\0${file}\0`).update(readFileSync(join(ROOT, file)));
  return hash.digest('hex');
}

async function runCheck(name: string): Promise<boolean> {
  console.log(`… check:${name}`);
  const startMs = performance.now();
  const child = spawn(`npm run --silent check:${name}`, { cwd: ROOT, stdio: ['ignore', 'pipe', 'pipe'], shell: true });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  const [code] = await once(child, 'close');
  console.log(`${code === 0 ? '✔' : '✖'} check:${name} (${((performance.now() - startMs) / 1_000).toFixed(0)} s)`);
  if (code !== 0) console.log(output);
  return code === 0;
}
