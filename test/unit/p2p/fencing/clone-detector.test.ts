/** Detection of restarts, restored backups and clones from the heartbeats that peers report. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HEARTBEAT_MAX, INCARNATION_MAX, BOOTS_MAX } from '../../../../p2p/bounds.ts';
import { ByteWriter } from '../../../../p2p/bytes/byte-writer.ts';
import { admitMember, signRecord } from '../../../../p2p/membership/admission.ts';
import { encodeMemberRecord } from '../../../../p2p/membership/member-record.ts';
import type { Effect, Now } from '../../../../p2p/kernel/events.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { signBoot } from '../../../../p2p/fencing/signed-boots.ts';
import { BOOT_ROW, CLONE_SILENCE_MS } from '../../../../p2p/fencing/clone-detector.ts';
import { decodeMessage, encodeMessage } from '../../../../p2p/wire/codec.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import { testNode } from '../node/test-node.ts';

const LIFE = 1_000_000_000;
const NO_HASH = new Uint8Array(8);
const at = (nowMs: number): Now => ({ nowMs, wallMs: nowMs });
const beat = (heartbeat: number, boot: string) =>
  ({
    kind: 'gossip-beat',
    id: 1,
    heartbeat: 1,
    boot: 'ben-1',
    root: NO_HASH,
    raised: 0,
    minEpoch: 0,
    isSure: true,
    news: [{ member: 'ada', heartbeat, boot, isLost: false }],
  }) as const;

function started(boots: number, remembered: { name: string; bytes: Uint8Array }[] = []): Node {
  const node = testNode({ identity: { boots }, others: ['ben'], remembered });
  node.start(at(1_000));
  node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } }, at(1_000));
  return node;
}

/** Delivers a boot's signature, then its heartbeat. */
function hears(node: Node, heartbeat: number, boot: string, now = at(1_000)): readonly Effect[] {
  showsLife(node, boot, Math.floor(heartbeat / LIFE), now);
  return isTold(node, heartbeat, boot, now);
}

function isTold(node: Node, heartbeat: number, boot: string, now = at(1_000)): readonly Effect[] {
  return node.step({ kind: 'message', from: 'ben', message: beat(heartbeat, boot) }, now);
}

function showsLife(node: Node, boot: string, number: number, now = at(1_000), by = 'ada'): void {
  const proof = { ...signBoot(node.core.team, fakeSigner(by), boot, number), member: 'ada' };
  node.step({ kind: 'message', from: 'ben', message: { kind: 'gossip-life', isPassedOn: false, ...proof } }, now);
}

const lifeMessages = (effects: readonly Effect[]): readonly unknown[] =>
  effects.flatMap((effect) => {
    if (effect.kind !== 'send' || effect.message.kind !== 'gossip-life') return [];
    const { member, boot, number, isPassedOn, signature } = effect.message;
    return [{ to: effect.to, member, boot, number, isPassedOn, isSigned: signature !== undefined }];
  });

const ownBeat = (node: Node): number => node.core.team.heartbeats.of('ada');
const putOutcome = (node: Node, now: Now) => {
  const effects = node.step(
    {
      kind: 'client',
      token: 9,
      command: { kind: 'put', bucket: 'b', key: 'k', value: new Uint8Array(1), contentType: 't' },
    },
    now,
  );
  return effects.find((effect) => effect.kind === 'reply')?.outcome.kind;
};

test("MB-26 a restart's heartbeats exceed all those of the previous boot", () => {
  const node = started(6);
  const own = ownBeat(node);
  hears(node, 5 * LIFE + 900_000_000, 'the run before');
  assert.ok(own > 5 * LIFE + 900_000_000);
  assert.deepEqual(
    [node.core.fencing.clones.isStale, node.core.fencing.clones.isCloned, ownBeat(node)],
    [false, false, own],
  );
});

test('MB-26 a stale store jumps past the boot that peers report', () => {
  const node = started(3);
  const effects = hears(node, 42 * LIFE + 7, 'later');
  assert.ok(ownBeat(node) > 42 * LIFE + 7);
  assert.equal(node.core.fencing.clones.isStale, true);
  const row = effects
    .flatMap((effect) => (effect.kind === 'commit' ? effect.batch : []))
    .findLast((mutation) => mutation.kind === 'meta' && mutation.name === BOOT_ROW);
  assert.ok(row?.kind === 'meta' && row.bytes !== undefined);
  const again = started(4, [{ name: BOOT_ROW, bytes: row.bytes }]);
  assert.ok(ownBeat(again) > ownBeat(node));
  assert.equal(again.core.fencing.clones.isStale, true, 'the stale state must survive a restart');
});

