/**
 * Replaces the large contexts in messages by deltas, and restores them on arrival. The receiver fetches the segments
 * that it lacks from the sender. The rest of the engine sees only whole messages, which may be late or lost as any other.
 */
import { MalformedError } from '../bytes/byte-reader.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { decodeContext, encodeContext } from '../causality/object-codec.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Lane } from '../ports.ts';
import type { MemberId } from '../types.ts';
import { decodeMessage, encodeMessage, hasUnknownKind } from '../wire/codec.ts';
import { CONTEXTS_IN_MESSAGE, FRAME_BYTES, SEGMENT_ID_CHARS } from '../wire/limits.ts';
import type { Message, MessageOf } from '../wire/message.ts';
import { applied, parentSegmentIdOf, type Segment } from './delta.ts';
import { isFolded, packContextAsDelta } from './folding.ts';
import { largeContexts, type PlacedContext, insertMessageContexts, withoutContexts } from './message-contexts.ts';
import type { Segments } from './segments.ts';

/** Receives a message whose contexts have been restored. */
export type Deliver = (from: MemberId, message: Message) => void;

/** Memory of the messages that wait for segments. Further ones are dropped. */
const WAITING_BYTES_MAX = FRAME_BYTES;
/** The least that one of them counts. */
const MESSAGE_BYTES = 16 * 1024;

export class PackedMessages {
  readonly #kernel: Kernel;
  readonly #segments: Segments;
  readonly #deliver: Deliver;
  /** Counts the changes of each peer's connection. A message is sent only on the connection that it was meant for. */
  readonly #connections = new Map<MemberId, number>();
  #waitingBytes = 0;

  constructor(kernel: Kernel, segments: Segments, deliver: Deliver) {
    this.#kernel = kernel;
    this.#segments = segments;
    this.#deliver = deliver;
  }

  /** Returns false if the message has nothing to pack. Otherwise it is sent once its segments are stored. */
  send(to: MemberId, lane: Lane, message: Message): boolean {
    const kernel = this.#kernel;
    const large = largeContexts(message, 2 * kernel.config.foldBytes);
    if (large.length === 0) return false;
    const cut = cutOut(message, large.slice(0, CONTEXTS_IN_MESSAGE));
    if (cut === undefined) return false;
    const connection = this.#connections.get(to);
    const isLate = this.#deadline(message);
    collect<PlacedContext>(
      cut.contexts.map(
        ({ context, ...place }) =>
          (done) =>
            packContextAsDelta(this.#segments, context, (bytes) => done({ ...place, bytes })),
      ),
      (deltas) => {
        if (this.#connections.get(to) === connection && !isLate())
          kernel.sendAsIs(to, lane, { kind: 'packed', frame: cut.frame, deltas });
      },
    );
    return true;
  }

  /** @throws MalformedError */
  unpack(from: MemberId, { frame, deltas }: MessageOf<'packed'>): void {
    if (hasUnknownKind(frame)) return;
    const message = decodeMessage(frame);
    if (message.kind === 'packed' || deltas.length === 0) throw new MalformedError('not a packed message');
    const parents = [...new Set(deltas.map(({ bytes }) => parentSegmentIdOf(bytes)))];
    const release = this.#reserve(deltas.reduce((sum, { bytes }) => sum + bytes.length, frame.length));
    if (release === undefined) return;
    const isLate = this.#deadline(message);
    collect<Segment | undefined>(
      parents.map((id) => (done) => this.#segments.find(id, [from], done)),
      (segments) => {
        release();
        const contexts: PlacedContext[] = [];
        let size = frame.length;
        for (const delta of deltas) {
          const segment = segments[parents.indexOf(parentSegmentIdOf(delta.bytes))];
          if (segment === undefined || isLate()) return;
          const bytes = encodeContext(applied(segment.context, [delta.bytes]));
          if ((size += bytes.length) > FRAME_BYTES) throw new MalformedError('a packed message is too large');
          contexts.push({ ...delta, bytes });
        }
        this.#deliver(from, insertMessageContexts(message, contexts));
      },
    );
  }

  prefetchSegment(from: MemberId, { segment }: MessageOf<'new-segment'>): void {
    const release = segment.length === SEGMENT_ID_CHARS ? this.#reserve(0) : undefined;
    if (release !== undefined) this.#segments.find(segment, [from], release);
  }

  connectionChanged(member: MemberId): void {
    this.#connections.set(member, (this.#connections.get(member) ?? 0) + 1);
  }

  /** The sender of a forwarded write may have tried another member by now. Other messages are harmless when late. */
  #deadline(message: Message): () => boolean {
    const endMs = this.#kernel.now.nowMs + (message.kind === 'forward-put' ? message.timeoutMs : Infinity);
    return () => this.#kernel.now.nowMs > endMs;
  }

  /** Returns the function that releases the memory, or `undefined` if there is none. */
  #reserve(bytes: number): (() => void) | undefined {
    if (this.#waitingBytes > WAITING_BYTES_MAX) return undefined;
    this.#waitingBytes += bytes + MESSAGE_BYTES;
    return () => void (this.#waitingBytes -= bytes + MESSAGE_BYTES);
  }
}

interface Cut {
  readonly frame: Uint8Array;
  readonly contexts: readonly (PlacedContext & { readonly context: CausalContext })[];
}

/** Returns `undefined` if no context has a segment. Damaged and oversized messages take the usual path too. */
function cutOut(message: Message, large: readonly PlacedContext[]): Cut | undefined {
  try {
    const contexts = large
      .map((one) => ({ ...one, context: decodeContext(one.bytes) }))
      .filter(({ context, bytes }) => isFolded(context) && encodeContext(context).length === bytes.length);
    return contexts.length === 0 ? undefined : { frame: encodeMessage(withoutContexts(message, contexts)), contexts };
  } catch (error) {
    if (error instanceof MalformedError || error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Runs the tasks in turn, since one context's segment is usually an ancestor of the next one's, or the same. */
function collect<T>(
  tasks: readonly ((done: (result: T) => void) => void)[],
  done: (results: readonly T[]) => void,
): void {
  const results: T[] = [];
  forEachLimit(
    tasks,
    1,
    (task, next) =>
      task((result) => {
        results.push(result);
        next();
      }),
    () => done(results),
  );
}
