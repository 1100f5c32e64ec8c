/** `null`, or a missing field. */
import type { Kind } from '../kind.ts';
import { t } from '../messages.ts';
import { numberKind } from './number.ts';

export const emptyKind: Kind<'empty'> = {
  name: 'empty',
  label: () => t('emptyLabel'),
  recognizes: (value) => value === null || value === undefined,
  isString: false,
  initial: () => 'null',
  parse: numberKind.parse,
  convert: () => undefined,
  format: () => '',
  toInput: () => '',
  sortRank: Number.MAX_SAFE_INTEGER,
  filter: 'values',
  control: 'none',
  toCell: () => null,
};
