/** Which member a key's copy is fetched from. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../../p2p/causality/key-object.ts';
import { encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { Kernel } from '../../../../p2p/kernel/kernel.ts';
import type { TeamState } from '../../../../p2p/membership/team-state.ts';
import { CopiesReader } from '../../../../p2p/listing/copies-reader.ts';
import type { ReplicaServer } from '../../../../p2p/replica/replica-server.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import type { Message } from '../../../../p2p/wire/message.ts';

const OBJECT = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
  dot: { actor: 'x', counter: 1 },
  value: new Uint8Array(1),
  contentType: '',
  writtenBy: '',
  writtenAt: 0,
  writeId: '',
}).object;

/**
 * Reads from members that reply immediately; those missing from `answers` stay silent.
 * @returns The number of siblings, and whether every group contributed.
 */
function read(
  kinds: readonly (readonly string[])[],
  answers: Readonly<Record<string, 'whole' | 'nothing' | 'refused'>>,
): readonly [number, boolean] | undefined {
  const found: (readonly [number, boolean])[] = [];
  const request = (member: string, _: string, __: Message, done: (reply: object) => void): number => {
    const answer = answers[member];
    if (answer !== undefined)
      done({
        kind: 'read-reply',
        refused: answer === 'refused',
        object: answer === 'whole' ? encodeObject(OBJECT) : undefined,
      });
    return 1;
  };
  const kernel = {
    config: { hedgeAfterMs: 1 },
    request,
    after: () => 0,
    forget: () => undefined,
    timers: { cancel: () => undefined },
  } as unknown as Kernel;
  new CopiesReader(kernel, { self: 'ada' } as TeamState, {} as ReplicaServer).read({
    ref: keyRef('b', 'k', 8),
    kinds,
    timeoutMs: 1,
    done: ({ siblings }, isWhole) => found.push([siblings.length, isWhole]),
  });
  assert.equal(found.length, 1, 'expected exactly one reply');
  return found[0];
}

test('LW-8 a member without its copy is skipped for another', () => {
  assert.deepEqual(read([['ben', 'cleo']], { ben: 'nothing', cleo: 'whole' }), [1, true]);
  assert.deepEqual(read([['ben', 'cleo']], { ben: 'refused', cleo: 'whole' }), [1, true]);
  assert.deepEqual(read([['ben', 'cleo']], { ben: 'whole' }), [1, true]);
});

test('LW-8 nothing is read if no owner has a copy left', () => {
  assert.deepEqual(read([['ben'], ['cleo']], { ben: 'whole', cleo: 'nothing' }), [1, true]);
  assert.deepEqual(read([['ben', 'cleo']], { ben: 'nothing', cleo: 'nothing' }), [0, true]);
  assert.deepEqual(read([['ben', 'cleo']], { ben: 'refused', cleo: 'refused' }), [0, false]);
});

test('LW-8 the available copies are merged if one group fails', () => {
  assert.deepEqual(read([['ben'], ['cleo']], { ben: 'whole', cleo: 'refused' }), [1, false]);
});
