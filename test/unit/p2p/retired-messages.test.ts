import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hasUnknownKind, WIRE_VERSION } from '../../../p2p/wire/codec.ts';

test('WR-27 the numbers of the questions that 0.11 still answers are not reused', () => {
  for (const number of [77, 81, 121, 126, 128])
    assert.ok(hasUnknownKind(Uint8Array.of(WIRE_VERSION, number)), `${number}`);
});
