/**
 * Exchanges unsaved typing with the other windows that have the same keys open. Editor and table both publish it as
 * changes to a record's text, so a form, a source view and a table display each other's typing.
 */
import { untrack } from 'svelte';
import type { Api, TypingWindow, Unsaved } from '../../../main/contract/index.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import type { Unsubscribe } from '../../client/client.ts';
import { accessOf } from '../../context/access.ts';
import type { App } from '../../context/app.svelte.ts';
import { pausableInterval } from '../../ui/pause.ts';

/** The key under which a table subscribes to its whole folder. */
export const TYPING_ALL_KEYS = '';
/** Keystrokes within this interval are published together. */
const THROTTLE_MS = 40;
/** The member expires a window that publishes nothing for 25 s. */
const KEEPALIVE_MS = 10_000;

export type TypingPorts = Pick<App, 'onEvent' | 'onReconnect' | 'status'> & { readonly client: Pick<Api, 'sayTyping'> };

/** Includes `key`, because a table's folder and edited record share one window id. */
type WindowKey = Pick<TypingWindow, 'key' | 'window'>;

interface TypingView {
  readonly bucket: () => string;
  readonly isSubscribed: (key: string) => boolean;
  /** Publishes the view's state even if it is unchanged. Called periodically and after a reconnect. */
  readonly keepAlive: () => void;
  /** Called after a window has joined, typed or left. */
  readonly onChange?: (before: readonly TypingWindow[]) => void;
  /** Called after a reconnect, before `keepAlive`. */
  readonly onReconnect?: () => void;
}

export class TypingChannel {
  readonly window = newWriteId();
  readonly #ports: TypingPorts;
  readonly #view: TypingView;
  readonly #unsubscribes: readonly Unsubscribe[];
  readonly #stopKeepAlive: () => void;
  #others = $state.raw<readonly TypingWindow[]>([]);
  #throttle: ReturnType<typeof setTimeout> | undefined;
  #publishedAtMs = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  constructor(ports: TypingPorts, view: TypingView) {
    this.#ports = ports;
    this.#view = view;
    this.#stopKeepAlive = pausableInterval((wasPaused) => {
      // The member may have expired this window, and then has not reported who left.
      if (wasPaused) this.#others = [];
      view.keepAlive();
    }, KEEPALIVE_MS);
    this.#unsubscribes = [
      ports.onEvent((event) => {
        if (event.type === 'typing' && event.bucket === view.bucket()) this.#receive(event, event.unsaved);
      }),
      ports.onReconnect(() => {
        // The member has forgotten this window, and events were missed.
        this.#others = [];
        view.onReconnect?.();
        view.keepAlive();
      }),
    ];
  }

  close(): void {
    this.#isClosed = true;
    this.#stopKeepAlive();
    clearTimeout(this.#throttle);
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
  }

  get others(): readonly TypingWindow[] {
    return this.#others;
  }

  /** A reader publishes nothing. */
  get isReader(): boolean {
    return accessOf(this.#ports.status) === 'reader';
  }

  get memberId(): string {
    return this.#ports.status?.memberId ?? '';
  }

  /** Calls `publish` now, or once `THROTTLE_MS` have passed since the last message. */
  throttled(publish: () => void): void {
    if (this.#throttle !== undefined) return;
    const waitMs = this.#publishedAtMs + THROTTLE_MS - performance.now();
    if (waitMs <= 0) return untrack(publish);
    this.#throttle = setTimeout(() => {
      this.#throttle = undefined;
      publish();
    }, waitMs);
  }

  /** `null` withdraws this window from the key. Failures are ignored: the others then see the text once it is saved. */
  publish(key: string, unsaved: Unsaved | null): void {
    if (this.isReader) return;
    this.#publishedAtMs = performance.now();
    this.#ports.client.sayTyping({ bucket: this.#view.bucket(), key, window: this.window, unsaved }).then(
      (windows) => {
        // For a known window, an event may have been newer than this reply.
        for (const one of windows)
          if (!this.#others.some((other) => idOf(other) === idOf(one))) this.#receive(one, one.unsaved);
      },
      () => undefined,
    );
  }

  #receive({ key, member, window }: Omit<TypingWindow, 'unsaved'>, unsaved: Unsaved | null): void {
    if (this.#isClosed || window === this.window || !this.#view.isSubscribed(key)) return;
    const before = this.#others;
    const rest = before.filter((other) => idOf(other) !== idOf({ key, window }));
    this.#others = unsaved === null ? rest : [...rest, { key, member, window, unsaved }];
    this.#view.onChange?.(before);
  }
}

function idOf({ key, window }: WindowKey): string {
  return JSON.stringify([key, window]);
}
