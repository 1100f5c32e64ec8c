/** A person's name. Any name fits, because people leave a team, and not everybody has a device. */
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

export const declaredPerson: Declared<string> = {
  name: 'person',
  label: () => t('kindPerson'),
  combination: 'none',
  type: () => ({
    fits: (value) => typeof value === 'string',
    misfit: () => t('notPerson'),
    format: (name) => name,
    parse: (input) => JSON.stringify(input.normalize()),
    filter: 'values',
    control: 'picker',
  }),
};
