/**
 * Measures typing in the editor and its forms against a bare text field in the same browser: the latency of single
 * keystrokes, and the throughput with a key held down.
 */
import type { Page } from 'playwright-core';
import { LinkGate } from '../e2e/harness/link-gate.ts';
import { line, median, quantile } from './ratios.ts';

const KEYSTROKES = 60;
const HELD_DOWN = 120;

const PARAGRAPH = 'A line of a note that is as long as notes are.\n'.repeat(1_000);
const SECTIONS = Array.from(
  { length: 250 },
  (_, at) => `## Part ${at}\n\n${'A line of a note that is as long as notes are.\n'.repeat(4)}`,
).join('\n');
const ITEMS = Array.from({ length: 500 }, (_, at) => ({
  id: `i${at}`,
  text: `Item ${at} of a list that is long`,
  done: at % 3 === 0,
}));
const FIELDS = Array.from({ length: 20 }, (_, at) => [
  `field ${at}`,
  [`Words of field ${at}`, at, at % 2 === 0, '2026-11-20'][at % 4],
]);
const ROWS = Array.from({ length: 700 }, (_, at) => [at, `Row ${at} of a table`, { tags: ['a', 'b'] }]);

interface TypedRecord {
  readonly key: string;
  readonly body: string;
  readonly contentType: string;
  readonly what: string;
  readonly field: string;
}

const TEXT = '[data-testid=editor-text]';
export const RECORDS: readonly TypedRecord[] = [
  { key: 'long.md', body: PARAGRAPH, contentType: 'text/markdown', what: 'one paragraph of 1,000 lines', field: TEXT },
  { key: 'parts.md', body: SECTIONS, contentType: 'text/markdown', what: 'note of 250 parts', field: TEXT },
  {
    key: 'rows.json',
    body: JSON.stringify(ROWS, null, 1),
    contentType: 'application/json',
    what: 'JSON of 6,300 lines',
    field: TEXT,
  },
  {
    key: 'list.json',
    body: JSON.stringify({ items: ITEMS }),
    contentType: 'application/json',
    what: 'checklist of 500',
    field: '[data-testid=item-text]',
  },
  {
    key: 'form.json',
    body: JSON.stringify(Object.fromEntries(FIELDS)),
    contentType: 'application/json',
    what: 'record of 20 fields',
    field: 'textarea[data-testid=field-value]',
  },
];

/** @param open Returns the URL of a key in the bucket that holds the records. */
export async function typing(newPage: () => Promise<Page>, open: (key: string) => string): Promise<void> {
  const bare = await newPage();
  await bare.setContent('<textarea style="width:800px;height:700px"></textarea>');
  await bare.locator('textarea').fill(PARAGRAPH);
  const floor = await type(bare, 'textarea');
  await bare.context().close();
  for (const { key, what, field } of RECORDS) {
    const page = await newPage();
    const gate = await LinkGate.before(page);
    await page.goto(open(key));
    const typed = await type(page, field);
    line(`keystroke, ms, p50; ${what}`, median(floor.each), median(typed.each), '< 33');
    line(`keystroke, ms, p99; ${what}`, quantile(floor.each, 0.99), quantile(typed.each, 0.99), '< 50');
    line(`a key held down, ms each; ${what}`, floor.held, typed.held, '< 33');
    if (key === RECORDS[0]?.key) await unanswered(page, gate, field, median(typed.each));
    await page.context().close();
  }
}

/** Repeats the measurement while the member's replies are held back. */
async function unanswered(page: Page, gate: LinkGate, field: string, answered: number): Promise<void> {
  for (const call of ['get', 'put', 'placement', 'status', 'members', 'keys'] as const) gate.hold(call);
  const typed = await type(page, field);
  line('the same while nothing is answered, p50', answered, median(typed.each), 'ratio 1');
}

interface Typed {
  /** Latency from each keystroke to the frame that shows it. */
  readonly each: readonly number[];
  /** Mean time per keystroke while a key is held down. */
  readonly held: number;
}

async function type(page: Page, selector: string): Promise<Typed> {
  await page.locator(selector).first().click();
  // Wait until the page has finished its startup work.
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  await page.evaluate(countFrames);
  const shown = (count: number) =>
    page.waitForFunction((wanted) => (window as unknown as { __typed: number[] }).__typed.length >= wanted, count);
  for (let count = 1; count <= KEYSTROKES; count += 1) {
    await page.keyboard.press('x');
    await shown(count);
  }
  const each = await page.evaluate(() => (window as unknown as { __typed: number[] }).__typed);
  const started = performance.now();
  for (let count = 0; count < HELD_DOWN; count += 1) await page.keyboard.press('x');
  await shown(KEYSTROKES + HELD_DOWN);
  return { each: each.slice(0, KEYSTROKES), held: (performance.now() - started) / HELD_DOWN };
}

/** Runs in the page and records the time from each keystroke to its paint. */
function countFrames(): void {
  const times: number[] = [];
  const before = '__typed' in window;
  Object.assign(window, { __typed: times });
  if (before) return;
  document.addEventListener(
    'keydown',
    () => {
      const pressed = performance.now();
      requestAnimationFrame(() => {
        const channel = new MessageChannel();
        channel.port1.onmessage = () =>
          (window as unknown as { __typed: number[] }).__typed.push(performance.now() - pressed);
        channel.port2.postMessage(null);
      });
    },
    { capture: true },
  );
}
