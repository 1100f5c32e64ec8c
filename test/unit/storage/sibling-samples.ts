/** Keys with unmerged siblings, as a replica passes them to its store. */
import { EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject, CLOCK_HASH_BYTES } from '../../../p2p/causality/object-codec.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';
import type { Mutation } from '../../../p2p/ports.ts';
import { summarize } from '../../../p2p/replica/object-summary.ts';
import type { KeyRef } from '../../../p2p/types.ts';

/** A distinct, incompressible value for each counter. */
export function valueOf(counter: number, length: number): Uint8Array {
  return Uint8Array.from({ length }, (_, at) => (Math.imul(counter * 7919 + at, 2_654_435_761) >>> 24) & 0xff);
}

/** Adds a write with the context `seen`. */
export function writeTo(
  object: KeyObject,
  counter: number,
  { length = 200, seen = EMPTY_CONTEXT, actor = 'AAAAAAAAAAA' } = {},
): KeyObject {
  const sibling = {
    dot: { actor, counter },
    value: valueOf(counter, length),
    contentType: 'text/plain',
    writtenBy: 'peer',
    writtenAt: counter,
    writeId: `write ${counter}`,
  };
  return applyWrite(object, seen, sibling).object;
}

/** @param was The object that the store currently has for the key. */
export function siblingsMutation(
  ref: KeyRef,
  was: KeyObject,
  object: KeyObject,
): Extract<Mutation, { kind: 'object' }> {
  const hashOf = (one: KeyObject): Uint8Array =>
    one === EMPTY_OBJECT ? new Uint8Array(CLOCK_HASH_BYTES) : clockHash(ref, one);
  const [before, hash] = [hashOf(was), hashOf(object)];
  const [wasSummary, summary] = [summarize(was, before), summarize(object, hash)];
  return {
    kind: 'object',
    ref,
    object: encodeObject(object),
    summary,
    leafDelta: hash.map((byte, at) => byte ^ (before[at] ?? 0)),
    keysDelta: Number(summary.live > 0) - Number(wasSummary.live > 0),
  };
}
