import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RemovalAdvice } from '../../../../p2p/handoff/removal-advice.ts';
import { ByteWriter } from '../../../../p2p/bytes/byte-writer.ts';
import { DEFAULT_SETTINGS } from '../../../../p2p/index.ts';
import type { Effect, Event } from '../../../../p2p/kernel/events.ts';
import { signRecord } from '../../../../p2p/membership/admission.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import { testNode } from '../node/test-node.ts';

const NOW = { nowMs: 0, wallMs: 0 };
const OUTDATED: Event = { kind: 'peer', event: { kind: 'outdated', member: 'ben' } };

const step = (node: Node, event: Event): readonly Effect[] => node.step(event, NOW);
const benAt = (node: Node) => node.membership.members.snapshot().find(({ record }) => record.member === 'ben');

function started(init: Parameters<typeof testNode>[0] = {}): Node {
  const node = testNode({ others: ['ben', 'cleo'], ...init });
  node.start(NOW);
  return node;
}

test('MB-199 only the first refused hello has effects, and the peer’s relayed broadcasts have none', () => {
  const node = started();
  assert.ok(step(node, OUTDATED).some(({ kind }) => kind === 'commit'));
  assert.deepEqual(step(node, OUTDATED), []);
  const message = { kind: 'heartbeat', member: 'ben', heartbeat: 99, boot: 'b', record: undefined } as const;
  assert.deepEqual(step(node, { kind: 'message', from: 'ben', message }), []);
  assert.equal(node.core.team.heartbeats.of('ben'), 0);
});

test('MB-200 a device that 0.11 has refused stays refused, without its release', () => {
  const bytes = new ByteWriter().u8(1).text('ben').text('0.9.0').finish();
  const node = started({ remembered: [{ name: 'self/refused-release/ben', bytes }] });
  assert.deepEqual([benAt(node)?.needsUpdate, benAt(node)?.release], [true, undefined]);
});

test('MB-199 a missed quorum during a join does not advise removing a device that needs an update', () => {
  const node = started();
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
  step(node, OUTDATED);
  assert.equal(advice(), undefined);
});
