// @tier full: installing, packaging or developer commands
/** Tests the ways to install Ringleaf: `npm ci` in a checkout, the tarball from `npm pack`, and a git URL. */
import assert from 'node:assert/strict';
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { checksTypes, readsDocuments, runsCart, servesAssistant } from './installed-client.ts';

const run = promisify(execFile);
const INSTALL_TIMEOUT_MS = 900_000;
/** Far above the real size: it detects files that are packed by mistake. */
const PACKAGE_BYTES_MAX = 20_000_000;
/** Folders that a fresh clone does not have. */
const NOT_CLONED = ['node_modules', 'dist', 'release', '.cache', '.git'];

interface Packed {
  readonly filename: string;
  readonly unpackedSize: number;
  readonly files: readonly { readonly path: string }[];
}

describe('installing', { concurrency: false, timeout: 4 * INSTALL_TIMEOUT_MS }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'ringleaf-installing-'));
  const checkout = join(folder, 'My Projects', 'ringleaf');
  const env = plainShell();
  let packed: Packed;
  let consumer: string;

  before(() => {
    cpSync(PROJECT_ROOT, checkout, {
      recursive: true,
      filter: (path) => !NOT_CLONED.includes(relative(PROJECT_ROOT, path)),
    });
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  test('a checkout with a space in its path installs and runs', async () => {
    await run('npm', ['ci', '--no-audit', '--no-fund'], { cwd: checkout, env, timeout: INSTALL_TIMEOUT_MS });
    assert.ok(readdirSync(join(checkout, 'node_modules/.bin')).includes('ringleaf'));
    await teamOfOne(checkout, env);
  });

  test('the package contains only runtime files, the manual, and every file that its README links to', async () => {
    const { stdout } = await run('npm', ['pack', '--json', '--ignore-scripts', '--pack-destination', folder], {
      cwd: checkout,
      env,
    });
    packed = (JSON.parse(stdout) as [Packed])[0];
    const known =
      /^(package\.json|LICENSE|README\.md|docs\/[\w/-]+\.(md|png|svg)|main\/ringleaf\.js|dist\/main\/([\w-]+\.js|THIRD-PARTY\.txt)|dist\/client\/([\w-]+\.c?js|THIRD-PARTY\.txt|types\/\w+\/[\w-]+\.d\.ts)|dist\/renderer\/(index\.html|THIRD-PARTY\.txt|assets\/[\w.-]+\.\w+|help\/[\w-]+\.json|pdf\/((cmaps|fonts)\/)?[\w-]+(\.(js|bcmap|pfb))?))$/;
    const paths = packed.files.map(({ path }) => path);
    const links = readFileSync(join(checkout, 'README.md'), 'utf8').matchAll(/\]\((?!https:)([^#)]+)/g);
    const linked = [...links].flatMap(([, path]) => path ?? []);
    assert.deepEqual(
      paths.filter((path) => !known.test(path) && !linked.includes(path)),
      [],
    );
    assert.deepEqual(
      linked.filter((path) => !paths.includes(path)),
      [],
    );
    assert.ok(packed.unpackedSize < PACKAGE_BYTES_MAX, `the package has ${packed.unpackedSize} bytes`);
  });

  test('the tarball installs and runs', async () => {
    // This option turns npm's warning about an unsupported Node into an error.
    consumer = await installed('from a file', join(folder, packed.filename), '--engine-strict');
    await teamOfOne(consumer, env);
  });

  test('the shopping cart of the README keeps all concurrent additions', () => runsCart(consumer, env));

  test('the installed package serves an assistant', () => servesAssistant(consumer, env));

  test('the installed package searches a PDF and a Word file', () => readsDocuments(consumer, env));

  test('the client has types for a strict project', async () => {
    await checksTypes(consumer);
  });

  // @needs git
  test('the package installs from a git URL and runs', async () => {
    const git = async (...args: string[]): Promise<unknown> =>
      await run('git', ['-c', 'user.name=Test', '-c', 'user.email=test@localhost', ...args], { cwd: checkout });
    await git('init', '--quiet');
    await git('add', '--all');
    await git('commit', '--quiet', '--message=All');
    // npm installs the build dependencies into a clone; most are cached by now.
    const project = await installed('from git', `git+${pathToFileURL(checkout).href}`, '--prefer-offline');
    await teamOfOne(project, env);
    await runsCart(project, env);
  });

  async function installed(name: string, address: string, ...options: string[]): Promise<string> {
    const elsewhere = join(folder, name);
    mkdirSync(elsewhere);
    writeFileSync(join(elsewhere, 'package.json'), JSON.stringify({ name: 'elsewhere', version: '1.0.0' }));
    await run('npm', ['install', '--no-audit', '--no-fund', ...options, address], {
      cwd: elsewhere,
      env,
      timeout: INSTALL_TIMEOUT_MS,
    });
    return elsewhere;
  }
});

/** The environment of a plain shell, outside any npm script. */
function plainShell(): NodeJS.ProcessEnv {
  const path = (process.env['PATH'] ?? '').split(delimiter).filter((one) => !one.includes('node_modules'));
  const env = Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_(package|lifecycle)_|INIT_CWD$|NODE_(OPTIONS|TEST_CONTEXT)$)/.test(name),
    ),
  );
  return { ...env, PATH: path.join(delimiter) };
}

