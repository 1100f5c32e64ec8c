/** What people are asked at a glance: "room: Hall or Lab". */
import type { Decision } from '../../../../main/shared/merge/decision.ts';
import { variantsOf } from './variants.ts';

/** One long text may not hide the others. */
const CHARS_MAX = 60;

export function askedWords(decision: Decision): string {
  const { kind, label } = decision;
  if (kind === 'existence') return 'keep it or delete it';
  if (kind === 'whole') return 'which file is right';
  const changed = variantsOf(decision).filter(({ unchanged }) => !unchanged);
  const quoted = (text: string): string => (kind === 'text' && text !== 'empty' ? `“${text}”` : text);
  const words = changed.map(({ cell }) =>
    cell.is === 'value'
      ? quoted(shortened(typeof cell.value === 'string' ? cell.value : JSON.stringify(cell.value)))
      : 'left out',
  );
  return `${label}: ${words.join(' or ')}`;
}

function shortened(text: string): string {
  const line = text.trim().replace(/\s+/g, ' ');
  if (line === '') return 'empty';
  return line.length > CHARS_MAX ? `${line.slice(0, CHARS_MAX)}…` : line;
}
