/** Applies the rule about equal stocktakings to stored CSV files, which spreadsheets often save in a code page. */
import type { ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { isCsv } from '../../shared/csv/separator.ts';
import { areRivalStocktakings } from '../../shared/merge/stocktakings.ts';
import type { Version } from '../../shared/merge/versions.ts';
import { readText } from './charset.ts';
import { mergeVersionOf } from './values.ts';

/** Whether these equal siblings of a read are CSV files that may each be a taking from a stock. */
export function areRivalCsvFiles(equal: readonly ReadSibling[], { base, isBaseOld }: ReadOutcome): boolean {
  if (equal.length < 2 || base === undefined || isBaseOld === true) return false;
  return (
    equal.every(({ contentType }) => isCsv(contentType)) &&
    areRivalStocktakings(equal.map(withDecodedCsv), withDecodedCsv(base))
  );
}

/** Like `mergeVersionOf`, but a CSV file is text in any encoding. */
export function withDecodedCsv(sibling: ReadSibling): Version {
  const { value, contentType } = sibling;
  const text = value && isCsv(contentType) ? readText(value, contentType) : undefined;
  return { ...mergeVersionOf(sibling), ...(text && { value: text.value, encoding: 'utf8' }) };
}
