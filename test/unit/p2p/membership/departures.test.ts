import assert from 'node:assert/strict';
import { test } from 'node:test';
import { admitMember, signRecord } from '../../../../p2p/membership/admission.ts';
import type { Command, Outcome } from '../../../../p2p/kernel/commands.ts';
import type { Effect } from '../../../../p2p/kernel/events.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { decodeRecord, encodeMemberRecord } from '../../../../p2p/membership/member-record.ts';
import { MEMBER_ROW } from '../../../../p2p/membership/local-member.ts';
import type { MemberRecord, OwnStatus } from '../../../../p2p/types.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import { testNode } from '../node/test-node.ts';

const NOW = { nowMs: 1_000, wallMs: 50_000 };

function recordOf(member: string, incarnation: number, status: OwnStatus): MemberRecord {
  const team = testNode().core.team;
  const admission = admitMember(team, fakeSigner('ada'), member, 0);
  const unsigned = {
    member,
    incarnation,
    status,
    name: member,
    machine: member,
    zone: undefined,
    weight: 1,
    addresses: [],
    admission,
  };
  return signRecord(unsigned, fakeSigner(member));
}

function ask(
  node: Node,
  command: Command,
): { readonly outcome: Outcome | undefined; readonly effects: readonly Effect[] } {
  const effects = begin(node, command);
  // Complete every commit immediately.
  for (const effect of effects)
    if (effect.kind === 'commit') effects.push(...node.step({ kind: 'committed', token: effect.token }, NOW));
  const replies = effects.flatMap((effect) => (effect.kind === 'reply' ? [effect.outcome] : []));
  return { outcome: replies[0], effects };
}

function begin(node: Node, command: Command): Effect[] {
  return [...node.step({ kind: 'client', token: 9, command }, NOW)];
}

/** Completes all commits among the effects. */
function commitAll(node: Node, effects: readonly Effect[]): readonly Effect[] {
  return effects.flatMap((effect) =>
    effect.kind === 'commit' ? node.step({ kind: 'committed', token: effect.token }, NOW) : [],
  );
}

const PUT: Command = { kind: 'put', bucket: 'b', key: 'k', value: new Uint8Array([1]), contentType: 't/x' };

function isHeard(effects: readonly Effect[]): boolean {
  return effects.some(
    (effect) => effect.kind === 'send' && effect.to === 'ben' && effect.message.kind === 'gossip-delta',
  );
}

test('MB-16 a returning member joins despite old records of its leaving', () => {
  const node = testNode({
    profile: { firstStatus: 'joining', introduced: [recordOf('ada', 7, 'left'), recordOf('ben', 1, 'up')] },
  });
  node.start(NOW);
  const own = node.core.team.roster.get('ada');
  const said = own?.incarnation ?? 0;
  assert.deepEqual([own?.status, said > 7, node.core.team.departed], ['joining', true, undefined]);
  node.membership.members.offer('ben', [recordOf('ada', said + 13, 'left')]);
  assert.deepEqual(
    [node.core.team.roster.get('ada')?.status, node.core.team.roster.get('ada')?.incarnation],
    ['joining', said + 14],
  );
});

test('MB-16 a leave names the members it needs, and ends cleanly', () => {
  const node = testNode({
    profile: { introduced: [recordOf('ada', 1, 'up'), recordOf('ben', 1, 'up'), recordOf('cleo', 1, 'up')] },
  });
  node.start(NOW);
  node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '/x' } }, NOW);
  node.membership.members.departures.handedOver();
  assert.deepEqual([node.membership.members.status, node.membership.members.departures.waitingFor()], ['up', []]);
  assert.equal(ask(node, { kind: 'leave', force: false }).outcome?.kind, 'departing');
  assert.deepEqual(
    [node.membership.members.status, node.membership.members.departures.waitingFor()],
    ['leaving', ['cleo']],
  );
  node.membership.members.departures.handedOver();
  commitAll(node, node.core.kernel.takeEffects());
  assert.deepEqual([node.membership.members.status, node.core.team.roster.get('ada')?.said], ['left', 'left']);
  assert.equal(ask(node, PUT).outcome?.kind, 'no-team');
});

test('TR-32 leaving is durable before it is announced', () => {
  const node = testNode({ profile: { introduced: [recordOf('ada', 1, 'up'), recordOf('ben', 1, 'up')] } });
  node.start(NOW);
  node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '/x' } }, NOW);
  ask(node, { kind: 'leave', force: false });
  node.membership.members.departures.handedOver();
  const asked = [
    ...node.core.kernel.takeEffects(),
    ...begin(node, { kind: 'rename', name: 'other', person: undefined }),
  ];
  assert.deepEqual(
    [node.membership.members.status, node.core.team.roster.get('ada')?.said, isHeard(asked)],
    ['leaving', 'leaving', false],
  );
  // The rename's record is newer on disk, so the member signs `left` again.
  const again = commitAll(node, asked);
  assert.deepEqual([node.membership.members.status, isHeard(again)], ['leaving', false]);
  assert.ok(isHeard(commitAll(node, again)));
  assert.deepEqual(
    [node.membership.members.status, node.core.team.roster.get('ada')?.said, node.core.team.roster.get('ada')?.name],
    ['left', 'left', 'other'],
  );
});

