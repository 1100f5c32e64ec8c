/** `npm run test:office`: a real LibreOffice keeps working copies open and saves them, on real members. */
import assert from 'node:assert/strict';
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { ReadResult, TypingWindow, WorkingCopy } from '../../main/contract/index.ts';
import { exportTable, writeTable } from '../../main/exchange/sheets/index.ts';
import {
  LAUNCHER,
  removeDir,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  type RunningMember,
} from '../cluster/harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../patience.ts';
import { provideLibreOffice, provideUno } from '../provide/libreoffice.ts';
import { officeBucket } from '../unit/main/exchange/sheets/office-records.ts';

const KEY = '/v1/buckets/files/keys/Budget.xlsx';
const [ADA, BEN] = [0, 1];
const argsOf = (index: number): readonly string[] => ['--person', index === ADA ? 'Ada' : 'Ben'];

let dir = '';
let members: RunningMember[] = [];
const children: ChildProcess[] = [];
/** Sends a command to LibreOffice, and returns the text of the document's first cell. */
let office: (command: 'open' | 'save' | 'close', path: string, text?: string) => Promise<unknown>;

before(async () => {
  const [program, python] = [provideLibreOffice(), provideUno()];
  dir = await temporaryDir();
  const pipe = `ringleaf-${randomUUID()}`;
  const profile = `-env:UserInstallation=${pathToFileURL(join(dir, 'profile')).href}`;
  const args = ['--headless', '--norestore', profile, `--accept=pipe,name=${pipe};urp;`];
  children.push(spawn(program, args, { detached: true, stdio: 'ignore' }));
  const script = join(import.meta.dirname, 'keep-open.py');
  const driver = spawn(python, [script, pipe], { detached: true, stdio: ['pipe', 'pipe', 'inherit'] });
  children.push(driver);
  const replies = createInterface(driver.stdout)[Symbol.asyncIterator]();
  office = async (...command) => {
    driver.stdin.write(`${JSON.stringify(command)}\n`);
    return JSON.parse(String((await replies.next()).value));
  };
  members = await startTeam(dir, 2, 'Test', argsOf);
}, TIMEOUT);

after(async () => {
  // `soffice` is a script that starts further processes.
  for (const { pid, exitCode } of children) if (pid !== undefined && exitCode === null) process.kill(-pid, 'SIGKILL');
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

const at = (index: number): RunningMember => members[index] ?? assert.fail();

function cli(index: number, ...words: readonly string[]): string {
  const args = [LAUNCHER, '--data-dir', at(index).dataDir, ...words];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
  return stdout.trim();
}

async function start(index: number): Promise<void> {
  members[index] = await startMember(at(index).dataDir, `m${index + 1}`, samePlace(at(index)));
}

async function siblings(index: number): Promise<ReadResult['siblings']> {
  const headers = { accept: 'application/json' };
  return (await answered(() => at(index).ask('GET', `${KEY}?r=one`, { headers }))).json().siblings;
}

/** Waits until the member's siblings are exactly these files. */
function untilHas(index: number, ...paths: readonly string[]): Promise<void> {
  return soon(async () => {
    const values = (await siblings(index)).map(({ value }) => value ?? '');
    assert.deepEqual(values.sort(), paths.map((path) => readFileSync(path, 'base64')).sort());
  });
}

async function openWindows(index: number): Promise<readonly string[]> {
  const body = JSON.stringify({ window: 'test', unsaved: { over: [], cursor: null } });
  const windows: TypingWindow[] = (await at(index).ask('PUT', `${KEY}/typing`, { body })).json();
  return windows.map(({ window }) => window);
}

test('LibreOffice saves an open document across restarts, and apart from a teammate', TIMEOUT, async () => {
  const { rows } = await exportTable(officeBucket().engine, 'b');
  await writeToAll(at(ADA), KEY, { body: await buffer(writeTable(rows, 'xlsx')) });
  const path = cli(ADA, 'edit', 'files', 'Budget.xlsx');
  await office('open', path);
  await soon(async () => assert.deepEqual(await openWindows(BEN), ['file-open']));
  await office('save', path, 'second');
  await untilHas(BEN, path);

  await at(ADA).kill();
  await start(ADA);
  await office('save', path, 'after a restart');
  await untilHas(BEN, path);
  await at(ADA).stop();
  await office('save', path, 'while stopped');
  await start(ADA);
  await untilHas(BEN, path);
  await allSeeAll(members);
  assert.equal((await answered(() => at(BEN).ask('GET', `${KEY}/history`))).json().versions.length, 3);

  const other = cli(BEN, 'edit', 'files', 'Budget.xlsx');
  assert.equal(await office('open', other), 'while stopped');
  await at(BEN).stop();
  await office('save', path, 'Ada alone');
  await untilHas(ADA, path);
  await at(ADA).stop();
  await start(BEN);
  await office('save', other, 'Ben alone');
  await untilHas(BEN, other);
  await start(ADA);
  await allSeeAll(members);
  await untilHas(ADA, path, other);

  const dot = (await siblings(ADA)).find(({ writtenByPerson }) => writtenByPerson === 'Ada')?.dot ?? '';
  assert.equal(cli(ADA, 'keep-both', 'files', 'Budget.xlsx', dot), 'Budget (Ben).xlsx');
  assert.equal(await office('open', cli(ADA, 'edit', 'files', 'Budget (Ben).xlsx')), 'Ben alone');
  await office('save', path, 'last');
  await office('close', path);
  cli(ADA, 'edit-done', 'files', 'Budget.xlsx');
  assert.equal(existsSync(path), false);
  assert.equal(await office('open', cli(BEN, 'edit', 'files', 'Budget.xlsx')), 'last');
  const { copies }: { copies: WorkingCopy[] } = JSON.parse(cli(ADA, 'edits', '--json'));
  assert.deepEqual(
    copies.map(({ key, state }) => [key, state]),
    [['Budget (Ben).xlsx', 'stored']],
  );
});
