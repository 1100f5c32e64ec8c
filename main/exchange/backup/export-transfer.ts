/** Adapts the stream of an export to calls that carry one chunk each. */
import type { ExportPart } from '../../contract/index.ts';
import { PART_MS, type Transfer } from '../../base/engine/open-transfers.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import type { ExportLine } from './backup-line.ts';
import type { ExportChoice } from './transfer-export.ts';

const PART_CHARS = 256 * 1024;

export class ExportTransfer implements Transfer {
  readonly #clock: Clock;
  readonly #lines: AsyncGenerator<ExportLine, void>;
  /** Text that was read but not yet returned. */
  #text = '';
  #keys = 0;
  #isRead = false;
  #missed: Pick<ExportPart, 'maybeStale' | 'away'> = {};
  #withoutContents = 0;

  constructor(
    clock: Clock,
    lines: (onStale: NonNullable<ExportChoice['onStale']>) => AsyncGenerator<ExportLine, void>,
  ) {
    this.#clock = clock;
    this.#lines = lines((missed) => (this.#missed = { maybeStale: true, ...missed }));
  }

  async next(): Promise<ExportPart> {
    const untilMs = this.#clock.nowMs() + PART_MS;
    while (!this.#isRead && this.#text.length < PART_CHARS && this.#clock.nowMs() < untilMs) {
      const line = await this.#lines.next();
      if (line.done === true) this.#isRead = true;
      else {
        this.#text += line.value.text;
        if (line.value.kind === 'key') this.#keys += 1;
        if (line.value.isWithoutContents === true) this.#withoutContents += 1;
      }
    }
    const cut = cutAt(this.#text, PART_CHARS);
    const text = this.#text.slice(0, cut);
    this.#text = this.#text.slice(cut);
    return {
      text,
      keys: this.#keys,
      isDone: this.#isRead && this.#text === '',
      ...this.#missed,
      ...(this.#withoutContents > 0 && { withoutContents: this.#withoutContents }),
    };
  }

  async stop(): Promise<void> {
    await this.#lines.return();
  }
}

/** Avoids splitting a surrogate pair. */
function cutAt(text: string, most: number): number {
  if (text.length <= most) return text.length;
  const next = text.charCodeAt(most);
  return next >= 0xdc00 && next <= 0xdfff ? most - 1 : most;
}
