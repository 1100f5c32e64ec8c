/**
 * `npm run bench -- encryption`: compares plain and encrypted members in alternating turns, and prints a Markdown
 * table. Both sides protect the device key with a passphrase, so the ratios cover only the data's encryption.
 *
 *     --only requests   CPU time of a team of three per request over HTTP, including the search index
 *                       --lines, --seconds, --scale, --text and --profile DIR as in `npm run bench -- peers`
 *     --only start      one member with --keys records: conversion, disk size, and the medians of --starts starts
 */
import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { build, filesBelow, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { openStore } from '../../storage/index.ts';
import { protectKey, setEncryption, UNLOCKING_NODE } from '../cluster/harness/encryption-steps.ts';
import { removeDir, type RunningMember, soon, startMember, temporaryDir } from '../cluster/harness/member-harness.ts';
import { allSeeAll } from '../cluster/harness/team-steps.ts';
import { chosen, positive } from './peer-cli.ts';
import { cpuMicros } from './processes.ts';
import { enableProfiles, profiled } from './profiles.ts';
import { median } from './ratios.ts';
import { figure, LIMIT_HEAD, limitCells, printTable } from './results.ts';
import { type Ringleaf, startRingleaf } from './ringleaf.ts';
import { BUCKET, mutation, PARTITIONS, recordText } from './search/corpus.ts';
import { type Round, runLine, runPreload, total, turnsOf } from './turns.ts';
import { preloadOf, workloads } from './workloads.ts';

const SIDES = ['plain', 'encrypted'] as const;
type Side = (typeof SIDES)[number];

const REQUEST_RATIO_MAX = 1.3;
const START_MARK = { keys: 100_000, ratio: 1.5 };
const BATCH_KEYS = 1_000;
const PAGE_KEYS = 100;
const CONVERSION_MS_MAX = 3_600_000;

const { values: options } = parseArgs({
  options: {
    only: { type: 'string' },
    lines: { type: 'string', default: 'put64,get64' },
    seconds: { type: 'string', default: '20' },
    scale: { type: 'string', default: '1' },
    text: { type: 'boolean', default: false },
    profile: { type: 'string' },
    keys: { type: 'string', default: String(START_MARK.keys) },
    starts: { type: 'string', default: '5' },
  },
});
const keys = positive('keys', options.keys);
const starts = positive('starts', options.starts);
const seconds = positive('seconds', options.seconds);
const rows = [['figure', ...SIDES, 'ratio', ...LIMIT_HEAD]];

function report(title: string, figureOf: (side: Side) => number, mark?: number): void {
  const [plain, encrypted] = [figureOf('plain'), figureOf('encrypted')];
  const ratio = encrypted / plain;
  rows.push([title, figure(plain), figure(encrypted), ratio.toFixed(2), ...limitCells(ratio, mark)]);
}

async function compareRequests(dir: string): Promise<void> {
  const { profile, text } = options;
  const { preload, lines } = workloads(positive('scale', options.scale), text);
  const selected = chosen(lines, options.lines);
  if (profile !== undefined) await enableProfiles(profile);
  const teams = new Map<Side, Ringleaf>();
  try {
    for (const side of SIDES) {
      const team = await startRingleaf(join(dir, side), PROJECT_ROOT, text ? 'text/plain' : undefined);
      teams.set(side, team);
      for (const member of team.members) {
        await protectKey(member);
        if (side === 'encrypted') await setEncryption(member, true);
        await allSeeAll(team.members);
      }
      await team.useIndexes();
    }
    const contenders = [...teams].map(([name, system]) => ({ name, system, client: system.client }));
    await runPreload(contenders, preloadOf(preload, selected));
    for (const line of selected) {
      let run = (): Promise<Round[]> => runLine(contenders, line, seconds);
      if (profile !== undefined)
        for (const [side, team] of teams) {
          const inner = run;
          run = () => profiled(profile, `${line.name}-${side}`, team, inner);
        }
      const rounds = await run();
      const microsOf = (side: Side): number =>
        total(turnsOf(rounds, side), 'settledMicros') / total(turnsOf(rounds, side), 'keys');
      report(`${line.title}: CPU µs a key, ${rounds.length} rounds`, microsOf, REQUEST_RATIO_MAX);
    }
  } finally {
    await Promise.all([...teams.values()].map((team) => team.stop()));
  }
}

async function withMember<T>(
  dir: string,
  work: (member: RunningMember) => Promise<T>,
  args: readonly string[] = [],
): Promise<T> {
  const member = await startMember(dir, 'm1', args, join(PROJECT_ROOT, 'dist/main/cli.js'), UNLOCKING_NODE);
  try {
    return await work(member);
  } finally {
    await member.stop();
  }
}

async function createFilled(dir: string): Promise<void> {
  await withMember(dir, protectKey, ['--create-team', 'Bench', '--partitions', String(PARTITIONS)]);
  const store = await openStore({ dir: join(dir, 'store') });
  for (let from = 0; from < keys; from += BATCH_KEYS) {
    const records = Array.from({ length: Math.min(BATCH_KEYS, keys - from) }, (_, at) => from + at);
    await store.commit(records.map((record) => mutation(record, recordText(record))));
  }
  await store.close();
}

function convert(dir: string, enabled: boolean): Promise<void> {
  return withMember(dir, async (member) => {
    const startMs = performance.now();
    await setEncryption(member, enabled, CONVERSION_MS_MAX);
    const took = ((performance.now() - startMs) / 1_000).toFixed(1);
    rows.push([`${enabled ? 'encrypting' : 'decrypting'} ${figure(keys)} records: s`, '', took, '', '', '']);
  });
}

type Start = Readonly<Record<'readyMs' | 'cpuMs' | 'listMs' | 'residentMb' | 'anonymousMb', number>>;

function measureStart(dir: string): Promise<Start> {
  const startMs = performance.now();
  return withMember(dir, async (member) => {
    const readyMs = performance.now() - startMs;
    const pid = member.child.pid ?? assert.fail();
    const cpuMs = cpuMicros([pid]) / 1_000;
    // A list that times out while the bucket's keys are decrypted is partial.
    await soon(async () => {
      const page = await member.ask('GET', `/v1/buckets/${BUCKET}/keys?limit=${PAGE_KEYS}`);
      assert.equal(page.json().keys?.length, Math.min(PAGE_KEYS, keys), page.text);
    });
    const listMs = performance.now() - startMs - readyMs;
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    const mbOf = (field: string): number => (Number(new RegExp(`${field}:\\s*(\\d+)`).exec(status)?.[1]) * 1_024) / 1e6;
    return { readyMs, cpuMs, listMs, residentMb: mbOf('VmRSS'), anonymousMb: mbOf('RssAnon') };
  });
}

async function compareStarts(dir: string): Promise<void> {
  for (const side of SIDES) await createFilled(join(dir, side));
  await convert(join(dir, 'encrypted'), true);
  const measured: Record<Side, Start[]> = { plain: [], encrypted: [] };
  for (let round = 0; round <= starts; round += 1)
    for (const side of round % 2 === 0 ? SIDES : SIDES.toReversed())
      measured[side].push(await measureStart(join(dir, side)));
  // The first start replays LevelDB's log, and does not count.
  const medianOf = (field: keyof Start) => (side: Side) => median(measured[side].slice(1).map((one) => one[field]));
  const mark = keys === START_MARK.keys ? START_MARK.ratio : undefined;
  report('start: ms', medianOf('readyMs'), mark);
  report('start: CPU ms', medianOf('cpuMs'), mark);
  report('first complete list after the start: ms', medianOf('listMs'));
  report('resident memory after the list: MB', medianOf('residentMb'));
  report('the same without mapped files: MB', medianOf('anonymousMb'));
  report('store on disk: MB', (side) =>
    filesBelow(join(dir, side, 'store')).reduce((sum, file) => sum + statSync(file).size / 1e6, 0),
  );
  await convert(join(dir, 'encrypted'), false);
}

const parts = chosen(
  [
    { name: 'start', compare: compareStarts },
    { name: 'requests', compare: compareRequests },
  ],
  options.only,
);
await build({ only: ['main'] });
for (const { compare } of parts) {
  const dir = await temporaryDir();
  await compare(dir).finally(() => removeDir(dir));
}
printTable('encryption', rows);
