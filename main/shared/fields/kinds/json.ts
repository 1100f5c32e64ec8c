/** Objects and arrays. Any other value can be shown as JSON too. */
import type { Kind } from '../kind.ts';
import { t } from '../messages.ts';

export const jsonKind: Kind<'json'> = {
  name: 'json',
  label: () => t('jsonLabel'),
  recognizes: (value) => typeof value === 'object' && value !== null,
  isString: false,
  initial: () => '{}',
  // A table cell cannot edit JSON, so its input becomes text.
  parse: () => undefined,
  format: (text) => text.replace(/\s+/g, ' '),
  // The entries of a list of numbers often have a meaning only together, as coordinates do.
  combination: (value) =>
    Array.isArray(value) && !value.some((entry) => typeof entry === 'number') ? 'union' : 'none',
  sortRank: 50,
  filter: 'values',
  control: 'source',
};
