// @tier ci
/** Runs the random faults with contexts that are folded and packed from about two actors. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Message } from '../../../p2p/wire/message.ts';
import { runSeed } from '../sweep.ts';

function checkSeeds(first: number, last: number): void {
  const kinds = new Set<Message['kind']>();
  const message = (one: Message): Message => {
    kinds.add(one.kind);
    return one;
  };
  for (let seed = first; seed <= last; seed += 1)
    assert.equal(runSeed(seed, { packing: true }, { message }).violation?.message, undefined, `seed ${seed}`);
  assert.ok(kinds.has('packed') && kinds.has('segments-reply'));
}

test('seeds 1 to 6 keep every invariant with packed contexts', () => checkSeeds(1, 6));

// @tier full
test('seeds 7 to 100 keep every invariant with packed contexts', () => checkSeeds(7, 100));
