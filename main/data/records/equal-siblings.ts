/** Finds the conflicts of notes and files that need no base, because all versions are equal. */
import { isInternalBucket, type ReadOutcome, type ReadSibling } from '../../../p2p/index.ts';
import { isByMember } from '../../../p2p/write-id.ts';
import { isJsonType } from '../../base/formats/charset.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';
import { hashOfValue } from '../../base/formats/values.ts';
import type { KeyName } from '../../contract/index.ts';
import { hasAnyArrived, isCreation } from '../moves/identity.ts';

export interface Joined {
  readonly value: Uint8Array;
  readonly contentType: string;
}

/**
 * The content that replaces equal siblings. Rows are excluded, because equal numbers may stand for two changes.
 * @param read Its moves are settled, so marks show no second record.
 */
export function joinEqual(name: KeyName, { siblings, base }: ReadOutcome): Joined | undefined {
  const continuesRecord = (one: ReadSibling): boolean =>
    (base?.value !== undefined || hasAnyArrived(one.past)) && (isByMember(one) || !isCreation(name, one));
  const values = siblings.flatMap(({ value, contentType }) =>
    value === undefined || isJsonType(contentType) ? [] : [{ value, contentType }],
  );
  if (isInternalBucket(name.bucket) || values.length < siblings.length) return undefined;
  if (new Set(values.map(identityOf)).size > 1 || !siblings.every(continuesRecord)) return undefined;
  // Two uploads of one file have different manifests. Every member must choose the same one.
  return values.toSorted((a, b) => Buffer.compare(a.value, b.value))[0];
}

function identityOf(content: Joined): string {
  const file = decodeManifest(content.value, content.contentType);
  return JSON.stringify([file?.size, (file ?? content).contentType, hashOfValue(content)]);
}
