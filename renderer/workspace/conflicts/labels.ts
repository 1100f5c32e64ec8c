/** Display texts for questions, their values and clock warnings. */
import type { MemberInfo } from '../../../main/contract/index.ts';
import { formatClockOffset as offsetWords } from '../../client/doctor-text.ts';
import { ABSENT, decimals, type Cell } from '../../../main/shared/merge/decision.ts';
import { formatDuration } from '../../ui/format/durations.ts';
import type { ClockEvidence } from './model/clock-evidence.ts';
import { visibleText } from '../../../main/shared/visible.ts';
import { truncateValueView, type Links } from '../../content/columns/values/value-view.ts';
import { checklistQuestion, itemChangeText } from './checklists/item-labels.ts';
import { isItemDecision } from './checklists/items.ts';
import { cellView } from './values/decision-view.ts';
import { textIn } from '../../../main/shared/merge/text-merge.ts';
import { summaryOf } from './passages/excerpt.ts';
import { t as passageText } from './passages/messages.ts';
import type { NamedDecision } from './model/merge-model.ts';
import type { Question } from './model/questions.ts';
import { t as tabularText } from './tabular/messages.ts';
import { t } from './messages.ts';

const SUMMARY_CHARS_MAX = 80;

export function questionLabel({ decisions: [first, second] }: Question): string {
  return second === undefined || first.cause !== undefined
    ? first.label
    : t('twoNames', { first: first.label, second: second.label });
}

/** Explains a question whose options do not visibly contradict each other. */
export function reasonText({ decisions: [first, end] }: Question): string | undefined {
  const { verdict, cause, tabular }: NamedDecision = first;
  if (cause !== undefined) {
    const line =
      summaryOf(cause.line, [''], cause.kind === 'name' ? undefined : { is: 'page' }) || visibleText(cause.line);
    // The isolates give the quotation its own direction.
    return passageText('cause', { kind: cause.kind, line: `\u2068${line}\u2069` });
  }
  if (verdict.state === 'auto' || end !== undefined) return undefined;
  if (tabular === 'header') return tabularText('whyHeader');
  if (tabular === 'spelling') return tabularText('whySpelling');
  if (tabular === 'columns') return tabularText('whyColumns');
  if (first.wholeRuns !== undefined) return tabularText('whyRuns');
  if (verdict.why === 'same-number') return t('whySameNumber');
  return checklistQuestion(first) ?? (verdict.why === 'interdependent' ? t('whyInterdependent') : undefined);
}

/** An answer as a short line of text. `cells` has one value for each decision of the question. */
export function cellsText({ decisions }: Question, cells: readonly Cell[], links: Links): string {
  const texts = decisions.map((decision: NamedDecision, at) => {
    const cell = cells[at];
    const change = isItemDecision(decision) ? itemChangeText(decision, cell) : undefined;
    if (change !== undefined) return change;
    if (cell?.is !== 'value') return t(decision.base?.is === 'value' ? 'removed' : 'empty');
    const { kind, base, enclosure } = decision;
    const summary = kind === 'text' && summaryOf(textIn(cell), base === undefined ? [] : [textIn(base)], enclosure);
    const shown = summary === false ? cell : { ...cell, value: summary };
    const { text } = truncateValueView(cellView(shown, decision, links), SUMMARY_CHARS_MAX);
    return visibleText(text.trim()) || t(kind === 'text' ? 'removed' : 'empty');
  });
  return texts.join(' – ');
}

/** Spells out a sum, as in `10 + 2 + 5 = 17`. */
export function sumEquationText({ base, cells, sum = 0, numberFormat }: NamedDecision): string {
  const { read, write } = numberFormat ?? { read: (cell: Cell) => cell, write: String };
  const [from = 0, ...values] = [base ?? ABSENT, ...cells]
    .map(read)
    .flatMap((cell) => (cell.is === 'value' && typeof cell.value === 'number' ? [cell.value] : []));
  const terms = values
    .filter((value) => value !== from)
    .map((value) => `${value < from ? '−' : '+'} ${write(distance(value, from))}`);
  if (terms.length > 3) return t('sumOfMany', { base: write(from), count: terms.length, result: write(sum) });
  return `${write(from)} ${terms.join(' ')} = ${write(sum)}`;
}

export function clockEvidenceText({ kind, byMs }: ClockEvidence): string {
  return t(kind === 'ahead' ? 'clockAhead' : 'clockBeforeBase', { span: formatDuration(byMs) });
}

/** Smaller offsets can be network delay or clock rounding. */
const OFF_MS = 5_000;

/** Describes the last measured offset of the writer's clock; `undefined` if it is small or unknown. */
export function clockOffsetText(writer: Pick<MemberInfo, 'clockOffsetMs'> | undefined): string | undefined {
  const offsetMs = writer?.clockOffsetMs ?? 0;
  return Math.abs(offsetMs) > OFF_MS ? t('clockOff', { offset: offsetWords(offsetMs) }) : undefined;
}

function distance(a: number, b: number): number {
  return Number(Math.abs(a - b).toFixed(Math.min(12, Math.max(decimals(a), decimals(b)))));
}
