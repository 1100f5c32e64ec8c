/** Replicas of a count that change it and merge at random, checked against a set of the changes that each has seen. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { aligned, type Counted } from '../../main/base/formats/aligning.ts';
import { utf8TextOf } from '../../main/base/formats/values.ts';
import type { Content } from '../../main/base/formats/versions.ts';
import { type LinePorts, reserveMovement } from '../../main/data/counts/lines.ts';
import { inverseOf, movementsOf, parseDecimal, withMovements } from '../../main/base/formats/movements.ts';
import { EMPTY_CONTEXT, union } from '../../p2p/index.ts';

const NAME = { bucket: 'stock', key: 'bearing' };
const DEVICES = 3;

interface Replica {
  readonly record: Counted<Content>;
  /** The amounts in hundredths, by the index of their step. */
  readonly seen: ReadonlyMap<number, number>;
}

function linesOf(device: number, restoredAt = 0, rows = new Map<string, Uint8Array>()): LinePorts {
  let drawn = 0;
  return {
    random: () => `${device} ${restoredAt} ${(drawn += 1)}`,
    store: {
      identity: { restoredAt },
      meta: (prefix) => Promise.resolve([...rows].flatMap(([name, bytes]) => (name === prefix ? { name, bytes } : []))),
      commit(batch) {
        for (const row of batch) if (row.kind === 'meta' && row.bytes) rows.set(row.name, row.bytes);
        return Promise.resolve();
      },
    },
  };
}

const amountOf = (text: string) => ({ field: 'n', amount: parseDecimal(text) ?? assert.fail(text) });
const contentOf = (text: string): Content => ({ value: Buffer.from(text), contentType: 'application/json' });
const place = fc.nat(DEVICES - 1);
const step = fc.oneof(
  // A device may build on another's replica, which lacks its own earlier changes.
  fc.record({ at: place, device: place, hundredths: fc.integer({ min: -500, max: 500 }).filter((one) => one !== 0) }),
  fc.record({ at: place, from: place }),
);

test('a count is the exact sum of the changes that it has seen', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: 'max' }), async (steps) => {
      const start: Replica = {
        record: { version: contentOf('{"n":10}'), movements: EMPTY_CONTEXT, origins: ['o'] },
        seen: new Map(),
      };
      const replicas = Array.from({ length: DEVICES }, () => start);
      const lines = replicas.map((_, device) => linesOf(device));
      for (const [index, one] of steps.entries()) {
        const { record, seen } = replicas[one.at] ?? assert.fail();
        let next: Replica;
        if ('from' in one) {
          const other = replicas[one.from] ?? assert.fail();
          next = { record: aligned(record, [other.record]), seen: new Map([...seen, ...other.seen]) };
        } else {
          const change = amountOf((one.hundredths / 100).toFixed(2));
          const added = movementsOf([
            await reserveMovement(lines[one.device] ?? assert.fail(), NAME, change, record.movements),
          ]);
          const version = contentOf(withMovements(utf8TextOf(record.version) ?? '', added, []));
          next = {
            record: { ...record, version, movements: union(record.movements, added) },
            seen: new Map(seen).set(index, one.hundredths),
          };
        }
        replicas[one.at] = next;
        const hundredths = [...next.seen.values()].reduce((sum, amount) => sum + amount, 1_000);
        assert.equal(utf8TextOf(next.record.version), `{"n":${hundredths / 100}}`);
      }
    }),
  );
});

test('an inverse cancels its movement', async () => {
  const movement = await reserveMovement(linesOf(0), NAME, amountOf('-2.5'), EMPTY_CONTEXT);
  assert.equal(withMovements('{"n":1e1}', movementsOf([movement, inverseOf(movement)]), []), '{"n":10}');
});

test('a line outlasts a restart, but not a restore of the store', async () => {
  const rows = new Map<string, Uint8Array>();
  const take = (restoredAt: number) =>
    reserveMovement(linesOf(0, restoredAt, rows), NAME, amountOf('-2'), EMPTY_CONTEXT);
  const [first, second, third] = [await take(0), await take(0), await take(7)];
  assert.deepEqual([second.line === first.line, second.from, third.line === first.line], [true, 2, false]);
});
