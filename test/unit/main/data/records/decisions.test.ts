/** The decisions of puts, deletions and amendments for given stored versions. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dotOf } from '../../../../../main/base/formats/versions.ts';
import type { Conditions, FieldPatch } from '../../../../../main/contract/index.ts';
import { decideAmendment } from '../../../../../main/data/records/disputes/amend.ts';
import { reasonAgainst } from '../../../../../main/data/records/updates/conditions.ts';
import { decideWrite } from '../../../../../main/data/records/write-key.ts';
import { only, unionOf } from '../../../../../p2p/causality/causal-context.ts';
import { contextToken } from '../../../../../p2p/causality/context-token.ts';
import { EMPTY_CONTEXT, keyRef, type ReadOutcome, type ReadSibling } from '../../../../../p2p/index.ts';
import { reading, sibling } from '../../../renderer/workspace/conflicts/support.ts';

const NAME = { bucket: 'b', key: 'k' };
const contextOf = (...dots: readonly string[]) => unionOf(dots.map((dot) => only(dotOf(dot))));
const token = (...dots: readonly string[]): string =>
  contextToken(keyRef(NAME.bucket, NAME.key, 1), contextOf(...dots), () => new Uint8Array(8));

function version(dot: string, text: string | null, facts: Partial<ReadSibling> = {}): ReadSibling {
  const value = text === null ? undefined : Buffer.from(text);
  const author = { writtenBy: dot.slice(0, 1), writtenAt: 0, writeId: dot };
  return { dot, value, contentType: 'application/json', past: EMPTY_CONTEXT, ...author, ...facts };
}

function stored(...siblings: readonly ReadSibling[]): ReadOutcome {
  const context = siblings.length === 0 ? '' : token(...siblings.map(({ dot }) => dot));
  return { kind: 'read', context, siblings, base: undefined, replies: [], needed: 2, acks: 2, isMaybeStale: false };
}

test('conditions compare the value and its tag', () => {
  const reads = {
    absent: reading([]),
    deleted: reading([sibling('a:1', null)]),
    moved: { ...reading([sibling('a:1', null)]), movedTo: { bucket: 'b', key: 'new' } },
    value: { ...reading([sibling('a:1', 'x')]), etag: '"1"' },
    siblings: reading([sibling('a:1', 'x'), sibling('b:1', null)]),
  };
  const cases: readonly (readonly [Conditions, passes: string])[] = [
    [{ ifMatch: '*' }, 'value siblings'],
    [{ ifMatch: '"0", "1"' }, 'value'],
    [{ ifMatch: 'W/"1"' }, ''],
    [{ ifAbsent: true }, 'absent deleted moved'],
    [{ ifNoneMatch: '*' }, 'absent deleted moved'],
    [{ ifNoneMatch: 'W/"1"' }, 'absent deleted moved siblings'],
  ];
  for (const [conditions, passes] of cases) {
    const passed = Object.entries(reads).filter(([, read]) => reasonAgainst(conditions, read) === undefined);
    assert.equal(passed.map(([name]) => name).join(' '), passes, JSON.stringify(conditions));
  }
});

test('a write replaces only what its caller has seen, or has named in a condition', () => {
  const [own, other] = [version('a:1', '1', { writeId: 'id' }), version('b:1', '2')];
  const [a, b, both] = [token('a:1'), token('b:1'), token('a:1', 'b:1')];
  type Given = Partial<Parameters<typeof decideWrite>[0]>;
  const cases: readonly (readonly [Given, ReadOutcome, 'first' | 'retry', { context?: string; offer?: string }])[] = [
    [{ ifMatch: '"tag"', context: a }, stored(other), 'first', { context: b }],
    [{ ifMatch: '*', context: a }, stored(own, other), 'first', { context: a }],
    [{ ifMatch: '*' }, stored(own, other), 'first', { context: both }],
    [{ ifAbsent: true }, stored(), 'first', {}],
    [{ ifAbsent: true }, stored(version('b:1', null)), 'first', { context: b }],
    [{ ifAbsent: true }, stored(own), 'retry', { context: a }],
    [{ ifMatch: '*', context: b }, stored(other), 'retry', {}],
    [{ widen: true }, stored(), 'first', {}],
    [{ widen: true }, stored(other), 'first', { offer: b }],
    [{ widen: true, context: b }, stored(other), 'first', { context: b }],
    [{ widen: true, context: a }, stored(own, other), 'first', { offer: both }],
    [{ widen: true, context: a }, stored(own, other), 'retry', { context: a }],
    [{ widen: true, context: a, failover: 1 }, stored(own, other), 'first', { context: a }],
    [{ widen: true, context: both }, stored(other), 'first', { context: both }],
    [{ widen: true, context: a }, stored(other), 'first', { context: a }],
  ];
  for (const [index, [given, read, attempt, expected]] of cases.entries()) {
    const write = { ...NAME, value: Buffer.from('3'), contentType: '', writeId: 'id', ...given };
    const decision = decideWrite(write, read, attempt === 'retry');
    const context = 'writes' in decision ? decision.writes[0]?.context : undefined;
    const found = 'writes' in decision ? { ...(context && { context }) } : { offer: decision.widerContext };
    assert.deepEqual(found, expected, `case ${index}`);
  }
  const deletion = { ...NAME, value: undefined, contentType: '', ifNoneMatch: '"tag"' };
  assert.throws(() => decideWrite(deletion, stored(), false), { code: 'NOT_FOUND' });
});

test('an edit stays apart if it replaces such a version, or if its first attempt did', () => {
  const write = {
    ...NAME,
    value: Buffer.from('3'),
    contentType: '',
    context: token('a:1'),
    writeId: 'id',
    apartId: 'apart',
  };
  const cases = [
    [version('a:1', '1', { origin: 'apart' }), 'apart'],
    [version('a:2', '3', { origin: 'apart', writeId: 'apart' }), 'apart'],
    [version('b:1', '1', { origin: 'apart' }), 'id'],
    [version('a:1', '1'), 'id'],
  ] as const;
  for (const [current, writeId] of cases) {
    const decision = decideWrite(write, stored(current), false);
    assert.equal('writes' in decision && decision.writes[0]?.writeId, writeId);
  }
});

test('an amendment changes each sibling, unless its field is disputed', () => {
  const base = version('a:1', '{"x":0,"y":0}');
  const siblings = [version('a:2', '{"x":1,"y":0}'), version('b:1', '{"x":2,"y":0}')].map((side) => ({
    ...side,
    past: contextOf(base.dot),
  }));
  const sides = siblings.map((head) => ({ head, siblings: [head], text: String(head.value), marks: EMPTY_CONTEXT }));
  const dispute = {
    stored: stored(...siblings),
    siblings,
    base,
    baseText: String(base.value),
    sides,
    countMarks: EMPTY_CONTEXT,
  };
  const decide = (field: FieldPatch, seen?: string, counts: readonly string[] = []) => {
    const patch = { ...NAME, fields: [field], ...(seen && { seen: { text: '', context: seen } }) };
    const amendment = { patch, counts, patchId: 'patchid', rivalId: 'rival', shown: reading([]), self: 'a', nowMs: 0 };
    const decision = decideAmendment(
      amendment,
      dispute,
      { disputed: ['x'], merged: '{"x":0,"y":0}' },
      { periods: [], specs: [] },
    );
    return decision?.writes.map(({ value }) => String(value)).toSorted();
  };
  assert.deepEqual(decide({ field: 'y', to: '5' }), ['{"x":1,"y":5}', '{"x":2,"y":5}']);
  assert.deepEqual(decide({ field: 'y', to: '5', ifOneOf: ['9'] }), []);
  assert.deepEqual(decide({ field: 'y', to: '5', ifOneOf: ['9'] }, token('a:1')), ['{"x":0,"y":5}']);
  assert.equal(decide({ field: 'x', to: '5' }, token('a:1')), undefined);
  const disputed = { code: 'HAS_SIBLINGS', facts: { disputed: ['x'] } };
  assert.throws(() => decide({ field: 'x', to: '5' }), disputed);
  assert.throws(() => decide({ field: 'x', to: '5' }, dispute.stored.context), disputed);
  assert.throws(() => decide({ field: 'y', to: '5' }, undefined, ['x']), disputed);
});
