/** Words for the states of a merge. */
import type { MemberInfo } from '../../../main/contract/index.ts';
import { clockWords as offsetWords } from '../../client/doctor-messages.ts';
import type { Cell, Decision, Verdict } from '../../../main/shared/merge/decision.ts';
import { spanWords } from '../../ui/time.ts';
import type { ClockEvidence } from './model/clock-evidence.ts';
import { YOURS } from './model/column-names.ts';
import type { Column } from './model/siblings.ts';
import { writersShort } from '../../client/writer.ts';
import type { Choice } from './model/resolution.ts';
import { columnByDot } from './model/siblings.ts';

/** @param names Of the versions, the one before them first: they say which is the reader's own. */
export function verdictWords(verdict: Verdict, columns: readonly Column[], names: readonly string[] = []): string {
  if (verdict.state === 'auto') {
    const authors = verdict.by.flatMap((index) => columns[index]?.authors ?? []);
    const isOwnAlone = verdict.by.every((index) => names[index + 1] === YOURS);
    if (verdict.rule === 'one-changed') return `only ${isOwnAlone ? 'you' : writersShort(authors)} changed it`;
    if (verdict.rule === 'parts-changed') return `${writersShort(authors)} changed different parts`;
    const alone = new Set(authors.map((author) => author.memberId)).size === 1;
    return alone
      ? `${writersShort(authors)} changed it, ${verdict.by.length} times alike`
      : `${writersShort(authors)} changed it alike`;
  }
  switch (verdict.why) {
    case 'changed-differently':
      return 'changed differently';
    case 'edited-removed':
      return 'edited and removed';
    case 'edited-deleted':
      return 'edited and deleted';
    case 'same-number':
      return 'changed to the same number: once, or by each?';
    case 'interdependent':
      return 'may not fit with what the other version changed';
    case 'no-base':
      return 'we cannot tell what it was before';
  }
}

/** @param names Of the versions, the one before them first. */
export function choiceWords(choice: Choice, columns: readonly Column[], names: readonly string[]): string {
  switch (choice.take) {
    case 'base':
      return 'as it was before';
    case 'sibling':
      return `taken: ${names[columnByDot(columns, choice.dot) + 1] ?? 'another version'}`;
    case 'sum':
      return 'what was before, plus all changes';
    case 'both':
      return 'both kept';
    case 'absent':
      return 'left out';
    case 'edit':
      return 'edited here';
    case 'all':
      return 'each under a title of its own';
  }
}

/** `10 + 2 + 5`: the changes as they are added up. */
export function sumWords({ base, cells, sum }: Decision): string {
  const from = base?.is === 'value' && typeof base.value === 'number' ? base.value : 0;
  const changes = cells.flatMap((cell) =>
    cell.is === 'value' && typeof cell.value === 'number' ? [cell.value - from] : [],
  );
  const terms = changes
    .filter((change) => change !== 0)
    .map((change) => `${change < 0 ? '−' : '+'} ${round(Math.abs(change))}`);
  const added = terms.length > 3 ? `with ${terms.length} changes` : terms.join(' ');
  return `${from} ${added} = ${sum ?? ''}`;
}

/** A value as people read it: strings bare, the rest as JSON. */
export function showCell(cell: Cell): string {
  if (cell.is !== 'value') return '';
  if (typeof cell.value === 'string') return cell.value;
  const short = JSON.stringify(cell.value);
  return short.length <= 60 ? short : JSON.stringify(cell.value, null, 2);
}

/** Says what the times prove about a writer's clock. */
export function clockWords({ kind, byMs }: ClockEvidence): string {
  const by = spanWords(byMs);
  return kind === 'ahead' ? `clock at least ${by} ahead` : `dated ${by} before the common version`;
}

/** Below this it is the way of the question, or the rounding of a clock. */
const OFF_MS = 5_000;

/** The writer's clock is known to be wrong by more than anybody would overlook. */
export function isOff(writer: Pick<MemberInfo, 'clockOffsetMs'> | undefined): boolean {
  return Math.abs(writer?.clockOffsetMs ?? 0) > OFF_MS;
}

/** How far the writer's clock is off, as it was last asked for. */
export function ownClockWords(writer: Pick<MemberInfo, 'clockOffsetMs' | 'self'> | undefined): string {
  if (writer?.self === true) return 'own clock';
  const offsetMs = writer?.clockOffsetMs ?? null;
  if (offsetMs === null) return 'clock not known';
  return isOff(writer) ? `clock ${offsetWords(offsetMs)} now` : 'clock agrees';
}

function round(value: number): number {
  return Number(value.toPrecision(12));
}
