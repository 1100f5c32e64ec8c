/** Tests the simulator's model of durability, and its record of lost disks. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { Disk } from '../disk/disk.ts';
import { History } from '../checkers/history.ts';
import { EventQueue } from '../world/queue.ts';
import { SeededRandom } from '../world/random.ts';

const REF = keyRef('b', 'k', 8);
const OBJECT: KeyObject = { context: { upper: new Map([['a', 7]]), except: [] }, siblings: [] };

function disk(syncMs: number) {
  const queue = new EventQueue();
  const it = new Disk('ada', queue, new SeededRandom(1, 'disk'), { readMs: 0, rowMs: 0, syncMs }, {});
  it.open();
  const commit = (): void => it.commit([{ kind: 'meta', name: 'm', bytes: new Uint8Array(1) }], () => undefined);
  return { queue, it, commit };
}

test('waiting writes survive a kill, not a replaced disk', () => {
  const { it, commit } = disk(1_000);
  const old = it.image();
  commit();
  it.restore(old);
  it.open();
  assert.equal(it.meta('m').length, 0);
  commit();
  it.crash();
  assert.equal(it.meta('m').length, 1);
});

test('a slow disk reports a backlog until its writes finish', () => {
  const { queue, it, commit } = disk(10);
  it.slowness = 1_000;
  commit();
  it.slowness = 1;
  assert.equal(it.isBehind, true);
  queue.runUntil(1_000_000);
  assert.equal(it.isBehind, false);
});

test('the history remembers a lost disk’s records, except those handed off', () => {
  const history = new History();
  history.durable('ada', REF, OBJECT);
  history.durable('ada', REF, { ...OBJECT, context: { upper: new Map([['b', 1]]), except: [] } });
  assert.deepEqual(
    history.seenBy('ada', REF).upper,
    new Map([
      ['a', 7],
      ['b', 1],
    ]),
  );
  history.gaveUp('ada', REF.id);
  assert.equal(history.seenBy('ada', REF).upper.size, 0);
});
