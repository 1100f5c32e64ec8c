/**
 * Caches this machine's network adapters for all teams of the process. `os.networkInterfaces()` is synchronous, and
 * blocks the event loop noticeably on Windows. The cache has no timer: its readers poll it.
 */
import { networkInterfaces } from 'node:os';

export type Adapters = Readonly<ReturnType<typeof networkInterfaces>>;

/** mDNS reads the list every second, and therefore notices a change within 10 s. */
const AGE_MS_MAX = 9_000;
/** A running member reads the list at least every 3 s. A longer pause means that the machine slept. */
const SLEEP_MS_MIN = 10_000;
/** Wi-Fi and DHCP take several seconds after a wake, so the list expires sooner for this long. */
const WAKING_MS = 20_000;
const WAKING_AGE_MS_MAX = 900;

interface AdapterSource {
  readonly list: () => Adapters;
  /** The wall clock, because the monotonic clock stops during sleep on Linux and macOS. */
  readonly wallMs: () => number;
}

export class AdapterCache {
  readonly #source: AdapterSource;
  #adapters: Adapters = {};
  #listedMs = Number.NEGATIVE_INFINITY;
  #readMs: number | undefined;
  #wokeMs = Number.NEGATIVE_INFINITY;

  constructor(source: AdapterSource) {
    this.#source = source;
  }

  /** The cached list, which is refreshed if it has expired. */
  read(): Adapters {
    const nowMs = this.#source.wallMs();
    // The clock may have been set back.
    const distanceTo = (atMs: number): number => Math.abs(nowMs - atMs);
    if (distanceTo(this.#readMs ?? nowMs) >= SLEEP_MS_MIN) this.noteWake();
    this.#readMs = nowMs;
    const ageMsMax = distanceTo(this.#wokeMs) < WAKING_MS ? WAKING_AGE_MS_MAX : AGE_MS_MAX;
    return distanceTo(this.#listedMs) < ageMsMax ? this.#adapters : this.refresh();
  }

  /** Lists the adapters now. Meant for a user's request or a sign of change, never for a timer. */
  refresh(): Adapters {
    this.#adapters = this.#source.list();
    this.#listedMs = this.#source.wallMs();
    return this.#adapters;
  }

  /** Expires the list, and shortens its lifetime while the network reconnects. */
  noteWake(): void {
    this.#wokeMs = this.#source.wallMs();
    this.#listedMs = Number.NEGATIVE_INFINITY;
  }
}

export const adapterCache = new AdapterCache({ list: () => networkInterfaces(), wallMs: () => Date.now() });