/** Creates a team, fetches its window, then writes a value and reads it back. */
async function teamOfOne(folder: string, env: NodeJS.ProcessEnv): Promise<void> {
  const dataDir = mkdtempSync(join(tmpdir(), 'ringleaf-one-'));
  const ringleaf = async (...args: string[]): Promise<string> =>
    (await run('npx', ['--no', 'ringleaf', ...args, '--data-dir', dataDir], { cwd: folder, env })).stdout.trim();
  const options = [
    '--create-team',
    'Lab',
    '--no-mdns',
    '--no-dht',
    '--listen',
    '/ip4/127.0.0.1/tcp/0',
    '--http',
    '127.0.0.1:0',
    '--data-dir',
    dataDir,
  ];
  const npx = spawn('npx', ['--no', 'ringleaf', 'start', ...options], {
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let log = '';
  npx.stderr.on('data', (chunk) => (log += chunk)).pipe(process.stderr);
  const exited = once(npx, 'exit');
  try {
    const { pid, ui } = await readyLine(npx);
    try {
      await windowIsServed(ui);
      await ringleaf('put', 'notes', 'hello', 'hi there', '--type', 'text/plain');
      assert.equal(await ringleaf('get', 'notes', 'hello'), 'hi there');
      assert.match(await ringleaf('doctor'), /No problems found/);
    } finally {
      process.kill(pid, 'SIGTERM');
    }
    assert.deepEqual(await exited, [0, null]);
    assert.doesNotMatch(log, /^\(node:\d+\)/m, 'Node must print no warning');
  } finally {
    npx.kill('SIGKILL');
    rmSync(dataDir, { recursive: true, force: true });
  }
}

async function readyLine(npx: ChildProcess): Promise<{ readonly pid: number; readonly ui: string }> {
  assert.ok(npx.stdout !== null);
  for await (const line of createInterface({ input: npx.stdout })) {
    if (line.startsWith('{"event":"ready"')) return JSON.parse(line) as { pid: number; ui: string };
  }
  return assert.fail('the process exited before it was ready');
}

/** Asserts that the page and its first script are served. */
async function windowIsServed(ui: string): Promise<void> {
  const page = await (await fetch(ui)).text();
  const script = /src="(\.\/assets\/[^"]+\.js)"/.exec(page)?.[1] ?? assert.fail(`no window: ${page.slice(0, 200)}`);
  const answer = await fetch(new URL(script, ui));
  assert.equal(answer.status, 200);
  await answer.arrayBuffer();
}
