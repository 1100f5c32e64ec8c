/** A record stores the permanent id of the linked record. Callers pass its title, which only the member can find. */
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

export const declaredLink: Declared<string> = {
  name: 'link',
  label: () => t('kindLink'),
  type: () => ({
    fits: (value) => typeof value === 'string',
    misfit: () => t('notLink'),
    format: (title) => title,
    parse: () => undefined,
    filter: 'values',
    control: 'picker',
  }),
};
