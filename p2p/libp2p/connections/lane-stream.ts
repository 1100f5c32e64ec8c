/**
 * One lane of a connection: a long-lived bidirectional stream, opened by the dialling side.
 *
 *     team proof, see `team-proof.ts`
 *     dialler ── hello ──▶ listener     if not admitted, the stream is reset without a reply
 *     dialler ◀── hello ── listener     if not admitted, the stream is reset
 *     dialler ── empty ──▶ listener     "ready": confirms that the listener was admitted
 *     frames in both directions
 *
 * Neither side therefore uses a lane that the other has refused, and no frame precedes the hellos. Two refusals are
 * explained, so that the user can be informed: a removed member gets a refusal instead of the hello, and a cloned
 * member gets one instead of the hello or "ready".
 *
 * A socket may deliver tens of thousands of small frames at once. A lane processes a limited number per turn and then
 * yields. It stays paused meanwhile, which applies backpressure to the sender.
 */
import type { Stream, StreamMessageEvent } from '@libp2p/interface';
import { FRAME_BYTES, FRAME_TIME_MAX_MS } from '../../wire/limits.ts';
import type { RefusalReason } from '../dialling/network-observations.ts';
import { FrameReader } from '../framing/frame-reader.ts';
import { FrameWriter } from '../framing/frame-writer.ts';
import { reasonOf } from '../log.ts';
import { decodeHello, REFUSAL_VERSION } from './hello.ts';
import type { Hello } from './hello.ts';
import {
  FRAMES_PER_TURN_MAX,
  HELLO_MAX_BYTES,
  LANE_UNREAD_MAX_BYTES,
  NETWORK_TICK_MS,
  READ_SLICE_BYTES,
} from '../limits.ts';
import { SendBudget } from '../framing/send-budget.ts';
import type { SendWindow } from '../framing/send-window.ts';
import { PROOF_MAX_BYTES } from './team-proof.ts';
import type { Step, TeamProof } from './team-proof.ts';

export interface LaneEvents {
  /** The peer failed the team proof. */
  stranger(): void;
  accepts(hello: Hello): Verdict;
  /** Encodes the refusal to send to the peer. */
  refusal(verdict: RefusalReason): Uint8Array;
  /** The peer refused us and gave a reason. */
  refused(refusal: Hello): void;
  ready(hello: Hello): void;
  frame(payload: Uint8Array): void;
  /** Called at most once, however the lane ends. */
  closed(reason: string): void;
}

/** One direction of a lane. */
export interface Flow {
  /** Bytes transferred so far. */
  readonly bytes: number;
  /** Bytes that are queued for sending, or missing from a frame that has begun to arrive. */
  readonly backlogBytes: number;
}

interface LaneOptions {
  readonly budget?: SendBudget;
  readonly window?: SendWindow | undefined;
  /** Asks for a call of `tick`. A lane whose frames leave and arrive whole needs none. */
  readonly requestTick?: () => void;
}

export type Verdict = 'yes' | 'no' | RefusalReason;

const READY = new Uint8Array(0);

