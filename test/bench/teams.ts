/** `npm run bench -- teams`: the resident memory that each further small, idle team adds. Linux only. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TeamList } from '../../main/contract/index.ts';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { ask, removeDir, startMember, temporaryDir } from '../cluster/harness/member-harness.ts';
import { launchDesktop } from '../e2e/desktop/electron-harness.ts';
import { figure, printTable } from './results.ts';

const MARK_MIB = 100;
const FURTHER_TEAMS = 3;
const COUNTS = [1, FURTHER_TEAMS + 1];
const NOTES = 200;
/** The member returns its startup garbage after ten idle seconds. */
const IDLE_MS = 25_000;
const BUILT = join(PROJECT_ROOT, 'dist/main/cli.js');

await build();
const dir = await temporaryDir();
try {
  for (const teams of COUNTS) await prepare(join(dir, String(teams)), teams - 1);
  const programs = [
    ['`ringleaf start`', ofMember],
    ['the desktop app', ofDesktop],
  ] as const;
  const rows = [['resident memory, MiB', '1 team', `${FURTHER_TEAMS + 1} teams`, 'each further team']];
  for (const [name, measure] of programs) {
    // The two devices mostly wait, so they run at the same time.
    const [base = NaN, all = NaN] = await Promise.all(COUNTS.map((teams) => measure(join(dir, String(teams)), teams)));
    const each = (all - base) / FURTHER_TEAMS;
    rows.push([name, figure(base), figure(all), figure(each)]);
    if (each <= MARK_MIB) continue;
    console.error(`${name}: each further team takes more than ${MARK_MIB} MiB.`);
    process.exitCode = 1;
  }
  printTable('teams', rows);
} finally {
  await removeDir(dir);
}

async function prepare(dataDir: string, further: number): Promise<void> {
  const member = await startMember(dataDir, 'bench', ['--create-team', 'Office'], BUILT);
  try {
    for (let number = 1; number <= further; number += 1)
      await member.ask('POST', '/v1/teams', { body: JSON.stringify({ name: `Team ${number}` }) });
    const puts = Array.from({ length: NOTES }, (_, at) => ({
      key: `Note ${at}.md`,
      value: `# Note ${at}\n\n${'What was said. '.repeat(60)}`,
      contentType: 'text/markdown',
    }));
    await inEveryTeam(dataDir, further + 1, 'POST', '/v1/buckets/notes/batch', JSON.stringify({ puts }));
  } finally {
    await member.stop();
  }
}

async function inEveryTeam(dataDir: string, count: number, method: string, path: string, body?: string): Promise<void> {
  const { teams } = (await ask(join(dataDir, 'ringleaf.sock'), 'GET', '/v1/teams')).json() as TeamList;
  if (teams.filter(({ teamId }) => teamId !== null).length !== count)
    throw new Error(`expected ${count} running teams`);
  for (const team of teams) {
    const answer = await ask(join(team.dataDir, 'ringleaf.sock'), method, path, body === undefined ? {} : { body });
    if (answer.status !== 200) throw new Error(answer.text);
  }
}

/** A search opens each team's index, as a day's work would. */
async function idleMib(dataDir: string, teams: number, pids: () => readonly number[]): Promise<number> {
  await sleep(IDLE_MS / 2);
  await inEveryTeam(dataDir, teams, 'GET', '/v1/search?q=said');
  await sleep(IDLE_MS);
  const kib = pids().map((pid) => Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0));
  return kib.reduce((sum, each) => sum + each, 0) / 1024;
}

async function ofMember(dataDir: string, teams: number): Promise<number> {
  const member = await startMember(dataDir, 'bench', [], BUILT);
  return idleMib(dataDir, teams, () => [member.child.pid ?? 0]).finally(() => member.stop());
}

async function ofDesktop(dataDir: string, teams: number): Promise<number> {
  const env = { RINGLEAF_MACHINE: 'bench', RINGLEAF_NO_DHT: '1' };
  const desktop = await launchDesktop({ dataDir, env, prepaint: true });
  return idleMib(dataDir, teams, () => desktop.processes().map(({ pid }) => pid)).finally(() => desktop.stop());
}
