/** Reads the messages and commits of member processes, through `counted.ts`. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { messages } from '../../p2p/wire/message.ts';
import type { RunningMember } from '../cluster/harness/member-harness.ts';
import { PATIENCE_MS } from '../patience.ts';
import type { Counted } from './counted.ts';
import { BACKGROUND } from './office/messages.ts';
import type { Counts } from './peer-system.ts';
import { preloadInNode } from './processes.ts';

const BACKGROUND_KINDS = new Set(
  Object.entries(messages).flatMap(([kind, { number }]) => (BACKGROUND.test(kind) ? number : [])),
);

/** Affects the members that start afterwards. */
export function enableCounts(): void {
  preloadInNode(new URL('counted.ts', import.meta.url));
}

/** The sums since the members started, without the messages that an idle team sends too. */
export async function countsOf(members: readonly RunningMember[]): Promise<Counts> {
  const all = await Promise.all(members.map(readCounted));
  const sent = all.flatMap(({ frames }) => Object.entries(frames));
  assert.ok(sent.length > 0, 'counted.ts has not found the engine in this build');
  return {
    messages: sent.reduce((sum, [kind, count]) => (BACKGROUND_KINDS.has(Number(kind)) ? sum : sum + count), 0),
    commits: all.reduce((sum, { commits }) => sum + commits, 0),
  };
}

async function readCounted({ child }: RunningMember): Promise<Counted> {
  assert.ok(child.stdout);
  const printed = once(child.stdout, 'data', { signal: AbortSignal.timeout(PATIENCE_MS) });
  child.kill('SIGURG');
  return JSON.parse(String(await printed)) as Counted;
}
