/** MB-20: polling liveness in a team too large for a full mesh. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LivenessWatch } from '../../../../p2p/gossip/liveness-watch.ts';
import { foundTeam } from '../../../../p2p/membership/team.ts';
import type { MemberId } from '../../../../p2p/types.ts';
import { GossipMember, gossipRecord } from '../../../sim/membership/gossip-member.ts';
import { SeededRandom } from '../../../sim/world/random.ts';

const team = foundTeam({ name: 'team', partitions: 1, founder: 'm0', nonce: new Uint8Array(16) });
const SILENCE = { members: 8, connectedMs: 0, distantMs: 60_000, answerMs: 0 };

/** m0 of a team of eight, connected to m1. */
function watching(): GossipMember {
  const records = Array.from({ length: 8 }, (_, index) => gossipRecord(team, `m${index}`));
  const watcher = new GossipMember({
    team,
    member: 'm0',
    random: new SeededRandom(1, 'm0'),
    config: { connectedMembersMax: 2 },
    records: new Map(records.map((record) => [record.member, record])),
    send: () => undefined,
    broadcast: () => undefined,
  });
  watcher.core.team.detector.setSilence(SILENCE);
  watcher.core.team.detector.connected('m1', 0);
  return watcher;
}

/** Polls once, and returns the reported changes. */
function looked({ core }: GossipMember, watch: LivenessWatch, nowMs: number): readonly string[] {
  core.kernel.now = { nowMs, wallMs: nowMs };
  watch.poll();
  return core.kernel
    .takeEffects()
    .flatMap((effect) => (effect.kind === 'trace' && effect.event.kind === 'liveness' ? [effect.event] : []))
    .map(({ member, from, to }) => `${member} ${from} ${to}`)
    .sort();
}

test('MB-20 each liveness change is reported once, including lost members', () => {
  const watcher = watching();
  const lost: MemberId[] = [];
  const watch = new LivenessWatch(watcher.core.kernel, watcher.core.team, (member) => lost.push(member));
  for (const member of ['m2', 'm3', 'm4', 'm5']) watcher.core.team.detector.recordIndirectContact(member, 0);
  assert.deepEqual(
    looked(watcher, watch, 1_000),
    ['m1', 'm2', 'm3', 'm4', 'm5'].map((member) => `${member} suspect alive`),
    'm6 and m7 sent no heartbeat, and must not be reported',
  );
  assert.deepEqual(looked(watcher, watch, 2_000), []);
  for (const member of ['m1', 'm2', 'm3']) watcher.core.team.detector.recordIndirectContact(member, 60_000);
  assert.deepEqual(looked(watcher, watch, 60_001), ['m4 alive suspect', 'm5 alive suspect']);
  assert.deepEqual(lost.sort(), ['m4', 'm5']);
});

test('MB-20 changes of non-members are not reported', () => {
  const watcher = watching();
  const watch = new LivenessWatch(watcher.core.kernel, watcher.core.team, () => undefined);
  watcher.core.team.detector.recordIndirectContact('a stranger', 0);
  assert.deepEqual(looked(watcher, watch, 1_000), ['m1 suspect alive']);
});
