/**
 * `npm run bench -- start`: time from launch to the first usable screen, compared with the same Electron showing an
 * empty page. Wall time depends on other load; CPU time hardly does.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { build, DESKTOP_APP } from '../../main/scripts/build.ts';
import { startMember } from '../cluster/harness/member-harness.ts';
import { orphansAfter, processesMarked } from '../e2e/desktop/orphans.ts';
import { provideElectron, provideXvfb } from '../provide/index.ts';
import { median } from './ratios.ts';
import { type Cells, figure, printTable } from './results.ts';

const STARTS = Number(process.env['RINGLEAF_BENCH_STARTS'] ?? 5);
const NOTES = 200;
const TICKS_PER_S = 100;
const PATIENCE_MS = 60_000;

/** Injected code that logs startup milestones and quits once the awaited element appears. */
const WATCHER = `
import { app } from 'electron';
const say = (what) => console.log('@' + JSON.stringify({ what, at: Date.now() }));
say('main');
void app.whenReady().then(() => say('ready'));
app.on('web-contents-created', (_event, contents) => {
  contents.on('did-start-loading', () => say('window'));
  contents.on('dom-ready', () => {
    say('page');
    void contents.executeJavaScript(${JSON.stringify(`new Promise((resolve) => {
      const look = () => document.querySelector(SELECTOR) !== null && (watch.disconnect(), requestAnimationFrame(() => setTimeout(resolve)));
      const watch = new MutationObserver(look);
      watch.observe(document, { childList: true, subtree: true });
      look();
    }).then(() => 1)`)}.replace('SELECTOR', JSON.stringify(process.env.BENCH_AWAITED))).then(() => say('usable'));
  });
});
`;

interface Start {
  readonly steps: ReadonlyMap<string, number>;
  readonly cpu: ReadonlyMap<string, number>;
}

const dir = await mkdtemp(join(tmpdir(), 'ringleaf-start-'));
await build();
const electron = await provideElectron();
const xvfb = await provideXvfb();
try {
  const dataDir = join(dir, 'data');
  await fill(dataDir);
  const floor = await makeApp(
    'floor',
    `const { BrowserWindow } = await import('electron'); app.setPath('userData', process.env.RINGLEAF_DATA_DIR + '/window'); void app.whenReady().then(() => new BrowserWindow().loadURL('data:text/html,<p id=there>Ringleaf'));`,
  );
  const desktop = await makeApp(
    'desktop',
    `await import(${JSON.stringify(pathToFileURL(join(DESKTOP_APP, 'index.js')).href)});`,
  );
  const rows: Cells[] = [
    [`Electron ${electron.version}`, 'usable after (s)', 'CPU time (s)', 'the first start: usable after (s)'],
  ];
  for (const [name, app, awaited] of [
    ['an empty page', floor, '#there'],
    ['Ringleaf', desktop, '[data-testid=key-row]'],
  ] as const) {
    const starts: Start[] = [];
    // The first start fills caches, as it does after an installation, so it is reported separately.
    for (let run = 0; run <= STARTS; run += 1) starts.push(await start(app, dataDir, awaited));
    tell(`${name}, first start`, starts.slice(0, 1));
    tell(name, starts.slice(1));
    const later = starts.slice(1);
    rows.push([name, seconds(later, usableMs), seconds(later, cpuMs), seconds(starts.slice(0, 1), usableMs)]);
  }
  printTable('start', rows);
} finally {
  await xvfb.stop();
  await rm(dir, { recursive: true, force: true });
}

async function fill(dataDir: string): Promise<void> {
  const member = await startMember(dataDir, 'bench', ['--create-team', 'Bench']);
  for (let note = 0; note < NOTES; note += 1)
    await member.ask('PUT', `/v1/buckets/Notes/keys/Note%20${note}.md`, {
      headers: { 'content-type': 'text/markdown' },
      body: `# Note ${note}\n\nWhat was said.`,
    });
  await member.stop();
}

async function makeApp(name: string, code: string): Promise<string> {
  const folder = join(dir, name);
  await mkdir(folder);
  await writeFile(
    join(folder, 'package.json'),
    JSON.stringify({ name, version: '1.0.0', type: 'module', main: 'index.js' }),
  );
  await writeFile(join(folder, 'index.js'), WATCHER + code);
  return folder;
}

async function start(app: string, dataDir: string, awaited: string): Promise<Start> {
  const rootArgs = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const startedAt = Date.now();
  const child = spawn(electron.executablePath, [...rootArgs, app], {
    env: {
      ...process.env,
      DISPLAY: xvfb.display,
      RINGLEAF_DATA_DIR: dataDir,
      RINGLEAF_NO_MDNS: '1',
      RINGLEAF_MACHINE: 'bench',
      RINGLEAF_LISTEN: '/ip4/127.0.0.1/tcp/0',
      BENCH_AWAITED: awaited,
    },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const steps = new Map<string, number>();
  const timer = setTimeout(() => child.kill('SIGKILL'), PATIENCE_MS);
  let cpu: ReadonlyMap<string, number> = new Map();
  for await (const line of createInterface({ input: child.stdout })) {
    if (!line.startsWith('@')) continue;
    const { what, at } = JSON.parse(line.slice(1)) as { readonly what: string; readonly at: number };
    if (!steps.has(what)) steps.set(what, at - startedAt);
    if (what !== 'usable') continue;
    cpu = await processorTimes(child.pid ?? 0, dataDir);
    child.kill('SIGTERM');
    break;
  }
  clearTimeout(timer);
  child.stdout.resume();
  await new Promise((resolve) =>
    child.exitCode === null && child.signalCode === null ? child.once('exit', resolve) : resolve(null),
  );
  await orphansAfter(`RINGLEAF_DATA_DIR=${dataDir}`);
  return { steps, cpu };
}

/** CPU time so far in ms, by process type. */
async function processorTimes(main: number, dataDir: string): Promise<ReadonlyMap<string, number>> {
  const times = new Map<string, number>();
  for (const { pid, command } of processesMarked(`RINGLEAF_DATA_DIR=${dataDir}`)) {
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const ms = ((Number(fields[11]) + Number(fields[12])) / TICKS_PER_S) * 1_000;
    const kind =
      pid === main
        ? 'main'
        : (/--utility-sub-type=(\S+)/.exec(command)?.[1]?.replace(/.*\./, '') ??
          /--type=(\S+)/.exec(command)?.[1] ??
          'other');
    times.set(kind, (times.get(kind) ?? 0) + (Number.isFinite(ms) ? ms : 0));
  }
  return times;
}

function usableMs({ steps }: Start): number {
  return steps.get('usable') ?? assert.fail('The window did not show the awaited element.');
}

function cpuMs({ cpu }: Start): number {
  return [...cpu.values()].reduce((sum, ms) => sum + ms, 0);
}

function seconds(starts: readonly Start[], msOf: (one: Start) => number): string {
  return figure(median(starts.map(msOf)) / 1_000, 1);
}

function tell(name: string, starts: readonly Start[]): void {
  const medians = (of: (one: Start) => ReadonlyMap<string, number>): string =>
    [...new Set(starts.flatMap((one) => [...of(one).keys()]))]
      .map((key) => `${key} ${median(starts.map((one) => of(one).get(key) ?? NaN)).toFixed(0)}`)
      .join(', ');
  const all = median(starts.map(cpuMs));
  console.log(
    `${name}\n  ms from the start: ${medians(({ steps }) => steps)}\n  processor time, ms: ${all.toFixed(0)} in all; ${medians(({ cpu }) => cpu)}`,
  );
}
