/** An office of member processes on loopback. It needs Linux and iproute2. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { agedLine } from '../../aged.ts';
import type { Answer, RunningMember } from '../../cluster/harness/member-harness.ts';
import { removeDir, startTeam, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { add, type BytesByKind } from './messages.ts';
import type { Office, Sent } from './workday.ts';

const LAUNCHER = fileURLToPath(new URL('../office-member.ts', import.meta.url));
/** IPv4 and TCP with timestamps. */
const HEADER_BYTES = 52;
const FILES = 15;
const FILE_BYTES = 3_000_000;
const bucket = 'notes';
const MARKDOWN = 'text/markdown';

/**
 * The first member keeps all files, and the last uploads them. The work is done by the last that runs in the evening.
 * No other member keeps local copies, so that the files depend on the keeper.
 */
export async function withRealOffice(size: number, work: (office: Office) => Promise<void>): Promise<void> {
  const dir = await temporaryDir();
  let members: RunningMember[] = [];
  try {
    members = await startTeam(dir, size, 'Office', (index) => (index === 0 ? ['--keep-everything'] : []), LAUNCHER);
    const [worker, uploader] = [members[Math.ceil(size / 3) - 1]!, members.at(-1)!];
    for (const member of members.slice(1)) ok(await member.ask('PUT', '/v1/local', json({ bytesMax: 0 })));
    ok(await uploader.ask('PUT', `/v1/buckets/${bucket}`, json({ n: 'all', w: 2, merging: 'auto' })));
    const files = Array.from({ length: FILES }, () => randomBytes(FILE_BYTES));
    for (const [index, body] of files.entries()) await writeToAll(uploader, pathOf(`file ${index}`), { body });
    await work(officeOf([...members], worker, files));
  } finally {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  }
}

function officeOf(running: RunningMember[], worker: RunningMember, files: readonly Buffer[]): Office {
  /** Reads as the window does: with a quorum, or else from any device. */
  const get = async (path: string, headers = {}): Promise<Answer> => {
    const answer = await worker.ask('GET', path, { headers });
    return answer.status === 503 ? worker.ask('GET', `${path}?r=one`, { headers }) : answer;
  };
  return {
    running: () => running.length,
    nowMs: () => performance.now(),
    pass: (ms) => sleep(ms),
    sent: () => sentBy(running),
    async importAged(key, boots) {
      const body = agedLine(bucket, key, 'aged', MARKDOWN, boots);
      const report = ok(await answered(() => worker.ask('POST', '/v1/import', { body })));
      assert.equal((await get(pathOf(key))).text, 'aged', report.text);
    },
    async save(key, body) {
      const { context } = (await get(pathOf(key), { accept: 'application/json' })).json();
      const headers = { 'content-type': MARKDOWN, 'x-causal-context': context };
      const written = ok(await worker.ask('PUT', `${pathOf(key)}?fallback=true`, { headers, body }));
      return `token of ${written.json().context.length} B`;
    },
    history: async (key) => ok(await get(`${pathOf(key)}/history`)).json().versions.length,
    async rename(from, to) {
      const move = { from: { bucket, key: from }, to: { bucket, key: to } };
      const report = ok(await worker.ask('POST', '/v1/move', json(move)));
      assert.equal(report.json().moved, 1, report.text);
    },
    async openFiles() {
      let opened = 0;
      for (const [index, bytes] of files.entries()) {
        // A download that breaks off rejects.
        const answer = await get(pathOf(`file ${index}`)).catch(() => undefined);
        if (answer?.bytes.equals(bytes) === true) opened += 1;
      }
      return `${opened} of ${files.length} open`;
    },
    async stopAllBut(count) {
      await Promise.all(running.splice(count).map((member) => member.stop()));
    },
  };
}

async function sentBy(members: readonly RunningMember[]): Promise<Sent> {
  const kinds: BytesByKind = {};
  for (const { child } of members) {
    child.kill('SIGUSR2');
    const [line] = await once(child.stdout!, 'data', { signal: AbortSignal.timeout(PATIENCE_MS) });
    for (const [kind, bytes] of Object.entries<number>(JSON.parse(String(line)))) add(kinds, kind, bytes);
  }
  return { kinds, packets: packetsBetween(members) };
}

/** Reads the kernel's counters of the open connections, which include encryption, gossipsub and acknowledgements. */
function packetsBetween(members: readonly RunningMember[]): BytesByKind {
  const ports = members.map(({ listen }) => /tcp\/(\d+)/.exec(listen[0]!)![1]!);
  const filter = ports.map((port) => `sport = :${port} or dport = :${port}`).join(' or ');
  const lines = execFileSync('ss', ['-tinHO', 'state', 'established', `( ${filter} )`], { encoding: 'utf8' });
  const packets: BytesByKind = {};
  for (const line of lines.split('\n')) {
    const counter = (name: string): number => Number(new RegExp(` ${name}:(\\d+)`).exec(line)?.[1] ?? 0);
    add(packets, line.split(/\s+/).slice(2, 4).join(), counter('bytes_sent') + HEADER_BYTES * counter('segs_out'));
  }
  return packets;
}

function ok(answer: Answer): Answer {
  assert.ok(answer.status < 300, answer.text);
  return answer;
}

const json = (value: object) => ({ body: JSON.stringify(value) });
const pathOf = (key: string): string => `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`;
