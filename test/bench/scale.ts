/**
 * `npm run bench -- scale [KEYS]`: the costs from which a larger team can be estimated. Three built members store the
 * search benchmark's records of 1 KiB, and then a fourth joins. Linux only.
 */
import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build, filesBelow, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { eachLimit } from '../../main/shared/each-limit.ts';
import {
  removeDir,
  type RunningMember,
  samePlace,
  startMember,
  temporaryDir,
  until,
} from '../cluster/harness/member-harness.ts';
import { allSeeAll } from '../cluster/harness/team-steps.ts';
import { memoryOf } from './files/usage.ts';
import { positive } from './peer-cli.ts';
import { MEMBERS } from './peer-system.ts';
import { cpuMicros, untilQuiet } from './processes.ts';
import { type Cells, figure, printTable } from './results.ts';
import { type Ringleaf, startRingleaf } from './ringleaf.ts';
import { nameOf, recordText } from './search/corpus.ts';

const KEYS = positive('keys', process.argv[2] ?? '20000');
const IN_FLIGHT = 64;
const MEBIBYTE = 1_024 * 1_024;
const BUILT = join(PROJECT_ROOT, 'dist/main/cli.js');

const values = Array.from({ length: KEYS }, (_, at) => Buffer.from(recordText(at)));
const valueBytes = values.reduce((sum, { length }) => sum + length, 0) / KEYS;

async function untilIdle(team: Ringleaf): Promise<void> {
  await until('the search indexes are complete', async () => (await team.isIndexed?.()) === true);
  await untilQuiet(() => team.pids);
}

function memoryRows({ pids }: Ringleaf, when: string): readonly Cells[] {
  const all = pids.map(memoryOf);
  const most = (field: 'residentBytes' | 'ownBytes') => figure(Math.max(...all.map((one) => one[field])) / MEBIBYTE);
  return [
    [`resident memory ${when} (MiB)`, most('residentBytes')],
    ['the same without mapped files', most('ownBytes')],
  ];
}

async function load(team: Ringleaf): Promise<readonly Cells[]> {
  await untilIdle(team);
  const empty = memoryRows(team, 'when empty');
  const [beganMs, beganMicros] = [performance.now(), cpuMicros(team.pids)];
  await eachLimit([...values.entries()], IN_FLIGHT, ([at, value]) => team.client.put(at % MEMBERS, nameOf(at), value));
  const perSecond = (): string => figure((1_000 * KEYS) / (performance.now() - beganMs));
  const answered = perSecond();
  await untilIdle(team);
  return [
    ['puts a second', answered],
    ['puts a second, until all are indexed', perSecond()],
    [
      'CPU time of a put on three members, with indexing (ms)',
      figure((cpuMicros(team.pids) - beganMicros) / KEYS / 1_000, 1),
    ],
    ...empty,
    ...memoryRows(team, 'after the puts'),
  ];
}

async function fill(inviter: RunningMember, joiner: RunningMember, pids: readonly number[]): Promise<readonly Cells[]> {
  const { invite } = (await inviter.ask('POST', '/v1/invites')).json();
  const [beganMs, beganMicros] = [performance.now(), cpuMicros(pids)];
  const answer = await joiner.ask('POST', '/v1/join', { body: JSON.stringify({ invite }) });
  assert.equal(answer.status, 200, answer.text);
  const status = async () => (await joiner.ask('GET', '/v1/status')).json();
  await until('the new member is up', async () => (await status()).membership.status === 'up');
  const seconds = (performance.now() - beganMs) / 1_000;
  const cpuMs = (cpuMicros(pids) - beganMicros) / 1_000;
  const keys: number = (await status()).counts.keys;
  assert.ok(keys > KEYS / 2, `The new member has only ${keys} keys.`);
  return [
    ['join: keys fetched', figure(keys)],
    ['join: seconds', figure(seconds, 1)],
    ['join: keys a second', figure(keys / seconds)],
    ['join: MB of values a second', figure((keys * valueBytes) / seconds / 1e6, 2)],
    ['join: CPU time of all members for each key (ms)', figure(cpuMs / keys, 2)],
  ];
}

/** A stop empties the index's write-ahead log, and a start turns LevelDB's log into a compressed table. */
async function measureDisk(member: RunningMember, started: RunningMember[]): Promise<readonly Cells[]> {
  const perKey = (folder: string): string => {
    const bytes = filesBelow(join(member.dataDir, folder)).reduce((sum, file) => sum + statSync(file).size, 0);
    return figure(bytes / KEYS);
  };
  await member.stop();
  const index = perKey('search');
  const again = await startMember(member.dataDir, basename(member.dataDir), samePlace(member), BUILT);
  started.push(again);
  await untilQuiet(() => [again.child.pid ?? 0]);
  return [
    ['store on disk, for each copy of a key (bytes)', perKey('store')],
    ['search index on disk, for each copy of a key (bytes)', index],
  ];
}

await build({ only: ['main'] });
const dir = await temporaryDir();
const others: RunningMember[] = [];
let team: Ringleaf | undefined;
try {
  team = await startRingleaf(dir, PROJECT_ROOT, 'application/json');
  const [first, second, last] = team.members;
  assert.ok(first && second && last);
  await team.useIndexes();
  const loaded = await load(team);
  const disk = await measureDisk(last, others);
  await allSeeAll([first, second, ...others]);
  const joiner = await startMember(join(dir, 'joiner'), 'joiner', [], BUILT);
  others.push(joiner);
  const pids = [first, second, ...others].flatMap(({ child }) => child.pid ?? []);
  printTable('scale', [
    [`${figure(KEYS)} keys with values of ${figure(valueBytes)} bytes`, 'figure'],
    ...disk,
    ...loaded,
    ...(await fill(first, joiner, pids)),
  ]);
} finally {
  await Promise.all([team?.stop(), ...others.map((member) => member.stop())]);
  await removeDir(dir);
}