test('TR-32 a failed commit of the leave is retried before announcing it', () => {
  const node = testNode({ profile: { introduced: [recordOf('ada', 1, 'up'), recordOf('ben', 1, 'up')] } });
  node.start(NOW);
  node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '/x' } }, NOW);
  const effects = begin(node, { kind: 'leave', force: true });
  const refused = effects.flatMap((effect) =>
    effect.kind === 'commit'
      ? node.step({ kind: 'store-failed', token: effect.token, failure: 'read-only', message: 'full' }, NOW)
      : [],
  );
  assert.deepEqual([node.membership.members.status, isHeard([...effects, ...refused])], ['up', false]);
  assert.equal(ask(node, PUT).outcome?.kind, 'no-team');
  const again = node.step({ kind: 'wake' }, { nowMs: NOW.nowMs + 1_000, wallMs: NOW.wallMs + 1_000 });
  assert.ok(isHeard(commitAll(node, again)));
  assert.equal(node.membership.members.status, 'left');
});

test('MB-18 only a completed handoff is recorded as one, until the member returns', () => {
  for (const force of [false, true]) {
    const node = testNode({ profile: { introduced: [recordOf('ada', 1, 'up'), recordOf('ben', 1, 'up')] } });
    const { team, kernel } = node.core;
    node.start(NOW);
    ask(node, { kind: 'leave', force: false });
    assert.equal(team.hasHandedOver('ada'), false);
    const forced = force ? begin(node, { kind: 'leave', force }) : [];
    node.membership.members.departures.handedOver();
    commitAll(node, [...forced, ...kernel.takeEffects()]);
    assert.deepEqual([team.departed, team.hasHandedOver('ada')], ['left', !force]);

    const returned = testNode({ profile: { firstStatus: 'joining', introduced: team.roster.all() } });
    returned.start(NOW);
    ask(returned, { kind: 'leave', force: true });
    assert.deepEqual([returned.core.team.departed, returned.core.team.hasHandedOver('ada')], ['left', false]);
  }
});

test('TR-33 a former member announces its departure to every peer that connects', () => {
  const node = testNode({
    profile: { introduced: [recordOf('ben', 1, 'up')] },
    remembered: [{ name: `${MEMBER_ROW}ada`, bytes: encodeMemberRecord(recordOf('ada', 7, 'left')) }],
  });
  node.start(NOW);
  assert.equal(node.core.team.departed, 'left');
  const effects = node.step({ kind: 'peer', event: { kind: 'connected', member: 'ben', address: '/x' } }, NOW);
  const told = effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.kind === 'gossip-delta' ? effect.message.records.map(decodeRecord) : [],
  );
  assert.deepEqual(
    told.map(({ member, said }) => [member, said]),
    [['ada', 'left']],
  );
});

test('MB-15 a connected member is told of its removal and ignored', () => {
  const node = testNode({
    profile: { introduced: [recordOf('ada', 1, 'up'), recordOf('ben', 1, 'up'), recordOf('cleo', 1, 'up')] },
  });
  node.start(NOW);
  for (const member of ['ben', 'cleo'])
    node.step({ kind: 'peer', event: { kind: 'connected', member, address: '/x' } }, NOW);
  const { outcome, effects } = ask(node, { kind: 'remove-member', member: 'ben' });
  assert.equal(outcome?.kind, 'removed');
  assert.ok(
    effects.some((effect) => effect.kind === 'send' && effect.to === 'ben' && effect.message.kind === 'gossip-delta'),
  );
  const read = { kind: 'read', id: 1, bucket: 'b', key: 'k', digest: false, asPrimary: false } as const;
  assert.deepEqual(node.step({ kind: 'message', from: 'ben', message: read }, NOW), []);
  assert.ok(node.step({ kind: 'message', from: 'cleo', message: read }, NOW).length > 0);
  const introduced = effects.findLast((effect) => effect.kind === 'introduce');
  assert.deepEqual(
    introduced?.peers.map(({ member }) => member),
    ['cleo'],
  );
});

test('MB-13 removal rejects unknown members and oneself, and is idempotent', () => {
  const node = testNode({ profile: { introduced: [recordOf('ada', 1, 'up'), recordOf('ben', 1, 'up')] } });
  node.start(NOW);
  assert.equal(ask(node, { kind: 'remove-member', member: 'zoe' }).outcome?.kind, 'not-found');
  assert.equal(ask(node, { kind: 'remove-member', member: 'ada' }).outcome?.kind, 'bad-request');
  assert.equal(ask(node, { kind: 'remove-member', member: 'ben' }).outcome?.kind, 'removed');
  const removal = node.core.team.roster.get('ben')?.removal;
  assert.equal(ask(node, { kind: 'remove-member', member: 'ben' }).outcome?.kind, 'removed');
  assert.equal(node.core.team.roster.get('ben')?.removal, removal);
  assert.equal(
    ask(node, { kind: 'leave', force: false }).outcome?.kind,
    'bad-request',
    'the last member must not leave without force',
  );
});

test('MB-15 a removed member has no peers but remembers the team', () => {
  const node = testNode({ others: ['ben'] });
  node.start(NOW);
  assert.deepEqual(node.core.team.peers(), ['ben']);
  node.core.team.departed = 'removed';
  assert.deepEqual([node.core.team.peers(), node.core.team.roster.members()], [[], ['ada', 'ben']]);
});
