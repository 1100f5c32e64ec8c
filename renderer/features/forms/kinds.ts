/** The kinds of a field, in words. */
import type { FieldKind } from '../../../main/shared/fields/record.ts';

export const FIELD_KINDS: readonly { readonly kind: FieldKind; readonly label: string }[] = [
  { kind: 'text', label: 'Text' },
  { kind: 'number', label: 'Number' },
  { kind: 'yes-no', label: 'Yes or no' },
  { kind: 'date', label: 'Date' },
  { kind: 'json', label: 'JSON' },
  { kind: 'empty', label: 'Empty' },
];

/** What a new field can be: nobody adds an empty one, and whoever writes JSON does so in the source. */
export const NEW_FIELD_KINDS = FIELD_KINDS.filter(({ kind }) => kind !== 'json' && kind !== 'empty');
