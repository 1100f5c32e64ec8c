import { linksIn } from '../../links/field-links.ts';
import { readingsOf } from '../../merge/amounts.ts';
import { isRecordId } from '../../record-id.ts';
import { cellToText } from '../cell.ts';
import type { ColumnKind, Declared } from '../kind.ts';
import { t } from '../messages.ts';
import { parseDateToIso } from '../spellings.ts';
import { fitsField } from '../text-field.ts';

export const textKind: ColumnKind<'text'> = {
  name: 'text',
  label: () => t('textLabel'),
  recognizes: (value) => typeof value === 'string',
  isString: true,
  initial: () => '""',
  blank: '""',
  // A table cell then stores the input untrimmed.
  parse: () => undefined,
  convert: (text) => (fitsField(text) && !text.startsWith('"') ? JSON.stringify(text) : undefined),
  format: (text) => text,
  combination: (value) => (isSingleValue(String(value)) ? 'none' : 'join'),
  sortRank: 30,
  filter: 'values',
  control: 'textarea',
  matchesCell: () => true,
  fromCell: cellToText,
};

const TIME_AFTER_DAY = /[T ]\d\d?:\d\d\S*$/;

/** Whether the text is an amount, a date, a record's id or a file's link. Two of these do not form a third. */
function isSingleValue(text: string): boolean {
  return (
    readingsOf(text, undefined).length > 0 ||
    parseDateToIso(text.replace(TIME_AFTER_DAY, '')) !== undefined ||
    isRecordId(text) ||
    (/^!?\[/.test(text) && text.endsWith(')') && linksIn(text).length > 0)
  );
}

/** A number or a boolean fits too, so that a column of any simple kind can become text. */
export const declaredText: Declared<string | number | boolean> = {
  icon: 'M12 4v16M4 7V5a1 1 0 0 1 1-1h14a1 1 0 0 1 1 1v2M9 20h6',
  base: 'text',
  traits: ['timestamp'],
  combination: 'join',
  type: () => ({
    fits: (value) => typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean',
    misfit: () => t('notText'),
    format: String,
    parse: (input) => JSON.stringify(input),
    control: 'line',
    blank: '""',
  }),
};
