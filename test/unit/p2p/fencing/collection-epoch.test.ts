/** RP-6, RP-7: a restored store in a shrinking team. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { admitMember, signRecord } from '../../../../p2p/membership/admission.ts';
import { ByteWriter } from '../../../../p2p/bytes/byte-writer.ts';
import { EPOCH_ROW } from '../../../../p2p/fencing/collection-epoch.ts';
import type { SignedEpoch } from '../../../../p2p/fencing/signed-epochs.ts';
import { SIGNED_EPOCH_ROW, signEpoch } from '../../../../p2p/fencing/signed-epochs.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import { testNode } from '../node/test-node.ts';

const NOW = { nowMs: 1_000, wallMs: 50_000 };

/** Ada's restored store at epoch 5, in a team with Ben. */
function restored(): Node {
  const bytes = new ByteWriter().varint(5).varint(5).varint(2).u8(0).finish();
  const node = testNode({
    identity: { boots: 3, restoredAt: 3 },
    others: ['ben'],
    remembered: [{ name: EPOCH_ROW, bytes }],
  });
  node.start(NOW);
  return node;
}

function leaves({ core, membership: { members } }: Node, member: string): void {
  const admission = admitMember(core.team, fakeSigner('ada'), member, 0);
  const unsigned = {
    member,
    incarnation: 2,
    status: 'left',
    name: member,
    machine: member,
    zone: undefined,
    weight: 1,
    addresses: [],
    admission,
  } as const;
  members.offer(member, [signRecord(unsigned, fakeSigner(member))]);
}

function beatAt(node: Node, nowMs: number): void {
  node.step({ kind: 'wake' }, { nowMs, wallMs: NOW.wallMs });
}

test('RP-7 a restored store trusts its epoch once it has no peers', () => {
  const node = restored();
  beatAt(node, 2_000);
  assert.equal(node.core.fencing.epoch.state, 'unsure');
  leaves(node, 'ben');
  beatAt(node, 3_000);
  assert.equal(node.core.fencing.epoch.state, 'sure');
});

test('RP-6 a store that missed a tombstone collection stays stale after its peers leave', () => {
  const node = restored();
  node.core.fencing.epoch.proofs.take([signEpoch(node.core.team, fakeSigner('ada'), 9)]);
  node.core.fencing.epoch.receive('ben', { raised: 9, minEpoch: 9, isSure: true });
  leaves(node, 'ben');
  node.core.fencing.epoch.refresh();
  assert.equal(node.core.fencing.epoch.state, 'behind');
});

test("SC-30 a peer's epoch archives a store only with its own signature", () => {
  const told = { raised: 9, minEpoch: 9, isSure: true };
  const behind = (proofs: (node: Node) => readonly SignedEpoch[]): string => {
    const node = restored();
    node.core.fencing.epoch.proofs.take(proofs(node));
    node.core.fencing.epoch.receive('ben', told);
    return node.core.fencing.epoch.state;
  };
  assert.equal(
    behind(() => []),
    'unsure',
  );
  assert.equal(
    behind(({ core }) => [signEpoch(core.team, fakeSigner('ada'), 8)]),
    'unsure',
    'a signature for an earlier epoch must not count',
  );
  assert.equal(
    behind(({ core }) => [signEpoch(core.team, fakeSigner('ben'), 9)]),
    'unsure',
    "another member's epoch must not count",
  );
  assert.equal(
    behind(({ core }) => [{ ...signEpoch(core.team, fakeSigner('ben'), 9), member: 'ada' }]),
    'unsure',
    'a forged signature must not count',
  );
  assert.equal(
    behind(() => [signEpoch({ id: 'other' }, fakeSigner('ada'), 9)]),
    'unsure',
    'a signature for another team must not count',
  );
  assert.equal(
    behind(({ core }) => [signEpoch(core.team, fakeSigner('ada'), 9)]),
    'behind',
  );
});

test('RP-11 a member that was unknown during a tombstone collection keeps its store', () => {
  const node = restored();
  const { epoch } = node.core.fencing;
  const told = { raised: 9, minEpoch: 9, isSure: true };
  const hearAt = (nowMs: number): void => {
    beatAt(node, nowMs);
    epoch.receive('ben', told);
    for (const effect of node.core.kernel.takeEffects())
      if (effect.kind === 'commit')
        node.step({ kind: 'committed', token: effect.token }, { nowMs, wallMs: NOW.wallMs });
  };
  hearAt(2_000);
  hearAt(11_999);
  assert.deepEqual([epoch.readEpoch, epoch.state], [5, 'unsure']);
  hearAt(12_000);
  assert.deepEqual([epoch.readEpoch, epoch.minEpoch, epoch.proofs.epochOf('ada')], [9, 5, 9]);
  hearAt(13_000);
  assert.equal(epoch.state, 'sure');
});

test('SC-32 signed epochs survive a restart, changed rows do not', () => {
  const node = restored();
  node.core.fencing.epoch.proofs.take([
    signEpoch(node.core.team, fakeSigner('ben'), 9),
    signEpoch(node.core.team, fakeSigner('ada'), 7),
  ]);
  const rows = node.core.kernel.takeEffects().flatMap((effect) => (effect.kind === 'commit' ? effect.batch : []));
  const remembered = rows.flatMap((row) =>
    row.kind === 'meta' && row.bytes !== undefined ? [{ name: row.name, bytes: row.bytes }] : [],
  );
  const [ben, ada] = remembered;
  assert.ok(ben !== undefined && ada !== undefined);
  const again = testNode({
    others: ['ben'],
    remembered: [
      ben,
      { ...ada, bytes: ada.bytes.with(0, 8) },
      { name: `${SIGNED_EPOCH_ROW}cleo`, bytes: new Uint8Array(1) },
    ],
  });
  again.start(NOW);
  assert.deepEqual(
    ['ben', 'ada', 'cleo'].map((name) => again.core.fencing.epoch.proofs.epochOf(name)),
    [9, 0, 0],
  );
});
