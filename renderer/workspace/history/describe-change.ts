/** Summarizes how a restore would change one record: "room: Store → A2 · owner: empty → Ben". */
import type { Sibling } from '../../../main/contract/index.ts';
import { isArray, member, type Json } from '../../../main/shared/merge/json-value.ts';
import type { FieldLabels } from '../../content/columns/field-labels.ts';
import { changeLabel, itemSentence } from './change-text.ts';
import { compareWithCurrent } from './compare.ts';
import { t } from './messages.ts';

const FIELDS_MAX = 3;
const CHARS_MAX = 40;

export function describeChange(then: Sibling, now: Sibling | null, labels?: FieldLabels): string {
  const text = (path: string, value: Json | undefined): string =>
    formatChangedValue(labels && value !== undefined ? labels.view(path, value).text : value);
  const { difference, type } = compareWithCurrent(then, now);
  switch (difference.kind) {
    case 'fields': {
      const shown = difference.fields.slice(0, FIELDS_MAX).map((field) => {
        const { path, before, after } = field;
        const change = itemSentence(field);
        if (change !== undefined) return t('undoItemChange', { change });
        return `${changeLabel(field, labels)}: ${text(path, after)} → ${text(path, before)}`;
      });
      const more = difference.fields.length + difference.cut - shown.length;
      return (more > 0 ? [...shown, t('moreChanges', { count: more })] : shown).join(' · ');
    }
    case 'text': {
      const parts = [
        difference.removed > 0 && t('linesBack', { count: difference.removed }),
        difference.added > 0 && t('linesGone', { count: difference.added }),
      ];
      return parts.filter((part) => part !== false).join(', ');
    }
    case 'bytes':
      return t('earlierFile');
    case 'same':
      return type === null ? t('asItIsNow') : t('anotherType');
  }
}

/** Formats a JSON value for display, without quotes or brackets. */
export function formatChangedValue(value: Json | undefined, charsMax = CHARS_MAX): string {
  const text = wordsOf(value);
  // Drop a lone surrogate, which would be displayed as a hidden character.
  return text.length > charsMax ? `${text.slice(0, charsMax).replace(/\p{Cs}$/u, '')}…` : text;
}

function wordsOf(value: Json | undefined): string {
  if (value === undefined) return t('valueNone');
  if (value === null || value === '') return t('valueEmpty');
  if (typeof value === 'boolean') return value ? t('valueYes') : t('valueNo');
  if (typeof value !== 'object') return String(value);
  if (isArray(value)) return value.length === 0 ? t('valueEmpty') : value.map(wordsOf).join(', ');
  const fields = Object.keys(value).map((name) => `${name} ${wordsOf(member(value, name))}`);
  return fields.length === 0 ? t('valueEmpty') : fields.join(', ');
}
