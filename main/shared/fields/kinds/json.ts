/** Objects and arrays. Any other value can be shown as JSON too. */
import type { Kind } from '../kind.ts';
import { t } from '../messages.ts';

export const jsonKind: Kind<'json'> = {
  name: 'json',
  label: () => t('kindJson'),
  recognizes: (value) => typeof value === 'object' && value !== null,
  isString: false,
  initial: () => '{}',
  // A table cell cannot edit JSON, so its input becomes text.
  parse: () => undefined,
  format: (text) => text.replace(/\s+/g, ' '),
  sortRank: 50,
  filter: 'values',
  control: 'source',
};
