/**
 * Smoke test of an installed app on any system: the desktop starts, creates a team, shows it in the window, and stores a
 * value through its command line. It needs a display.
 *
 *     npm run smoke -- PROGRAM
 */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { chromium } from 'playwright-core';
import { CLI_SWITCH, HEADLESS_SWITCHES } from '../main/desktop/cli-mode.ts';
import { soon } from './cluster/member-harness.ts';
import { PATIENCE_MS } from './patience.ts';

const program = resolve(process.argv[2] ?? assert.fail('usage: npm run smoke -- PROGRAM'));
const dataDir = mkdtempSync(join(tmpdir(), 'ringleaf-smoke-'));
const desktop = spawn(
  program,
  [
    // Chromium refuses to run as root with its sandbox.
    ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    '--remote-debugging-port=0',
    ...['--data-dir', dataDir, '--create-team', 'Smoke', '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0'],
  ],
  { stdio: ['ignore', 'inherit', 'pipe'] },
);
const exited = once(desktop, 'exit');

try {
  const browser = await chromium.connectOverCDP(await debuggerUrl());
  await soon(async () => {
    const [page] = browser.contexts().flatMap((context) => context.pages());
    assert.equal(await page?.getByTestId('sidebar').isVisible(), true, 'the window shows the team');
  });
  await cli('put', 'notes', 'smoke', 'it works');
  assert.equal(await cli('get', 'notes', 'smoke'), 'it works');
  await browser.close();
  console.log(`✔ ${program}`);
} finally {
  desktop.kill('SIGKILL');
  await exited;
  rmSync(dataDir, { recursive: true, force: true, maxRetries: 10 });
}

async function debuggerUrl(): Promise<string> {
  let output = '';
  desktop.stderr.on('data', (chunk: Buffer) => (output += String(chunk))).pipe(process.stderr);
  const find = (): string | undefined => /DevTools listening on (\S+)\s/.exec(output)?.[1];
  await soon(async () => assert.ok(find() ?? desktop.exitCode ?? desktop.signalCode));
  return find() ?? assert.fail('the app exited during startup');
}

async function cli(...args: string[]): Promise<string> {
  const switches = [...HEADLESS_SWITCHES, CLI_SWITCH, '--'];
  const options = { timeout: PATIENCE_MS };
  const { stdout } = await promisify(execFile)(program, [...switches, ...args, '--data-dir', dataDir], options);
  return stdout.trim();
}
