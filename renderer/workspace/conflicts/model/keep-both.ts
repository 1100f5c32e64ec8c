/** Computes the result of "keep both". */
import { isEmptyValue } from '../../../../main/shared/fields/column-types.ts';
import { kindOf } from '../../../../main/shared/fields/kinds.ts';
import {
  cellKey,
  cellOf,
  joinedOf,
  type Cell,
  type Combination,
  type Decision,
} from '../../../../main/shared/merge/decision.ts';
import { canonical, isArray, type Json } from '../../../../main/shared/merge/json-value.ts';

/** Concatenates texts, or unites lists. Returns `undefined` if the field's kind allows neither. */
export function bothOf({ kind, base, cells, verdict, declared }: Decision): Cell | undefined {
  if (kind !== 'field' && kind !== 'text') return undefined;
  const baseKey = base === undefined ? undefined : cellKey(base);
  const distinct = new Map(cells.map((cell) => [cellKey(cell), cell]));
  const changed = [...distinct].flatMap(([key, cell]) => (cell.is === 'value' && key !== baseKey ? [cell.value] : []));
  if (changed.length < 2) return undefined;
  const joined = joinedOf(verdict);
  if (kind === 'text') return joined ?? (changed.every(isString) ? cellOf(changed.reduce(withLines)) : undefined);
  const values = changed.filter((value) => !isEmptyValue(value));
  const allows = (combination: Combination): boolean =>
    values.every((value) => (declared?.combination ?? kindOf(value).combination?.(value)) === combination);
  if (values.length < 2) return undefined;
  if (values.every(isString) && allows('join'))
    return joined ?? cellOf(values.join(values.some((value) => value.includes('\n')) ? '\n' : ' '));
  if (values.every(isArray) && allows('union'))
    return joined ?? cellOf([...new Map(values.flat().map((entry) => [canonical(entry), entry])).values()]);
  return undefined;
}

function isString(value: Json): value is string {
  return typeof value === 'string';
}

function withLines(text: string, next: string): string {
  return text === '' || text.endsWith('\n') ? text + next : `${text}\n${next}`;
}
