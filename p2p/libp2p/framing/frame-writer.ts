/**
 * Sends frames on one stream. All frames queued in one event loop turn go out in a single send, which triples a lane's
 * throughput. A large frame is sent in pieces, so that it does not block other lanes.
 *
 * The writer waits for a full stream to drain, and for room in its window. Its queue is bounded in bytes and in frames,
 * and a byte budget is also shared by all writers. A frame that exceeds a bound is dropped and counted.
 */
import type { Stream } from '@libp2p/interface';
import { Uint8ArrayList } from 'uint8arraylist';
import type { OutgoingFrame } from '../../ports.ts';
import { FRAME_HEADER_BYTES, frameHeader } from './frame-reader.ts';
import type { Release } from './large-frame-budget.ts';
import { FLUSH_MAX_BYTES, LANE_QUEUE_MAX_BYTES, LANE_QUEUE_MAX_FRAMES, LARGE_FRAME_BYTES } from '../limits.ts';
import { SendBudget } from './send-budget.ts';
import type { SendWindow } from './send-window.ts';

export class FrameWriter {
  #queue: (Uint8Array | Uint8ArrayList)[] = [];
  /** Index of the first frame that has not been sent completely. */
  #head = 0;
  /** Payload bytes of that frame already sent, or `undefined` if its header has not been sent. */
  #sent: number | undefined;
  #queuedBytes = 0;
  /** The part of `#queuedBytes` that belongs to a large frame. */
  #largeBytes = 0;
  /** Releases the large frame's budget. */
  #large: Release | undefined;
  #handedBytes = 0;
  #droppedFrames = 0;
  #scheduled = false;
  #hasEnded = false;
  #isPausing = false;
  readonly #stream: Stream;
  readonly #budget: SendBudget;
  readonly #window: SendWindow | undefined;
  readonly #onTransfer: (() => void) | undefined;

  /**
   * @param budget Shared by all writers of a host.
   * @param onTransfer Called when a send leaves a backlog, and when the peer acknowledges a piece.
   */
  constructor(stream: Stream, budget = new SendBudget(), window?: SendWindow, onTransfer?: () => void) {
    this.#stream = stream;
    this.#budget = budget;
    this.#window = window;
    this.#onTransfer = onTransfer;
    stream.addEventListener('drain', () => {
      this.#schedule();
    });
  }

  get queuedBytes(): number {
    return this.#queuedBytes;
  }

  /** Total bytes that have left both this queue and the stream's buffer. Used to detect progress. */
  get sentBytes(): number {
    return this.#handedBytes - this.#stream.writeBufferLength;
  }

  get hasBacklog(): boolean {
    return this.#queuedBytes > 0 || this.#stream.writeBufferLength > 0;
  }

  get droppedFrames(): number {
    return this.#droppedFrames;
  }

  /** Returns false if the frame was dropped because the queue is full or closed. */
  send(frame: OutgoingFrame): boolean {
    const payload = frame instanceof Uint8Array ? frame : new Uint8ArrayList(...frame);
    const bytes = payload.byteLength + FRAME_HEADER_BYTES;
    if (this.#hasEnded || this.#queue.length - this.#head >= LANE_QUEUE_MAX_FRAMES || !this.#reserve(bytes)) {
      this.#droppedFrames += 1;
      return false;
    }
    this.#queue.push(payload);
    this.#queuedBytes += bytes;
    if (bytes > LARGE_FRAME_BYTES) this.#largeBytes = bytes;
    this.#schedule();
    return true;
  }

  /** Discards the queue and rejects further frames. */
  end(): void {
    this.#hasEnded = true;
    this.#releaseLarge();
    this.#budget.queues.release(this.#queuedBytes, this.#queuedBytes);
    this.#queuedBytes = 0;
    this.#queue = [];
    this.#head = 0;
  }

  /** Sends as much as the stream accepts. Safe to call at any time. */
  flush(): void {
    this.#scheduled = false;
    while (this.#head < this.#queue.length && !this.#isPausing && !this.#isFull()) {
      const maxBytes = this.#window?.nextPieceBytes() ?? FLUSH_MAX_BYTES;
      if (maxBytes === 0) return;
      const batch = this.#nextBatch(maxBytes);
      const bytes = batch.byteLength;
      this.#handedBytes += bytes;
      this.#stream.send(batch);
      this.#window?.sent(bytes, this.#resume);
      this.#pause(this.#window?.pauseAfterMs(bytes) ?? 0);
    }
    if (this.#head < this.#queue.length) return;
    this.#queue = [];
    this.#head = 0;
  }

  readonly #resume = (): void => {
    this.#onTransfer?.();
    if (this.#head < this.#queue.length) this.#schedule();
  };

  #pause(ms: number): void {
    if (ms === 0) return;
    this.#isPausing = true;
    setTimeout(() => {
      this.#isPausing = false;
      this.#resume();
    }, ms).unref();
  }

  #reserve(bytes: number): boolean {
    if (bytes > LARGE_FRAME_BYTES) {
      if (this.#largeBytes > 0) return false;
      this.#large = this.#budget.outbound.take(bytes);
      return this.#large !== undefined;
    }
    const waiting = this.#queuedBytes - this.#largeBytes;
    return waiting + bytes <= LANE_QUEUE_MAX_BYTES && this.#budget.queues.take(waiting, bytes);
  }

  #releaseLarge(): void {
    this.#large?.();
    this.#large = undefined;
    this.#queuedBytes -= this.#largeBytes;
    this.#largeBytes = 0;
  }

  #isFull(): boolean {
    if (this.#stream.writeStatus !== 'writable') return true;
    return this.#stream.writableNeedsDrain || this.#stream.writeBufferLength > FLUSH_MAX_BYTES;
  }

  #nextBatch(maxBytes: number): Uint8ArrayList {
    const batch = new Uint8ArrayList();
    while (this.#head < this.#queue.length && batch.byteLength < maxBytes) {
      const payload = this.#queue[this.#head];
      if (payload === undefined) break;
      if (this.#sent === undefined) batch.append(frameHeader(payload.byteLength));
      const from = this.#sent ?? 0;
      this.#sent = Math.min(payload.byteLength, from + Math.max(1, maxBytes - batch.byteLength));
      if (this.#sent > from) batch.append(rangeOf(payload, from, this.#sent));
      if (this.#sent === payload.byteLength) this.#done(payload.byteLength + FRAME_HEADER_BYTES);
    }
    if (this.#head > this.#queue.length / 2) {
      this.#queue = this.#queue.slice(this.#head);
      this.#head = 0;
    }
    return batch;
  }

  #done(bytes: number): void {
    this.#head += 1;
    this.#sent = undefined;
    if (bytes > LARGE_FRAME_BYTES) {
      this.#releaseLarge();
      return;
    }
    this.#budget.queues.release(this.#queuedBytes - this.#largeBytes, bytes);
    this.#queuedBytes -= bytes;
  }

  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    setImmediate(() => {
      try {
        this.flush();
        if (this.hasBacklog) this.#onTransfer?.();
      } catch (error) {
        this.#stream.abort(error instanceof Error ? error : new Error(String(error)));
      }
    });
  }
}

/** Returns a view. The `subarray` of a list would copy. */
function rangeOf(payload: Uint8Array | Uint8ArrayList, from: number, to: number): Uint8Array | Uint8ArrayList {
  return payload instanceof Uint8Array ? payload.subarray(from, to) : payload.sublist(from, to);
}
