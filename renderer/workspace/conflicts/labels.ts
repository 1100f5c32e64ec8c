/** Display texts for verdicts, choices and clock warnings. */
import type { MemberInfo } from '../../../main/contract/index.ts';
import { formatClockOffset as offsetWords } from '../../client/doctor-text.ts';
import type { Decision, Verdict } from '../../../main/shared/merge/decision.ts';
import { formatDuration } from '../../ui/format/durations.ts';
import type { ClockEvidence } from './model/clock-evidence.ts';

import type { Column } from './model/siblings.ts';
import { writersShort } from '../../client/writer-lists.ts';
import type { Choice } from './model/resolution.ts';
import { columnByDot } from './model/siblings.ts';
import { t as passageText } from './passages/messages.ts';
import { t } from './messages.ts';

/** @param ownColumn Index of this device's column, whose author is called "you". */
export function verdictText(verdict: Verdict, columns: readonly Column[], ownColumn = -1): string {
  if (verdict.state === 'auto') {
    const authors = verdict.by.flatMap((index) => columns[index]?.authors ?? []);
    const names = writersShort(authors);
    const hasOneAuthor = new Set(authors.map((author) => author.memberId)).size === 1;
    if (verdict.rule === 'one-changed')
      return verdict.by.every((index) => index === ownColumn) ? t('onlyYouChanged') : t('onlyOneChanged', { names });
    if (verdict.rule === 'parts-changed') return t('partsChanged', { names });
    return hasOneAuthor ? t('changedAlikeByOne', { names, count: verdict.by.length }) : t('changedAlike', { names });
  }
  switch (verdict.why) {
    case 'changed-differently':
      return t('whyChangedDifferently');
    case 'edited-removed':
      return t('whyEditedRemoved');
    case 'edited-deleted':
      return t('whyEditedDeleted');
    case 'same-number':
      return t('whySameNumber');
    case 'interdependent':
      return t('whyInterdependent');
    case 'no-base':
      return t('whyNoBase');
  }
}

/** @param names Display names: the base first, then each column. */
export function choiceText(choice: Choice, columns: readonly Column[], names: readonly string[]): string {
  switch (choice.take) {
    case 'base':
      return t('choseBase');
    case 'sibling':
      return t('taken', { name: names[columnByDot(columns, choice.dot) + 1] ?? t('anotherVersion') });
    case 'sum':
      return t('choseSum');
    case 'both':
      return t('choseBoth');
    case 'phrases': {
      const count = choice.picks.filter((pick) => pick === null).length;
      return count === 0 ? passageText('combined') : passageText('changesLeft', { count });
    }
    case 'absent':
      return t('leftOut');
    case 'edit':
      return t('choseEdit');
    case 'all':
      return t('choseSplit');
  }
}

/** Spells out a sum, as in `10 + 2 + 5 = 17`. */
export function sumEquationText({ base, cells, sum }: Decision): string {
  const from = base?.is === 'value' && typeof base.value === 'number' ? base.value : 0;
  const changes = cells.flatMap((cell) =>
    cell.is === 'value' && typeof cell.value === 'number' ? [cell.value - from] : [],
  );
  const terms = changes
    .filter((change) => change !== 0)
    .map((change) => `${change < 0 ? '−' : '+'} ${round(Math.abs(change))}`);
  const result = String(sum ?? '');
  if (terms.length > 3) return t('sumOfMany', { base: String(from), count: terms.length, result });
  return `${from} ${terms.join(' ')} = ${result}`;
}

export function clockEvidenceText({ kind, byMs }: ClockEvidence): string {
  return t(kind === 'ahead' ? 'clockAhead' : 'clockBeforeBase', { span: formatDuration(byMs) });
}

/** Smaller offsets can be network delay or clock rounding. */
const OFF_MS = 5_000;

/** True if the measured offset of the writer's clock is large enough to show. */
export function isClockOff(writer: Pick<MemberInfo, 'clockOffsetMs'> | undefined): boolean {
  return Math.abs(writer?.clockOffsetMs ?? 0) > OFF_MS;
}

/** Describes the last measured offset of the writer's clock. */
export function clockOffsetText(writer: Pick<MemberInfo, 'clockOffsetMs' | 'self'> | undefined): string {
  if (writer?.self === true) return t('clockOwn');
  const offsetMs = writer?.clockOffsetMs ?? null;
  if (offsetMs === null) return t('clockUnknown');
  return isClockOff(writer) ? t('clockOff', { offset: offsetWords(offsetMs) }) : t('clockAgrees');
}

function round(value: number): number {
  return Number(value.toPrecision(12));
}

/** The CSS colour of a version. The base has the number 0. */
export function versionColor(number: number): string {
  return `var(--sibling-${number === 0 ? 0 : ((number - 1) % 5) + 1})`;
}
