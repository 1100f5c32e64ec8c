/**
 * `npm run bench -- figures [start|search|siblings]` measures:
 * - startup time of a member with 100,000 keys (target: under 2 s);
 * - latency of one page of a prefix search over HTTP, alone and in a team of three (target: under 100 ms);
 * - disk writes per member for 1,000 unmerged writes to one key, alone and in a team of three.
 *
 * Uses loopback only. Run it on an otherwise idle machine.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { EMPTY_OBJECT, applyWrite } from '../../p2p/causality/key-object.ts';
import { EMPTY_CONTEXT } from '../../p2p/causality/causal-context.ts';
import { clockHash, encodeObject } from '../../p2p/causality/object-codec.ts';
import { summarize } from '../../p2p/replica/object-summary.ts';
import type { Mutation } from '../../p2p/ports.ts';
import { keyRef } from '../../p2p/ring/position.ts';
import { openStore } from '../../storage/index.ts';
import { removeDir, startMember, temporaryDir, until, type RunningMember } from '../cluster/harness/member-harness.ts';
import { figure, printTable } from './results.ts';

const KEYS = 100_000;
const KEYS_A_BATCH = 2_000;
const VALUE_BYTES = 200;
const PARTITIONS = 1_024;
const STARTS = 3;
const SEARCHES = 200;
const SEARCH_LIMIT = 100;
const WRITTEN_AT = Date.UTC(2026, 0, 1);
const SIBLINGS = 1_000;
/** Unit of the times in `/proc/<pid>/stat` on Linux. */
const TICKS_PER_SECOND = 100;

const FIGURES: Readonly<Record<string, () => Promise<void>>> = {
  start: startToReady,
  search: prefixSearch,
  siblings: siblingBytes,
};
const [only] = process.argv.slice(2);
for (const [name, measure] of Object.entries(FIGURES)) if (only === undefined || only === name) await measure();

async function startToReady(): Promise<void> {
  const dir = await temporaryDir();
  try {
    const founder = await startMember(dir, 'm1', ['--create-team', 'Figures', '--partitions', String(PARTITIONS)]);
    const { memberId } = founder;
    await founder.stop();
    await fill(join(dir, 'store'), memberId);
    for (let run = 1; run <= STARTS; run += 1) {
      // The last run follows a kill, to check that an unclean shutdown does not trigger a scan.
      const beganMs = performance.now();
      const member = await startMember(dir, 'm1');
      const readyMs = Math.round(performance.now() - beganMs);
      const counted = (await member.ask('GET', '/v1/status')).json().counts.keys;
      if (run !== STARTS - 1) await member.stop();
      else await member.kill();
      console.log(`start to ready with ${counted} keys, run ${run}: ${readyMs} ms`);
    }
  } finally {
    await removeDir(dir);
  }
}

async function prefixSearch(): Promise<void> {
  for (const count of [1, 3]) {
    const dir = await temporaryDir();
    let members: RunningMember[] = [];
    try {
      members = await startTeam(dir, count);
      const [founder] = members;
      if (founder === undefined) return;
      await Promise.all(members.map((member) => member.stop()));
      // Fill each store with the same writes, as if they had been replicated.
      for (const { dataDir } of members) await fill(join(dataDir, 'store'), founder.memberId);
      const first = await startMember(founder.dataDir, 'm1');
      const peers = first.listen.flatMap((address) => ['--peer', address]);
      members = [
        first,
        ...(await Promise.all(
          members.slice(1).map(({ dataDir }, index) => startMember(dataDir, `m${index + 2}`, peers)),
        )),
      ];
      await untilUp(members);
      const asked = members[count - 1] ?? first;
      const beganMs = cpuMs(asked);
      const tookMs = await searchTimes(asked);
      const cpu = ((cpuMs(asked) - beganMs) / SEARCHES).toFixed(1);
      const [median, p99, worst] = [0.5, 0.99, 1].map((share) =>
        tookMs[Math.ceil(share * tookMs.length) - 1]?.toFixed(1),
      );
      console.log(
        `search by prefix in ${KEYS} keys, a page of ${SEARCH_LIMIT} over HTTP, ${count} members: p50 ${median} ms, p99 ${p99} ms, worst ${worst} ms (${cpu} ms of CPU each)`,
      );
    } finally {
      await Promise.all(members.map((member) => member.kill()));
      await removeDir(dir);
    }
  }
}

