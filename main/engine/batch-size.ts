/**
 * How many keys an import reads and writes at the same moment. The member takes 256 requests at once (`requestsMax`), and people's own are
 * not to be refused for imports: so all imports that are under way share what one alone may take.
 */

const KEYS_MIN = 16;
const KEYS_MAX = 64;
/** Waves grow while they take less than this, … */
const MS_MIN = 60;
/** … and shrink when they take more than this: devices that answer later than `hedgeAfterMs` come to be doubted, and people wait too. */
const MS_MAX = 150;

/** Of this member: no other is in its process. */
let underWay = 0;

export class WaveSize {
  #keys = 2 * KEYS_MIN;
  #isOver = false;

  constructor() {
    underWay += 1;
  }

  get keys(): number {
    return Math.min(this.#keys, Math.max(KEYS_MIN, Math.floor(KEYS_MAX / underWay)));
  }

  /** A wave has ended after so long. */
  took(ms: number): void {
    if (ms > MS_MAX) this.#keys = Math.max(KEYS_MIN, this.#keys / 2);
    else if (ms < MS_MIN) this.#keys = Math.min(KEYS_MAX, 2 * this.#keys);
  }

  /** The import has ended: others may take its share. */
  end(): void {
    if (!this.#isOver) underWay -= 1;
    this.#isOver = true;
  }
}
