// @tier full: a long simulation; the random seeds check the same invariants
/** SC-30 to SC-32: a member archives its store only if peers present an epoch that the member itself has signed. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EPOCH_MAX } from '../../../p2p/bounds.ts';
import { signEpoch } from '../../../p2p/fencing/signed-epochs.ts';
import { fakeSigner } from '../world/fake-signer.ts';
import { ALL, everywhere, CollectionLab } from '../versions/collection-lab.ts';

test('SC-31 a vote counts only with the voter’s own signature', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  lab.run(5_000);
  const { core, epoch, ask } = lab.proposal('ben', 'k');
  assert.deepEqual(ask('hold'), [0]);
  const { proofs } = core.fencing.epoch;
  proofs.take([
    signEpoch(core.team, fakeSigner('ada'), epoch),
    { ...signEpoch(core.team, fakeSigner('ada'), epoch), member: 'cleo' },
  ]);
  lab.run(11_000);
  assert.deepEqual([ask('seal'), core.fencing.epoch.minEpoch], [[], 0]);
  proofs.take([signEpoch(core.team, fakeSigner('cleo'), epoch)]);
  assert.deepEqual([ask('seal'), core.fencing.epoch.minEpoch], [[0], epoch]);
});

test('SC-30 a forged epoch archives no store', () => {
  const lab = new CollectionLab({ up: [...ALL, 'dan'] });
  lab.fill('notes', 40);
  lab.run(2_000);
  const held = (): readonly number[] => ALL.map((name) => lab.member(name).disk.objects.size);
  const before = held();
  const { core } = lab.member('dan').node!;
  const forged = {
    kind: 'gossip-beat',
    id: 7,
    heartbeat: core.team.heartbeats.of('dan') + 1,
    boot: core.kernel.identity.bootNonce,
    root: core.team.facts.root(),
    raised: EPOCH_MAX,
    minEpoch: EPOCH_MAX,
    isSure: true,
    news: [],
  } as const;
  for (const name of ALL) lab.member(name).feed({ kind: 'message', from: 'dan', message: forged });
  lab.isolate('dan');
  lab.run(60_000);
  assert.deepEqual(held(), before);
  assert.deepEqual(
    ALL.map((name) => lab.core(name).fencing.epoch.state),
    ['sure', 'sure', 'sure'],
  );
  assert.equal(lab.put('notes', 'k1', 'x')?.kind, 'written');
});

test('SC-34 forged boots of other members stop no member', () => {
  const lab = new CollectionLab({ up: [...ALL, 'dan'] });
  lab.fill('notes', 20);
  for (let second = 0; second < 60; second += 1) {
    const { core } = lab.member('dan').node!;
    for (const name of ALL) {
      const news = [
        {
          member: name,
          heartbeat: lab.core(name).team.heartbeats.of(name) + 1_000,
          boot: 'made-up',
          isLost: second % 2 === 0,
        },
      ];
      const beat = {
        heartbeat: core.team.heartbeats.of('dan'),
        boot: core.kernel.identity.bootNonce,
        root: core.team.facts.root(),
        raised: 0,
        minEpoch: 0,
        isSure: false,
        news,
      };
      lab.member(name).feed({ kind: 'message', from: 'dan', message: { kind: 'gossip-beat', id: 7, ...beat } });
    }
    lab.run(1_000);
    for (const name of ALL) {
      assert.deepEqual(
        [lab.core(name).fencing.clones.isCloned, lab.core(name).fencing.clones.isStale],
        [false, false],
        name,
      );
      assert.equal(lab.put('notes', 'k', `${second}`, name)?.kind, 'written');
    }
  }
});

test('SC-32 one peer’s epoch proofs are enough to archive a restored store', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.run(5_000);
  const image = lab.member('cleo').disk.image();
  lab.delete('k');
  lab.days(32);
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
  for (const name of ALL) lab.member(name).stop();
  lab.member('cleo').restore(image);
  lab.member('cleo').disk.isRestored = false;
  for (const name of ['ben', 'cleo']) lab.member(name).start();
  lab.until('the store is archived', () => lab.on('k').includes('cleo nothing'));
  lab.until(
    "the member's epoch is known again",
    () => lab.core('cleo').fencing.epoch.isSure && lab.core('cleo').fencing.epoch.minEpoch > 0,
  );
  // Cleo now holds the epoch proofs too and can present them to others, although her new store started empty.
  lab.run(5_000);
  for (const name of ALL)
    assert.ok(lab.core('cleo').fencing.epoch.proofs.epochOf(name) >= lab.core('ben').fencing.epoch.minEpoch, name);
});
