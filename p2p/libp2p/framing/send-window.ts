/**
 * Tracks the bytes of a lane that the peer has not received yet. Each piece is followed by a ping on the same
 * connection, whose answer acknowledges the piece and measures its delay, including every socket buffer and relay.
 *
 * A bounded window keeps the queue that its lane builds near a target of about 100 ms, as LEDBAT (RFC 6817) does, so
 * that the other lane's frames wait no longer. If `flight` bytes took `delay`, the path carries
 *
 *     flight × (idle delay + target) / delay
 *
 * bytes within the allowed delay. A smaller window has a higher target, so members that send through one queue arrive
 * at equal windows (Swift's flow scaling).
 *
 * The idle delay changes with the route, the radio and other programs' traffic. The window therefore drains once per
 * period and measures it again (BBR's ProbeRTT). Periods follow the wall clock, so that all senders drain together, and
 * none takes another's queue for the idle delay.
 */

/** Sends a ping after all bytes that were written to the connection so far. */
export type Ping = (answered: () => void) => void;

/**
 * The target of a very large window; that of the smallest is twice as high. A lower one would mistake a busy peer's
 * pauses for a queue.
 */
const TARGET_MS = 75;
/** Seven senders at this minimum still keep the target on 2 Mbit/s. */
const WINDOW_MIN_BYTES = 8 * 1024;
/** About TCP's initial window. */
const WINDOW_START_BYTES = 16 * 1024;
/** The largest window that yamux grants. */
const WINDOW_MAX_BYTES = 16 * 1024 * 1024;
/** The most that a window grows in one round trip, since a short burst says little about the rate. */
const GROWTH_MAX = 2;
/** The least growth while there is no queue. On a long path, the formula alone would hardly grow the window. */
const GROWTH_IDLE = 1.5;
/** The window shrinks only after all answers were late for this long, since jitter and pauses are no queue. */
const LATE_FOR_MS = 500;
const PIECES_PER_WINDOW = 8;
const PIECE_MIN_BYTES = 4 * 1024;
/** Fewer pieces cost less. A piece of this size still arrives within a second at 2 Mbit/s. */
const PIECE_MAX_BYTES = 256 * 1024;
/** A piece of an unbounded window arrives well before a probe times out, down to 1 Mbit/s. */
const UNBOUNDED_PIECE_BYTES = 64 * 1024;
/** Smaller pieces that leave together share one frame of Noise. */
const NOISE_FRAME_BYTES = 64 * 1024;
/** A path that would need shorter pauses is far below the target. */
const PAUSE_MIN_MS = 2;
/** Further pieces get no ping. Reached only if the peer leaves pings unanswered. */
const PINGS_MAX = 1_024;
/** After this long without a ping, the window starts small again, since the link may have changed. */
const IDLE_MS = 1_000;
/** Draining leaves the link unused for one or two round trips in each period. */
const PERIOD_MS = 10_000;
/** A drain lasts this many times the latest delay, so that the other senders in the same queue drain too. */
const DRAIN_DELAYS = 1.5;

export interface SendWindowInit {
  readonly ping: Ping;
  readonly nowMs: () => number;
  readonly wallMs: () => number;
  /** If false, the window only tracks acknowledgements. */
  readonly isBounded: boolean;
}

export class SendWindow {
  readonly #init: SendWindowInit;
  #bytes = WINDOW_START_BYTES;
  #sentBytes = 0;
  #pingedBytes = 0;
  #ackedBytes = 0;
  #pings = 0;
  #answeredMs = Number.NEGATIVE_INFINITY;
  #period: number | undefined;
  /** Until then, and until a piece was sent alone, only one small piece is in flight. */
  #drainUntilMs: number | undefined;
  #latestDelayMs = 0;
  /** The shortest delay in this period. */
  #idleDelayMs = Number.POSITIVE_INFINITY;
  /** Since when all answers have been late, and the largest window that one of them allowed. */
  #late: { readonly sinceMs: number; readonly bytes: number } | undefined;
  #longestDelayMs = 0;

  constructor(init: SendWindowInit) {
    this.#init = init;
  }

