import { cellToText } from '../cell.ts';
import type { ColumnKind } from '../kind.ts';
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
