/** Recognizes callouts: quotes that begin with `[!type]`, as Obsidian and GitHub write them. */
import type { SyntaxNode } from '@lezer/common';
import { calloutMarkerOf } from '../../../main/shared/links/callout-marker.ts';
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

/** All other types are `info`. */
const TONES: ReadonlyMap<string, Tone> = new Map([
  ...['tip', 'hint', 'success', 'check', 'done'].map((type) => [type, 'ok'] as const),
  ...['warning', 'attention', 'important', 'question', 'help', 'faq'].map((type) => [type, 'warn'] as const),
  ...['caution', 'danger', 'error', 'failure', 'fail', 'missing', 'bug'].map((type) => [type, 'danger'] as const),
]);

/** Returns `null` for a plain quote. */
export function calloutOf(note: Source, quote: SyntaxNode): Callout | null {
  const marker = calloutMarkerOf(note, quote);
  if (marker === null) return null;
  const { from, to, type, hasTitle } = marker;
  return {
    tone: TONES.get(type) ?? 'info',
    from,
    to,
    label: hasTitle ? '' : type.charAt(0).toUpperCase() + type.slice(1),
  };
}
