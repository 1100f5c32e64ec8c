/** Keeps the parts that were read last in memory, so that adjacent ranges share one read. */
import type { Clock } from '../../base/runtime/clock.ts';
import { setNewest } from '../../../p2p/maps.ts';

const PARTS_MAX = 8;
const KEPT_MS = 2_000;

export class RecentParts {
  readonly #parts = new Map<string, Promise<Buffer>>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns the part with this key, and calls `read` unless it is being read or has just been. */
  get(key: string, read: () => Promise<Buffer>): Promise<Buffer> {
    const known = this.#parts.get(key);
    if (known !== undefined) return known;

    const part = read();
    setNewest(this.#parts, key, part, PARTS_MAX);
    const forget = (): void => void this.#parts.delete(key);
    part.then(() => this.#clock.after(KEPT_MS, forget), forget);
    return part;
  }
}
