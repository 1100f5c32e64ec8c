/**
 * `npm run bench -- search-ring [NOTES]`: searches over HTTP among six built members with three copies of each note,
 * beside one member that stores them all. Both take turns at each query, whose time is the best of several rounds.
 *
 * Target: six members take at most three times as long.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { SearchPage } from '../../main/contract/index.ts';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, type RunningMember, startTeam, temporaryDir } from '../cluster/harness/member-harness.ts';
import { positive } from './peer-cli.ts';
import { figure, printTable } from './results.ts';
import { BUCKET, EXACT, LOOSE, nameOf, noteText, PARTITIONS } from './search/corpus.ts';

const NOTES = positive('notes', process.argv[2] ?? '20000');
const MEMBERS = 6;
const NOTES_A_BATCH = 500;
const QUERIES_A_KIND = 12;
const ROUNDS = 3;
/** As many as the window's palette shows. */
const HITS = 12;
const RATIO_MAX = 3;
const INDEXING_MS_MAX = 600_000;
const POLL_MS = 1_000;
const BUILT = join(PROJECT_ROOT, 'dist/main/cli.js');

type Team = readonly RunningMember[];

interface Sample {
  readonly q: string;
  readonly loose: boolean;
  readonly kind: string;
  aloneMs: number;
  ringMs: number;
}

function memberAt(team: Team, at: number): RunningMember {
  return team[at % team.length] ?? assert.fail('The team has no member.');
}

async function search(member: RunningMember, q: string, loose = false): Promise<SearchPage & { readonly ms: number }> {
  const beganMs = performance.now();
  const answer = await member.ask('GET', `/v1/search?q=${encodeURIComponent(q)}&loose=${loose}&limit=${HITS}`);
  assert.equal(answer.status, 200, answer.text);
  return { ms: performance.now() - beganMs, ...answer.json() };
}

async function load(team: Team): Promise<void> {
  // The members keep only an index that is in use.
  for (const member of team) await search(member, 'matchesnothing');
  for (let from = 0; from < NOTES; from += NOTES_A_BATCH) {
    const puts = Array.from({ length: Math.min(NOTES_A_BATCH, NOTES - from) }, (_, at) => ({
      key: `${nameOf(from + at)}.md`,
      value: noteText(from + at),
      contentType: 'text/markdown',
    }));
    const path = `/v1/buckets/${BUCKET}/batch?w=all&timeoutMs=30000`;
    const answer = await memberAt(team, 0).ask('POST', path, { body: JSON.stringify({ puts }) });
    assert.equal(answer.status, 200, answer.text);
    for (const { status, message } of answer.json().puts) assert.equal(status, 200, message);
  }
  const isIndexed = async (): Promise<boolean> => {
    const pages = await Promise.all(team.map((member) => search(member, 'matchesnothing')));
    return pages.every(({ complete, partial }) => complete && partial === undefined);
  };
  const endMs = performance.now() + INDEXING_MS_MAX;
  while (!(await isIndexed())) {
    assert.ok(performance.now() < endMs, 'The search indexes are still incomplete.');
    await sleep(POLL_MS);
  }
}

async function measure(alone: Team, ring: Team): Promise<readonly Sample[]> {
  const samples: Sample[] = [];
  for (const loose of [false, true])
    for (const [name, question] of Object.entries(loose ? LOOSE : EXACT))
      for (let at = 1; at <= QUERIES_A_KIND; at += 1) {
        const kind = loose ? `loose: ${name}` : name;
        samples.push({ q: question((at * 7_919) % NOTES), loose, kind, aloneMs: Infinity, ringMs: Infinity });
      }
  for (let round = 0; round < ROUNDS; round += 1)
    for (const [at, sample] of samples.entries()) {
      const expected = await search(memberAt(alone, at), sample.q, sample.loose);
      const found = await search(memberAt(ring, at), sample.q, sample.loose);
      assert.equal(found.partial, undefined, sample.q);
      if (expected.cut !== true && found.cut !== true) assert.equal(found.hits.length, expected.hits.length, sample.q);
      sample.aloneMs = Math.min(sample.aloneMs, expected.ms);
      sample.ringMs = Math.min(sample.ringMs, found.ms);
    }
  return samples;
}

function summarize(name: string, samples: readonly Sample[]) {
  const mean = (field: 'aloneMs' | 'ringMs') => samples.reduce((sum, one) => sum + one[field], 0) / samples.length;
  const ratio = mean('ringMs') / mean('aloneMs');
  return { ratio, cells: [name, ...[mean('aloneMs'), mean('ringMs'), ratio].map((value) => figure(value, 1))] };
}

function report(samples: readonly Sample[]): void {
  const all = summarize('all queries', samples);
  const kinds = [...Map.groupBy(samples, ({ kind }) => kind)].map(([kind, some]) => summarize(kind, some));
  for (const { cells } of kinds) console.log(`  ${cells.join(' | ')}`);
  const byRatio = kinds.toSorted((a, b) => a.ratio - b.ratio);
  printTable('search-ring', [
    [`${figure(NOTES)} notes`, 'one member (mean ms)', 'six members', 'ratio'],
    ...[all, ...byRatio.slice(0, 1), ...byRatio.slice(-1)].map(({ cells }) => cells),
  ]);
  console.log(`  ratio within ${RATIO_MAX}: ${all.ratio <= RATIO_MAX ? 'met' : 'MISSED'}`);
}

await build({ only: ['main'] });
const dir = await temporaryDir();
const started: RunningMember[] = [];

async function startLoaded(count: number): Promise<Team> {
  const argsOf = (index: number): string[] => (index === 0 ? ['--partitions', String(PARTITIONS)] : []);
  const team = await startTeam(join(dir, String(count)), count, 'Test', argsOf, BUILT);
  started.push(...team);
  await load(team);
  return team;
}

try {
  report(await measure(await startLoaded(1), await startLoaded(MEMBERS)));
} finally {
  await Promise.all(started.map((member) => member.stop()));
  await removeDir(dir);
}
