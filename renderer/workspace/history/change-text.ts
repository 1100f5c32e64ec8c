/** Words for a changed field or checklist item. All are safe to display. */
import { visible } from '../../../main/shared/visible.ts';
import type { FieldLabels } from '../../content/columns/field-labels.ts';
import type { FieldChange } from './field-diff.ts';
import { t } from './messages.ts';
import type { SavedField } from './record-saves.ts';

const CHARS_MAX = 80;

/** Formats as "Checked “Gas off”". Returns `undefined` for a change that is shown as a label with two values. */
export function itemSentence(change: SavedField): string | undefined {
  const sentence = sentenceOf(change);
  return sentence !== undefined && change.isMerged === true ? t('inMerge', { change: sentence }) : sentence;
}

export function changeLabel({ path, item }: FieldChange, labels?: Pick<FieldLabels, 'label'>): string {
  if (typeof item === 'object' && item.member !== undefined)
    return t('fieldOfItem', { field: visible(item.member), item: quoted(item.text) });
  return visible(labels?.label(path) ?? path);
}

function sentenceOf({ item, before, after, isMerged }: SavedField): string | undefined {
  if (item === undefined) return undefined;
  if (item === 'order') return t('itemsReordered');
  const name = { item: quoted(item.text) };
  if (item.member === undefined) return t(after === undefined ? 'itemRemoved' : 'itemAdded', name);
  if (item.member === 'done') return t(after === true ? 'itemChecked' : 'itemUnchecked', name);
  if (item.member !== 'text' || typeof before !== 'string') return undefined;
  // A merge has several earlier texts.
  return isMerged === true ? t('itemChosen', name) : t('itemRenamed', { ...name, before: quoted(before) });
}

function quoted(text: string): string {
  if (text.trim() === '') return t('emptyItem');
  const cut = text.length > CHARS_MAX ? `${text.slice(0, CHARS_MAX).replace(/\p{Cs}$/u, '')}…` : text;
  return t('quotedItem', { text: visible(cut) });
}
