/** A record stores the permanent id of the linked record. Callers pass its title, which only the member can find. */
import { parseRecordId } from '../../record-id.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

export const declaredLink: Declared<string> = {
  icon: 'M9 17H7A5 5 0 0 1 7 7h2M15 7h2a5 5 0 1 1 0 10h-2M8 12h8',
  base: 'text',
  traits: ['computed', 'reference'],
  width: { minPx: 136 },
  combination: 'none',
  type: () => ({
    fits: (value) => typeof value === 'string',
    misfit: () => t('notLink'),
    format: (title) => title,
    parse(input) {
      const id = parseRecordId(input);
      return id === undefined ? undefined : JSON.stringify(id);
    },
    control: 'picker',
  }),
};
