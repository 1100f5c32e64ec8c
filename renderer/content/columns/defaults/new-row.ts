import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { defaultsOf, withFields } from '../../../../main/shared/columns/auto-values.ts';
import { ownPerson } from '../../../client/people.ts';
import { today } from '../../forms/today.ts';

/** Enters the columns' defaults into a blank record. */
export function withDefaults(blank: string, columns: readonly ColumnSpec[]): string {
  return withFields(blank, defaultsOf(columns, { today: today(), me: ownPerson() }));
}
