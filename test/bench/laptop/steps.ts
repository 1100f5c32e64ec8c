/** The actions of the user and of a teammate in the `laptop` benchmark. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Asked } from '../../cluster/harness/team-steps.ts';
import { cpuSeconds } from '../files/usage.ts';
import { keyAt, send } from '../screens/fill.ts';
import type { App } from './app.ts';

const VISITS = 10;
const SAVE_EVERY_S = 5;
const NEXT_FRAME = 'new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))';

const element = (selector: string): string => `document.querySelector(${JSON.stringify(selector)})`;
const GRID = element('[data-testid=table-grid]');
const EDITOR = element('.cm-content');
export const NOTE_LIST = element('[data-testid=key-row]');

export interface Launch {
  readonly seconds: number;
  readonly cpuSeconds: number;
}

/** The live heap in MiB while the table is closed. */
export interface Heap {
  readonly afterFirst: number;
  readonly afterLast: number;
}

/** Starts the app, waits for the first frame in which `isUsable` holds, and quits. */
export async function timeLaunch(app: App, isUsable: string): Promise<Launch> {
  const beganMs = performance.now();
  app.start();
  await app.until(isUsable);
  await app.inPage(NEXT_FRAME);
  const seconds = (performance.now() - beganMs) / 1_000;
  const launch = { seconds, cpuSeconds: cpuSeconds([app.pid]) };
  await app.stop();
  return launch;
}

async function open(app: App, route: string, isShown: string): Promise<void> {
  await app.show();
  await app.until(element('[data-testid=nav-keys]'));
  await app.inPage(`location.hash = '#/keys/${route}'`);
  await app.until(isShown);
  await app.inPage(NEXT_FRAME);
}

export function openNotes(app: App): Promise<void> {
  return open(app, 'Notes', `${NOTE_LIST} && !${GRID}`);
}

export function openTable(app: App, rows: number): Promise<void> {
  return open(app, 'Inventory', `${GRID}?.ariaRowCount > ${rows}`);
}

export async function placeCursor(app: App): Promise<void> {
  await open(app, 'Notes/Note-1.md', `${EDITOR}?.isContentEditable`);
  await app.inPage(`${EDITOR}.focus()`);
}

export async function assertCursor(app: App): Promise<void> {
  assert.ok(await app.inPage(`document.hasFocus() && document.activeElement === ${EDITOR}`), 'The note has no focus.');
  assert.ok(await app.inPage("!matchMedia('(prefers-reduced-motion)').matches"), 'The system reduces motion.');
}

export async function visitTable(app: App, rows: number): Promise<Heap> {
  const heapAfter = async (visits: number): Promise<number> => {
    for (let visit = 0; visit < visits; visit += 1) {
      await openTable(app, rows);
      await openNotes(app);
    }
    return app.liveHeapMib();
  };
  return { afterFirst: await heapAfter(1), afterLast: await heapAfter(VISITS - 1) };
}

/** Changes the table's first row at a fixed pace. @returns The last saved text. */
export async function keepSaving(teammate: Asked, seconds: number): Promise<string> {
  const path = `buckets/Inventory/keys/${keyAt(0)}`;
  const save = async (text: string): Promise<void> => {
    const read = await send(teammate, 'GET', path);
    const saved = await teammate.ask('PUT', `/v1/${path}`, {
      headers: { 'content-type': 'application/json', 'x-causal-context': String(read.headers['x-causal-context']) },
      body: JSON.stringify({ ...read.json(), Item: text }),
    });
    assert.equal(saved.status, 200, saved.text);
  };
  let text = '';
  for (let at = 0; at < seconds; at += SAVE_EVERY_S) {
    text = `Saved at ${at} s`;
    await Promise.all([save(text), sleep(1_000 * SAVE_EVERY_S)]);
  }
  return text;
}

/** The seconds from showing the window until its table contains `text`. */
export async function timeCatchUp(app: App, text: string): Promise<number> {
  const beganMs = performance.now();
  await app.show();
  await app.until(`${GRID}?.textContent.includes(${JSON.stringify(text)})`);
  return (performance.now() - beganMs) / 1_000;
}
