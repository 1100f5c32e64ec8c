/** A person's name. Any name fits, because people leave a team, and not everybody has a device. */
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

export const declaredPerson: Declared<string> = {
  icon: 'M19 21v-2a4 4 0 0 0-4-4H9a4 4 0 0 0-4 4v2M8 7a4 4 0 0 0 8 0a4 4 0 0 0-8 0',
  base: 'text',
  traits: ['computed', 'state'],
  width: { minPx: 136, controlsPx: 16 },
  combination: 'none',
  type: () => ({
    fits: (value) => typeof value === 'string',
    misfit: () => t('notPerson'),
    format: (name) => name,
    parse: (input) => JSON.stringify(input.normalize()),
    control: 'picker',
  }),
};
