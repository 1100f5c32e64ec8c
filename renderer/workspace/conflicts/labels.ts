/** Display texts for verdicts, choices, values and clock warnings. */
import type { ColumnSpec, MemberInfo } from '../../../main/contract/index.ts';
import { formatClockOffset as offsetWords } from '../../client/doctor-text.ts';
import type { Cell, Decision, Verdict } from '../../../main/shared/merge/decision.ts';
import { parseLossless, type Json } from '../../../main/shared/merge/json-value.ts';
import { formatDuration } from '../../ui/time.ts';
import type { FieldLabels } from '../../content/columns/field-labels.ts';
import type { ClockEvidence } from './model/clock-evidence.ts';

import type { Column } from './model/siblings.ts';
import { writersShort } from '../../client/writer.ts';
import type { Choice } from './model/resolution.ts';
import { columnByDot } from './model/siblings.ts';
import { variantsOf } from './model/variants.ts';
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
    case 'absent':
      return t('leftOut');
    case 'edit':
      return t('choseEdit');
    case 'all':
      return t('choseSplit');
  }
}

/** Spells out a sum, as in `10 + 2 + 5 = 17`. */
export function sumText({ base, cells, sum }: Decision): string {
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

/** Formats a field as its table does. Undeclared lists and objects stay JSON. */
function fieldText(value: Json, spec: ColumnSpec | undefined, labels: FieldLabels): string {
  return spec === undefined && typeof value === 'object' && value !== null ? jsonText(value) : labels.cell(value, spec);
}

function jsonText(value: Json): string {
  const short = JSON.stringify(value);
  return short.length <= 60 ? short : JSON.stringify(value, null, 2);
}

/** Formats a cell for display. Outside a decision about a field, strings lose their quotes and other values are JSON. */
export function showCell(cell: Cell, decision: Decision | undefined, labels: FieldLabels): string {
  if (cell.is !== 'value') return '';
  if (decision?.kind === 'field') return fieldText(cell.value, decision.declared?.spec, labels);
  return typeof cell.value === 'string' ? labels.value(cell.value) : jsonText(cell.value);
}

/** Formats a JSON object as one `label: value` line per field, and indents any other JSON. */
export function fieldLines(json: string, labels: FieldLabels): string {
  const value = parseLossless(json);
  if (value === undefined) return json;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return JSON.stringify(value, null, 2);
  return Object.entries(value)
    .map(([name, field]) => `${labels.path(name)}: ${fieldText(field, labels.column(name), labels)}`)
    .join('\n');
}

/** The list of conflicts shortens values, so that a long one cannot hide the others. */
const OPTION_CHARS_MAX = 60;

/** Describes an open decision in one line, as in `Room: Hall or Lab`. */
export function questionText(decision: Decision, labels: FieldLabels): string {
  const { kind, label } = decision;
  if (kind === 'existence') return t('askExistence');
  if (kind === 'whole') return t('askFile');
  const changed = variantsOf(decision).filter(({ unchanged }) => !unchanged);
  const options = changed.map(({ cell }) => {
    if (cell.is !== 'value') return t('leftOut');
    const line = showCell(cell, decision, labels).trim().replace(/\s+/g, ' ');
    if (line === '') return t('empty');
    const text = line.length > OPTION_CHARS_MAX ? `${line.slice(0, OPTION_CHARS_MAX)}…` : line;
    return kind === 'text' ? t('quoted', { text }) : text;
  });
  return `${label}: ${options.join(` ${t('or')} `)}`;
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
