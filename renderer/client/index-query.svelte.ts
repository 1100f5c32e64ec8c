/** Keeps an answer from the search index up to date while it is shown. */
import type { ApiEvent } from '../../main/contract/index.ts';
import { oneAtATime } from '../ui/one-at-a-time.ts';
import { isChange, messageOf } from './client.ts';

interface Events {
  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
  readonly onReconnect: (handler: () => void) => () => void;
}

/** A burst of changes causes one query in this time. An incomplete answer is fetched again after it. */
const REFRESH_MS = 1_000;

export class IndexQuery<Answer extends { readonly complete: boolean }> {
  readonly #ask: () => Promise<Answer>;
  readonly #closers: readonly (() => void)[];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isClosed = false;
  /** `null` until the first answer. */
  answer = $state.raw<Answer | null>(null);
  error = $state<string | null>(null);

  readonly refresh = oneAtATime(async () => {
    try {
      this.answer = await this.#ask();
      this.error = null;
      if (!this.answer.complete) this.#refreshSoon();
    } catch (error) {
      this.error = messageOf(error);
    }
  });

  constructor(events: Events, ask: () => Promise<Answer>) {
    this.#ask = ask;
    this.#closers = [
      events.onEvent((event) => void (isChange(event) && this.#refreshSoon())),
      events.onReconnect(() => this.#refreshSoon()),
    ];
    void this.refresh();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    for (const close of this.#closers) close();
  }

  #refreshSoon(): void {
    if (this.#isClosed) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.refresh();
    }, REFRESH_MS);
  }
}
