/** Collects V8's coverage from all processes of a run, and lets Node's test runner merge and print it. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE, ROOT } from './project.ts';

/** Node reports the files in a temporary folder, which it names in this variable once a test has started. */
const MERGE = `require('node:test')('coverage', () =>
  require('node:fs').cpSync(process.argv[1], process.env.NODE_V8_COVERAGE, { recursive: true }))`;
const TABLE = /^ℹ start of coverage report\n(.*)^ℹ end of coverage report/ms;

/**
 * @param run Starts processes whose `NODE_V8_COVERAGE` is the given folder.
 * @returns Node's table of the product's modules that these processes have loaded.
 */
export async function measureCoverage(run: (folder: string) => Promise<unknown>): Promise<string> {
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(join(CACHE, 'coverage-'));
  try {
    await run(folder);
    const options = ['--experimental-test-coverage', '--test-coverage-include={p2p,storage,main,renderer}/**/*.ts'];
    const { stdout, stderr } = spawnSync(process.execPath, [...options, '--test-reporter=spec', '-e', MERGE, folder], {
      cwd: ROOT,
      env: { ...process.env, NODE_TEST_CONTEXT: undefined },
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    const table = TABLE.exec(stdout)?.[1];
    if (table === undefined) throw new Error(`Node could not report the coverage:\n${stdout}${stderr}`);
    return table.replaceAll(/^ℹ /gm, '');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
