import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AdapterCache } from '../../../../p2p/libp2p/adapters.ts';

/** A cache on a machine whose only adapter is named after the second in which it was listed. */
class Machine {
  seconds = 0;
  readonly cache = new AdapterCache({ list: () => ({ [this.seconds]: [] }), wallMs: () => this.seconds * 1_000 });

  /** Reads once a second, and returns the seconds in which the lists were made. */
  poll(times: number): number[] {
    const seen = new Set<number>();
    for (let turn = 0; turn < times; turn += 1, this.seconds += 1) seen.add(Number(Object.keys(this.cache.read())[0]));
    return [...seen];
  }
}

test('the adapters are listed every 9 s, and a refresh serves later reads', () => {
  const machine = new Machine();
  assert.deepEqual(machine.poll(30), [0, 9, 18, 27]);
  machine.cache.refresh();
  assert.deepEqual(machine.poll(10), [30, 39]);
});

test('after a reported wake the adapters are listed every second, until the network has had time to connect', () => {
  const machine = new Machine();
  machine.poll(2);
  machine.cache.noteWake();
  assert.deepEqual(machine.poll(40), [...Array.from({ length: 20 }, (_, turn) => 2 + turn), 30, 39]);
});

test('a sleep or a clock that was set back counts as a wake', () => {
  for (const jump of [3_600, -3_600]) {
    const machine = new Machine();
    machine.poll(1);
    machine.seconds = jump;
    assert.deepEqual(machine.poll(3), [jump, jump + 1, jump + 2]);
  }
});
