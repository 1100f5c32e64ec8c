/**
 * Decides which form can show a JSON text, or why none can. The structure alone decides, so values need no type marker.
 */
import { isEmptyArray, readChecklist, type ChecklistItem } from './checklist.ts';
import { parseSource, type JsonSyntaxError } from '../../../main/shared/merge/json-source.ts';
import { readRecord, type RecordField } from '../../../main/shared/fields/record.ts';
import { t } from './messages.ts';

export type Shape =
  | {
      readonly form: 'checklist';
      readonly items: readonly ChecklistItem[];
      /** The object's members other than `items`. */
      readonly fields: readonly RecordField[];
    }
  | { readonly form: 'record'; readonly fields: readonly RecordField[] }
  /** The text is empty. */
  | { readonly form: 'none'; readonly is: 'blank' }
  | { readonly form: 'none'; readonly is: 'fault'; readonly fault: JsonSyntaxError }
  | { readonly form: 'none'; readonly is: 'unfit'; readonly why: string };

/** Beyond these limits, a form is slower than the source editor. */
const ITEMS_MAX = 3_000;
const FIELDS_MAX = 300;
const CHARACTERS_MAX = 500_000;

/** @param before The previous form. An array stays a checklist when its last item is removed. */
export function shapeOf(source: string, before?: Shape['form']): Shape {
  if (source.trim() === '') return { form: 'none', is: 'blank' };
  if (source.length > CHARACTERS_MAX) return unfit(t('tooLong'));
  const parsed = parseSource(source);
  if ('fault' in parsed) return { form: 'none', is: 'fault', fault: parsed.fault };
  const { root } = parsed;
  if (before === 'checklist' && isEmptyArray(root)) return { form: 'checklist', items: [], fields: [] };
  const fields = readRecord(source, root);
  if (fields !== undefined && fields.length > FIELDS_MAX)
    return unfit(t('tooManyFields', { max: FIELDS_MAX, count: String(fields.length) }));
  const items = readChecklist(root);
  if (items !== undefined && items.length > ITEMS_MAX)
    return unfit(t('tooManyItems', { max: String(ITEMS_MAX), count: String(items.length) }));
  if (items !== undefined)
    return { form: 'checklist', items, fields: (fields ?? []).filter(({ name }) => name !== 'items') };
  if (fields !== undefined) return { form: 'record', fields };
  return unfit(t(root.kind === 'object' ? 'duplicateName' : 'otherShape'));
}

function unfit(why: string): Shape {
  return { form: 'none', is: 'unfit', why };
}
