/** Measures what a set of members uses during one phase. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { cpuMicros } from '../processes.ts';

export interface Usage {
  readonly seconds: number;
  readonly cpuMs: number;
  readonly rowsRead: number;
  /** The highest sample of one member's resident memory, without mapped files. */
  readonly peakBytes: number;
}

export interface Meter {
  /** Samples memory, and the rows read by `subject`, whose counter restarts if it leaves. */
  sample(subject?: RunningMember): Promise<void>;
  stop(): Promise<Usage>;
}

export async function startMeter(members: readonly RunningMember[]): Promise<Meter> {
  const pids = members.flatMap(({ child }) => child.pid ?? []);
  const counters = new Map<RunningMember, number>();
  let rowsRead = 0;
  let peakBytes = 0;
  const countRows = async (member: RunningMember): Promise<void> => {
    const now = numberIn((await member.ask('GET', '/metrics')).text, /^ringleaf_store_rows_read_total (\d+)/m);
    const before = counters.get(member) ?? now;
    rowsRead += now >= before ? now - before : now;
    counters.set(member, now);
  };
  await Promise.all(members.map(countRows));
  const [beganMs, beganMicros] = [performance.now(), cpuMicros(pids)];
  return {
    async sample(subject) {
      const kibibytes = pids.map((pid) => numberIn(readFileSync(`/proc/${pid}/status`, 'utf8'), /^RssAnon:\s*(\d+)/m));
      peakBytes = Math.max(peakBytes, 1_024 * Math.max(...kibibytes));
      if (subject !== undefined) await countRows(subject);
    },
    async stop() {
      const seconds = (performance.now() - beganMs) / 1_000;
      const cpuMs = (cpuMicros(pids) - beganMicros) / 1_000;
      await Promise.all(members.map(countRows));
      return { seconds, cpuMs, rowsRead, peakBytes };
    },
  };
}

function numberIn(text: string, pattern: RegExp): number {
  return Number(pattern.exec(text)?.[1] ?? assert.fail(`${pattern} does not match: ${text.slice(0, 300)}`));
}
