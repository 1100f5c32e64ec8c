/** Compares an earlier version of a key with the current one. */
import type { Sibling } from '../../../main/contract/index.ts';
import { asText } from '../../client/sibling.ts';
import { parseLossless, type Json } from '../../../main/shared/merge/json-value.ts';
import { fingerprint } from '../../client/fingerprint.ts';
import { fieldDiff, type FieldDiff } from './field-diff.ts';
import { lineDiff, type LineDiff } from './line-diff.ts';

/** Properties that identify a binary value. */
export interface BytesFacts {
  readonly bytes: number;
  /** A 64-bit hash of the contents, in hex. */
  readonly hash: string;
  readonly contentType: string;
}

export type Difference =
  | { readonly kind: 'same' }
  | ({ readonly kind: 'text' } & LineDiff)
  | ({ readonly kind: 'fields' } & FieldDiff)
  /** A side is `null` if it is a deletion. */
  | { readonly kind: 'bytes'; readonly then: BytesFacts | null; readonly now: BytesFacts | null };

export interface Comparison {
  readonly difference: Difference;
  /** Set if the content type changed. */
  readonly type: { readonly then: string; readonly now: string } | null;
  readonly thenDeleted: boolean;
  readonly nowDeleted: boolean;
}

/** @param current `null` if the key does not exist. */
export function compareWithCurrent(older: Sibling, current: Sibling | null): Comparison {
  const [then, now] = [asText(older), current === null ? null : asText(current)];
  const nowDeleted = now === null || now.deleted;
  const isRetyped = !then.deleted && now !== null && !now.deleted && typeOf(then) !== typeOf(now);
  return {
    difference: differenceOf(then, now),
    type: isRetyped ? { then: typeOf(then), now: typeOf(now) } : null,
    thenDeleted: then.deleted,
    nowDeleted,
  };
}

function typeOf({ file, contentType }: Sibling): string {
  return file?.contentType ?? contentType;
}

function differenceOf(then: Sibling, now: Sibling | null): Difference {
  const [before, after] = [textOf(then), now === null ? '' : textOf(now)];
  if (before === undefined || after === undefined) return bytesDifference(then, now);
  if (before === after) return { kind: 'same' };
  const [old, current] = [jsonOf(then), now === null ? undefined : jsonOf(now)];
  if (old !== undefined && current !== undefined) {
    const diff = fieldDiff(old, current);
    if (diff.fields.length > 0) return { kind: 'fields', ...diff };
  }
  return { kind: 'text', ...lineDiff(before, after) };
}

function bytesDifference(then: Sibling, now: Sibling | null): Difference {
  const [before, after] = [factsOf(then), now === null ? null : factsOf(now)];
  const isSame = before !== null && before.hash === after?.hash && before.bytes === after.bytes;
  return isSame ? { kind: 'same' } : { kind: 'bytes', then: before, now: after };
}

/** Returns `''` for a deletion and `undefined` for a binary value. */
function textOf({ deleted, encoding, value }: Sibling): string | undefined {
  if (deleted) return '';
  return encoding === 'utf8' ? (value ?? '') : undefined;
}

function jsonOf({ deleted, contentType, value }: Sibling): Json | undefined {
  return deleted || !/[/+]json\b/i.test(contentType) ? undefined : parseLossless(value ?? '');
}

function factsOf({ deleted, encoding, value, contentType, file }: Sibling): BytesFacts | null {
  if (deleted || value === null) return null;
  if (file !== undefined) return { bytes: file.size, hash: fingerprint(value), contentType: file.contentType };
  const bytes = encoding === 'base64' ? base64Bytes(value) : new TextEncoder().encode(value).length;
  return { bytes, hash: fingerprint(value), contentType };
}

function base64Bytes(value: string): number {
  return Math.floor((value.replace(/=+$/, '').length * 3) / 4);
}