/** @returns the search latencies in ms, ascending. */
async function searchTimes(member: RunningMember): Promise<readonly number[]> {
  const tookMs: number[] = [];
  for (let search = 0; search < SEARCHES; search += 1) {
    // Alternate prefixes, as if the user kept typing: three digits match 111 keys, four match 11.
    const prefix = `key-${100 + ((search * 37) % 900)}${search % 2 === 0 ? '' : '5'}`;
    const beganMs = performance.now();
    const answer = await member.ask('GET', `/v1/buckets/figures/keys?prefix=${prefix}&limit=${SEARCH_LIMIT}`);
    tookMs.push(performance.now() - beganMs);
    const { keys, partial } = answer.json() as {
      readonly keys: readonly unknown[];
      readonly partial?: readonly number[];
    };
    if (keys.length !== (search % 2 === 0 ? SEARCH_LIMIT : 11) || partial !== undefined)
      throw new Error(`${prefix}: ${keys.length} keys`);
  }
  return tookMs.sort((a, b) => a - b);
}

async function fill(dir: string, writtenBy: string): Promise<void> {
  const store = await openStore({ dir });
  const value = new Uint8Array(VALUE_BYTES).fill(0x61);
  const mutation = (index: number): Mutation => {
    const ref = keyRef('figures', `key-${index}`, PARTITIONS);
    const dot = { actor: 'AAAAAAAAAAA', counter: index + 1 };
    const sibling = { dot, value, contentType: 'text/plain', writtenBy, writtenAt: WRITTEN_AT, writeId: `w${index}` };
    const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, sibling);
    const hash = clockHash(ref, object);
    return {
      kind: 'object',
      ref,
      object: encodeObject(object),
      summary: summarize(object, hash),
      leafDelta: hash,
      keysDelta: 1,
    };
  };
  for (let from = 0; from < KEYS; from += KEYS_A_BATCH) {
    await store.commit(Array.from({ length: KEYS_A_BATCH }, (_, index) => mutation(from + index)));
  }
  await store.close();
}

async function siblingBytes(): Promise<void> {
  const rows = [['members', 'most MB written by one', 'MB if each write stored all values', 'ms a write']];
  const wholeBytes = (VALUE_BYTES * SIBLINGS * (SIBLINGS + 1)) / 2;
  for (const count of [1, 3]) {
    const dir = await temporaryDir();
    let members: RunningMember[] = [];
    try {
      members = await startTeam(dir, count);
      const before = members.map(writtenBytes);
      const beganMs = performance.now();
      for (let written = 0; written < SIBLINGS; written += 1) {
        const answer = await members[0]?.ask('PUT', '/v1/buckets/figures/keys/siblings', {
          headers: { 'content-type': 'text/plain' },
          body: `${written} `.padEnd(VALUE_BYTES, 'a'),
        });
        if (answer?.status !== 200) throw new Error(`write ${written}: ${answer?.text}`);
      }
      const tookMs = (performance.now() - beganMs) / SIBLINGS;
      const mostBytes = Math.max(...members.map((member, index) => writtenBytes(member) - (before[index] ?? 0)));
      rows.push([String(count), figure(mostBytes / 1e6, 1), figure(wholeBytes / 1e6), figure(tookMs, 1)]);
    } finally {
      await Promise.all(members.map((member) => member.kill()));
      await removeDir(dir);
    }
  }
  printTable('siblings', rows);
}

/** Bytes that the process has written to disk, counted in whole pages. */
function writtenBytes({ child }: RunningMember): number {
  return Number(/^write_bytes: (\d+)$/m.exec(readFileSync(`/proc/${child.pid}/io`, 'utf8'))?.[1]);
}

/** Starts a team and waits until all members are up. */
async function startTeam(dir: string, count: number): Promise<RunningMember[]> {
  const members = [
    await startMember(join(dir, 'm1'), 'm1', ['--create-team', 'Figures', '--partitions', String(PARTITIONS)]),
  ];
  for (let number = 2; number <= count; number += 1) {
    const { invite } = (await members[0]?.ask('POST', '/v1/invites'))?.json() ?? {};
    members.push(await startMember(join(dir, `m${number}`), `m${number}`, ['--join', invite]));
  }
  await untilUp(members);
  return members;
}

async function untilUp(members: readonly RunningMember[]): Promise<void> {
  await until('all members are up', async () => {
    const lists = await Promise.all(members.map((member) => member.ask('GET', '/v1/members')));
    return lists.every((list) => {
      const rows = list.json() as readonly { readonly status: string; readonly liveness: string }[];
      return rows.filter(({ status, liveness }) => status === 'up' && liveness === 'alive').length === members.length;
    });
  });
}

/** User and system time of a process. */
function cpuMs({ child }: RunningMember): number {
  const fields = readFileSync(`/proc/${child.pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return ((Number(fields[11]) + Number(fields[12])) * 1_000) / TICKS_PER_SECOND;
}
