/** Ready formulas over the rows that link to a table, named in words: "Sum of Price in Stock". */
import { mayBeNumeric, baseOf } from '../../../../main/shared/fields/column-types.ts';
import { bracketName } from '../../../../main/shared/formula/bracket-name.ts';
import { quoteName } from '../../../../main/shared/formula/tokens.ts';
import { nameOfColumn } from '../../../../main/shared/meaning/columns.ts';
import { shownTable, type Scope } from './column-names.ts';
import type { Suggestion } from './completion.ts';
import { t } from './messages.ts';

const isDate = (kind: string): boolean => baseOf(kind) === 'date';
const OFFERS = [
  { call: 'SUM', message: 'offerSum', suits: mayBeNumeric },
  { call: 'MIN', message: 'offerLowest', suits: mayBeNumeric },
  { call: 'MAX', message: 'offerHighest', suits: mayBeNumeric },
  { call: 'MIN', message: 'offerEarliest', suits: isDate },
  { call: 'MAX', message: 'offerLatest', suits: isDate },
] as const;

/** @param field The formula's own column in `bucket`. */
export function rollupOffers(scope: Scope, bucket: string, field: string): readonly Suggestion[] {
  return [...(scope.tables?.keys() ?? [])].flatMap((source) => {
    const among = (source === bucket ? scope.columns : scope.columnsOf(source)) ?? [];
    const live = among.filter((one) => one.deleted !== true && (source !== bucket || one.field !== field));
    const links = live.filter(({ kind, folder }) => kind === 'link' && folder === bucket);
    const title = shownTable(source, scope);
    return links.flatMap((link): readonly Suggestion[] => {
      const rows = quoteName(title) + bracketName(nameOfColumn(link, among));
      const table = links.length > 1 ? `${title} (${link.label})` : title;
      const ofColumns = OFFERS.flatMap(({ call, message, suits }) =>
        live
          .filter(({ kind }) => suits(kind))
          .map((column) => ({
            name: t(message, { column: column.label, table }),
            insert: `${call}(${rows}.${quoteName(nameOfColumn(column, among))})`,
            rollup: call,
          })),
      );
      return [{ name: t('offerCount', { table }), insert: `COUNT(${rows})`, rollup: 'COUNT' }, ...ofColumns];
    });
  });
}
