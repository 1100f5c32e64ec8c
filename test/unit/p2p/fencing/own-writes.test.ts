/** RP-13: the writes that a store made after an undetected rollback, whichever peer reveals it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OWN_WRITES_ROW } from '../../../../p2p/fencing/own-writes.ts';
import { signEpoch } from '../../../../p2p/fencing/signed-epochs.ts';
import type { Effect, Event } from '../../../../p2p/kernel/events.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import { testNode } from '../node/test-node.ts';

const AGREES = { raised: 0, minEpoch: 0, isSure: true };
const AHEAD = { raised: 9, minEpoch: 9, isSure: true };

/** A disk that keeps its row across boots. */
class Disk {
  row: Uint8Array | undefined;
  #boots = 0;

  open(actor: string): Opening {
    this.#boots += 1;
    const remembered = this.row === undefined ? [] : [{ name: OWN_WRITES_ROW, bytes: this.row }];
    return new Opening(
      this,
      testNode({ identity: { actor, boots: this.#boots }, others: ['ben', 'cleo'], remembered }),
    );
  }
}

class Opening {
  readonly #disk: Disk;
  readonly #node: Node;
  #nowMs = 1_000;
  /** The token of the row's latest commit. */
  #token: number | undefined;

  constructor(disk: Disk, node: Node) {
    this.#disk = disk;
    this.#node = node;
    this.#take(node.start(this.#now));
    this.#step({ kind: 'leased', through: 100 });
  }

  /** @returns The first mutation of each resulting commit. */
  write(key: string): readonly string[] {
    const command = { kind: 'put', bucket: 'b', key, value: new Uint8Array([1]), contentType: 't', w: 'any' } as const;
    const read =
      this.#step({ kind: 'client', token: this.#nowMs, command }).find((effect) => effect.kind === 'read') ??
      assert.fail('expected a disk read');
    const commits = this.#step({ kind: 'read', token: read.token, object: undefined }).filter(
      (effect) => effect.kind === 'commit',
    );
    return commits
      .map(({ batch }) => batch.find(({ kind }) => kind === 'object') ?? batch[0])
      .map((row) => (row?.kind === 'meta' ? row.name : (row?.kind ?? '')));
  }

  /** Fails the row's commit. */
  refuses(): void {
    const token = this.#token ?? assert.fail('expected a pending commit');
    this.#step({ kind: 'store-failed', token, failure: 'transient', message: 'too many open files' });
  }

  heard(...members: readonly string[]): this {
    for (const member of members) this.#node.core.fencing.epoch.receive(member, AGREES);
    return this;
  }

  minutePasses(): void {
    this.#nowMs += 60_000;
    this.#step({ kind: 'wake' });
  }

  /** Simulates contact with a peer that completed a tombstone collection with this member. */
  revealedBy(member: string): readonly string[] {
    const { core } = this.#node;
    core.fencing.epoch.proofs.take([signEpoch(core.team, fakeSigner('ada'), AHEAD.minEpoch)]);
    core.fencing.epoch.receive(member, AHEAD);
    const aside =
      core.kernel.takeEffects().find((effect) => effect.kind === 'set-aside') ??
      assert.fail('expected the store to be archived');
    return aside.writes.map(({ actor, after }) => `${actor} after ${after}`);
  }

  get #now() {
    return { nowMs: this.#nowMs, wallMs: this.#nowMs };
  }

  #step(event: Event): readonly Effect[] {
    return this.#take(this.#node.step(event, this.#now));
  }

  #take(effects: readonly Effect[]): readonly Effect[] {
    for (const effect of effects) {
      if (effect.kind !== 'commit') continue;
      for (const one of effect.batch)
        if (one.kind === 'meta' && one.name === OWN_WRITES_ROW)
          [this.#disk.row, this.#token] = [one.bytes, effect.token];
    }
    return effects;
  }
}

test('RP-13 writes since the last contact are reported', () => {
  const opening = new Disk().open('a');
  opening.write('known');
  opening.heard('ben');
  opening.write('alone');
  assert.deepEqual(opening.revealedBy('ben'), ['a after 1']);
});

test('RP-13 contact with other rolled-back members proves nothing', () => {
  const opening = new Disk().open('a').heard('ben', 'cleo');
  for (const key of ['one', 'two']) {
    opening.write(key);
    opening.heard('ben');
  }
  assert.deepEqual(opening.revealedBy('cleo'), ['a after 0']);
});

test('RP-13 writes from earlier boots are reported too', () => {
  const disk = new Disk();
  disk.open('a').heard('ben').write('one');
  disk.open('b');
  disk.open('c').write('two');
  assert.deepEqual(disk.open('d').revealedBy('ben'), ['a after 0', 'c after 0']);
});

test('RP-13 a store with no isolated writes reports none', () => {
  const disk = new Disk();
  const opening = disk.open('a');
  opening.write('known');
  opening.heard('ben').minutePasses();
  assert.deepEqual(disk.open('b').revealedBy('ben'), []);
});

test('RP-13 the tracking row is committed before the first write', () => {
  const disk = new Disk();
  const opening = disk.open('a');
  assert.deepEqual(opening.write('first'), [OWN_WRITES_ROW, 'object']);
  assert.deepEqual(opening.write('second'), ['object'], 'the tracking row must be committed only once');
  opening.heard('ben').minutePasses();
  assert.deepEqual(opening.write('third'), [OWN_WRITES_ROW, 'object']);
  assert.deepEqual(disk.open('b').revealedBy('ben'), ['a after 2']);
});

test('RP-13 a failed commit of the row is retried with the next write', () => {
  const opening = new Disk().open('a');
  opening.write('first');
  opening.refuses();
  assert.deepEqual(opening.write('second'), [OWN_WRITES_ROW, 'object']);
  assert.deepEqual(opening.write('third'), ['object']);
});

test('RP-13 all writes are reported if the revealing peer is new', () => {
  const opening = new Disk().open('a');
  opening.write('one');
  opening.heard('ben', 'cleo');
  assert.deepEqual(opening.revealedBy('dan'), ['a after 0']);
});
