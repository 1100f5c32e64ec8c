/** The stored format of a folder's unsaved field edits. */
import { hasStrings, type DraftFormat } from '../drafts/drafts.ts';
import { toTableRow } from '../../../../main/shared/table/rows.ts';
import { rowFieldJson, type Addition, type FieldChange } from './field-change.ts';

interface CellDraft {
  readonly key: string;
  readonly column: string;
  /** The new value as JSON; absent if the field is removed. */
  readonly written?: string;
  /** The record before the change. For a cell of a bulk change, only that field. */
  readonly text: string;
  readonly context: string;
  readonly isTyped: boolean;
  /** Invalid input that was in the cell editor. */
  readonly typed?: string;
  readonly addition?: Addition;
}

export const CELLS_FORMAT: DraftFormat<readonly FieldChange[]> = {
  encode: (changes) => [JSON.stringify(changes.map(draftOf))],
  decode: (json) => (Array.isArray(json) && json.every(isDraft) ? json.flatMap(changeOf) : null),
};

function draftOf({ seen, column, written, isTyped = false, typed, addition }: FieldChange): CellDraft {
  const before = rowFieldJson(seen, column);
  const field = before === undefined ? '{}' : `{${JSON.stringify(column)}:${before}}`;
  return {
    key: seen.key,
    column,
    ...(written !== undefined && { written }),
    text: isTyped ? (seen.text ?? '{}') : field,
    context: isTyped ? seen.context : '',
    isTyped,
    ...(typed !== undefined && { typed }),
    ...(addition !== undefined && { addition }),
  };
}

function changeOf({
  key,
  column,
  written,
  text,
  context,
  isTyped,
  typed,
  addition,
}: CellDraft): readonly FieldChange[] {
  const seen = toTableRow({ key, text, context, siblings: 1 });
  if (seen === undefined) return [];
  return [{ seen, column, written, isTyped, ...(typed !== undefined && { typed }), ...(addition && { addition }) }];
}

function isDraft(value: unknown): value is CellDraft {
  return (
    hasStrings(value, ['key', 'column', 'text', 'context'], ['written', 'typed']) &&
    typeof Reflect.get(value, 'isTyped') === 'boolean' &&
    (!('addition' in value) || isAddition(value.addition))
  );
}

function isAddition(value: unknown): value is Addition {
  return (
    hasStrings(value, ['writeId'], []) &&
    Number.isFinite(Reflect.get(value, 'amount')) &&
    (!('target' in value) || hasStrings(value.target, ['bucket', 'key', 'context']))
  );
}
