/** What people are asked at a glance: "room: Hall or Lab". */
import type { Cell, Decision } from '../../../../main/shared/merge/decision.ts';
import { variantsOf } from './variants.ts';
import { t } from '../messages.ts';

/** One long text may not hide the others. */
const CHARS_MAX = 60;

export function askedWords(decision: Decision): string {
  const { kind, label } = decision;
  if (kind === 'existence') return t('askExistence');
  if (kind === 'whole') return t('askFile');
  const changed = variantsOf(decision).filter(({ unchanged }) => !unchanged);
  const options = changed.map(({ cell }) => optionText(cell, kind === 'text'));
  return `${label}: ${options.join(` ${t('or')} `)}`;
}

function optionText(cell: Cell, isQuoted: boolean): string {
  if (cell.is !== 'value') return t('leftOut');
  const line = (typeof cell.value === 'string' ? cell.value : JSON.stringify(cell.value)).trim().replace(/\s+/g, ' ');
  if (line === '') return t('empty');
  const text = line.length > CHARS_MAX ? `${line.slice(0, CHARS_MAX)}…` : line;
  return isQuoted ? t('quoted', { text }) : text;
}
