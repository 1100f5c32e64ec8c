/** A record stores the permanent id of the linked record. Callers pass its title, which only the member can find. */
import { parseRecordId } from '../../record-id.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

export const declaredLink: Declared<string> = {
  name: 'link',
  label: () => t('kindLink'),
  combination: 'none',
  type: () => ({
    fits: (value) => typeof value === 'string',
    misfit: () => t('notLink'),
    format: (title) => title,
    parse(input) {
      const id = parseRecordId(input);
      return id === undefined ? undefined : JSON.stringify(id);
    },
    filter: 'values',
    control: 'picker',
  }),
};
