/** Decides whether equal siblings are one change, as in notes and files, or may be several, as in counters. */
import { isUtf8 } from 'node:buffer';
import { isInternalBucket, type ReadOutcome, type ReadSibling } from '../../../p2p/index.ts';
import { isByMember } from '../../../p2p/write-id.ts';
import { readText } from '../../base/formats/charset.ts';
import { areRivalSiblings } from '../../base/formats/stored-stocktakings.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { hasFileExtension } from '../../base/formats/name-type.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import type { KeyName } from '../../contract/index.ts';
import { hasAnyArrived, isCreation } from '../moves/index.ts';

export interface Joined {
  readonly value: Uint8Array;
  readonly contentType: string;
}

const MEDIA_TYPE = /^(?:audio|font|image|model|video)\//i;
const DOCUMENT_TYPE =
  /^(?:text\/|message\/|application\/(?:pdf|postscript|rtf|msword|epub|vnd\.(?:ms-|oasis\.opendocument\.|openxmlformats-)))/i;

/** Whether two siblings are equal binary values of a program. Only that program can tell one change from two. */
export function hasEqualBinaries({ bucket, key }: KeyName, siblings: readonly ReadSibling[]): boolean {
  if (isInternalBucket(bucket) || hasFileExtension(key)) return false;
  return siblings.some((one, at) => siblings.slice(0, at).some((other) => hasSameValue(one, other)) && isOpaque(one));
}

/** Whether a value is neither text, a document nor media. Valid UTF-8 does not prove text: 9 in CBOR is a tab. */
function isOpaque({ value, contentType }: ReadSibling): boolean {
  const type = fileFactsOf(contentType)?.contentType ?? contentType;
  if (value === undefined || isJsonType(type) || MEDIA_TYPE.test(type) || DOCUMENT_TYPE.test(type)) return false;
  return !isUtf8(value) || readText(value, contentType)?.charset !== 'utf-8';
}

/**
 * The content that replaces equal siblings. Rows and stocktakings in a CSV file are excluded, because equal numbers may
 * stand for two changes.
 * Large files need equal manifests: two uploads have separate parts, and those of either may be offline or lost.
 * @param read Its moves are settled, so marks show no second record.
 */
export function joinEqual(name: KeyName, read: ReadOutcome): Joined | undefined {
  const { siblings, base } = read;
  const continuesRecord = (one: ReadSibling): boolean =>
    (base?.value !== undefined || hasAnyArrived(one.past)) && (isByMember(one) || !isCreation(name, one));
  const [first] = siblings;
  if (first?.value === undefined || isJsonType(first.contentType) || isInternalBucket(name.bucket)) return undefined;
  const { value, contentType } = first;
  const isEqual = (one: ReadSibling): boolean =>
    one.value !== undefined && one.contentType === contentType && Buffer.compare(one.value, value) === 0;
  const areOne = siblings.every(isEqual) && siblings.every(continuesRecord) && !areRivalSiblings(siblings, read);
  return areOne ? { value, contentType } : undefined;
}
