/**
 * `npm run bench -- typing`: latency from a keystroke in one window to the frame that shows it in a teammate's, for a
 * note and a checklist on two local members. The baseline is a bare WebSocket relay between two pages of the same
 * browser. The cases alternate, so that other load affects them equally. Target: a p99 below 300 ms.
 */
import { createServer, type Server } from 'node:http';
import { rm } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { chromium, type Browser, type Page } from 'playwright-core';
import { WebSocketServer } from 'ws';
import { build } from '../../main/scripts/build.ts';
import { startTeam, temporaryDir } from '../cluster/harness/member-harness.ts';
import { provideChromium } from '../provide/index.ts';
import { median, quantile } from './ratios.ts';
import { figure, printTable } from './results.ts';

const ROUNDS = Number(process.env['RINGLEAF_BENCH_ROUNDS'] ?? 10);
const KEYSTROKES_A_ROUND = 50;
/** How long each key is held; faster than people type. */
const PAUSE_MS = 60;

interface Pair {
  readonly from: Page;
  readonly to: Page;
  /** Selector of the input in `from`. */
  readonly field: string;
  /** Selector of the element in `to` where the letters appear. */
  readonly shown: string;
}

const dir = await temporaryDir();
await build();
const { executablePath, args } = await provideChromium();
const relay = await startRelay();
const members = await startTeam(dir, 2);
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  const [note, item] = ['[data-testid=editor-text]', '[data-testid=item-text]'];
  const pairs = [
    await relayed(browser, relay),
    await together(browser, { key: 'together.md', type: 'text/markdown', text: 'Notes: \n', field: note }),
    await together(browser, {
      key: 'together.json',
      type: 'application/json',
      text: '{"items":[{"id":"a","text":"Notes: ","done":false}]}',
      field: item,
    }),
  ] as const;
  const times: readonly [number[], number[], number[]] = [[], [], []];
  for (const { from, to, shown } of pairs) {
    await from.evaluate(notePresses);
    await to.evaluate(noteLetters, shown);
  }
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [at, pair] of pairs.entries()) times[at]?.push(...(await type(pair)));
  }
  const [floor, typed, listed] = times;
  const percentiles = (ms: readonly number[]) => [median(ms), quantile(ms, 0.99)].map((one) => figure(one));
  printTable('typing', [
    [`${figure(typed.length)} keystrokes`, 'p50 (ms)', 'p99 (ms)'],
    ['in a note', ...percentiles(typed)],
    ['in a checklist', ...percentiles(listed)],
    ['through a bare WebSocket relay', ...percentiles(floor)],
  ]);
} finally {
  await browser.close();
  relay.close();
  await Promise.all(members.map((member) => member.stop()));
  await rm(dir, { recursive: true, force: true });
}

/** Starts a server that only forwards each message to the other page. */
async function startRelay(): Promise<Server> {
  const server = createServer((_, answer) =>
    answer.setHeader('Content-Type', 'text/html').end('<textarea></textarea><pre></pre>'),
  );
  const sockets = new WebSocketServer({ server });
  sockets.on('connection', (one) => {
    one.on('message', (data) => {
      for (const other of sockets.clients) if (other !== one) other.send(String(data));
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  server.on('close', () => sockets.clients.forEach((client) => client.terminate()));
  return server;
}

async function relayed(of: Browser, server: Server): Promise<Pair> {
  const { port } = server.address() as AddressInfo;
  const [from, to] = [await (await of.newContext()).newPage(), await (await of.newContext()).newPage()];
  for (const page of [from, to]) {
    await page.goto(`http://127.0.0.1:${port}/`);
    await page.evaluate(
      () =>
        new Promise<void>((resolve) => {
          const socket = new WebSocket(`ws://${location.host}/`);
          socket.onmessage = ({ data }) => document.querySelector('pre')?.append(String(data));
          document.querySelector('textarea')?.addEventListener('input', (event) => socket.send(event.data ?? ''));
          socket.onopen = () => resolve();
        }),
    );
  }
  return { from, to, field: 'textarea', shown: 'pre' };
}

interface Shared {
  readonly key: string;
  readonly type: string;
  readonly text: string;
  readonly field: string;
}

async function together(of: Browser, { key, type: contentType, text, field }: Shared): Promise<Pair> {
  const [first, second] = members;
  if (first === undefined || second === undefined) throw new Error('expected two members');
  await first.ask('PUT', '/v1/buckets/notes', {
    headers: { 'content-type': 'application/json' },
    body: '{"merging":"auto"}',
  });
  await first.ask('PUT', `/v1/buckets/notes/keys/${key}?w=all`, {
    headers: { 'content-type': contentType },
    body: text,
  });
  const pages = await Promise.all(
    [first, second].map(async ({ url, token }) => {
      const page = await (await of.newContext()).newPage();
      await page.goto(`${url}/?token=${token}#/keys/notes/${key}`);
      await page.locator(field).waitFor();
      return page;
    }),
  );
  const [from, to] = pages;
  if (from === undefined || to === undefined) throw new Error('expected a window for each member');
  return { from, to, field, shown: field };
}

/** @returns the latency in ms from each keystroke to the frame that shows it. */
async function type({ from, to, field }: Pair): Promise<readonly number[]> {
  await from.locator(field).click();
  await from.keyboard.press('Control+End');
  await to.bringToFront();
  const before = await to.evaluate(() => (window as unknown as Seen).__seen.length);
  for (let count = 1; count <= KEYSTROKES_A_ROUND; count += 1) {
    await from.keyboard.press('x', { delay: PAUSE_MS });
    await to.waitForFunction((wanted) => (window as unknown as Seen).__seen.length >= wanted, before + count);
  }
  const pressed = await from.evaluate(() => (window as unknown as Pressed).__pressed);
  const seen = await to.evaluate(() => (window as unknown as Seen).__seen);
  return seen.slice(before).map((ms, at) => ms - (pressed[before + at] ?? NaN));
}

interface Pressed {
  readonly __pressed: number[];
}

interface Seen {
  readonly __seen: number[];
}

/** Runs in the page and records keystroke times. All pages of one browser share a clock. */
function notePresses(): void {
  const pressed: number[] = [];
  Object.assign(window, { __pressed: pressed });
  document.addEventListener(
    'keydown',
    ({ key, timeStamp }) => void (key === 'x' && pressed.push(performance.timeOrigin + timeStamp)),
    { capture: true },
  );
}

/**
 * Runs in the page and records when each new letter is painted. Polls every frame, since a field's value is not part of
 * the DOM.
 */
function noteLetters(selector: string): void {
  const seen: number[] = [];
  Object.assign(window, { __seen: seen });
  const place = document.querySelector(selector);
  let letters = 0;
  const look = (): void => {
    requestAnimationFrame(look);
    const text = place instanceof HTMLTextAreaElement ? place.value : (place?.textContent ?? '');
    const more = (text.match(/x/g) ?? []).length - letters;
    if (more <= 0) return;
    letters += more;
    // A message posted during a frame is delivered after the paint.
    const channel = new MessageChannel();
    channel.port1.onmessage = () => seen.push(...Array<number>(more).fill(performance.timeOrigin + performance.now()));
    channel.port2.postMessage(null);
  };
  look();
}
