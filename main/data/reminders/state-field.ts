/**
 * A reminder keeps its state in the record, in a field beside the date. The state therefore changes in one write with
 * the date, and moves, merges, backups and restores need not know about it.
 *
 *     "Service (reminder)": "done 2027-04-03"       the single reminder for this date has ended
 *     "Service (reminder)": "nominal 2027-02-31"    the date was moved back to the last day of a short month
 *
 * A state names its date, so it has no effect once somebody enters another date.
 */
import { clamped, isNominal } from './days.ts';

export const DONE = 'done ';
const NOMINAL = 'nominal ';

export function stateField(field: string): string {
  return `${field} (reminder)`;
}

export function doneState(date: string): string {
  return DONE + date;
}

/** Returns `undefined` if the day exists, and so needs no state. */
export function nominalState(nominal: string): string | undefined {
  return clamped(nominal) === nominal ? undefined : NOMINAL + nominal;
}

/** The day from which the next occurrence is counted. */
export function nominalOf(date: string, state: string | undefined): string {
  const nominal = state?.startsWith(NOMINAL) === true ? state.slice(NOMINAL.length) : '';
  return isNominal(nominal) && clamped(nominal) === date ? nominal : date;
}
