/** Applies the rule about equal stocktakings to stored values. Spreadsheets often save a CSV file in a code page. */
import type { ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { isCsv } from '../../shared/csv/separator.ts';
import { areRivalStocktakings, isStocktaking } from '../../shared/merge/stocktakings.ts';
import type { Version } from '../../shared/merge/versions.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { readText } from './charset.ts';
import { mergeVersionOf } from './values.ts';

export function mayHoldCounts(contentType: string): boolean {
  return isCsv(contentType) || isJsonType(contentType);
}

/** Whether a sibling has another count than the read's base. */
export function isSiblingStocktaking(sibling: ReadSibling, { base, isBaseOld }: ReadOutcome): boolean {
  if (base === undefined || isBaseOld === true || !mayHoldCounts(sibling.contentType)) return false;
  return isStocktaking(withDecodedCsv(sibling), withDecodedCsv(base));
}

/** Whether several of these equal siblings are stocktakings. */
export function areRivalSiblings(equal: readonly ReadSibling[], { base, isBaseOld }: ReadOutcome): boolean {
  const countable = equal.filter(({ contentType }) => mayHoldCounts(contentType));
  if (base === undefined || isBaseOld === true || countable.length < 2) return false;
  return areRivalStocktakings(countable.map(withDecodedCsv), withDecodedCsv(base));
}

/** Like `mergeVersionOf`, but a CSV file is text in any encoding. */
export function withDecodedCsv(sibling: ReadSibling): Version {
  const { value, contentType } = sibling;
  const text = value && isCsv(contentType) ? readText(value, contentType) : undefined;
  return { ...mergeVersionOf(sibling), ...(text && { value: text.value, encoding: 'utf8' }) };
}
