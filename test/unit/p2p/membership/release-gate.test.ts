import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RemovalAdvice } from '../../../../p2p/handoff/removal-advice.ts';
import { DEFAULT_CONFIG, DEFAULT_SETTINGS, isReleaseTooOld } from '../../../../p2p/index.ts';
import type { Effect, Event } from '../../../../p2p/kernel/events.ts';
import { signRecord } from '../../../../p2p/membership/admission.ts';
import { HELD_BYTES_MAX, HELD_FRAMES_MAX } from '../../../../p2p/membership/release-gate.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { UPGRADED_ROW } from '../../../../p2p/ports.ts';
import type { Message, MessageKind } from '../../../../p2p/wire/message.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import { testNode } from '../node/test-node.ts';

const step = (node: Node, event: Event, nowMs = 0): readonly Effect[] => node.step(event, { nowMs, wallMs: nowMs });
const fromBen = (node: Node, message: Message, nowMs = 0): readonly Effect[] =>
  step(node, { kind: 'message', from: 'ben', message }, nowMs);
const report = (node: Node, release: string, nowMs = 0): readonly Effect[] =>
  fromBen(node, { kind: 'about-reply', id: 0, wallMs: 0, release }, nowMs);
const sent = (effects: readonly Effect[]): readonly Message[] =>
  effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));
const idsOf = (effects: readonly Effect[], kind: MessageKind): readonly number[] =>
  sent(effects).flatMap((message) => (message.kind === kind && 'id' in message ? [message.id] : []));

/** Ben has connected with hello version 1. */
function holding(others = ['ben']): { readonly node: Node; readonly opening: readonly Effect[] } {
  const node = testNode({ others });
  node.start({ nowMs: 0, wallMs: 0 });
  const event = { kind: 'connected', member: 'ben', address: '', mayBeTooOld: true } as const;
  return { node, opening: step(node, { kind: 'peer', event }) };
}

test('MB-198 releases before 0.10 are too old', () => {
  const releases = ['0.1.0', '0.9.12', '0.10.0', '0.11.0-rc.1', '1.0.0', '', undefined];
  assert.deepEqual(releases.filter(isReleaseTooOld), ['0.1.0', '0.9.12']);
});

test('QP-137 after its own update, a member expects sloppy writes of each teammate until it sees its hello', () => {
  const node = testNode({ others: ['ben', 'cleo'], remembered: [{ name: UPGRADED_ROW, bytes: Uint8Array.of(1) }] });
  const rows = node.start({ nowMs: 0, wallMs: 0 }).flatMap((effect) => (effect.kind === 'commit' ? effect.batch : []));
  assert.ok(rows.some((row) => row.kind === 'meta' && row.name === UPGRADED_ROW && row.bytes === undefined));
  step(node, { kind: 'peer', event: { kind: 'connected', member: 'ben', address: '' } });
  assert.deepEqual([...node.core.team.buckets.sloppyByDefault], ['cleo']);
});

test('MB-198 a held peer is asked until it reports a release, and its own question is answered', () => {
  const { node, opening } = holding();
  assert.deepEqual(
    sent(opening).map(({ kind }) => kind),
    ['gossip-beat', 'about'],
  );
  assert.deepEqual(idsOf(fromBen(node, { kind: 'about', id: 7 }), 'about-reply'), [7]);
  report(node, '');
  assert.equal(idsOf(step(node, { kind: 'wake' }, 1_000), 'about').length, 1);
  assert.notEqual(node.core.team.liveness('ben'), 'alive');
});

test('MB-198 the connection of a held peer that has fallen silent is dropped', () => {
  const { node } = holding();
  const drops: Effect[] = [];
  for (let nowMs = 1_000; nowMs <= DEFAULT_CONFIG.downAfterMs + 5_000; nowMs += 1_000)
    drops.push(...step(node, { kind: 'wake' }, nowMs).filter(({ kind }) => kind === 'drop'));
  assert.deepEqual(drops, [{ kind: 'drop', member: 'ben' }]);
});

