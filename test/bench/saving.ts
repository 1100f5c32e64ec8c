/**
 * `npm run bench -- saving [DIR]`: the CPU time of three members while a note is saved once a second, without a window
 * and with one. With DIR, a team of the checkout built there runs at the same time. `--seconds` sets the number of
 * saves. docs/benchmarks.md has the method.
 */
import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { type Browser, chromium } from 'playwright-core';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, type RunningMember, temporaryDir } from '../cluster/harness/member-harness.ts';
import { provideChromium } from '../provide/index.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { positive } from './peer-cli.ts';
import { cpuMicros } from './processes.ts';
import { type Cells, figure, printTable } from './results.ts';
import { type Ringleaf, startRingleaf } from './ringleaf.ts';

const NOTE_CHARS = 20_000;
const LINKED_NOTES = 10;
const WORDS = 3_000;
/** Long enough for the indexing that follows the last save, which may first start the index's thread. */
const AFTER_SECONDS = 11;
const WARM_UP_SAVES = 10;
const KEY = 'Plan.md';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { seconds: { type: 'string', default: '60' } },
});
const saves = positive('seconds', options.seconds);

function createNote(): string {
  const random = new SeededRandom(1, 'note');
  const letter = (): string => String.fromCodePoint(97 + Math.floor(random.unit() * 26));
  const words = Array.from({ length: WORDS }, (_, at) => Array.from({ length: 3 + (at % 7) }, letter).join(''));
  // Cubing makes a few words common, as in prose.
  const word = (): string => words[Math.floor(random.unit() ** 3 * WORDS)] ?? '';
  let text = '';
  for (let at = 0; text.length < NOTE_CHARS; at += 1)
    text += `${Array.from({ length: 60 }, word).join(' ')}${at < LINKED_NOTES ? ` [[Topic ${at}]]` : ''}.\n\n`;
  return text;
}

/** Saves one team's note through its first member. */
class Writer {
  readonly team: Ringleaf;
  readonly #member: RunningMember;
  #text = createNote();
  #context: string | undefined;

  constructor(team: Ringleaf) {
    this.team = team;
    this.#member = team.members[0] ?? assert.fail('the team has no member');
  }

  async prepare(): Promise<void> {
    await this.#put('', 'application/json', '{"merging":"auto","n":"all"}');
    for (let at = 0; at < LINKED_NOTES; at += 1) await this.#put(`/keys/Topic%20${at}.md`, 'text/markdown', '[[Plan]]');
    await this.save();
    await this.team.useIndexes();
  }

  async save(): Promise<void> {
    this.#text += ' more';
    this.#context = String((await this.#put(`/keys/${KEY}`, 'text/markdown', this.#text, this.#context))['context']);
  }

  /** Opens the note with its backlinks. */
  async openWindow(browser: Browser): Promise<void> {
    const page = await (await browser.newContext()).newPage();
    await page.goto(`${this.#member.url}/?token=${this.#member.token}#/keys/notes/${KEY}`);
    await page.getByTestId('editor-text').waitFor();
    await page.getByTestId('toggle-side-panel').click();
    await page.getByTestId('links-here').getByText('Topic 0').waitFor();
  }

  async #put(path: string, type: string, body: string, context?: string) {
    const headers = { 'content-type': type, ...(context !== undefined && { 'x-causal-context': context }) };
    const answer = await this.#member.ask('PUT', `/v1/buckets/notes${path}`, { headers, body });
    assert.equal(answer.status, 200, answer.text);
    return answer.json();
  }
}

/** @returns each team's CPU time in ms, including the work that follows the last save. */
async function measure(writers: readonly Writer[], count: number): Promise<readonly number[]> {
  const before = writers.map(({ team }) => cpuMicros(team.pids));
  for (let at = 0; at < count; at += 1)
    for (const writer of writers) await Promise.all([writer.save(), sleep(1_000 / writers.length)]);
  await sleep(AFTER_SECONDS * 1_000);
  return writers.map(({ team }, at) => (cpuMicros(team.pids) - (before[at] ?? 0)) / 1_000);
}

function rowOf(title: string, totalsMs: readonly number[], seconds: number): Cells {
  const [ours = 0, theirs] = totalsMs;
  const beside = theirs === undefined ? [] : [figure(theirs / seconds), figure(ours / theirs, 2)];
  return [title, figure(ours / seconds), ...beside];
}

await build();
const dir = await temporaryDir();
const writers: Writer[] = [];
let browser: Browser | undefined;
try {
  for (const [at, checkout] of [PROJECT_ROOT, ...positionals.slice(0, 1)].entries())
    writers.push(new Writer(await startRingleaf(join(dir, String(at)), resolve(checkout))));
  for (const writer of writers) await writer.prepare();
  await measure(writers, WARM_UP_SAVES);
  const rows = [
    ['step', 'CPU time of all members, ms', ...(writers.length > 1 ? ['the other checkout', 'ratio'] : [])],
    rowOf('an idle second', await measure(writers, 0), AFTER_SECONDS),
    rowOf(`each of ${saves} saves, without a window`, await measure(writers, saves), saves),
  ];
  const { executablePath, args } = await provideChromium();
  browser = await chromium.launch({ executablePath, args: [...args] });
  for (const writer of writers) await writer.openWindow(browser);
  rows.push(rowOf(`each of ${saves} saves, with a window`, await measure(writers, saves), saves));
  printTable('saving', rows);
} finally {
  await browser?.close();
  await Promise.all(writers.map(({ team }) => team.stop()));
  await removeDir(dir);
}
