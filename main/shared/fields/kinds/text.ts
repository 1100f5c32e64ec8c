import { cellToText } from '../cell.ts';
import type { ColumnKind, Declared } from '../kind.ts';
import { t } from '../messages.ts';
import { fitsField } from '../text-field.ts';

export const textKind: ColumnKind<'text'> = {
  name: 'text',
  label: () => t('kindText'),
  recognizes: (value) => typeof value === 'string',
  isString: true,
  initial: () => '""',
  blank: '""',
  // A table cell then stores the input untrimmed.
  parse: () => undefined,
  convert: (text) => (fitsField(text) && !text.startsWith('"') ? JSON.stringify(text) : undefined),
  format: (text) => text,
  sortRank: 30,
  filter: 'values',
  control: 'textarea',
  matchesCell: () => true,
  fromCell: cellToText,
};

/** A number or a boolean fits too, so that a column of any simple kind can become text. */
export const declaredText: Declared<string | number | boolean> = {
  name: 'text',
  label: textKind.label,
  type: () => ({
    fits: (value) => typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean',
    misfit: () => t('notText'),
    format: String,
    parse: (input) => JSON.stringify(input),
    filter: 'values',
    control: 'line',
    blank: '""',
  }),
};