for (const when of [
  'when no heartbeat is remembered',
  'also after a heartbeat that nobody showed',
  'also when it was started again since',
]) {
  test(`MB-26 records show staleness ${when}`, () => tellsByRecord(when));
}

function tellsByRecord(when: string): void {
  let node = started(3);
  const team = node.core.team;
  const effects = when.includes('no heartbeat') ? [] : isTold(node, 60 * LIFE + 7, 'later');
  if (when.includes('again'))
    node = started(
      4,
      effects
        .flatMap((effect) => (effect.kind === 'commit' ? effect.batch : []))
        .flatMap((row) =>
          row.kind === 'meta' && row.name === BOOT_ROW && row.bytes !== undefined
            ? [{ name: row.name, bytes: row.bytes }]
            : [],
        ),
    );
  assert.equal(node.core.fencing.clones.isStale, false);
  const later = signRecord(
    {
      member: 'ada',
      incarnation: 42_001,
      status: 'up',
      name: 'Ada',
      machine: 'm',
      zone: undefined,
      weight: 1,
      addresses: [],
      admission: admitMember(team, fakeSigner('ada'), 'ada', 0),
    },
    fakeSigner('ada'),
  );
  const delta = {
    kind: 'gossip-delta',
    records: [encodeMemberRecord(later)],
    buckets: [],
    root: NO_HASH,
    wanted: [],
  } as const;
  node.step({ kind: 'message', from: 'ben', message: delta }, at(1_000));
  assert.equal(node.core.fencing.clones.isStale, true);
  assert.ok((node.core.team.roster.get('ada')?.incarnation ?? 0) > 42_001);
  assert.ok(ownBeat(node) > (effects.length === 0 ? 42 : 60) * LIFE);
}

test('MB-27 a stale store hands over no hint and no partition', () => {
  const node = started(3);
  hears(node, 42 * LIFE, 'later');
  const top = new Uint8Array(8).fill(1);
  const effects = node.step(
    {
      kind: 'message',
      from: 'ben',
      message: {
        kind: 'tree-top',
        id: 5,
        scope: { n: 3, bucket: undefined },
        view: node.core.team.placementHash(),
        top,
      },
    },
    at(1_100),
  );
  const reply = effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.kind === 'tree-top-reply' ? [effect.message] : [],
  );
  assert.deepEqual(
    reply.map(({ verdict }) => verdict),
    ['other-view'],
  );
  assert.ok(node.handoff.partitionFetcher.pendingCount > 0, 'a stale store must refetch its partitions');
  const reconnected = node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } }, at(1_200));
  assert.equal(
    reconnected.some((effect) => effect.kind === 'query' && effect.query.kind === 'hints'),
    false,
  );
});

test("MB-28 one peer's report restricts a clone to gossip", () => {
  const node = started(3);
  node.step({ kind: 'peer', event: { kind: 'refused-as-copy', member: 'ben' } }, at(2_000));
  assert.equal(putOutcome(node, at(2_001)), 'quarantined');
  const read = node.step(
    {
      kind: 'message',
      from: 'ben',
      message: { kind: 'read', id: 1, bucket: 'b', key: 'k', digest: false, asPrimary: true },
    },
    at(2_002),
  );
  assert.deepEqual(
    read.filter((effect) => effect.kind === 'read' || effect.kind === 'send'),
    [],
  );
  assert.ok(
    hears(node, 1, 'x', at(2_003)).every(
      (effect) => effect.kind !== 'send' || effect.message.kind.startsWith('gossip-'),
    ),
  );
});