export class LaneStream {
  readonly writer: FrameWriter;
  readonly #stream: Stream;
  readonly #dialled: boolean;
  readonly #proof: TeamProof;
  readonly #ownHello: () => Uint8Array;
  readonly #events: LaneEvents;
  readonly #reader: FrameReader;
  readonly #window: SendWindow | undefined;
  readonly #requestTick: LaneOptions['requestTick'];
  #step: 'proof' | 'hello' | 'ready-frame' | 'open' | 'refusing' | 'closed' = 'proof';
  #peerHello: Hello | undefined;
  #isAtVerdict = false;
  /** Received chunks awaiting processing, as a stack: the last element is next. */
  #unread: Uint8Array[] = [];
  #frames = 0;
  #receivedBytes = 0;
  /** The partial inbound frame at the last tick, when it was first seen, and its size so far. */
  #inbound: { readonly frame: number | undefined; readonly sinceMs: number; readonly bytes: number } = {
    frame: undefined,
    sinceMs: 0,
    bytes: 0,
  };
  /** Bytes sent as of the last tick, if more were still queued. */
  #leaving: number | undefined;

  constructor(
    stream: Stream,
    proof: TeamProof,
    ownHello: () => Uint8Array,
    events: LaneEvents,
    { budget = new SendBudget(), window, requestTick }: LaneOptions = {},
  ) {
    this.#stream = stream;
    this.#reader = new FrameReader(PROOF_MAX_BYTES, budget.inbound);
    this.#proof = proof;
    this.#dialled = proof.opening !== undefined;
    this.#ownHello = ownHello;
    this.#events = events;
    this.#window = window;
    this.#requestTick = requestTick;
    this.writer = new FrameWriter(stream, budget, window, requestTick);
    stream.maxReadBufferLength = LANE_UNREAD_MAX_BYTES;
    stream.addEventListener('close', (event) => {
      this.#end(event.error?.message ?? 'the stream closed');
    });
    stream.addEventListener('remoteCloseWrite', () => {
      this.close('the peer closed the lane');
    });
    stream.addEventListener('message', (event) => {
      this.#onMessage(event);
    });
    if (proof.opening !== undefined) this.writer.send(proof.opening);
  }

  /** Whether the team proof has ended, but the lane has not opened. Only then does closing it mean a refusal. */
  get isAtVerdict(): boolean {
    return this.#isAtVerdict;
  }

  get skippedFrames(): number {
    return this.#reader.skippedFrames;
  }

  get sent(): Flow {
    return { bytes: this.writer.sentBytes, backlogBytes: this.writer.queuedBytes + this.#stream.writeBufferLength };
  }

  get received(): Flow {
    return { bytes: this.#receivedBytes, backlogBytes: this.#reader.missingBytes };
  }

  close(reason: string): void {
    this.#stream.abort(new Error(reason));
    this.#end(reason);
  }

  /**
   * Flushes the writer, and closes the lane if a frame takes too long to arrive.
   * @returns Whether a transfer that was pending at the last tick has progressed, in each direction.
   */
  tick(nowMs: number): { readonly inbound: boolean; readonly outbound: boolean } {
    this.writer.flush();
    const hasReceived = this.#checkInbound(nowMs);
    const { sentBytes, hasBacklog } = this.writer;
    const hasSent = this.#leaving !== undefined && sentBytes > this.#leaving;
    this.#leaving = hasBacklog ? sentBytes : undefined;
    if (hasBacklog || this.#reader.currentFrame !== undefined) this.#requestTick?.();
    // Bytes in a socket's buffer or at a relay have left the writer, so only their acknowledgement shows progress.
    const hasArrived = (this.#window?.takeLongestDelayMs() ?? 0) > NETWORK_TICK_MS;
    return { inbound: hasReceived, outbound: hasSent || hasArrived };
  }

  #checkInbound(nowMs: number): boolean {
    const { currentFrame: frame, receivedBytes: bytes } = this.#reader;
    const { frame: known, sinceMs, bytes: before } = this.#inbound;
    const isSame = frame === known;
    this.#inbound = { frame, sinceMs: isSame ? sinceMs : nowMs, bytes };
    if (isSame && frame !== undefined && nowMs - sinceMs > FRAME_TIME_MAX_MS) this.close('timed out receiving a frame');
    return isSame && bytes > before;
  }

  #onMessage(event: StreamMessageEvent): void {
    this.#receivedBytes += event.data.byteLength;
    const parts = event.data instanceof Uint8Array ? [event.data] : [...event.data];
    this.#unread.unshift(...parts.reverse());
    if (this.#stream.readStatus !== 'paused') this.#takeTurn();
  }

  #takeTurn(): void {
    this.#frames = 0;
    try {
      for (let part = this.#unread.pop(); part !== undefined && this.#step !== 'closed'; part = this.#unread.pop()) {
        const slice = Math.max(READ_SLICE_BYTES, this.#reader.missingBytes);
        if (part.byteLength > slice) this.#unread.push(part.subarray(slice));
        this.#reader.push(part.byteLength > slice ? part.subarray(0, slice) : part, (payload) => {
          this.#frames += 1;
          this.#onPayload(payload);
        });
        if (this.#frames >= FRAMES_PER_TURN_MAX && this.#unread.length > 0) break;
      }
    } catch (error) {
      this.close(reasonOf(error));
    }
    if (this.#reader.currentFrame !== undefined) this.#requestTick?.();
    if (this.#unread.length > 0) this.#waitForTurn();
    else if (this.#stream.readStatus === 'paused') this.#stream.resume();
  }

  #waitForTurn(): void {
    if (this.#stream.readStatus === 'readable') this.#stream.pause();
    setImmediate(() => {
      if (this.#step === 'closed') this.#unread = [];
      else this.#takeTurn();
    });
  }

  #onPayload(payload: Uint8Array): void {
    switch (this.#step) {
      case 'open':
        this.#events.frame(payload);
        return;
      case 'proof':
        this.#onProof(this.#proof.take(payload));
        return;
      case 'hello':
        this.#onHello(decodeHello(payload));
        return;
      case 'ready-frame':
        if (payload.byteLength === READY.byteLength) this.#open();
        else if (!this.#isRefusal(decodeHello(payload))) this.close('expected a ready or refusal frame');
        return;
      case 'refusing':
      case 'closed':
        return;
    }
  }

  #onProof({ state, send }: Step): void {
    if (send !== undefined) this.writer.send(send);
    this.#isAtVerdict = state === 'wrong' || state === 'proven';
    if (state === 'wrong') this.#rejectStranger();
    if (state !== 'proven') return;
    this.#step = 'hello';
    this.#reader.setMaxBytes(HELLO_MAX_BYTES);
    if (this.#dialled) this.writer.send(this.#ownHello());
  }

  /** The dialler waits for the listener to read the rejection and hang up, or for the deadline. */
  #rejectStranger(): void {
    this.#events.stranger();
    if (this.#dialled) this.#step = 'refusing';
    else this.close('the team proof failed');
  }

  #onHello(hello: Hello | undefined): void {
    if (this.#dialled && this.#isRefusal(hello)) return;
    const verdict = hello === undefined ? 'no' : this.#events.accepts(hello);
    if (verdict !== 'yes') {
      this.#refuse(verdict);
      return;
    }
    this.#peerHello = hello;
    if (this.#dialled) {
      this.writer.send(READY);
      this.#open();
      return;
    }
    this.#step = 'ready-frame';
    this.writer.send(this.#ownHello());
  }

  /** If a refusal is sent, the peer should hang up. If it does not, the connection's deadline closes the connection. */
  #refuse(verdict: Exclude<Verdict, 'yes'>): void {
    if (verdict === 'no' || (verdict === 'removed' && this.#dialled)) {
      this.close('the hello was refused');
      return;
    }
    this.#step = 'refusing';
    this.writer.send(this.#events.refusal(verdict));
  }

  #isRefusal(hello: Hello | undefined): boolean {
    if (hello?.version !== REFUSAL_VERSION) return false;
    this.#events.refused(hello);
    this.close('refused by the peer');
    return true;
  }

  #open(): void {
    this.#step = 'open';
    this.#isAtVerdict = false;
    this.#reader.setMaxBytes(FRAME_BYTES);
    if (this.#peerHello !== undefined) this.#events.ready(this.#peerHello);
  }

  #end(reason: string): void {
    if (this.#step === 'closed') return;
    this.#step = 'closed';
    this.#reader.end();
    this.writer.end();
    this.#events.closed(reason);
  }
}
