// @tier full: a long simulation; the random seeds check the same invariants
/** Tombstone collection by unanimous vote, in small teams on virtual time. Days pass by advancing the wall clocks. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { signEpoch } from '../../../p2p/fencing/signed-epochs.ts';
import { fakeSigner } from '../world/fake-signer.ts';
import { ALL, CONFIG, DAY_MS, everywhere, CollectionLab, refOf } from './collection-lab.ts';

test('RP-2 RP-4 an old tombstone is removed everywhere, with the key’s history', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  lab.days(29);
  assert.deepEqual(lab.on('k'), everywhere('(deleted)'));
  lab.days(2);
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
  for (const { disk, node } of lab.members.values()) {
    assert.equal(disk.image().versions.size, 0);
    assert.equal(node?.repair.votes.collected, 1);
  }
  assert.deepEqual(lab.reaping(), { waiting: 0, blockedBy: [] });
});

test('RP-10 a store with a slow purge delays tombstone collection but does not block it', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  lab.member('ben').disk.purgeMs = 4 * CONFIG.collectionQuietMs;
  lab.days(31);
  lab.run(5 * 60_000);
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
});

test('RP-10 nothing is purged for keys withdrawn from tombstone collection', () => {
  const lab = new CollectionLab();
  let purges = 0;
  for (const { disk } of lab.members.values()) {
    const { query } = disk;
    disk.query = (asked, answer) => {
      purges += Number(asked.kind === 'purge');
      query.call(disk, asked, answer);
    };
  }
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  lab.days(29);
  for (const member of lab.members.values()) member.jump(2 * DAY_MS);
  lab.until('all members have raised their epoch', () =>
    [...lab.members.values()].every(({ node }) => (node?.core.fencing.epoch.highest ?? 0) > 0),
  );
  assert.equal(purges, 0);
  lab.put('notes', 'k', 'again');
  lab.run(60_000);
  assert.equal(purges, 0);
});

test('RP-2 tombstones are kept for as long as the bucket’s history', () => {
  const lab = new CollectionLab();
  assert.equal(
    lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { historyDays: 60 } })?.kind,
    'settings',
  );
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  lab.days(58);
  assert.deepEqual(lab.on('k'), everywhere('(deleted)'));
  lab.days(4);
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
});

test('RP-1 a revived key’s age restarts when it is deleted again', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  lab.days(20);
  lab.put('notes', 'k', 'eggs');
  lab.days(20);
  assert.ok(
    lab.on('k').every((held) => held.includes('eggs')),
    lab.on('k').join(),
  );
  lab.delete('k');
  lab.days(20);
  assert.deepEqual(lab.on('k'), everywhere('(deleted)'));
  lab.days(12);
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
});

test('RP-3 RP-8 no tombstone is collected while a member is offline', () => {
  const lab = new CollectionLab();
  for (const key of ['gone', 'again', 'late']) lab.put('notes', key, `old ${key}`);
  lab.run(5_000);
  lab.member('cleo').crash();
  lab.run(60_000);
  lab.delete('gone');
  lab.delete('again');
  lab.days(35);
  lab.put('notes', 'again', 'new');
  lab.delete('late', 'ben');
  lab.days(60);
  assert.deepEqual(lab.on('gone'), ['ada (deleted)', 'ben (deleted)', 'cleo old gone']);
  assert.deepEqual(lab.reaping().blockedBy, ['cleo']);
  assert.ok(lab.reaping().waiting >= 2);
  lab.member('cleo').start();
  lab.days(3);
  for (const key of ['gone', 'late']) assert.deepEqual(lab.on(key), everywhere('nothing'), key);
  assert.deepEqual(lab.reaping(), { waiting: 0, blockedBy: [] });
  const again = lab.ask('cleo', { kind: 'get', bucket: 'notes', key: 'again', r: 'all' });
  assert.ok(again?.kind === 'read');
  assert.ok(again.siblings.some(({ value }) => value !== undefined && new TextDecoder().decode(value) === 'new'));
  assert.ok(again.siblings.every(({ value }) => value === undefined || new TextDecoder().decode(value) === 'new'));
});

test('RP-9 each waiting tombstone is counted by one member, with the reason', () => {
  const lab = new CollectionLab();
  const keys = Array.from({ length: 12 }, (_, index) => `k${index}`);
  const mine = (name: string): number => keys.filter((key) => lab.primaries(refOf(key))[0] === name).length;
  assert.ok(
    ALL.every((name) => mine(name) > 0),
    'each member must be the proposer of some tombstones',
  );
  const status = (name: string) => lab.progress(name);
  const nothing = { waiting: 0, reaped: 0, blockedBy: [] };
  for (const key of keys) lab.put('notes', key, 'milk');
  for (const key of keys) lab.delete(key);
  lab.days(20);
  assert.deepEqual(ALL.map(status), [nothing, nothing, nothing], 'no tombstone may be due yet');
  const undo = lab.isolate('cleo');
  lab.days(12);
  assert.deepEqual(status('ada'), { waiting: mine('ada'), reaped: 0, blockedBy: ['cleo'] });
  assert.deepEqual(status('ben'), { waiting: mine('ben'), reaped: 0, blockedBy: ['cleo'] });
  assert.deepEqual(
    [...(status('cleo')?.blockedBy ?? [])].sort(),
    ['ada', 'ben'],
    'an isolated member must report its peers as blocking',
  );
  undo();
  lab.days(1);
  const all = { waiting: 0, reaped: keys.length, blockedBy: [] };
  assert.deepEqual(ALL.map(status), [all, all, all]);
});

test('RP-9 the status names a member that votes against collecting a tombstone', () => {
  const lab = new CollectionLab();
  const key =
    Array.from({ length: 50 }, (_, index) => `k${index}`).find((one) => lab.primaries(refOf(one))[0] === 'ada') ??
    assert.fail();
  lab.put('notes', key, 'milk');
  const object = lab.member('ben').disk.objects.get(refOf(key).id)?.bytes ?? new Uint8Array();
  lab.delete(key);
  lab.member('ben').disk.hints.set('nobody', new Map([[refOf(key).id, { target: 'nobody', ref: refOf(key), object }]]));
  lab.days(32);
  assert.deepEqual(lab.progress('ada'), { waiting: 1, reaped: 0, blockedBy: ['ben'] });
  lab.put('notes', key, 'eggs');
  lab.run(20_000);
  assert.deepEqual(lab.progress('ada'), { waiting: 0, reaped: 0, blockedBy: [] });
});

test('RP-3 any hint for a key prevents collecting its tombstone', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  const object = lab.member('ben').disk.objects.get(refOf('k').id)?.bytes ?? new Uint8Array();
  lab.delete('k');
  const { disk } = lab.member('ben');
  disk.hints.set('nobody', new Map([[refOf('k').id, { target: 'nobody', ref: refOf('k'), object }]]));
  lab.days(33);
  assert.deepEqual(lab.on('k'), everywhere('(deleted)'));
  assert.deepEqual(lab.reaping().blockedBy, lab.primaries(refOf('k'))[0] === 'ben' ? [] : ['ben']);
  disk.hints.clear();
  lab.days(1);
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
});

test('RP-3 RP-4 a write between two votes cancels tombstone collection', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  let phases = '';
  lab.onMessage = (_, to, message) => {
    if (message.kind !== 'reap') return;
    phases += message.phase[0];
    if (phases === 'hh')
      lab.queue.after(2_000, () =>
        lab
          .member(to)
          .execute(
            { kind: 'put', bucket: 'notes', key: 'k', value: new TextEncoder().encode('eggs'), contentType: 't' },
            () => undefined,
          ),
      );
  };
  lab.days(32);
  assert.match(phases, /^hhss/, 'both voting phases must reach every peer');
  assert.ok(!phases.startsWith('hhssd'), 'no drop request may follow');
  assert.ok(
    lab.on('k').every((held) => held.includes('eggs')),
    lab.on('k').join(),
  );
});

test('RP-4 a write after the last vote survives tombstone collection', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  let isWritten = false;
  lab.onMessage = (_, to, message) => {
    if (message.kind !== 'reap' || message.phase !== 'drop' || isWritten) return;
    isWritten = true;
    lab
      .member(to)
      .execute(
        { kind: 'put', bucket: 'notes', key: 'k', value: new TextEncoder().encode('eggs'), contentType: 't' },
        () => undefined,
      );
  };
  lab.days(32);
  assert.ok(isWritten);
  assert.ok(
    lab.on('k').every((held) => held.includes('eggs')),
    lab.on('k').join(),
  );
});

test('RP-5 objects read before a tombstone collection are refused permanently', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.run(2_000);
  const object = lab.member('ben').disk.objects.get(refOf('k').id)?.bytes ?? new Uint8Array();
  lab.delete('k');
  lab.days(32);
  const readEpoch = lab.core('ben').fencing.epoch.readEpoch;
  assert.ok(readEpoch > 0);
  const late = (read: number): void => {
    lab
      .member('ada')
      .feed({
        kind: 'message',
        from: 'ben',
        message: {
          kind: 'replicate',
          id: 0,
          bucket: 'notes',
          key: 'k',
          object,
          standsFor: undefined,
          asPrimary: false,
          readEpoch: read,
        },
      });
    lab.run(20_000);
  };
  late(readEpoch - 1);
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
  late(readEpoch);
  assert.deepEqual(lab.on('k'), everywhere('milk'), 'the control write must be accepted');
});

for (const isNoticed of [true, false]) {
  test(`RP-6 a stale backup is archived, ${isNoticed ? 'detected from its files' : 'detected by the team'}`, () => {
    const lab = new CollectionLab();
    lab.put('notes', 'k', 'milk');
    lab.put('notes', 'lives', 'bread');
    lab.run(5_000);
    const image = lab.member('cleo').disk.image();
    lab.delete('k');
    lab.days(32);
    assert.deepEqual(lab.on('k'), everywhere('nothing'));
    lab.member('cleo').restore(image);
    lab.member('cleo').disk.isRestored = isNoticed;
    assert.deepEqual(lab.on('k'), ['ada nothing', 'ben nothing', 'cleo milk']);
    lab.member('cleo').start();
    lab.run(120_000);
    assert.deepEqual(lab.on('k'), everywhere('nothing'));
    assert.deepEqual(lab.on('lives'), everywhere('bread'), 'live keys must be fetched again');
    assert.equal(lab.status('cleo'), 'up');
    assert.equal(lab.core('cleo').fencing.epoch.minEpoch, lab.core('ada').fencing.epoch.minEpoch);
  });
}

test('RP-7 a restored store is quarantined until it reaches the team', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.run(5_000);
  const image = lab.member('cleo').disk.image();
  const connect = lab.isolate('cleo');
  lab.member('cleo').restore(image);
  const put = (): string | undefined =>
    lab.ask('cleo', { kind: 'put', bucket: 'notes', key: 'new', value: new Uint8Array(1), contentType: 't', w: 'any' })
      ?.kind;
  lab.member('cleo').start();
  assert.equal(put(), 'quarantined');
  lab.member('cleo').losePower();
  lab.member('cleo').start();
  lab.run(60_000);
  assert.deepEqual([put(), lab.core('cleo').fencing.epoch.state], ['quarantined', 'unsure']);
  connect();
  lab.until("cleo's epoch is known", () => lab.core('cleo').fencing.epoch.isSure);
  assert.equal(put(), 'written');
});

test('RP-7 a team restored entirely from backups converges on the newest store', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.run(5_000);
  const old = lab.member('cleo').disk.image();
  lab.delete('k');
  lab.days(32);
  lab.put('notes', 'later', 'bread');
  lab.run(5_000);
  const images = ALL.map((name) => [name, name === 'cleo' ? old : lab.member(name).disk.image()] as const);
  for (const [name, image] of images) lab.member(name).restore(image);
  for (const name of ALL) lab.member(name).start();
  lab.run(180_000);
  assert.deepEqual(lab.on('k'), everywhere('nothing'));
  assert.deepEqual(lab.on('later'), everywhere('bread'));
  for (const name of ALL) assert.ok(lab.core(name).fencing.epoch.isSure, name);
});

test('RP-7 a member that joins later takes part in tombstone collection', () => {
  const lab = new CollectionLab();
  lab.put('notes', 'k', 'milk');
  lab.delete('k');
  lab.days(32);
  lab.join('dan');
  lab.until('dan is up', () => lab.status('dan') === 'up');
  assert.ok(lab.core('dan').fencing.epoch.readEpoch >= lab.core('ada').fencing.epoch.minEpoch);
  lab.put('notes', 'other', 'milk');
  lab.delete('other');
  lab.days(33);
  assert.deepEqual(lab.on('other'), everywhere('nothing', [...ALL, 'dan']));
});

test('RP-3 a membership change invalidates earlier votes', () => {
  for (const isJoined of [false, true]) {
    const lab = new CollectionLab();
    lab.put('notes', 'k', 'milk');
    lab.delete('k');
    lab.run(5_000);
    const { core, epoch, ask } = lab.proposal('ben', 'k');
    assert.deepEqual(ask('hold'), [0]);
    core.fencing.epoch.proofs.take(['ada', 'cleo'].map((name) => signEpoch(core.team, fakeSigner(name), epoch)));
    if (isJoined) lab.join('dan');
    lab.run(11_000);
    assert.deepEqual([ask('seal'), core.fencing.epoch.minEpoch], isJoined ? [[], 0] : [[0], epoch]);
    if (isJoined) assert.notEqual(lab.core('dan').fencing.epoch.state, 'behind');
  }
});

for (const days of [31, -31]) {
  test(`RP-12 a clock that is ${Math.abs(days)} days ${days > 0 ? 'ahead' : 'behind'} for a while empties no trash`, () => {
    const lab = new CollectionLab({ config: { ...CONFIG, dateFollowsBy: DEFAULT_CONFIG.dateFollowsBy } });
    const keys = ['k0', 'k1', 'k2', 'k3', 'k4', 'k5'];
    const wrong = lab.member('ben');
    if (days < 0) wrong.jump(days * DAY_MS);
    for (const key of keys) {
      assert.equal(
        lab.ask('ben', { kind: 'put', bucket: 'notes', key, value: new Uint8Array(1), contentType: '' })?.kind,
        'written',
      );
      lab.delete(key, 'ben');
    }
    if (days > 0) wrong.jump(days * DAY_MS);
    lab.run(60_000);
    wrong.jump(-days * DAY_MS);
    lab.run(60_000);
    for (const key of keys) {
      const history = lab.ask('ben', { kind: 'history', bucket: 'notes', key });
      assert.ok(history?.kind === 'history' && history.versions.length === 1, key);
    }
  });
}
