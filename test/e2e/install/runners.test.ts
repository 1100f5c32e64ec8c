// @tier full: installs Jest, Vitest and esbuild
/** Uses the packed package from a project outside the checkout, with tools that have no configuration. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { build, PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { removeDir, startMember, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { PATIENCE_MS } from '../../patience.ts';

const TOOLS = ['jest@30.5.2', 'jest-environment-jsdom@30.5.2', 'vitest@5.1.2', 'jsdom@31.3.0', 'esbuild@0.28.2'];
const COMMAND_TIMEOUT_MS = 900_000;
const RUNNERS = [
  { name: 'jest', header: 'const runner = jest, load = require;', command: ['jest/bin/jest.js', '--runInBand'] },
  {
    name: 'vitest',
    header: 'const runner = vi, load = (name) => import(name);',
    command: ['vitest/vitest.mjs', 'run', '--globals', '--no-file-parallelism', `--hookTimeout=${PATIENCE_MS}`],
  },
];

/** Prints 3 once three calls in a row have used the WebSocket. */
const SOCKET_PROGRAM = `
import { subscribe } from 'node:diagnostics_channel';
import { connect } from 'ringleaf';
let sinceHttp = 0;
subscribe('http.client.request.start', () => (sinceHttp = 0));
connect({ dataDir: process.argv[2] }).then(async (client) => {
  for (let count = 0; sinceHttp < 3 && count < 5000; count += 1, sinceHttp += 1) await client.bucket('b').get('k');
  console.log(String(sinceHttp));
});`;

const project = await temporaryDir();
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(npm_(package|lifecycle)_|NODE_(OPTIONS|TEST_CONTEXT)$)/.test(name),
  ),
);
const run = (program: string, args: readonly string[], cwd = project) =>
  promisify(execFile)(program, args, { cwd, env, timeout: COMMAND_TIMEOUT_MS });

before(async () => {
  await build({ only: ['main', 'client'] });
  // Some versions of npm run `prepare` despite `--ignore-scripts`, and other tests are using the checkout.
  const copy = join(project, 'package');
  for (const path of ['package.json', 'main/ringleaf.js', 'dist/main', 'dist/client'])
    await cp(join(PROJECT_ROOT, path), join(copy, path), { recursive: true });
  await run('npm', ['pkg', 'delete', 'scripts'], copy);
  const packed = await run('npm', ['pack', '--json', '--pack-destination', project], copy);
  await removeDir(copy);
  const [{ filename }] = JSON.parse(packed.stdout) as [{ filename: string }];
  await writeFile(join(project, 'package.json'), '{}');
  await run('npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', `./${filename}`, ...TOOLS]);
});
after(() => removeDir(project));

for (const { name, header, command } of RUNNERS)
  for (const environment of ['node', 'jsdom'])
    for (const moment of ['before', 'after'])
      test(`the package works in ${name} on ${environment}, with timers faked ${moment} its import`, async () => {
        const file = `${name}-${environment}-${moment}.test.js`;
        const lines = [
          `/** @${name}-environment ${environment} */`,
          header,
          `const fakesBeforeImport = ${moment === 'before'};`,
          await readFile(join(import.meta.dirname, '../fixture/runner-suite.js'), 'utf8'),
        ];
        await writeFile(join(project, file), lines.join('\n'));
        const [script, ...flags] = command;
        const args = [`node_modules/${script}`, file, ...flags, `--testTimeout=${PATIENCE_MS}`];
        const { stdout, stderr } = await run(process.execPath, args);
        assert.match(stdout + stderr, /6 passed/);
        assert.doesNotMatch(stdout + stderr, /Warning|FakeTimers|torn down/);
      });

test('a program that bundles the client still gets a WebSocket', async (t) => {
  const dir = await temporaryDir();
  const member = await startMember(join(dir, 'shop'), 'shop', ['--create-team', 'Shop', '--partitions', '8']);
  t.after(() => member.stop().then(() => removeDir(dir)));
  await writeFile(join(project, 'program.mjs'), SOCKET_PROGRAM);
  for (const [format, file] of Object.entries({ esm: 'bundle.mjs', cjs: 'bundle.cjs' })) {
    const flags = ['--bundle', '--platform=node', `--format=${format}`, `--outfile=${join(dir, file)}`];
    const bundled = await run('node_modules/.bin/esbuild', ['program.mjs', ...flags, '--log-level=warning']);
    assert.equal(bundled.stderr, '');
    assert.deepEqual(await run(process.execPath, [file, member.dataDir], dir), { stdout: '3\n', stderr: '' });
  }
});
