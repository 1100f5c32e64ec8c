/** The one function through which moves and their repairs write. It replaces a live version only with a proof. */
import { contextOfToken, EMPTY_CONTEXT, type ReadSibling, union, withLastChange } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { type Content, isIn, isLive } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { type Step, stepWriteId } from '../moving/steps.ts';
import { closingMarks } from '../record/marks.ts';
import { type Proof, proveReplaced } from './proof.ts';

/** A key, and the siblings that the caller has read there. */
export interface KeyRead {
  readonly name: KeyName;
  readonly siblings: readonly ReadSibling[];
}

/**
 * @param proofs The proof for each live sibling that the write covers.
 * @returns The token of the write.
 * @throws UnprovenError, or ApiError `QUORUM_UNREACHABLE` if a proof cannot be checked yet. Nothing is written then.
 */
export async function replaceVersions(
  keys: Keys,
  { name: { bucket, key }, siblings }: KeyRead,
  content: Content | ReadSibling,
  { id, kind, past, context = '', isCopy = kind === 'move' || kind === 'relink' }: Step,
  proofs?: Proof | ((sibling: ReadSibling) => Proof | undefined),
): Promise<string> {
  const seen = context === '' ? past : union(past, contextOfToken(bucket, key, context));
  // Close open deletions here, or `births.ts` would treat this write as the creation of a new record.
  const closing = isLive(content) ? closingMarks(seen) : EMPTY_CONTEXT;
  const replacesAll = keys.bucketSettings(bucket).resolution === 'lww';
  const write = { name: { bucket, key }, content, context: union(seen, closing) };
  for (const sibling of siblings.filter((one) => isLive(one) && (replacesAll || isIn(seen, one))))
    await proveReplaced(keys, write, sibling, typeof proofs === 'function' ? proofs(sibling) : proofs);
  const { value, contentType } = content;
  const own = stepWriteId(content, id, kind);
  const writeId = isCopy && isLive(content) && 'writeId' in content ? withLastChange(own, content) : own;
  return keys.write({ bucket, key, value, contentType, writeId, context, past: union(past, closing) });
}
