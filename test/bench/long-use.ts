/**
 * `npm run bench -- long-use [--minutes 60]`: uses the window at a human pace, in Chromium with a team of two. Each
 * round visits every main screen, types in a note, edits a cell and searches, while the teammate saves. Edits replace
 * text, so the office keeps its size.
 *
 * After each round it forces a garbage collection, and samples the live heap of the window and of its member's main
 * thread. A heap is flat if its median in the last quarter of the rounds is at most 3 % above that in the third.
 */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { CDPSession, Page } from 'playwright-core';
import { LAUNCHER, startMember, until, type RunningMember } from '../cluster/harness/member-harness.ts';
import { Stage } from '../e2e/harness/stage.ts';
import { noteText, rowText, saveOver, seedOffice, TOUR } from '../e2e/harness/tour.ts';
import { median } from './ratios.ts';
import { figure, printTable } from './results.ts';

const KEYS = 50;
const PAUSE_MS = 2_000;
const KEYSTROKE_MS = 150;
const STEP_MS = 90_000;
const FAILED_STEPS_MAX = 20;
const FLAT_PERCENT_MAX = 3;
const QUARTERS = [0, 1, 2, 3];
const MINUTE_MS = 60_000;
const MIB = 1024 * 1024;
const LOG_HEAP_ON_SIGNAL =
  "--import=data:text/javascript,let n = 0; process.on('SIGUSR2', () => { gc(); gc(); console.error('live heap ' + n++ + ': ' + process.memoryUsage().heapUsed + ';'); });";

const { values: options } = parseArgs({ options: { minutes: { type: 'string', default: '60' } } });
const minutes = Number(options.minutes);
if (!(minutes > 0)) throw new Error('--minutes must be a positive number.');

const heaps = { window: [] as number[], member: [] as number[] };
let steps = 0;
let failedSteps = 0;

const stage = new Stage();
let own: RunningMember | undefined;
try {
  await stage.set(1);
  await seedOffice(stage.member(), KEYS);
  const { invite } = (await stage.member().ask('POST', '/v1/invites')).json();
  const node = [process.execPath, '--expose-gc', LOG_HEAP_ON_SIGNAL];
  own = await startMember(join(stage.dir, 'laptop'), 'laptop', ['--join', invite], LAUNCHER, node);
  await use(own);
  printTable('long-use', [
    ['live heap (MiB)', ...QUARTERS.map((quarter) => `quarter ${quarter + 1}`), 'last change', 'flat'],
    ...Object.entries(heaps).map(([name, samples]) => [name, ...summarize(samples)]),
  ]);
  console.error(`${steps} steps, of which ${failedSteps} failed`);
} finally {
  await own?.kill();
  await stage.clear();
}

async function use(member: RunningMember): Promise<void> {
  const page = await stage.browser.newPage({ locale: 'en-US' });
  page.setDefaultTimeout(STEP_MS);
  await page.goto(`${member.url}/?token=${member.token}`);
  await page.getByTestId('nav-keys').waitFor();
  const devtools = await page.context().newCDPSession(page);
  const startMs = performance.now();
  const elapsed = (): number => (performance.now() - startMs) / MINUTE_MS;
  for (let round = 0; elapsed() < minutes; round += 1) {
    await playRound(page, round);
    const [inWindow, inMember] = [await windowHeap(devtools), await memberHeap(member, round)];
    heaps.window.push(inWindow);
    heaps.member.push(inMember);
    console.error(`${figure(elapsed(), 1)} min: window ${figure(inWindow, 2)} MiB, member ${figure(inMember, 2)} MiB`);
  }
}

/** A step may time out on a busy machine. It is reported, and the round goes on. */
async function playRound(page: Page, round: number): Promise<void> {
  for (const [name, visit] of Object.entries(TOUR)) {
    steps += 1;
    try {
      await visit(page);
      if (name === 'note') {
        await page.keyboard.press('End');
        await page.keyboard.press('Shift+Home');
        await page.keyboard.type(`Checked in round ${round}`, { delay: KEYSTROKE_MS });
      }
      if (name === 'table') await page.keyboard.type(`Shelf ${round}\n`, { delay: KEYSTROKE_MS });
      await saveAsTeammate();
    } catch (error) {
      failedSteps += 1;
      if (failedSteps > FAILED_STEPS_MAX) throw error;
      console.error(`${name} failed: ${String(error)}`);
      await page.keyboard.press('Escape');
    }
    await sleep(PAUSE_MS);
  }
}

/** Leaves out the keys that the window edits, so that no conflicts accumulate. */
function saveAsTeammate(): Promise<void> {
  const at = 1 + (steps % (KEYS - 1));
  return steps % 2 === 0
    ? saveOver(stage.member(), 'Notes', `Note ${at}`, noteText(`Shelf ${steps}`))
    : saveOver(stage.member(), 'Parts', `Part ${at}`, rowText(`Shelf ${steps}`));
}

async function windowHeap(devtools: CDPSession): Promise<number> {
  await devtools.send('HeapProfiler.collectGarbage');
  return (await devtools.send('Runtime.getHeapUsage')).usedSize / MIB;
}

async function memberHeap(member: RunningMember, round: number): Promise<number> {
  const line = new RegExp(`live heap ${round}: (\\d+);`);
  member.child.kill('SIGUSR2');
  await until('the member logs its heap', async () => line.test(member.log()));
  return Number(line.exec(member.log())?.[1]) / MIB;
}

function summarize(samples: readonly number[]): readonly string[] {
  const size = samples.length / QUARTERS.length;
  const medianIn = (quarter: number): number =>
    median(samples.slice(Math.floor(quarter * size), Math.ceil((quarter + 1) * size)));
  const percent = 100 * (medianIn(3) / medianIn(2) - 1);
  const verdict = percent <= FLAT_PERCENT_MAX ? 'yes' : 'no';
  return [
    ...QUARTERS.map((quarter) => figure(medianIn(quarter), 1)),
    `${figure(percent, 1)} %`,
    size < 1 ? 'too few rounds' : verdict,
  ];
}
