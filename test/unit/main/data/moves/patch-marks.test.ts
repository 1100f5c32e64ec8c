import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hasPatchMark, patchMark } from '../../../../../main/data/disputes/patch-marks.ts';
import { type CausalContext, EMPTY_CONTEXT, union } from '../../../../../p2p/index.ts';

/** Applies 40 patches, and checks after each one that the last nine are recognized. */
function patchOften(start: CausalContext, device: string): CausalContext {
  let context = start;
  for (let patch = 0; patch < 40; patch += 1) {
    assert.equal(hasPatchMark(context, `${device} ${patch}`), false);
    context = union(context, patchMark(`${device} ${patch}`, context, device));
    for (let earlier = Math.max(0, patch - 8); earlier <= patch; earlier += 1)
      assert.ok(hasPatchMark(context, `${device} ${earlier}`), `patch ${patch} has displaced patch ${earlier}`);
  }
  return context;
}

test('a context keeps the last nine patches of each device, and no more', () => {
  const context = union(patchOften(EMPTY_CONTEXT, 'ada'), patchOften(EMPTY_CONTEXT, 'ben'));
  assert.equal(context.upper.size, 18);
  for (const id of ['ada 31', 'ben 31']) assert.ok(hasPatchMark(context, id));
});

test('a ring whose laps are used up continues in further slots', () => {
  const slots = [...patchOften(EMPTY_CONTEXT, 'ada').upper.keys()];
  const { upper } = patchOften({ upper: new Map(slots.map((slot) => [slot, 4094 * 2 ** 40])), except: [] }, 'ada');
  assert.equal(upper.size, 18);
  assert.ok([...upper.values()].every(Number.isSafeInteger));
});
