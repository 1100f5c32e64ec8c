/**
 * A *delta* is the difference between a context and a segment. A *segment* is a delta that is stored under its hash, and
 * stands for its context. docs/design/contexts.md explains the design.
 *
 *     segment's hash, if any · changed entries · exceptions that only one side has
 *
 * The encoding is canonical, so members that pack one context get the same bytes.
 */
import { CONTEXT_ENTRIES_MAX } from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { toHex } from '../bytes/bytes.ts';
import { shortHash } from '../bytes/short-hash.ts';
import { readActor, writeActor } from '../causality/actor-codec.ts';
import { type CausalContext, compareRanges, type DotRange, EMPTY_CONTEXT } from '../causality/causal-context.ts';
import { changedEntries, sortedActors, withEntries } from '../causality/shared-vector.ts';
import type { ActorId } from '../types.ts';
import { SEGMENT_ID_CHARS } from '../wire/limits.ts';

export interface Segment {
  /** The hash of its delta, in hex. */
  readonly id: string;
  readonly context: CausalContext;
}

export const NO_SEGMENT: Segment = { id: '', context: EMPTY_CONTEXT };

export function segmentIdOf(delta: Uint8Array): string {
  return toHex(shortHash(delta, SEGMENT_ID_CHARS / 2));
}

export function deltaOf(parent: Segment, context: CausalContext): Uint8Array {
  const entries = changedEntries(parent.context.upper, context.upper);
  const writer = new ByteWriter().text(parent.id).varint(entries.size);
  for (const actor of sortedActors(entries)) {
    writeActor(writer, actor);
    writer.varint(entries.get(actor) ?? 0);
  }
  const ranges = unpaired([...parent.context.except, ...context.except]);
  writer.varint(ranges.length);
  for (const { actor, from, to } of ranges) {
    writeActor(writer, actor);
    writer.varint(from).varint(to - from);
  }
  return writer.finish();
}

/** The id of the segment that a delta continues. @throws MalformedError */
export function parentSegmentIdOf(delta: Uint8Array): string {
  const id = new ByteReader(delta).text(SEGMENT_ID_CHARS);
  if (id !== '' && id.length !== SEGMENT_ID_CHARS) throw new MalformedError('invalid segment id');
  return id;
}

/**
 * The caller validates the result by encoding and decoding it.
 * @param deltas Oldest first.
 * @throws MalformedError
 */
export function applied(context: CausalContext, deltas: readonly Uint8Array[]): CausalContext {
  const entries: [ActorId, number][] = [];
  const ranges = [...context.except];
  for (const delta of deltas) {
    const reader = new ByteReader(delta);
    reader.text(SEGMENT_ID_CHARS);
    for (let left = reader.varint(CONTEXT_ENTRIES_MAX); left > 0; left -= 1)
      entries.push([readActor(reader), reader.varint()]);
    for (let left = reader.varint(CONTEXT_ENTRIES_MAX); left > 0; left -= 1) {
      const [actor, from] = [readActor(reader), reader.varint()];
      ranges.push({ actor, from, to: from + reader.varint(Number.MAX_SAFE_INTEGER - from) });
    }
    reader.end();
  }
  return { upper: withEntries(context.upper, entries), except: unpaired(ranges) };
}

/** The ranges that occur an odd number of times, in order. */
function unpaired(ranges: DotRange[]): readonly DotRange[] {
  const compare = (a: DotRange, b: DotRange): number => compareRanges(a, b) || a.to - b.to;
  const odd: DotRange[] = [];
  for (const range of ranges.sort(compare)) {
    const last = odd.at(-1);
    if (last !== undefined && compare(last, range) === 0) odd.pop();
    else odd.push(range);
  }
  return odd;
}
