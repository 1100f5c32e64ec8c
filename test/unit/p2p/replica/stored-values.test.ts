/** Search, reminders, links, lists and backups derive the same values from a stored object as a read does. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { utf8Decode, utf8Encode } from '../../../../p2p/bytes/utf8.ts';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { applyWrite, EMPTY_OBJECT, merge } from '../../../../p2p/causality/key-object.ts';
import { encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { KeyObject } from '../../../../p2p/causality/sibling.ts';
import { keyStateOf } from '../../../../p2p/reads/read-outcome.ts';
import { summarize } from '../../../../p2p/replica/object-summary.ts';
import { storedBackups } from '../../../../p2p/replica/stored-backup.ts';
import { storedKey, storedValues } from '../../../../p2p/replica/stored-values.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';

const REF = keyRef('b', 'k', 16);

function write(over: KeyObject | undefined, actor: string, writeId: string, text: string | undefined, at: number) {
  const value = text === undefined ? undefined : utf8Encode(text);
  const sibling = { dot: { actor, counter: at }, value, contentType: '', writtenBy: actor, writtenAt: at, writeId };
  return applyWrite(over ?? EMPTY_OBJECT, over?.context ?? EMPTY_CONTEXT, sibling).object;
}

const textsOf = (siblings: readonly { readonly value: Uint8Array | undefined }[]): readonly string[] =>
  siblings.flatMap(({ value }) => (value === undefined ? [] : [utf8Decode(value)]));

// Ada and Ben make the same write apart, as when both move a folder. Ben's is the latest write of all.
const [ada, ben] = [write(undefined, 'ada', 'move', 'old', 1), write(undefined, 'ben', 'move', 'old', 9)];

for (const [name, object, texts, storedAt] of [
  ['a write that was made twice', merge(ada, ben), ['old'], 1],
  ['a replaced write that was made twice', merge(write(ada, 'ada', 'edit', 'new', 2), ben), ['new'], 2],
  ['a deleted write that was made twice', merge(write(ada, 'ada', 'delete', undefined, 2), ben), [], 0],
  ['a conflict', merge(ada, write(undefined, 'ben', 'other', 'new', 3)), ['old', 'new'], 3],
] as const)
  test(`stored values, index rows and backups agree with a read of ${name}`, () => {
    const bytes = encodeObject(object);
    assert.deepEqual(textsOf(keyStateOf(object).siblings), texts);
    assert.deepEqual(textsOf(storedValues(bytes, false)), texts);
    assert.equal(storedKey(REF, bytes, false)?.storedAt, storedAt);
    assert.equal(summarize(object, new Uint8Array()).live, texts.length);
    // A backup keeps the duplicates of a current write, which a read hides again after the import.
    const backup = storedBackups({ nonce: new Uint8Array(16) })(REF, bytes);
    assert.deepEqual([...new Set(textsOf(backup?.siblings ?? []))], texts);
  });
