/** Runs the random faults with contexts that are folded and packed from about two actors. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Message } from '../../../p2p/wire/message.ts';
import { runSeed } from '../sweep.ts';

const SEEDS = Number(process.env['SIM_SEEDS'] ?? 100);

test(`seeds 1 to ${SEEDS} keep every invariant with packed contexts`, () => {
  const kinds = new Set<Message['kind']>();
  const message = (one: Message): Message => {
    kinds.add(one.kind);
    return one;
  };
  for (let seed = 1; seed <= SEEDS; seed += 1)
    assert.equal(runSeed(seed, { packing: true }, { message }).violation?.message, undefined, `seed ${seed}`);
  assert.ok(kinds.has('packed') && kinds.has('segments-reply'));
});
