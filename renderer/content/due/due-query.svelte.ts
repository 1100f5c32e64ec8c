/** Keeps an answer of the `due` call up to date. */
import type { DueList, DueQuery as Query } from '../../../main/contract/index.ts';
import { messageOf } from '../../client/client.ts';
import type { App } from '../../context/app.svelte.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';

type DueApp = Pick<App, 'client' | 'onEvent' | 'onReconnect'>;

export class DueQuery {
  readonly #closers: readonly (() => void)[];
  /** `null` until the first answer. */
  list = $state.raw<DueList | null>(null);
  error = $state<string | null>(null);
  readonly refresh: () => Promise<void>;

  constructor(app: DueApp, query: () => Query) {
    this.refresh = oneAtATime(async () => {
      try {
        this.list = await app.client.due(query());
        this.error = null;
      } catch (error) {
        this.error = messageOf(error);
      }
    });
    this.#closers = [
      app.onEvent(({ type }) => void ((type === 'due' || type === 'team') && this.refresh())),
      app.onReconnect(() => void this.refresh()),
    ];
    void this.refresh();
  }

  close(): void {
    for (const close of this.#closers) close();
  }
}
