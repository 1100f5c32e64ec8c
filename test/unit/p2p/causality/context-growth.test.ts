/** The cost of using one actor per boot. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { contextToken, readToken, sealOf } from '../../../../p2p/causality/context-token.ts';
import type { KeyObject } from '../../../../p2p/causality/sibling.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../../p2p/causality/key-object.ts';
import { encodeObject } from '../../../../p2p/causality/object-codec.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';

const REF = keyRef('b', 'k', 8);
const SEAL = sealOf({ nonce: new Uint8Array(16) });

/** A key written ten times per boot, each time with the latest context. */
function writtenIn(openings: number): KeyObject {
  let object = EMPTY_OBJECT;
  for (let opening = 0; opening < openings; opening += 1) {
    const actor = randomBytes(8).toString('base64url');
    for (let counter = 1; counter <= 10; counter += 1) {
      object = applyWrite(object, object.context, {
        dot: { actor, counter: counter * 100 },
        value: new Uint8Array(1),
        contentType: 't',
        writtenBy: 'm',
        writtenAt: 0,
        writeId: 'w',
      }).object;
    }
  }
  return object;
}

// @tier ci
test("CV-17 each boot adds 11 bytes to a written key's context", () => {
  const [one, many] = [writtenIn(1), writtenIn(1_001)];
  assert.equal(many.context.upper.size, 1_001);
  const perOpening =
    (contextToken(REF, many.context, SEAL).length - contextToken(REF, one.context, SEAL).length) / 1_000;
  assert.ok(perOpening < 14.8, `each boot added ${perOpening} characters to the token`);
  const bytes = (encodeObject(many).length - encodeObject(one).length) / 1_000;
  assert.ok(bytes < 22.2, `each boot added ${bytes} bytes to the object`);
});

test('CV-17 the token of a key written in 4,000 boots is readable', () => {
  const upper = new Map(Array.from({ length: 4_000 }, () => [randomBytes(8).toString('base64url'), 1_000]));
  const token = contextToken(REF, { upper, except: [] }, SEAL);
  assert.ok(token.length <= 64 * 1_024);
  const reading = readToken(REF, token, SEAL);
  assert.ok(reading.kind === 'context' && reading.context.upper.size === 4_000);
});
