/** Recognizes callouts: quotes that begin with `[!type]`, as Obsidian and GitHub write them. */
import type { SyntaxNode } from '@lezer/common';
import type { Source } from '../../../main/shared/links/link-at.ts';

/** The names are those of the window's colours. */
export type Tone = 'info' | 'ok' | 'warn' | 'danger';

export interface Callout {
  readonly tone: Tone;
  /** The range of `[!type]`, its folding sign and the spaces after it. */
  readonly from: number;
  readonly to: number;
  /** The text that replaces the marker: the capitalized type, or nothing if a title follows. */
  readonly label: string;
}

const MARKER = /^\[!([^[\]|\n]+)(?:\|[^[\]\n]*)?\][+-]?(?:[ \t]+|$)/;
const MARKER_CHARS_MAX = 200;
/** All other types are `info`. */
const TONES: ReadonlyMap<string, Tone> = new Map([
  ...['tip', 'hint', 'success', 'check', 'done'].map((type) => [type, 'ok'] as const),
  ...['warning', 'attention', 'important', 'question', 'help', 'faq'].map((type) => [type, 'warn'] as const),
  ...['caution', 'danger', 'error', 'failure', 'fail', 'missing', 'bug'].map((type) => [type, 'danger'] as const),
]);

/** Returns `null` for a plain quote. */
export function calloutOf({ doc }: Source, quote: SyntaxNode): Callout | null {
  const first = quote.firstChild?.nextSibling;
  if (first?.name !== 'Paragraph') return null;
  const [line = ''] = doc.sliceString(first.from, Math.min(first.to, first.from + MARKER_CHARS_MAX)).split('\n');
  const [marker, written] = MARKER.exec(line) ?? [];
  if (marker === undefined || written === undefined) return null;
  const type = written.toLowerCase();
  return {
    tone: TONES.get(type) ?? 'info',
    from: first.from,
    to: first.from + marker.length,
    label: marker === line ? type.charAt(0).toUpperCase() + type.slice(1) : '',
  };
}
