/**
 * `npm run bench -- mirror [FILES]`: the cost of a mirror of that many notes of 1 kB, 100 in each folder, in one
 * member.
 */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Mirror } from '../../main/contract/index.ts';
import { removeDir, soon, startMember, startTeam, temporaryDir } from '../cluster/harness/member-harness.ts';
import { cpuMicros, untilQuiet } from './processes.ts';

const FILES = Number(process.argv[2] ?? 10_000);
const IDLE_MS = 30_000;
const FILLER = 'The quick brown fox jumps over the lazy dog. '.repeat(22);
const ROUTE = '/v1/buckets/notes/mirror';

const dir = await temporaryDir();
const root = join(dir, 'folder');
let [member = assert.fail()] = await startTeam(dir, 1, 'Bench');
const pids = (): number[] => [member.child.pid ?? 0];

async function timed(title: string, work: () => Promise<unknown>): Promise<void> {
  const [startMs, startMicros] = [performance.now(), cpuMicros(pids())];
  await work();
  const cpuMs = (cpuMicros(pids()) - startMicros) / 1_000;
  const [, kilobytes] = /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pids().join()}/status`, 'utf8')) ?? [];
  const [ms, megabytes] = [performance.now() - startMs, Number(kilobytes) / 1_000];
  console.log(`${title}: ${ms.toFixed()} ms, ${cpuMs.toFixed()} ms of CPU time, ${megabytes.toFixed()} MB resident`);
}

async function mirror(folder: string): Promise<void> {
  const answer = await member.ask('PUT', ROUTE, { body: JSON.stringify({ dir: folder }) });
  assert.equal((answer.json() as Mirror).files, FILES, answer.text.slice(0, 500));
}

/** A restart frees the memory of earlier work. */
async function idle(title: string): Promise<void> {
  await untilQuiet(pids);
  await member.stop();
  member = await startMember(member.dataDir, 'm1');
  await untilQuiet(pids);
  await sleep(IDLE_MS);
  await timed(title, () => sleep(IDLE_MS));
}

try {
  for (let at = 0; at < FILES; at += 1) {
    mkdirSync(join(root, `${Math.floor(at / 100)}`), { recursive: true });
    writeFileSync(join(root, `${Math.floor(at / 100)}`, `${at}.md`), `${at} ${FILLER}`);
  }
  await timed('first pass into the team', () => mirror(root));
  await mirror(root);
  await idle('idle with the mirror');
  await timed('scan and listing', () => mirror(root));
  await timed('one save', async () => {
    writeFileSync(join(root, '0', '0.md'), 'saved');
    await soon(async () => assert.equal((await member.ask('GET', '/v1/buckets/notes/keys/0%2F0.md')).text, 'saved'));
  });
  await member.ask('DELETE', ROUTE);
  await idle('idle without it');
  await timed('first pass to the disk', () => mirror(join(dir, 'empty')));
} finally {
  await member.kill();
  await removeDir(dir);
}
