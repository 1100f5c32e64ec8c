/**
 * Encodes the siblings of a key as a sequence of deltas, the first of which starts from an empty list. Both the number
 * of deltas and the number of times a sibling is rewritten grow logarithmically:
 *
 *     bytes per delta       40 │ 20 │ 9 │ 3       each delta is at least twice the size of the next,
 *     + 2                   40 │ 20 │ 9 │ 5       so a new delta absorbs predecessors that are too small
 *
 * Siblings are opaque here; they are only compared for equality.
 */
import { ByteReader } from '../../p2p/bytes/byte-reader.ts';
import { ByteWriter } from '../../p2p/bytes/byte-writer.ts';
import type { SiblingPiece } from '../../p2p/causality/object-pieces.ts';

type Siblings = readonly SiblingPiece[];

/** The siblings after applying a delta, and the size of that delta. */
export interface ChangedTo {
  readonly siblings: Siblings;
  readonly bytes: number;
}

export interface NextChange {
  /** The number of existing deltas to keep. */
  readonly kept: number;
  readonly change: Uint8Array;
}

const NONE: Siblings = [];

/**
 * @param bytesMax The limit for all deltas together. Beyond it they mostly hold removed siblings, so they are replaced
 * by a single delta.
 */
export function nextChange(before: readonly ChangedTo[], after: Siblings, bytesMax: number): NextChange {
  const changeFrom = (kept: number): Uint8Array => encodeChange(before[kept - 1]?.siblings ?? NONE, after);
  let kept = before.length;
  let change = changeFrom(kept);
  for (let last = before.at(-1); last !== undefined && last.bytes < 2 * change.length; last = before[kept - 1]) {
    kept -= 1;
    change = changeFrom(kept);
  }
  const bytes = before.slice(0, kept).reduce((sum, one) => sum + one.bytes, change.length);
  return kept > 0 && bytes > bytesMax ? { kept: 0, change: changeFrom(0) } : { kept, change };
}

/** Encodes a delta as runs of: siblings to keep, siblings to drop, siblings to add, then the added siblings. */
export function encodeChange(before: Siblings, after: Siblings): Uint8Array {
  const [isInBefore, isInAfter] = [isIn(before), isIn(after)];
  const writer = new ByteWriter();
  for (let [from, to] = [0, 0]; from < before.length || to < after.length;) {
    const [keptFrom, keptTo] = [from, to];
    while (isSame(before[from], after[to])) [from, to] = [from + 1, to + 1];
    const [removedFrom, newFrom] = [from, to];
    while (from < before.length && !isInAfter(before[from])) from += 1;
    while (to < after.length && (from === before.length || !isInBefore(after[to]))) to += 1;
    // The sibling exists on both sides, but at another position or with other bytes. Replace it.
    if (from === keptFrom && to === keptTo)
      [from, to] = [Math.min(from + 1, before.length), Math.min(to + 1, after.length)];
    writer
      .varint(removedFrom - keptFrom)
      .varint(from - removedFrom)
      .varint(to - newFrom);
    for (const { dot, body } of after.slice(newFrom, to)) writer.bytes(dot).bytes(body);
  }
  return writer.finish();
}

/** @throws MalformedError for bytes that `encodeChange` did not write. */
export function applyChange(before: Siblings, change: Uint8Array): Siblings {
  const reader = new ByteReader(change);
  const after: SiblingPiece[] = [];
  for (let at = 0; reader.left > 0;) {
    const stay = reader.varint();
    for (const sibling of before.slice(at, at + stay)) after.push(sibling);
    at += stay + reader.varint();
    for (let added = reader.varint(); added > 0; added -= 1)
      after.push({ dot: reader.bytes(Infinity), body: reader.bytes(Infinity) });
  }
  return after;
}

/** Builds the set of dots lazily, because most deltas only append. */
function isIn(siblings: Siblings): (sibling: SiblingPiece | undefined) => boolean {
  let names: ReadonlySet<string> | undefined;
  return (sibling) => sibling !== undefined && (names ??= new Set(siblings.map(nameOf))).has(nameOf(sibling));
}

function nameOf({ dot }: SiblingPiece): string {
  return Buffer.from(dot.buffer, dot.byteOffset, dot.length).toString('latin1');
}

function isSame(a: SiblingPiece | undefined, b: SiblingPiece | undefined): boolean {
  return (
    a !== undefined && b !== undefined && Buffer.compare(a.dot, b.dot) === 0 && Buffer.compare(a.body, b.body) === 0
  );
}
