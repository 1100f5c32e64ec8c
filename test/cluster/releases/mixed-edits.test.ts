// @tier full: runs an earlier release, which needs the git history
// @needs history
/** Release b900e349 may settle changes made apart differently, so the result is open, but there must be only one. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterNode } from '../../../main/embed/cluster-node.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { contentAt, play, SCRIPTS, send, settle, startTrio, type Trio } from '../harness/edit-scripts.ts';
import { until } from '../harness/member-harness.ts';

/** Outlasts a member's search for conflicts after its start, and the turns that three members take to merge. */
const QUIET_HEARTBEATS = 30;

test('beside 0.7 in each role, members agree on changes made apart, and stop writing', TIMEOUT, async (t) => {
  const path = join(await provideRelease('b900e349'), 'main/embed/cluster-node.ts');
  const released: { ClusterNode: typeof ClusterNode } = await import(pathToFileURL(path).href);
  const nodes = await startTrio(t, released.ClusterNode);
  const [one, other, old] = nodes;
  const casts: Record<string, Trio> = { ada: [old, one, other], ben: [one, old, other], cleo: [one, other, old] };
  const buckets: string[] = [];
  for (const [name, script] of Object.entries(SCRIPTS))
    for (const [role, cast] of Object.entries(casts)) {
      const bucket = `${name}-old-${role}`;
      buckets.push(bucket);
      await play(cast, bucket, script);
    }
  const rested = await untilQuiet(nodes, buckets);

  for (const bucket of buckets) {
    const content = await contentAt(old, bucket);
    t.diagnostic(`${bucket}: ${JSON.stringify(content)}`);
    assert.notDeepEqual(content, {}, bucket);
    for (const node of [one, other]) assert.deepEqual(await contentAt(node, bucket), content, bucket);
  }

  // A member that starts looks at the records again.
  for (const node of nodes) {
    await node.stop();
    await node.start([]);
  }
  assert.deepEqual(await untilQuiet(nodes, buckets), rested);
});

/** Repairs, merges and reads on every member until that causes no more writes. Returns the lines of the export. */
async function untilQuiet(nodes: Trio, buckets: readonly string[]): Promise<readonly string[]> {
  let last = { lines: [''], heartbeats: [0] };
  await until('the members have stopped writing', async () => {
    await settle(nodes);
    for (const node of nodes) for (const bucket of buckets) await contentAt(node, bucket);
    // The export has the context of every key, also of deleted keys and the move log, so each write changes it.
    const lines = (await send(nodes[0], 'GET', 'export')).split('\n');
    const heartbeats = await Promise.all(nodes.map(heartbeatOf));
    if (!isDeepStrictEqual(lines, last.lines)) last = { lines, heartbeats };
    return heartbeats.every((heartbeat, index) => heartbeat >= last.heartbeats[index]! + QUIET_HEARTBEATS);
  });
  return last.lines;
}

async function heartbeatOf(node: ClusterNode): Promise<number> {
  const members: { memberId: string; heartbeat: number }[] = JSON.parse(await send(node, 'GET', 'members'));
  return members.find(({ memberId }) => memberId === node.member.memberId)!.heartbeat;
}
