// @tier ci, portable
/** Where `ringleaf start` keeps V8's compile cache. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { LAUNCHER } from '../../../../cluster/harness/member-harness.ts';
import { SKIP } from '../../../../systems.ts';

const MODULE = new URL('../../../../../main/server/member/compile-cache.ts', import.meta.url).href;
const env = { ...process.env, NODE_COMPILE_CACHE: undefined };

function folder(t: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-compiled-'));
  t.after(() => rmSync(dir, { recursive: true }));
  return dir;
}

test('start caches its code in the data folder', (t) => {
  const dir = folder(t);
  // The invalid option ends the process after the member's code has loaded.
  const { status } = spawnSync(process.execPath, [LAUNCHER, 'start', `--data-dir=${dir}`, '--weight', 'x'], { env });
  assert.equal(status, 1);
  assert.ok(readdirSync(join(dir, 'compiled'), { recursive: true }).length > 1);
});

test('a missing, blocked, shared or foreign folder gets no cache', { skip: SKIP.withoutFileModes }, (t) => {
  const [own, blocked, shared] = [folder(t), folder(t), folder(t)];
  writeFileSync(join(blocked, 'compiled'), '');
  chmodSync(shared, 0o770);
  const script = `
    const { useCompileCache } = await import(${JSON.stringify(MODULE)});
    const [own, ...others] = process.argv.slice(1);
    for (const dir of others) useCompileCache(['--data-dir', dir], {});
    process.geteuid = () => process.getuid() + 1;
    useCompileCache([], { RINGLEAF_DATA_DIR: own });`;
  const folders = [own, join(own, 'missing'), blocked, shared];
  execFileSync(process.execPath, ['--input-type=module', '-e', script, ...folders], { env });
  assert.deepEqual([readdirSync(own), readdirSync(shared)], [[], []]);
});
