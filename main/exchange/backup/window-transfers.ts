/** Adapts the export and import streams to calls that carry one chunk each. */
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiError } from '../../contract/api-error.ts';
import type { ExportPart, ImportPart, ImportReport } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { PART_MS, type Transfer } from '../../base/engine/open-transfers.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import { ByteFeed } from '../../base/formats/byte-feed.ts';
import type { ExportLine } from './backup-line.ts';
import type { ExportChoice } from './transfer-export.ts';
import { startImport, type ImportChoice, type Importing } from './transfer-import.ts';

const PART_CHARS = 256 * 1024;
const FEED_BYTES = 1024 * 1024;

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

export class ImportTransfer implements Transfer {
  readonly #feed = new ByteFeed(FEED_BYTES);
  readonly #importing: Importing;
  #isOver = false;

  constructor(engine: Engine, choice: ImportChoice) {
    this.#importing = startImport(engine, this.#feed, choice);
    // The caller that stopped the import wants its report, not the abort error.
    void this.#importing.done
      .catch(() => undefined)
      .then(() => {
        this.#isOver = true;
        this.#feed.break();
      });
  }

  async feed(bytes: Uint8Array | undefined, isLast: boolean): Promise<ImportPart> {
    if (bytes !== undefined && !this.#feed.hasRoom)
      throw new ApiError('BAD_REQUEST', 'Hand on bytes when there is room for them.');
    if (bytes !== undefined) this.#feed.push(bytes);
    if (isLast) this.#feed.end();
    const late = new AbortController();
    const isLate = sleep(PART_MS, true, { signal: late.signal }).catch(() => true);
    while (!this.#feed.hasRoom && !this.#isOver) {
      if (await Promise.race([isLate, this.#feed.changed().then(() => false)])) break;
    }
    late.abort();
    return { report: this.#importing.soFar(), hasRoom: this.#feed.hasRoom, isDone: this.#isOver };
  }

  async stop(): Promise<ImportReport> {
    this.#feed.break();
    await this.#importing.done.catch(() => undefined);
    return this.#importing.settled();
  }
}

/** Avoids splitting a surrogate pair. */
function cutAt(text: string, most: number): number {
  if (text.length <= most) return text.length;
  const next = text.charCodeAt(most);
  return next >= 0xdc00 && next <= 0xdfff ? most - 1 : most;
}
