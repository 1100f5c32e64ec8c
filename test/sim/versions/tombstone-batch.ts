/** Seeds a store with tombstones, which is far cheaper than writing and deleting each key. */
import { EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { applyWrite, EMPTY_OBJECT } from '../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../../p2p/causality/object-codec.ts';
import type { Mutation } from '../../../p2p/ports.ts';
import { summarize } from '../../../p2p/replica/object-summary.ts';
import type { KeyRef } from '../../../p2p/types.ts';

export function tombstoneBatch(refs: readonly KeyRef[], notedAt: number): readonly Mutation[] {
  return refs.flatMap((ref, index): Mutation[] => {
    const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
      dot: { actor: 'seed', counter: index + 1 },
      value: undefined,
      contentType: '',
      writtenBy: 'ada',
      writtenAt: Math.floor(notedAt),
      writeId: `deletion-${index}`,
    });
    const hash = clockHash(ref, object);
    const summary = summarize(object, hash);
    return [
      { kind: 'object', ref, object: encodeObject(object), summary, leafDelta: hash, keysDelta: 0 },
      { kind: 'deletion', ref, notedAt },
    ];
  });
}
