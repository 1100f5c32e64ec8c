/** A string with a Markdown link, `[name](target)`, so that moves and backlinks treat it like any link in a field. */
import { linksIn, type FieldLink } from '../../links/field-links.ts';
import { percentDecode } from '../../links/targets.ts';
import { plainFileName } from '../../meaning/rows.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

export const declaredFile: Declared<string> = {
  name: 'file',
  label: () => t('kindFile'),
  combination: 'none',
  type: () => ({
    fits: (value): value is string => typeof value === 'string' && linksIn(value).length > 0,
    misfit: () => t('notFile'),
    format: (text) => linksIn(text).map(linkedFileName).join(', '),
    parse: (input) => (linksIn(input).length > 0 ? JSON.stringify(input) : undefined),
    toInput: (text) => text,
    // The target must survive an export and an import.
    toCell: (text) => text,
    filter: 'values',
    control: 'picker',
  }),
};

export function linkedFileName({ words, target }: FieldLink): string {
  return words === '' ? plainFileName(percentDecode(target)) : words;
}