test('MB-28 a clone sends only gossip and the question for the release', () => {
  const node = testNode({ identity: { boots: 3 }, others: ['ben'] });
  node.start(at(1_000));
  node.step({ kind: 'peer', event: { kind: 'refused-as-copy', member: 'ben' } }, at(2_000));
  const kinds = new Set<string>();
  const look = (effects: readonly Effect[], now: Now): void => {
    for (const effect of effects) {
      if (effect.kind === 'send') kinds.add(effect.message.kind);
      if (effect.kind !== 'query') continue;
      const { query, token } = effect;
      if (query.kind === 'leaves')
        look(node.step({ kind: 'answered', token, answer: { kind: 'leaves', leaves: [] } }, now), now);
      if (query.kind === 'hints')
        look(node.step({ kind: 'answered', token, answer: { kind: 'hints', hints: [] } }, now), now);
    }
  };
  look(node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } }, at(2_500)), at(2_500));
  for (let nowMs = 3_000; nowMs < 40_000; nowMs += 500) {
    look(hears(node, 0, '', at(nowMs)), at(nowMs));
    look(node.step({ kind: 'wake' }, at(nowMs)), at(nowMs));
  }
  assert.deepEqual(
    [...kinds].filter((kind) => !kind.startsWith('gossip-')),
    ['about'],
  );
  assert.ok(kinds.has('gossip-beat'));
});

test('MB-28 a clone is detected only when its boot overtakes this member a second time', () => {
  const node = started(3);
  hears(node, 42 * LIFE + 7, 'later');
  hears(node, 42 * LIFE + 9, 'later');
  assert.equal(node.core.fencing.clones.isCloned, false, 'two heartbeats of one past boot must not count as a clone');
  hears(node, ownBeat(node) + LIFE, 'later', at(3_000));
  assert.equal(node.core.fencing.clones.isCloned, true);
});

test('MB-28 a clone resumes once the other instance stays silent', () => {
  const node = started(3);
  node.step({ kind: 'peer', event: { kind: 'refused-as-copy', member: 'ben' } }, at(2_000));
  for (let nowMs = 3_000; nowMs < 2_000 + CLONE_SILENCE_MS; nowMs += 1_000) node.step({ kind: 'wake' }, at(nowMs));
  assert.equal(node.core.fencing.clones.isCloned, true);
  node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } }, at(2_000 + CLONE_SILENCE_MS));
  for (let nowMs = 2_000 + CLONE_SILENCE_MS; nowMs < 5_000 + CLONE_SILENCE_MS; nowMs += 1_000)
    node.step({ kind: 'wake' }, at(nowMs));
  assert.equal(node.core.fencing.clones.isCloned, false);
});

test('MB-31 an impossible boot number is ignored, also after a restart', () => {
  const node = started(3);
  const own = ownBeat(node);
  for (const heartbeat of [Number.MAX_SAFE_INTEGER, HEARTBEAT_MAX, (BOOTS_MAX + 1) * LIFE])
    hears(node, heartbeat, `to ${heartbeat}`);
  assert.deepEqual([ownBeat(node), node.core.fencing.clones.isStale], [own, false]);
  const effects = node.step({ kind: 'wake' }, at(2_500));
  for (const effect of effects)
    if (effect.kind === 'broadcast' || effect.kind === 'send') decodeMessage(encodeMessage(effect.message));
  assert.ok(effects.some((effect) => effect.kind === 'send' && effect.message.kind === 'gossip-beat'));
  // A row that an older version stored after receiving such a heartbeat.
  const kept = new ByteWriter().varint(9_007_196).u8(0).finish();
  const again = started(4, [{ name: BOOT_ROW, bytes: kept }]);
  assert.ok(ownBeat(again) > own && ownBeat(again) < 6 * LIFE);
});

test('MB-31 overtaking the highest valid boot stays within the wire limits', () => {
  const node = started(3);
  hears(node, BOOTS_MAX * LIFE + LIFE - 1, 'the last');
  assert.ok(ownBeat(node) > BOOTS_MAX * LIFE + LIFE && ownBeat(node) < HEARTBEAT_MAX);
  for (const effect of node.step({ kind: 'addresses', addresses: ['/ip4/10.0.0.1/tcp/1'] }, at(2_500))) {
    if (effect.kind === 'broadcast' || effect.kind === 'send') decodeMessage(encodeMessage(effect.message));
  }
  assert.ok((node.core.team.roster.get('ada')?.incarnation ?? 0) <= INCARNATION_MAX);
});

