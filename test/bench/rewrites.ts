/**
 * `npm run bench -- rewrites [LAUNCHER]`: the bytes that LevelDB rewrites while one member loads new keys, and the
 * member's memory afterwards. `LAUNCHER` is the command line of another build. Linux only.
 */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { removeDir, type RunningMember, startMember, temporaryDir } from '../cluster/harness/member-harness.ts';
import { KeptConnections } from './kept-connections.ts';
import { cpuMicros, untilQuiet } from './processes.ts';

const KEYS = 150_000;
const VALUE_BYTES = 1024;
const IN_FLIGHT = 64;
/** Long enough for the member to flush its write buffer and to collect garbage. */
const REST_MS = 45_000;

const dir = await temporaryDir();
const member = await startMember(join(dir, 'm1'), 'm1', ['--create-team', 'Bench'], process.argv[2]);
try {
  const pid = member.child.pid ?? 0;
  await load(member);
  report('loaded', pid);
  await untilQuiet(() => [pid]);
  await sleep(REST_MS);
  report('at rest', pid);
} finally {
  await member.stop();
  await removeDir(dir);
}

async function load({ port, token }: RunningMember): Promise<void> {
  const connections = new KeptConnections(port);
  const headers = [
    `Host: 127.0.0.1:${port}`,
    `Authorization: Bearer ${token}`,
    'Content-Type: application/octet-stream',
    `Content-Length: ${VALUE_BYTES}`,
  ].join('\r\n');
  const lane = async (first: number): Promise<void> => {
    for (let index = first; index < KEYS; index += IN_FLIGHT) {
      const head = Buffer.from(`PUT /v1/buckets/bench/keys/key-${index} HTTP/1.1\r\n${headers}\r\n\r\n`);
      const { status, body } = await connections.call(Buffer.concat([head, randomBytes(VALUE_BYTES)]));
      if (status !== 200) throw new Error(`a put answered ${status}: ${String(body)}`);
    }
  };
  await Promise.all(Array.from({ length: IN_FLIGHT }, (_, first) => lane(first))).finally(() => connections.close());
}

function report(when: string, pid: number): void {
  const log = readFileSync(join(member.dataDir, 'store', 'LOG'), 'utf8');
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const figures = [
    `flushed ${sum(log, /Level-0 table #\d+: (\d+) bytes/g, 1e6)} MB`,
    `rewritten ${sum(log, /Generated table .* (\d+) bytes/g, 1e6)} MB`,
    `processor time ${(cpuMicros([pid]) / 1e6).toFixed(1)} s`,
    `private memory ${sum(status, /RssAnon:\s+(\d+)/g, 1024)} MiB`,
    `mapped files ${sum(status, /RssFile:\s+(\d+)/g, 1024)} MiB`,
  ];
  process.stdout.write(`${when}: ${figures.join(' · ')}\n`);
}

/** Adds up the numbers that `pattern` captures, in multiples of `unit`. */
function sum(text: string, pattern: RegExp, unit: number): number {
  return Math.round([...text.matchAll(pattern)].reduce((total, match) => total + Number(match[1]), 0) / unit);
}
