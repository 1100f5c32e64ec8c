// @tier full
// @needs libreoffice
/** A real LibreOffice keeps working copies open and saves them, on real members. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import type { ReadResult, TypingWindow, WorkingCopy } from '../../../main/contract/index.ts';
import { exportTable, writeTable } from '../../../main/exchange/sheets/index.ts';
import {
  LAUNCHER,
  removeDir,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  type RunningMember,
} from '../harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { type Calc, type CalcDocument, startCalc } from '../harness/calc.ts';
import { officeBucket } from '../../unit/main/exchange/sheets/office-records.ts';

const KEY = '/v1/buckets/files/keys/Budget.xlsx';
const [ADA, BEN] = [0, 1];
const argsOf = (index: number): readonly string[] => ['--person', index === ADA ? 'Ada' : 'Ben'];

let dir = '';
let members: RunningMember[] = [];
let calc: Calc;

before(async () => {
  calc = await startCalc('en-US');
  dir = await temporaryDir();
  members = await startTeam(dir, 2, 'Test', argsOf);
}, TIMEOUT);

after(async () => {
  await calc.stop();
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

const at = (index: number): RunningMember => members[index] ?? assert.fail();

const firstCell = async (document: CalcDocument) => (await document.read())[0]?.[0];

async function save(document: CalcDocument, text: string): Promise<void> {
  await document.type({ A1: text });
  await document.save();
}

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
  const { rows } = await exportTable((await officeBucket()).engine, 'b');
  await writeToAll(at(ADA), KEY, { body: await buffer(writeTable(rows, 'xlsx')) });
  const path = cli(ADA, 'edit', 'files', 'Budget.xlsx');
  const adas = await calc.open(path);
  await soon(async () => assert.deepEqual(await openWindows(BEN), ['file-open']));
  await save(adas, 'second');
  await untilHas(BEN, path);

  await at(ADA).kill();
  await start(ADA);
  await save(adas, 'after a restart');
  await untilHas(BEN, path);
  await at(ADA).stop();
  await save(adas, 'while stopped');
  await start(ADA);
  await untilHas(BEN, path);
  await allSeeAll(members);
  assert.equal((await answered(() => at(BEN).ask('GET', `${KEY}/history`))).json().versions.length, 3);

  const other = cli(BEN, 'edit', 'files', 'Budget.xlsx');
  const bens = await calc.open(other);
  assert.equal(await firstCell(bens), 'while stopped');
  await at(BEN).stop();
  await save(adas, 'Ada alone');
  await untilHas(ADA, path);
  await at(ADA).stop();
  await start(BEN);
  await save(bens, 'Ben alone');
  await untilHas(BEN, other);
  await start(ADA);
  await allSeeAll(members);
  await untilHas(ADA, path, other);

  const dot = (await siblings(ADA)).find(({ writtenByPerson }) => writtenByPerson === 'Ada')?.dot ?? '';
  assert.equal(cli(ADA, 'edit', 'files', 'Budget.xlsx', `--version=${dot}`), path);
  assert.equal(cli(ADA, 'keep-both', 'files', 'Budget.xlsx', dot), 'Budget (Ben).xlsx');
  assert.equal(await firstCell(await calc.open(cli(ADA, 'edit', 'files', 'Budget (Ben).xlsx'))), 'Ben alone');
  await save(adas, 'last');
  await adas.close();
  await bens.close();
  cli(ADA, 'edit-done', 'files', 'Budget.xlsx');
  assert.equal(existsSync(path), false);
  assert.equal(await firstCell(await calc.open(cli(BEN, 'edit', 'files', 'Budget.xlsx'))), 'last');
  const { copies }: { copies: WorkingCopy[] } = JSON.parse(cli(ADA, 'edits', '--json'));
  assert.deepEqual(
    copies.map(({ key, state }) => [key, state]),
    [['Budget (Ben).xlsx', 'stored']],
  );
});
