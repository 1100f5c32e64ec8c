/** Entity tags, and the lists of them in `If-Match` and `If-None-Match` (RFC 9110, sections 8.8.3 and 13.1). */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { text } from './schemas.ts';

export interface CountedRead extends ReadOutcome {
  /** The dots of the siblings whose counts were added up to the read's only version. */
  readonly summed?: readonly string[];
}

/** The quotes are optional, because shells and scripts often remove them. */
const TAG = /(?:(?:W\/)?"[!#-~\x80-\xff]*"|[^\s",*]+)/g;
const TAG_LIST = new RegExp(`^(?:\\*|[ \\t,]*(?:${TAG.source}[ \\t]*(?:,[ \\t,]*|$))+)$`);
const LIST_CHARS_MAX = 8_192;

export const tagList = v.pipe(text(LIST_CHARS_MAX), v.regex(TAG_LIST, '* or entity tags, separated by commas'));

export function tagOfDot(dot: string): string {
  return `"${dot}"`;
}

/** Returns `undefined` unless the read has exactly one version, which is a value. */
export function tagOfRead({ siblings, summed }: CountedRead): string | undefined {
  const [only] = siblings;
  if (only?.value === undefined || siblings.length > 1) return undefined;
  // A sum has the dot of its newest sibling, but another value.
  return tagOfDot(summed ? createHash('sha256').update(summed.toSorted().join()).digest('base64url') : only.dot);
}

/** A weak tag matches only in a weak comparison. */
export function listsTag(list: string, tag: string | undefined, comparison: 'strong' | 'weak'): boolean {
  const tags = (list.match(TAG) ?? []).map((one) => one.replace(/^(W\/)?([^"]+)$/, '$1"$2"'));
  return tag !== undefined && (tags.includes(tag) || (comparison === 'weak' && tags.includes(`W/${tag}`)));
}

/** Explains a false `If-Match`, given the key's tag. */
export function mismatchOf(tag: string | undefined): string {
  return tag === undefined ? 'The key has siblings, which match no tag.' : 'The value has another tag.';
}