test('SC-34 an unsigned later boot only triggers a request for proof', () => {
  const node = started(3);
  const effects = isTold(node, 42 * LIFE + 7, 'made up');
  assert.deepEqual(lifeMessages(effects).at(0), {
    to: 'ben',
    member: 'ada',
    boot: 'made up',
    number: 42,
    isPassedOn: false,
    isSigned: false,
  });
  assert.ok(ownBeat(node) > 43 * LIFE);
  let own = ownBeat(node);
  for (let nowMs = 2_000; nowMs < 20_000; nowMs += 1_000) {
    isTold(node, ownBeat(node) + 1_000 + LIFE, 'made up', at(nowMs));
    showsLife(node, 'made up', 50, at(nowMs), 'ben');
  }
  assert.equal(ownBeat(node), own, 'unsigned claims must not raise the heartbeat again within 20 s');
  isTold(node, own + LIFE, 'another', at(22_000));
  assert.ok(ownBeat(node) > own);
  own = ownBeat(node);
  assert.deepEqual(
    [node.core.fencing.clones.isStale, node.core.fencing.clones.isCloned, node.core.fencing.epoch.state],
    [false, false, 'sure'],
  );
  assert.equal(putOutcome(node, at(23_000)), undefined, 'the put must be accepted and in flight');
});

test('SC-34 a boot counts only up to its signed number', () => {
  const node = started(3);
  isTold(node, 42 * LIFE + 7, 'later');
  showsLife(node, 'later', 41);
  assert.equal(
    node.core.fencing.clones.isStale,
    false,
    'a claim above the signed boot must not mark the store as stale',
  );
  showsLife(node, 'later', 42);
  assert.deepEqual([node.core.fencing.clones.isStale, node.core.fencing.clones.isCloned], [true, false]);
  isTold(node, ownBeat(node) + LIFE, 'later', at(3_000));
  assert.equal(node.core.fencing.clones.isCloned, false, 'a claim above the signed boot must not count as a clone');
  showsLife(node, 'later', Math.floor(ownBeat(node) / LIFE) + 4, at(4_000));
  assert.equal(node.core.fencing.clones.isCloned, true);
});

test('SC-35 a member sends its signed boot on connecting and after overtaking', () => {
  const node = testNode({ identity: { boots: 3 }, others: ['ben'] });
  node.start(at(1_000));
  const met = node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } }, at(1_000));
  assert.deepEqual(lifeMessages(met), [
    { to: 'ben', member: 'ada', boot: 'n', number: 3, isPassedOn: false, isSigned: true },
  ]);
  const [again] = lifeMessages(hears(node, 42 * LIFE + 7, 'later'));
  assert.deepEqual(again, { to: 'ben', member: 'ada', boot: 'n', number: 43, isPassedOn: false, isSigned: true });
});

test("SC-35 requests for a boot's proof are answered, or forwarded once with a rate limit", () => {
  const node = testNode({ others: ['ben', 'cleo', 'dan'] });
  node.start(at(1_000));
  for (const member of ['ben', 'cleo', 'dan'])
    node.step({ kind: 'peer', event: { kind: 'connected', member, address: '' } }, at(1_000));
  const question = {
    kind: 'gossip-life',
    member: 'ben',
    boot: 'b2',
    number: 6,
    isPassedOn: false,
    signature: undefined,
  } as const;
  const asks = (from: string, isPassedOn: boolean, nowMs: number): readonly unknown[] =>
    lifeMessages(node.step({ kind: 'message', from, message: { ...question, isPassedOn } }, at(nowMs)));
  const passedOn = ['cleo', 'dan'].map((to) => ({
    to,
    member: 'ben',
    boot: 'b2',
    number: 6,
    isPassedOn: true,
    isSigned: false,
  }));
  assert.deepEqual(asks('ben', true, 2_000), [], 'a request must be forwarded only once');
  assert.deepEqual(asks('ben', false, 2_001), passedOn);
  assert.deepEqual(asks('ben', false, 2_002), []);
  const shows = (number: number): unknown =>
    node.step(
      {
        kind: 'message',
        from: 'dan',
        message: {
          kind: 'gossip-life',
          isPassedOn: true,
          ...signBoot(node.core.team, fakeSigner('ben'), 'b2', number),
        },
      },
      at(2_100),
    );
  shows(5);
  assert.deepEqual(asks('ben', true, 2_200), [], 'an outdated proof must not be sent');
  shows(7);
  assert.deepEqual(asks('ben', true, 2_300), [
    { to: 'ben', member: 'ben', boot: 'b2', number: 7, isPassedOn: true, isSigned: true },
  ]);
});
