import type { ColumnKind, Declared } from '../kind.ts';
import { t } from '../messages.ts';
import { booleanOf } from '../spellings.ts';

/** TRUE and FALSE of German and French spreadsheets. `parse` reads the English words itself. */
const FOREIGN = /^(?:wahr|falsch|vrai|faux)$/i;

export const booleanKind: ColumnKind<'boolean'> = {
  name: 'boolean',
  label: () => t('booleanLabel'),
  recognizes: (value) => typeof value === 'boolean',
  isString: false,
  initial: () => 'false',
  blank: 'false',
  parse: (input) => convert(input) ?? oneOf(input, ['y', t('typedYes').charAt(0)], ['n', t('typedNo').charAt(0)]),
  convert,
  mistyped: { pattern: /./s, message: () => t('booleanInvalid') },
  format: (text) => t(text === 'true' ? 'yes' : 'no'),
  toInput: (text) => t(text === 'true' ? 'typedYes' : 'typedNo'),
  sortRank: 40,
  sortKey: (text) => Number(text === 'true'),
  filter: 'values',
  control: 'switch',
  fromClipboard: (cell) => (FOREIGN.test(cell) ? (booleanOf(cell) === true ? 'yes' : 'no') : undefined),
  toCell: (text) => text === 'true',
  matchesCell: (cell, text, { isTyped }) => typeof cell === 'boolean' || (!isTyped && booleanOf(text) !== undefined),
  fromCell: (_, text) => booleanOf(text),
};

/** Accepts the English words in every language. */
function convert(text: string): string | undefined {
  return oneOf(text, ['true', 'yes', '1', t('typedYes')], ['false', 'no', '0', t('typedNo')]);
}

function oneOf(text: string, trueWords: readonly string[], falseWords: readonly string[]): string | undefined {
  const word = text.trim().toLowerCase();
  if (trueWords.includes(word)) return 'true';
  return falseWords.includes(word) ? 'false' : undefined;
}

export const declaredBoolean: Declared<boolean> = {
  icon: 'M5 3h14a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2zM16 9l-5.5 5.5L8 12',
  base: 'boolean',
  traits: ['state'],
  combination: 'none',
  converter: () => (text) => booleanOf(convert(text) ?? text),
  type: () => ({
    fits: (value) => typeof value === 'boolean',
    misfit: () => t('notBoolean'),
    format: (value) => t(value ? 'yes' : 'no'),
    // A file or a teammate may use another language than this device.
    parse: (input) => booleanOf(input)?.toString() ?? booleanKind.parse(input) ?? oneOf(input, ['ja', 'j'], ['nein']),
    sortKey: Number,
    toCell: (value) => value,
    control: 'switch',
    blank: 'false',
  }),
};
