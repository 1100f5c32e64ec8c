/** An attempt that returns long after its retry at another member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, latestOnly, merge, applyWrite, writeLatest } from '../../../../p2p/causality/key-object.ts';
import { distinctWrites, failoverMark } from '../../../../p2p/causality/replaced-writes.ts';
import type { KeyObject, NewSibling } from '../../../../p2p/causality/sibling.ts';

function version(actor: string, counter: number, value = counter): NewSibling {
  const attempt = { writeId: `w${counter}`, value: Uint8Array.of(value), contentType: '' };
  return { ...attempt, dot: { actor, counter }, writtenBy: actor, writtenAt: 0, stamp: counter };
}

function attemptAt(actor: string, failovers: number): KeyObject {
  const sibling = version(actor, 1);
  return applyWrite(EMPTY_OBJECT, failovers === 0 ? EMPTY_CONTEXT : failoverMark(sibling, failovers), sibling).object;
}

const shown = ({ siblings }: KeyObject) => distinctWrites(siblings).map(({ value }) => value?.[0]);

test('CV-11 a failover hides earlier attempts after any number of writes, and no other value', () => {
  let object = attemptAt('c', 2);
  const earlier = merge(attemptAt('a', 0), attemptAt('b', 1));
  assert.deepEqual(shown(merge(earlier, object)), [1]);
  for (let at = 2; at <= 20; at += 1) object = applyWrite(object, object.context, version('c', at)).object;
  assert.deepEqual(shown(merge(earlier, object)), [20]);
  assert.deepEqual(shown(applyWrite(object, EMPTY_CONTEXT, version('d', 1, 99)).object), [20, 99]);
});

test('CV-11 the attempt of a member that wakes late is not the last writer', () => {
  const late = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, { ...version('a', 1), stamp: 100 }).object;
  const { object } = writeLatest(attemptAt('b', 1), EMPTY_CONTEXT, version('b', 2));
  assert.deepEqual(shown(latestOnly(merge(late, object))), [2]);
});
