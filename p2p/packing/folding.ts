/**
 * Chooses the segment against which a context is packed. The context names it in the mark `@s`, whose counter is the
 * number of folds followed by a prefix of the segment's id. A union keeps the higher counter, so members that fold
 * concurrently need not agree.
 */
import { type CausalContext, EMPTY_CONTEXT } from '../causality/causal-context.ts';
import { MARKS } from '../mark-kinds.ts';
import { deltaOf, NO_SEGMENT } from './delta.ts';
import { PREFIX_CHARS, type Segments } from './segments.ts';

const SEGMENT_MARK = MARKS.segment.prefix;
const PREFIXES = 16 ** PREFIX_CHARS;
const FOLDS_MAX = Math.floor(Number.MAX_SAFE_INTEGER / PREFIXES);

export function isFolded({ upper }: CausalContext): boolean {
  return upper.has(SEGMENT_MARK);
}

/** The delta has the whole context if this store lacks the marked segment. */
export function packContextAsDelta(
  segments: Segments,
  context: CausalContext,
  done: (delta: Uint8Array) => void,
): void {
  const mark = context.upper.get(SEGMENT_MARK);
  const prefix = mark === undefined ? '' : (mark % PREFIXES).toString(16).padStart(PREFIX_CHARS, '0');
  segments.find(prefix, [], (segment = NO_SEGMENT) => done(deltaOf(segment, context)));
}

/** Makes a writer's context a segment if its delta exceeds `bytesMax`. `done` gets the marks for the write. */
export function fold(
  segments: Segments,
  context: CausalContext,
  bytesMax: number,
  done: (marks: CausalContext) => void,
): void {
  const folds = 1 + Math.floor((context.upper.get(SEGMENT_MARK) ?? 0) / PREFIXES);
  packContextAsDelta(segments, context, (delta) => {
    if (delta.length <= bytesMax || folds > FOLDS_MAX) return done(EMPTY_CONTEXT);
    segments.add(delta, context, (segment) => {
      if (segment === undefined) return done(EMPTY_CONTEXT);
      const counter = folds * PREFIXES + Number.parseInt(segment.id.slice(0, PREFIX_CHARS), 16);
      done({ upper: new Map([[SEGMENT_MARK, counter]]), except: [] });
    });
  });
}