test('MB-198 held messages are delivered in order, up to a number', () => {
  const { node } = holding();
  const ids = Array.from({ length: HELD_FRAMES_MAX + 10 }, (_, id) => id);
  for (const id of ids) assert.deepEqual(sent(fromBen(node, { kind: 'probe', id })), []);
  assert.deepEqual(idsOf(report(node, '0.10.0'), 'probe-reply'), ids.slice(0, HELD_FRAMES_MAX));
});

test('MB-198 held messages are delivered up to a size', () => {
  const { node } = holding();
  const query = new Uint8Array(HELD_BYTES_MAX / 4 - 100);
  const served: number[] = [];
  node.requests.indexQueries.serve = (_, { id }, answer) => {
    served.push(id);
    answer();
  };
  for (let id = 1; id <= 6; id += 1) fromBen(node, { kind: 'index-query', id, query, timeoutMs: 1_000 });
  report(node, '0.10.0');
  assert.deepEqual(served, [1, 2, 3, 4]);
});

test('MB-198 a forwarded write is coordinated after a short hold, but not after a long one', () => {
  const coordinated = [10, 4_000].map((heldMs) => {
    const { node } = holding();
    const ids: number[] = [];
    node.requests.clients.forwarded = (_, { id }) => void ids.push(id);
    const put = { bucket: 'b', key: 'k', value: undefined, contentType: '', context: undefined, imported: undefined };
    const how = { w: 'one', sloppy: false, timeoutMs: 2_000, writeId: 'w', writtenBy: 'ben' };
    fromBen(node, { kind: 'forward-put', id: 1, ...put, ...how });
    for (let nowMs = 1_000; nowMs < heldMs; nowMs += 1_000) step(node, { kind: 'wake' }, nowMs);
    report(node, '0.10.0', heldMs);
    return ids;
  });
  assert.deepEqual(coordinated, [[1], []]);
});

test('MB-199 nothing passes after a report of 0.6, not even a relayed broadcast', () => {
  const { node } = holding();
  fromBen(node, { kind: 'probe', id: 1 });
  const effects = report(node, '0.6.0');
  assert.deepEqual(sent(effects), []);
  assert.deepEqual(
    effects.filter(({ kind }) => kind === 'drop'),
    [{ kind: 'drop', member: 'ben', untilRestart: true }],
  );
  assert.deepEqual(fromBen(node, { kind: 'about', id: 2 }), []);
  fromBen(node, { kind: 'heartbeat', member: 'ben', heartbeat: 99, boot: 'b', record: undefined });
  assert.equal(node.core.team.heartbeats.of('ben'), 0);
  node.core.kernel.send('ben', 'quorum', { kind: 'about', id: 3 });
  assert.deepEqual(node.core.kernel.takeEffects(), []);
});

test('MB-199 a missed quorum during a join does not advise removing a device that needs an update', () => {
  const { node } = holding(['ben', 'cleo']);
  const { kernel, team, releases } = node.core;
  const joining = signRecord({ ...team.roster.get('cleo')!, incarnation: 2, status: 'joining' }, fakeSigner('cleo'));
  node.membership.members.offer('cleo', [joining]);
  const advice = (): readonly string[] | undefined =>
    new RemovalAdvice(kernel, team, releases, () => 0).addTo(
      { kind: 'unreachable', needed: 2, acks: 1, durable: 1 },
      { kind: 'put', bucket: 'b', key: 'k', value: undefined, contentType: '' },
    ).removable;
  const mark = (member: string): boolean =>
    team.buckets.merge({
      bucket: `.ringleaf-level-4-ab12-${member}`,
      version: 0,
      by: member,
      settings: DEFAULT_SETTINGS,
    });
  mark('ada');
  assert.equal(advice(), undefined, 'ben has never run 0.6 or later');
  mark('ben');
  assert.deepEqual(advice(), ['ben']);
  report(node, '0.6.0');
  assert.equal(advice(), undefined);
});
