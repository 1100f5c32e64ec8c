import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type DotRange, EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { compareCopies } from '../../../../p2p/causality/copy-comparison.ts';
import { decodeObject, encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { KeyObject } from '../../../../p2p/causality/sibling.ts';

/** A copy whose only sibling is Ada's write `x:1`. */
function copy(upper: Record<string, number>, except: readonly DotRange[] = []): KeyObject {
  const write = { value: new Uint8Array(1), contentType: 't', writtenBy: 'ada', writtenAt: 0, writeId: '' };
  const siblings = [{ ...write, dot: { actor: 'x', counter: 1 }, seen: EMPTY_CONTEXT }];
  const context = { upper: new Map(Object.entries({ x: 1, ...upper })), except };
  return decodeObject(encodeObject({ context, siblings }));
}

function compare(...objects: readonly KeyObject[]) {
  const { causality, copies } = compareCopies(objects, objects[0]!.siblings, []);
  const all = [...copies.values()];
  return { ...causality, states: all.map(({ state }) => state), vectors: all.map(({ vector }) => vector) };
}

test('a copy is behind only if another has seen the same and more', () => {
  assert.deepEqual(compare(copy({ y: 1 }), copy({ z: 1 }), copy({})).states, ['concurrent', 'concurrent', 'behind']);
  assert.deepEqual(compare(copy({ y: 1 }), copy({ y: 1, z: 1 })).states, ['behind', 'current']);
});

test('marks are neither shown nor compared', () => {
  const { states, actors, actorsOmitted } = compare(copy({ '@<a': 1 }), copy({}));
  assert.deepEqual([states, actors, actorsOmitted], [['current', 'current'], [{ actor: 'x', writers: ['ada'] }], 0]);
});

test('a copy with an exception is behind one with the same counters', () => {
  const { states, vectors } = compare(copy({ y: 5 }, [{ actor: 'y', from: 2, to: 3 }]), copy({ y: 5 }));
  assert.deepEqual(states, ['behind', 'current']);
  assert.deepEqual(vectors[0]?.[1], { actor: 'y', counter: 5, except: [{ from: 2, to: 3 }] });
});

test('among thousands of boots, the one that differs is shown', () => {
  const boots = Object.fromEntries(Array.from({ length: 5_000 }, (_, at) => [`boot${at}`, 1]));
  const { states, actors, actorsOmitted } = compare(copy(boots), copy({ ...boots, boot4321: 2 }));
  assert.deepEqual(states, ['behind', 'current']);
  assert.deepEqual([actors[1], actors.length, actorsOmitted], [{ actor: 'boot4321', writers: [] }, 8, 4_993]);
});
