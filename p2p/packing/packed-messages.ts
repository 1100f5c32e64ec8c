/**
 * Replaces the large contexts in messages by deltas, and restores them on arrival. The receiver fetches the segments
 * that it lacks from the sender. The rest of the engine sees only whole messages, which may be late or lost as any other.
 *
 * Releases up to 0.3 drop unknown messages. A peer that answers a probe, but not the question before it, gets whole ones.
 */
import { MalformedError } from '../bytes/byte-reader.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { decodeContext, encodeContext } from '../causality/object-codec.ts';
import { askEach } from '../kernel/ask-each.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Lane } from '../ports.ts';
import type { MemberId } from '../types.ts';
import { decodeMessage, encodeMessage } from '../wire/codec.ts';
import { CONTEXTS_IN_MESSAGE, FRAME_BYTES, SEGMENT_ID_CHARS } from '../wire/limits.ts';
import type { Message, MessageOf } from '../wire/message.ts';
import { applied, parentSegmentIdOf, type Segment } from './delta.ts';
import { isFolded, packContextAsDelta } from './folding.ts';
import { largeContexts, type PlacedContext, insertMessageContexts, withoutContexts } from './message-contexts.ts';
import type { Segments } from './segments.ts';

/** Receives a message whose contexts have been restored. */
export type Deliver = (from: MemberId, message: Message) => void;

interface Link {
  accepts: boolean | undefined;
  /** The messages that wait for the peer's answer. */
  readonly held: (() => void)[];
}

/** Memory of the messages that wait for segments. Further ones are dropped. */
const WAITING_BYTES_MAX = FRAME_BYTES;
/** The least that one of them counts. */
const MESSAGE_BYTES = 16 * 1024;

export function isPacking(message: Message): boolean {
  return message.kind === 'packed' || message.kind === 'accepts-packed' || message.kind === 'new-segment';
}

export class PackedMessages {
  readonly #kernel: Kernel;
  readonly #segments: Segments;
  readonly #deliver: Deliver;
  readonly #links = new Map<MemberId, Link>();
  #waitingBytes = 0;

  constructor(kernel: Kernel, segments: Segments, deliver: Deliver) {
    this.#kernel = kernel;
    this.#segments = segments;
    this.#deliver = deliver;
  }

  /** Returns false if the message has nothing to pack. Otherwise it is sent now or later. */
  send(to: MemberId, lane: Lane, message: Message): boolean {
    const kernel = this.#kernel;
    const large = largeContexts(message, 2 * kernel.config.foldBytes);
    if (large.length === 0 || this.#links.get(to)?.accepts === false) return false;
    const cut = cutOut(message, large.slice(0, CONTEXTS_IN_MESSAGE));
    if (cut === undefined) return false;
    const link = this.#links.get(to) ?? this.#ask(to);
    const isLate = this.#deadline(message);
    const post = (sent: Message): void => {
      if (this.#links.get(to) === link && !isLate()) kernel.sendAsIs(to, lane, sent);
    };
    const run = (): void => {
      if (link.accepts !== true) return post(message);
      collect<PlacedContext>(
        cut.contexts.map(
          ({ context, ...place }) =>
            (done) =>
              packContextAsDelta(this.#segments, context, (bytes) => done({ ...place, bytes })),
        ),
        (deltas) => post({ kind: 'packed', frame: cut.frame, deltas }),
      );
    };
    if (link.accepts === undefined) link.held.push(run);
    else run();
    return true;
  }

  /** @throws MalformedError */
  unpack(from: MemberId, { frame, deltas }: MessageOf<'packed'>): void {
    const message = decodeMessage(frame);
    if (isPacking(message) || deltas.length === 0) throw new MalformedError('not a packed message');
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

  receiveSupport(from: MemberId, { isReply }: MessageOf<'accepts-packed'>): void {
    if (!isReply) this.#kernel.send(from, 'quorum', { kind: 'accepts-packed', isReply: true });
    const link = this.#links.get(from) ?? { accepts: true, held: [] };
    this.#links.set(from, link);
    recordSupport(link, true);
  }

  prefetchSegment(from: MemberId, { segment }: MessageOf<'new-segment'>): void {
    const release = segment.length === SEGMENT_ID_CHARS ? this.#reserve(0) : undefined;
    if (release !== undefined) this.#segments.find(segment, [from], release);
  }

  /** Call when a connection opens or closes, since the peer may have restarted as another release. */
  forget(member: MemberId): void {
    this.#links.delete(member);
  }

  #ask(peer: MemberId): Link {
    const kernel = this.#kernel;
    const link: Link = { accepts: undefined, held: [] };
    this.#links.set(peer, link);
    kernel.send(peer, 'quorum', { kind: 'accepts-packed', isReply: false });
    const probe = { message: { kind: 'probe' }, timeoutMs: kernel.config.probeTimeoutMs } as const;
    askEach(kernel, [peer], probe, () => recordSupport(link, link.accepts ?? false));
    return link;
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

function recordSupport(link: Link, accepts: boolean): void {
  link.accepts = accepts;
  for (const run of link.held.splice(0)) run();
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
