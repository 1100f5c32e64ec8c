// @tier full: installing, packaging or developer commands
// @needs browser
/** `npm run dev`, on a copy of the sources that the tests edit. */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { type Browser, chromium, type Page } from 'playwright-core';
import { PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { soon } from '../../cluster/harness/member-harness.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { NO_PREPAINT, provideChromium } from '../../provide/index.ts';
import { newContext } from '../harness/browser.ts';
import { captureFailedTests } from '../harness/failures.ts';

const SOURCES = ['p2p', 'storage', 'main', 'renderer', 'docs/guide', 'package.json', 'tsconfig.json', 'vite.config.ts'];

captureFailedTests();

describe('npm run dev', TIMEOUT, () => {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf-dev-'));
  let dev: ChildProcess;
  let output = '';
  let url: URL;
  let browser: Browser;
  let page: Page;
  let pageLoads = 0;

  async function start(): Promise<void> {
    output = '';
    dev = spawn(process.execPath, ['main/scripts/dev.ts', '--port', '0'], { cwd: root });
    for (const stream of [dev.stdout!, dev.stderr!]) stream.on('data', (chunk: Buffer) => (output += String(chunk)));
    await printed(/Ctrl-C/);
    const [, address, file] = /(http:\S+token=)TOKEN with the token in (.+)/.exec(output)!;
    url = new URL(address! + readFileSync(file!, 'utf8'));
  }

  async function stop(): Promise<void> {
    if (dev.exitCode !== null || dev.signalCode !== null) return;
    dev.kill('SIGTERM');
    await once(dev, 'exit');
  }

  async function printed(pattern: RegExp): Promise<void> {
    await soon(async () => assert.ok(pattern.test(output) || dev.exitCode !== null, output));
    assert.match(output, pattern, output);
  }

  function request(path: string, init: RequestInit & { headers?: Record<string, string> } = {}): Promise<Response> {
    const authorization = `Bearer ${url.searchParams.get('token')}`;
    return fetch(new URL(path, url), { ...init, headers: { authorization, ...init.headers } });
  }

  before(async () => {
    for (const path of SOURCES) cpSync(join(PROJECT_ROOT, path), join(root, path), { recursive: true });
    symlinkSync(join(PROJECT_ROOT, 'node_modules'), join(root, 'node_modules'));
    await start();
    const { executablePath, args } = await provideChromium();
    browser = await chromium.launch({ executablePath, args: [...args, NO_PREPAINT] });
    page = await (await newContext(browser)).newPage();
    await page.goto(url.href, SLOW);
    await page.getByTestId('sidebar').getByText('Suppliers').waitFor(SLOW);
    page.on('load', () => (pageLoads += 1));
  });
  after(async () => {
    await stop();
    await browser?.close();
    rmSync(root, { recursive: true, force: true });
  });

  test('an edited component appears without a page load', async () => {
    appendFileSync(join(root, 'renderer/app/Sidebar.svelte'), '<p data-testid="edited">edited</p>');
    await page.getByTestId('edited').waitFor({ state: 'attached' });
    assert.equal(pageLoads, 0);
  });

  test('members restart after a change, even a broken one, and the window reconnects', async () => {
    const file = join(root, 'storage/index.ts');
    const source = readFileSync(file, 'utf8');
    writeFileSync(file, `${source}\nthrow new Error('broken on purpose');`);
    await printed(/broken on purpose[^]*Waiting for the next change/);
    writeFileSync(file, `${source}\nconsole.error('new code runs');`);
    await printed(/new code runs[^]*The members are running/);
    assert.ok((await request('/v1/buckets/restarted/keys/a?w=any', { method: 'PUT', body: 'kept' })).ok);
    await page.getByTestId('sidebar').getByText('restarted').waitFor();
    assert.equal(pageLoads, 0);
  });

  test('Help is served without a build', async () => {
    assert.match(await (await request('/help/outlines.json')).text(), /The sidebar/);
  });

  test('the API still needs the token and the window’s origin', async () => {
    const statusWith = async (headers: Record<string, string>) => (await request('/v1/members', { headers })).status;
    assert.equal(await statusWith({ origin: url.origin }), 200);
    assert.equal(await statusWith({ origin: 'http://example.test' }), 403);
    assert.equal(await statusWith({ authorization: '' }), 401);
    assert.equal((await request(`/@fs${root}/.cache/dev/member-1/http-token`)).status, 403);
  });

  test('stopping ends every member, and the next run has the same data', async () => {
    const ports = [1, 2, 3].map((n) => Number(readFileSync(join(root, `.cache/dev/member-${n}/http-port`), 'utf8')));
    await stop();
    assert.equal(dev.exitCode, 0);
    for (const port of ports) {
      const socket = connect(port, '127.0.0.1');
      await assert.rejects(once(socket, 'connect'), { code: 'ECONNREFUSED' });
    }
    await start();
    await soon(async () => assert.equal(await (await request('/v1/buckets/restarted/keys/a')).text(), 'kept'));
  });
});
