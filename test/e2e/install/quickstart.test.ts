// @tier ci
// @needs browser
/**
 * Follows the README's "From nothing to a shared note" literally, as a new user would: only the listed steps, in order.
 */
import assert from 'node:assert/strict';
import { spawn, type ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, test } from 'node:test';
import type { Page } from 'playwright-core';
import { PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { TIMEOUT } from '../../patience.ts';
import { goTo, newContext } from '../harness/browser.ts';
import { PEOPLE, setStage } from '../harness/stage.ts';

const START = '`npm ci && npm start`';
const NOTE = 'Written by somebody who had never seen Ringleaf.';

const machines: Machine[] = [];
// Hooks run in registration order, so the machines stop before the stage removes their folders.
after(async () => {
  await Promise.all(machines.map(({ stop }) => stop()));
});
const stage = setStage(0);

interface Machine {
  readonly page: Page;
  readonly stop: () => Promise<void>;
}

/** The numbered steps that follow "From nothing to a shared note". */
function stepsOfReadme(): readonly string[] {
  const readme = readFileSync(join(PROJECT_ROOT, 'README.md'), 'utf8');
  const block =
    /From nothing to a shared note:\n\n((?:\d\. [^]*?\n)+?)\n/.exec(readme)?.[1] ??
    assert.fail('the README has no such steps');
  return block
    .split(/^\d\. /m)
    .slice(1)
    .map((step) => step.replaceAll(/\s+/g, ' ').trim());
}

/** Extracts a step's instructions: controls in asterisks, keys and commands in backticks, expected text in quotes. */
function wordsOf(step: string): readonly string[] {
  return [
    ...step.matchAll(
      /`[^`]+`|\*[^*]+\*|"[^"]+"|\b(?:name the team|enter your name|copy the link|paste the link|enter a title|type the text)\b/g,
    ),
  ].map(([word]) => word);
}

/** Runs `npm start` as a separate machine without a display. `npm ci` is skipped, since the checkout is installed. */
async function startMachine(number: number): Promise<Machine> {
  const dataDir = join(stage.dir, `machine-${number}`);
  const env: NodeJS.ProcessEnv = {
    ...process.env,
    RINGLEAF_DATA_DIR: dataDir,
    RINGLEAF_NAME: `Machine ${number}`,
    RINGLEAF_MACHINE: `machine-${number}`,
    RINGLEAF_LISTEN: '/ip4/127.0.0.1/tcp/0',
    RINGLEAF_NO_MDNS: '1',
    RINGLEAF_NO_DHT: '1',
  };
  delete env['DISPLAY'];
  delete env['WAYLAND_DISPLAY'];
  const child = spawn('npm', ['start', '--silent'], { cwd: PROJECT_ROOT, env, stdio: ['ignore', 'pipe', 'inherit'] });
  const { pid, ui } = await readyLine(child);
  const exited = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  const page = await (await newContext(stage.browser)).newPage();
  await page.goto(ui);
  await page.getByText('Token required').waitFor();
  await page.goto(`${ui}?token=${readFileSync(join(dataDir, 'http-token'), 'utf8').trim()}`);
  const stop = async (): Promise<void> => {
    process.kill(pid, 'SIGTERM');
    await exited;
  };
  return { page, stop };
}

async function readyLine(child: ChildProcess): Promise<{ readonly pid: number; readonly ui: string }> {
  assert.ok(child.stdout !== null);
  for await (const line of createInterface({ input: child.stdout })) {
    if (line.startsWith('{"event":"ready"')) return JSON.parse(line) as { pid: number; ui: string };
  }
  return assert.fail('the process exited before it was ready');
}

/** Performs one instruction on the current machine. */
async function follow(word: string, { page }: Machine, carried: { link: string }): Promise<void> {
  const text = word.slice(1, -1);
  if (word === 'name the team') await page.getByLabel('Team name').fill('Orchard');
  else if (word === 'enter your name')
    await page.getByLabel('Your name').fill(PEOPLE[machines.length - 1]?.person ?? '');
  else if (word === 'copy the link') carried.link = await page.getByLabel('Invite link', { exact: true }).inputValue();
  else if (word === 'paste the link') await page.getByLabel('Invite link or code').fill(carried.link);
  else if (word === 'enter a title') await page.locator('[aria-label=Title]:focus').fill('Welcome');
  else if (word === 'type the text') await page.getByTestId('editor-text').pressSequentially(NOTE);
  else if (word.startsWith('*')) await press(page, text);
  else if (word.startsWith('`')) await page.keyboard.press(text.replace('Ctrl', 'Control'));
  else await page.getByText(text, { exact: true }).first().waitFor();
}

/** Clicks the button, link or radio button with this name. */
async function press(page: Page, name: string): Promise<void> {
  const named = (role: 'button' | 'link' | 'radio') =>
    page.getByRole(role, { name: role === 'radio' ? new RegExp(`^${name}`) : name, exact: true });
  const found = page.locator('main, nav, [role=dialog]').locator(named('button').or(named('link')).or(named('radio')));
  await found.first().waitFor();
  const one = found.first();
  if ((await one.getAttribute('type')) === 'radio') await one.check({ force: true });
  else await one.click();
}

test('the steps of the README lead to a shared note', TIMEOUT, async () => {
  const carried = { link: '' };
  let here: Machine | undefined;
  const steps = stepsOfReadme();
  assert.ok(steps.length >= 4);
  for (const step of steps) {
    for (const word of wordsOf(step)) {
      if (word === START) machines.push((here = await startMachine(machines.length + 1)));
      else await follow(word, here ?? assert.fail('nothing was started'), carried);
    }
  }
  assert.equal(machines.length, 2);
  for (const { page } of machines) {
    await goTo(page, '#/keys/Notes/Welcome');
    await page.getByTestId('editor-text').filter({ hasText: NOTE }).waitFor();
  }
});
