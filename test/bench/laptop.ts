/**
 * `npm run bench -- laptop`: the memory, CPU time, wake-ups and launch time of the desktop app in a team of three,
 * beside an empty Electron window and Syncthing. Linux only.
 *
 *     --sizes office,tenth
 *     --states launch,login,cursor,visits,hidden,tray
 *     --beside DIR    also measures another built checkout, and compares the two. With the substitute for Electron,
 *                     name its `.cache/substitute-app`, if it has one
 *     --launches 5    the timed launches of each app
 *     --seconds 30    the measured time in each state
 *     --settle 40     the seconds before measuring `login` and `tray`; `cursor` and `hidden` wait half as long
 */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { HIDDEN_SWITCH } from '../../main/desktop/autostart.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { provideDesktopBuild, provideElectron } from '../provide/index.ts';
import { requireProgram } from '../provide/programs.ts';
import type { App, Site } from './laptop/app.ts';
import { createEmptyWindow, startSyncthing } from './laptop/baselines.ts';
import { measureCost } from './laptop/meter.ts';
import { OFFICES, type Office } from './laptop/office.ts';
import * as steps from './laptop/steps.ts';
import { printComparison, printFigures, type Figures, type Rest } from './laptop/tables.ts';
import { startTeam, type Team } from './laptop/team.ts';
import { chosen, positive } from './peer-cli.ts';

const STATES = ['launch', 'login', 'cursor', 'visits', 'hidden', 'tray'] as const;

type Checkout = Team & Figures;

const { values: options } = parseArgs({
  options: {
    sizes: { type: 'string' },
    states: { type: 'string' },
    beside: { type: 'string' },
    launches: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '30' },
    settle: { type: 'string', default: '40' },
  },
});
const offices = chosen(OFFICES, options.sizes);
const states = new Set(
  chosen(
    STATES.map((name) => ({ name })),
    options.states,
  ).map(({ name }) => name),
);
const launchCount = positive('launches', options.launches);
const seconds = positive('seconds', options.seconds);
const settleS = positive('settle', options.settle);
const { beside } = options;
if (beside !== undefined && !existsSync(join(beside, 'dist/main/index.js')))
  throw new Error(`Run "npm run build" in ${beside} first.`);
const syncthingProgram = requireProgram('syncthing', ['syncthing']);
const electron = await provideElectron();
const built = await provideDesktopBuild();

const cleanups: (() => Promise<void>)[] = [];
for (const office of offices)
  try {
    await measure(office);
  } finally {
    for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
  }

function announce(step: string): void {
  console.error(`After ${process.uptime().toFixed(0)} s: ${step}…`);
}

async function startAll(office: Office) {
  const dir = await temporaryDir();
  cleanups.push(() => removeDir(dir));
  const site = (name: string): Site => ({
    dir: join(dir, name),
    electron: electron.executablePath,
    cleanup: (stop) => void cleanups.push(stop),
  });
  const startCheckout = async (name: string, root: string, title: string): Promise<Checkout> => {
    const team = await startTeam(site(name), root, office);
    // Later launches return to this screen.
    await steps.openNotes(team.laptop);
    await team.laptop.stop();
    return { ...team, title, launches: [] };
  };
  const starts = [
    startCheckout('here', built, 'Ringleaf'),
    beside === undefined ? Promise.resolve(undefined) : startCheckout('other', beside, beside),
    createEmptyWindow(site('empty')),
    startSyncthing(site('syncthing'), syncthingProgram, office),
  ] as const;
  // If one start fails, the others must finish before the cleanup.
  await Promise.allSettled(starts);
  return Promise.all(starts);
}

async function measure(office: Office): Promise<void> {
  announce(`filling the ${office.name}`);
  const [here, other, emptyWindow, device] = await startAll(office);
  const checkouts = other === undefined ? [here] : [here, other];
  const empty: Figures = { title: `an empty window of Electron ${electron.version}`, launches: [] };
  const syncthing: Figures = { title: `Syncthing ${device.version}`, launches: [] };
  if (states.has('launch')) await measureLaunches(checkouts, emptyWindow, empty);
  for (const { laptop } of checkouts) laptop.start(HIDDEN_SWITCH);
  for (const { untilConnected } of checkouts) await untilConnected();
  if (states.has('login')) {
    emptyWindow.start();
    [empty.idle, syncthing.idle] = await Promise.all([
      measureCost(emptyWindow.pid, settleS, seconds),
      measureCost(device.pid, settleS, seconds),
      measureRest(checkouts, 'login', settleS),
    ]);
  }
  await measureUse(checkouts, office);
  if (states.has('hidden') || states.has('tray')) await measureHidden(checkouts, office);
  printFigures('laptop', office.name, [here, empty, syncthing], empty);
  if (other === undefined) return;
  printFigures('beside', office.name, [other], empty);
  printComparison(office.name, here, other, empty);
}

/** The apps take turns, so that the machine's drift affects all of them. The first round only fills caches. */
async function measureLaunches(checkouts: readonly Checkout[], emptyWindow: App, empty: Figures): Promise<void> {
  announce('launch');
  for (let round = 0; round <= launchCount; round += 1) {
    empty.launches.push(await steps.timeLaunch(emptyWindow, 'document.body'));
    for (const { laptop, launches } of round % 2 === 0 ? checkouts : checkouts.toReversed())
      launches.push(await steps.timeLaunch(laptop, steps.NOTE_LIST));
  }
  for (const { launches } of [empty, ...checkouts]) launches.shift();
}

async function measureUse(checkouts: readonly Checkout[], { rows }: Office): Promise<void> {
  if (states.has('cursor')) {
    await Promise.all(checkouts.map(({ laptop }) => steps.placeCursor(laptop)));
    await measureRest(checkouts, 'cursor', settleS / 2);
    for (const { laptop } of checkouts) await steps.assertCursor(laptop);
  }
  if (states.has('visits')) {
    announce('visits');
    await Promise.all(checkouts.map(async (one) => (one.heap = await steps.visitTable(one.laptop, rows))));
  }
}

async function measureHidden(checkouts: readonly Checkout[], { rows }: Office): Promise<void> {
  await Promise.all(checkouts.map(({ laptop }) => steps.openTable(laptop, rows)));
  for (const { laptop } of checkouts) await laptop.closeToTray();
  let lastSaved: string | undefined;
  if (states.has('hidden'))
    [, lastSaved] = await Promise.all([
      measureRest(checkouts, 'hidden', settleS / 2),
      ...checkouts.map(({ teammate }) => steps.keepSaving(teammate, settleS / 2 + seconds)),
    ]);
  if (states.has('tray')) await measureRest(checkouts, 'tray', settleS);
  if (lastSaved !== undefined)
    for (const one of checkouts) one.catchUpSeconds = await steps.timeCatchUp(one.laptop, lastSaved);
}

/** Resting apps leave the cores almost idle, so all checkouts are measured at once. */
async function measureRest(checkouts: readonly Checkout[], state: Rest, waitS: number): Promise<void> {
  announce(state);
  await Promise.all(checkouts.map(async (one) => (one[state] = await measureCost(one.laptop.pid, waitS, seconds))));
  for (const { laptop } of checkouts)
    assert.equal(
      await laptop.hasVisibleWindow(),
      state === 'cursor',
      `The window's visibility is wrong in "${state}".`,
    );
}