  /** The most bytes to send now in one piece, or 0 until a ping has been answered. */
  nextPieceBytes(): number {
    if (!this.#init.isBounded) return this.#pieceBytes;
    const [nowMs, period] = [this.#init.nowMs(), Math.floor(this.#init.wallMs() / PERIOD_MS)];
    if (period !== this.#period) this.#beginPeriod(period, nowMs);
    if (this.#pings === 0 && nowMs - this.#answeredMs > IDLE_MS) this.#restart();
    const fits = this.#sentBytes - this.#ackedBytes + this.#pieceBytes <= this.#bytes;
    return this.#pings === 0 || (fits && this.#drainUntilMs === undefined) ? this.#pieceBytes : 0;
  }

  /**
   * Records bytes that were written. Small writes share a ping, so an idle lane sends hardly any.
   * @param acknowledged Called when they may have made room.
   */
  sent(bytes: number, acknowledged: () => void): void {
    this.#sentBytes += bytes;
    if (this.#sentBytes - this.#pingedBytes < this.#pieceBytes || this.#pings >= PINGS_MAX) return;
    const [upTo, flight, sentMs] = [this.#sentBytes, this.#sentBytes - this.#ackedBytes, this.#init.nowMs()];
    const isAlone = this.#pings === 0;
    this.#pingedBytes = upTo;
    this.#pings += 1;
    this.#init.ping(() => {
      this.#pings -= 1;
      this.#ackedBytes = upTo;
      this.#answeredMs = this.#init.nowMs();
      this.#latestDelayMs = this.#answeredMs - sentMs;
      this.#longestDelayMs = Math.max(this.#longestDelayMs, this.#latestDelayMs);
      this.#idleDelayMs = Math.min(this.#idleDelayMs, this.#latestDelayMs);
      if (this.#drainUntilMs === undefined) this.#resize(flight, this.#latestDelayMs);
      else if (isAlone && this.#answeredMs >= this.#drainUntilMs) this.#drainUntilMs = undefined;
      acknowledged();
    });
  }

  /**
   * How long to wait after a piece of `bytes`, or 0. A frame of Noise is readable only once it is whole, so a window in
   * one frame would be acknowledged at once, and the link would idle until the next. The pauses spread a window over
   * half of its round trip.
   */
  pauseAfterMs(bytes: number): number {
    if (!this.#init.isBounded || this.#pings === 0 || this.#pieceBytes >= NOISE_FRAME_BYTES) return 0;
    const pauseMs = (Math.min(this.#latestDelayMs, IDLE_MS) / 2) * (bytes / this.#bytes);
    return pauseMs < PAUSE_MIN_MS ? 0 : pauseMs;
  }

  /** The longest delay of the pieces that were acknowledged since the last call, or 0. */
  takeLongestDelayMs(): number {
    const delayMs = this.#longestDelayMs;
    this.#longestDelayMs = 0;
    return delayMs;
  }

  get #pieceBytes(): number {
    if (!this.#init.isBounded) return UNBOUNDED_PIECE_BYTES;
    if (this.#drainUntilMs !== undefined) return PIECE_MIN_BYTES;
    return Math.min(PIECE_MAX_BYTES, Math.max(PIECE_MIN_BYTES, Math.floor(this.#bytes / PIECES_PER_WINDOW)));
  }

  #beginPeriod(period: number, nowMs: number): void {
    this.#period = period;
    this.#idleDelayMs = Number.POSITIVE_INFINITY;
    this.#drainUntilMs = nowMs + (this.#pings === 0 ? 0 : DRAIN_DELAYS * Math.min(this.#latestDelayMs, IDLE_MS));
    // After the drain, the whole window leaves in one burst.
    this.#bytes = Math.max(WINDOW_MIN_BYTES, this.#bytes / 2);
    this.#late = undefined;
  }

  #restart(): void {
    this.#bytes = WINDOW_START_BYTES;
    this.#late = undefined;
    // The writes since the last ping may be larger than the new window, and have long arrived.
    this.#sentBytes = Math.min(this.#sentBytes, this.#ackedBytes + this.#pieceBytes);
  }

  #resize(flight: number, delayMs: number): void {
    const targetMs = TARGET_MS * (1 + Math.sqrt(WINDOW_MIN_BYTES / this.#bytes));
    const factor = (this.#idleDelayMs + targetMs) / delayMs;
    if (factor >= 1) {
      const queueShare = (delayMs - this.#idleDelayMs) / targetMs;
      const growth = Math.min(GROWTH_MAX, Math.max(factor, GROWTH_IDLE - (GROWTH_IDLE - 1) * queueShare));
      this.#bytes = Math.min(WINDOW_MAX_BYTES, Math.max(this.#bytes, flight * growth));
      this.#late = undefined;
      return;
    }
    const { sinceMs = this.#answeredMs, bytes = WINDOW_MIN_BYTES } = this.#late ?? {};
    this.#late = { sinceMs, bytes: Math.max(bytes, flight * factor) };
    if (this.#answeredMs - sinceMs < LATE_FOR_MS) return;
    this.#bytes = Math.min(this.#bytes, this.#late.bytes);
    this.#late = undefined;
  }
}
