/** Reads parts of a file as they are asked for. What cannot be had now waits for another try, and holds up nothing else. */
import type { ByteSource } from './read-range.ts';

interface Part {
  readonly start: number;
  readonly end: number;
  readonly take: (bytes: Uint8Array<ArrayBuffer>) => void;
}

const READS_AT_ONCE = 6;

export class FileParts {
  readonly size: number;
  readonly #source: ByteSource;
  readonly #onTrouble: (why: string) => void;
  readonly #waiting: Part[] = [];
  /** Could not be read, and are not under way. */
  readonly #missing: Part[] = [];
  /** Could not be read at least once, and have not come yet. */
  readonly #late = new Set<Part>();
  #underWay = 0;

  /** @param onTrouble Hears why something is missing, and an empty text once all of it has come. */
  constructor(source: ByteSource, onTrouble: (why: string) => void) {
    this.size = source.size;
    this.#source = source;
    this.#onTrouble = onTrouble;
  }

  ask(start: number, end: number, take: Part['take']): void {
    this.#waiting.push({ start, end, take });
    void this.#readNext();
  }

  /** What was missing may have come by now, or whoever has it. */
  again(): void {
    this.#waiting.push(...this.#missing.splice(0));
    for (let free = READS_AT_ONCE - this.#underWay; free > 0; free -= 1) void this.#readNext();
  }

  async #readNext(): Promise<void> {
    const part = this.#underWay < READS_AT_ONCE ? this.#waiting.shift() : undefined;
    if (part === undefined) return;
    this.#underWay += 1;
    try {
      const bytes = await this.#source.read(part.start, part.end);
      part.take(bytes);
      if (this.#late.delete(part) && this.#late.size === 0) this.#onTrouble('');
    } catch (error) {
      this.#missing.push(part);
      this.#late.add(part);
      this.#onTrouble(error instanceof Error ? error.message : String(error));
    }
    this.#underWay -= 1;
    void this.#readNext();
  }
}
