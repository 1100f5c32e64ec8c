/** Finds the `[!type]` that makes a quote a callout. */
import type { SyntaxNode } from '@lezer/common';
import type { Span } from '../span.ts';
import type { Source } from './link-at.ts';

/** The range includes the folding sign and the spaces after it. */
interface CalloutMarker extends Span {
  /** In lower case. */
  readonly type: string;
  readonly hasTitle: boolean;
}

const MARKER = /^\[!([^[\]|\n]+)(?:\|[^[\]\n]*)?\][+-]?(?:[ \t]+|$)/;
const MARKER_CHARS_MAX = 200;

/** Returns `null` for a plain quote. */
export function calloutMarkerOf({ doc }: Source, quote: SyntaxNode): CalloutMarker | null {
  const first = quote.firstChild?.nextSibling;
  if (first?.name !== 'Paragraph') return null;
  const [line = ''] = doc.sliceString(first.from, Math.min(first.to, first.from + MARKER_CHARS_MAX)).split('\n');
  const [marker, written] = MARKER.exec(line) ?? [];
  if (marker === undefined || written === undefined) return null;
  return { from: first.from, to: first.from + marker.length, type: written.toLowerCase(), hasTitle: marker !== line };
}
