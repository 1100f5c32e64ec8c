/** Finds the conflicts of notes and files that need no base, because all versions are equal. */
import { isInternalBucket, type ReadOutcome, type ReadSibling } from '../../../p2p/index.ts';
import { isByMember } from '../../../p2p/write-id.ts';
import { isJsonType } from '../../base/formats/charset.ts';
import type { KeyName } from '../../contract/index.ts';
import { hasAnyArrived, isCreation } from '../moves/identity.ts';

export interface Joined {
  readonly value: Uint8Array;
  readonly contentType: string;
}

/**
 * The content that replaces equal siblings. Rows are excluded, because equal numbers may stand for two changes.
 * Large files need equal manifests: two uploads have separate parts, and those of either may be offline or lost.
 * @param read Its moves are settled, so marks show no second record.
 */
export function joinEqual(name: KeyName, { siblings, base }: ReadOutcome): Joined | undefined {
  const continuesRecord = (one: ReadSibling): boolean =>
    (base?.value !== undefined || hasAnyArrived(one.past)) && (isByMember(one) || !isCreation(name, one));
  const [first] = siblings;
  if (first?.value === undefined || isJsonType(first.contentType) || isInternalBucket(name.bucket)) return undefined;
  const { value, contentType } = first;
  const isEqual = (one: ReadSibling): boolean =>
    one.value !== undefined && one.contentType === contentType && Buffer.compare(one.value, value) === 0;
  return siblings.every(isEqual) && siblings.every(continuesRecord) ? { value, contentType } : undefined;
}
