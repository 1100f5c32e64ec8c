/**
 * Applies a put to a key's object (Dynamo, 2007, section 4.4). The new version gets a dot, and replaces the siblings
 * that the client's context covers. Nothing is stored or sent here.
 *
 * A retry carries the same write id. If the object knows that write, even as replaced, no second dot is minted.
 */
import { type CausalContext, covers } from '../causality/causal-context.ts';
import { sameDot } from '../causality/dot.ts';
import { applyWrite, replyContext, writeLatest } from '../causality/key-object.ts';
import { dotOfWrite, writesForToken } from '../causality/replaced-writes.ts';
import type { KeyObject, NewSibling, ReplacedWrite } from '../causality/sibling.ts';
import { latestStamp, stampOfImport } from '../causality/stamp.ts';
import type { Refusal } from '../kernel/commands.ts';
import type { Dot } from '../types.ts';
import { refusalOf, type WriteRules } from './put-refusals.ts';
import type { PutRequest } from './put-request.ts';

/** The coordinator's settings and clocks. `applyPut` changes no state but these clocks, and only for a new version. */
export interface Writer extends WriteRules {
  /** Returns a dot with this counter that none of the `known` contexts covers. */
  readonly mintDot: (counter: number, known: readonly CausalContext[]) => Dot;
  /** Returns a last-writer-wins stamp above `latest`. */
  readonly stampAfter: (latest: number) => number;
  readonly wallMs: () => number;
}

export interface AppliedPut {
  readonly kind: 'applied';
  /** The key's next state. */
  readonly object: KeyObject;
  /** `undefined` for an imported version that the object already covers. */
  readonly dot: Dot | undefined;
  /** The client's context, including this write. */
  readonly context: CausalContext;
  readonly stamp: number;
  /** The newest writes with ids that `context` covers. */
  readonly writes: readonly ReplacedWrite[];
}

/**
 * @param counter An unused counter from `DotAllocator.ready`.
 * @param firstDot The dot of this coordinator's first attempt, if this is a retry.
 */
export function applyPut(
  writer: Writer,
  request: PutRequest,
  before: KeyObject,
  counter: number,
  firstDot?: Dot,
): AppliedPut | Refusal {
  const { imported, seen, seenStamp, seenWrites } = request;
  if (imported?.origin !== undefined && covers(before.context, imported.origin))
    return { kind: 'applied', object: before, dot: undefined, context: seen, stamp: seenStamp, writes: seenWrites };
  const dot = existingDot(request, before, firstDot);
  if (dot !== undefined) return repeatResult(request, before, dot);
  return refusalOf(request, before, writer) ?? addVersion(writer, request, before, counter);
}

/** The first attempt's dot takes precedence, since a later write may no longer list it as replaced. */
function existingDot(request: PutRequest, before: KeyObject, firstDot: Dot | undefined): Dot | undefined {
  if (firstDot !== undefined && covers(before.context, firstDot)) return firstDot;
  return request.imported?.origin === undefined ? dotOfWrite(before, request) : undefined;
}

function repeatResult(request: PutRequest, object: KeyObject, dot: Dot): AppliedPut {
  const context = replyContext(object, request.seen, dot);
  const stamp = Math.max(request.seenStamp, latestStamp(object.siblings));
  return { kind: 'applied', object, dot, context, stamp, writes: newestWrites(request, object, dot, context) };
}

function addVersion(writer: Writer, request: PutRequest, before: KeyObject, counter: number): AppliedPut {
  const { ref, value, contentType, writtenBy, writeId, seen, imported } = request;
  const dot = writer.mintDot(counter, [before.context, seen]);
  const stamp = stampOf(writer, request, before);
  const writtenAt = imported?.writtenAt ?? writer.wallMs();
  const sibling: NewSibling = { dot, value, contentType, writtenBy, writtenAt, writeId, stamp };
  const write = writer.isLatestOnly(ref.bucket) ? writeLatest : applyWrite;
  const { object, context } = write(before, seen, sibling, {
    tokenWrites: request.seenWrites,
    writerSaw: imported?.seen ?? seen,
  });
  return { kind: 'applied', object, dot, context, stamp, writes: newestWrites(request, object, dot, context) };
}

/** Writes are stamped in every bucket, since any may switch to last-writer-wins. */
function stampOf(writer: Writer, { imported, seenStamp }: PutRequest, before: KeyObject): number {
  const stored = latestStamp(before.siblings);
  return imported === undefined
    ? writer.stampAfter(Math.max(seenStamp, stored))
    : stampOfImport(imported.stamp, stored);
}

/** The list is bounded, so the writes that `context` does not cover are removed first. */
function newestWrites(
  request: PutRequest,
  { siblings }: KeyObject,
  dot: Dot,
  context: CausalContext,
): readonly ReplacedWrite[] {
  const written = siblings.find((sibling) => sameDot(sibling.dot, dot));
  const replaced = (written?.replaced ?? []).filter((write) => covers(context, write.dot));
  return writesForToken(request.ref, [{ ...(written ?? request), dot, replaced }], request.seenWrites);
}
