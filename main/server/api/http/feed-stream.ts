/** Sends the change feed as server-sent events. Every event comes from the log, so a slow client only falls behind. */
import type { ServerResponse } from 'node:http';
import type { ChangePage } from '../../../contract/index.ts';
import { drained } from './exchange.ts';

export class FeedStream {
  readonly #response: ServerResponse;
  #mayHaveChanges = true;
  #needsHeartbeat = false;
  #resume: (() => void) | undefined;

  constructor(response: ServerResponse) {
    this.#response = response;
    response.on('close', () => this.wake());
  }

  wake(): void {
    this.#mayHaveChanges = true;
    this.#resume?.();
  }

  /** Only a timer may cause heartbeats, or they would show when other buckets change. */
  heartbeat(): void {
    this.#needsHeartbeat = true;
    this.wake();
  }

  /** Ends the response if a page fails. The client receives the error when it reconnects. */
  async run(start: string, read: (since: string) => Promise<ChangePage>): Promise<void> {
    let cursor = start;
    await this.#send(format({ type: 'cursor', cursor }));
    while (this.#isOpen()) {
      if (!this.#mayHaveChanges) await new Promise<void>((resolve) => (this.#resume = resolve));
      this.#mayHaveChanges = false;
      const page = await read(cursor).catch(() => undefined);
      if (page === undefined) break;
      ({ cursor } = page);
      this.#mayHaveChanges ||= page.more;
      const events = this.#needsHeartbeat ? [...page.changes, { type: 'cursor', cursor }] : page.changes;
      this.#needsHeartbeat = false;
      if (events.length > 0) await this.#send(events.map(format).join(''));
    }
    this.#response.end();
  }

  #isOpen(): boolean {
    return !this.#response.destroyed && !this.#response.writableEnded;
  }

  async #send(text: string): Promise<void> {
    if (this.#isOpen() && !this.#response.write(text)) await drained(this.#response);
  }
}

function format({ type, ...data }: { readonly type: string; readonly cursor: string }): string {
  return `event: ${type}\ndata: ${JSON.stringify(data)}\nid: ${data.cursor}\n\n`;
}
