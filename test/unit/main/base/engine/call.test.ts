/** The compiler runs the `@ts-expect-error` cases: `npm run check:types` fails if one of them is accepted. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as v from 'valibot';
import { defineCalls } from '../../../../../main/base/engine/call.ts';
import { checkParams, optionalFlag, keyName, optional } from '../../../../../main/base/formats/schemas.ts';

const define = defineCalls<unknown>();
const call = { needs: 'reader', handle: (): never => assert.fail() } as const;
const member = v.string();
const from = v.strictObject(keyName);

test('a schema that refuses what the contract allows does not compile', () => {
  const refusing = [
    // @ts-expect-error The schema lacks a key.
    [define({ removeMember: { ...call, params: v.strictObject({}) } }).removeMember.params, { member: 'm' }],
    // @ts-expect-error The schema lacks an optional key.
    [define({ openDoor: { ...call, params: v.strictObject({}) } }).openDoor.params, { forS: 1 }],
    // @ts-expect-error The schema requires an optional key.
    [define({ openDoor: { ...call, params: v.strictObject({ forS: v.number() }) } }).openDoor.params, {}],
    // @ts-expect-error The schema has another type.
    [define({ openDoor: { ...call, params: v.strictObject({ forS: optionalFlag }) } }).openDoor.params, { forS: 1 }],
    // @ts-expect-error The schema has a narrower type.
    [define({ dial: { ...call, params: v.strictObject({ address: v.literal('a') }) } }).dial.params, { address: 'b' }],
  ] as const;
  for (const [schema, params] of refusing) assert.throws(() => checkParams(schema, params), { code: 'BAD_REQUEST' });
});

test('schema and contract must have the same keys, at any depth', () => {
  const extra = v.strictObject({ member, force: optionalFlag, dryRun: optionalFlag });
  // @ts-expect-error The contract lacks `dryRun`.
  define({ removeMember: { ...call, params: extra } });
  const nested = v.strictObject({ items: v.array(v.strictObject({ from, to: from })) });
  // @ts-expect-error The items lack `folder`.
  define({ startMove: { ...call, params: nested } });
  const whole = v.strictObject({ items: v.array(v.strictObject({ from, to: from, folder: optionalFlag })) });
  assert.equal(define({ startMove: { ...call, params: whole } }).startMove.params, whole);
});

test('a schema may accept more values than the contract', () => {
  const params = v.strictObject({ forS: optional(v.union([v.number(), v.string()])) });
  assert.deepEqual(checkParams(define({ openDoor: { ...call, params } }).openDoor.params, { forS: '1' }), {
    forS: '1',
  });
});
