/**
 * A string with a Markdown link, `[name](target)`, so that moves and backlinks treat it like any link in a field.
 * Several links share the string: release 0.10 found no link in an array, and all releases must merge a cell alike.
 */
import { linksIn, splitAtLinks, type FieldLink } from '../../links/field-links.ts';
import { percentDecode } from '../../links/targets.ts';
import { plainFileName } from '../../meaning/rows.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';

export const declaredFile: Declared<string> = {
  icon: 'm16 6-8.414 8.586a2 2 0 0 0 2.829 2.829l8.414-8.586a4 4 0 1 0-5.657-5.657l-8.379 8.551a6 6 0 1 0 8.485 8.485l8.379-8.551',
  base: 'text',
  traits: ['reference'],
  combination: 'none',
  list: {
    split(value) {
      const entries = typeof value === 'string' ? splitAtLinks(value) : undefined;
      return entries?.every((entry) => linksIn(entry).length > 0) === true ? entries : undefined;
    },
    join: (links) => links.join(' ') || null,
  },
  converter: () => () => undefined,
  type: ({ multiple }) => ({
    fits: (value): value is string => typeof value === 'string' && linksIn(value).length > 0,
    misfit: () => t('notFile'),
    format: (text) => linksIn(text).map(linkedFileName).join(', '),
    parse: (input) => (linksIn(input).length > 0 ? JSON.stringify(input) : undefined),
    toInput: (text) => text,
    // The saved filters of other columns name all files of a cell at once.
    ...(multiple === true && { filterValues: (text) => [...new Set(linksIn(text).map(linkedFileName))] }),
    // The target must survive an export and an import.
    toCell: (text) => text,
    control: 'picker',
  }),
};

export function linkedFileName({ words, target }: FieldLink): string {
  return words === '' ? plainFileName(percentDecode(target)) : words;
}
