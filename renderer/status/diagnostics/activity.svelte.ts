/** Keeps the list of recent events up to date while it is shown. */
import { SvelteSet } from 'svelte/reactivity';
import type { ActivityEntry, Api, ApiEvent } from '../../../main/contract/index.ts';
import { joinEntries, type Topic } from './activity-lines.ts';
import { messageOf } from '../../client/client.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';

export interface ActivityPorts {
  readonly api: Pick<Api, 'activity'>;
  readonly onEvent: (handler: (event: ApiEvent) => void) => () => void;
  readonly onReconnect: (handler: () => void) => () => void;
}

/** Somewhat more than the member keeps. */
const ENTRIES_MAX = 1_000;

export class ActivityScreen {
  readonly #ports: ActivityPorts;
  readonly #closers: readonly (() => void)[];
  #latest = 0;
  /** Newest first, or `null` until the first response. */
  entries = $state.raw<readonly ActivityEntry[] | null>(null);
  /** When the member started, in ISO 8601. */
  since = $state<string | null>(null);
  /** The error from the last refresh, or `null`. */
  error = $state<string | null>(null);
  /** An empty set shows all topics. */
  readonly topics = new SvelteSet<Topic>();
  query = $state('');

  readonly refresh = oneAtATime(async () => {
    try {
      let page = await this.#ports.api.activity({ after: this.#latest });
      const isSame = page.since === this.since;
      // The member restarted or changed teams, so the old revision is meaningless.
      if (!isSame && this.#latest > 0) page = await this.#ports.api.activity({});
      this.entries = joinEntries(isSame ? (this.entries ?? []) : [], page.entries, ENTRIES_MAX);
      this.since = page.since;
      this.#latest = page.latest;
      this.error = null;
    } catch (error) {
      this.error = messageOf(error);
    }
  });

  constructor(ports: ActivityPorts) {
    this.#ports = ports;
    this.#closers = [
      ports.onEvent(({ type }) => void ((type === 'activity' || type === 'team') && this.refresh())),
      ports.onReconnect(() => void this.refresh()),
    ];
    void this.refresh();
  }

  close(): void {
    for (const close of this.#closers) close();
  }

  get isFiltered(): boolean {
    return this.topics.size > 0 || this.query.trim() !== '';
  }

  toggle(topic: Topic): void {
    if (!this.topics.delete(topic)) this.topics.add(topic);
  }

  showAll(): void {
    this.topics.clear();
    this.query = '';
  }
}
