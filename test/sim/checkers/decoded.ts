/** Caches decoded objects, because the checkers inspect the same ones repeatedly. */
import { decodeObject } from '../../../p2p/causality/object-codec.ts';
import type { KeyObject } from '../../../p2p/causality/sibling.ts';

/** Keyed by identity: a simulated disk replaces byte arrays and never mutates them. */
const known = new WeakMap<Uint8Array, KeyObject>();

export function decoded(bytes: Uint8Array): KeyObject {
  const before = known.get(bytes);
  if (before !== undefined) return before;
  const object = decodeObject(bytes);
  known.set(bytes, object);
  return object;
}
