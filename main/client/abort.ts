/**
 * Listens to signals that many calls share, with one event listener each. `addEventListener` takes time in proportion to
 * a signal's listeners and warns of more than ten, and `setMaxListeners` refuses the signals of jsdom.
 */
import { systemClock } from '../base/runtime/clock.ts';

interface Subscribers {
  readonly listeners: Set<() => void>;
  readonly notify: () => void;
}

const subscribersBySignal = new WeakMap<AbortSignal, Subscribers>();

/** Calls `listener` when the signal aborts, or at once if it has. Returns a function that unsubscribes. */
export function onAbort(signal: AbortSignal, listener: () => void): () => void {
  const { listeners, notify } = subscribersBySignal.get(signal) ?? register(signal);
  if (signal.aborted) listener();
  else if (listeners.size === 0) signal.addEventListener('abort', notify);
  listeners.add(listener);
  return () => {
    // A listener would keep a signal of `AbortSignal.any` from being collected.
    if (listeners.delete(listener) && listeners.size === 0) signal.removeEventListener('abort', notify);
  };
}

function register(signal: AbortSignal): Subscribers {
  const listeners = new Set<() => void>();
  const notify = (): void => {
    for (const listener of listeners) listener();
  };
  subscribersBySignal.set(signal, { listeners, notify });
  return { listeners, notify };
}

/** Resolves after `ms`, or rejects as soon as the signal aborts. */
export async function delay(ms: number, signal: AbortSignal): Promise<void> {
  const own = new AbortController();
  await systemClock.sleep(ms, own.signal).finally(onAbort(signal, () => own.abort()));
  signal.throwIfAborted();
}

/** Settles like `promise`, or rejects as soon as the signal aborts. */
export function untilAborted<R>(promise: Promise<R>, signal: AbortSignal): Promise<R> {
  return new Promise((resolve, reject) => {
    void promise.then(resolve, reject).finally(onAbort(signal, () => reject(signal.reason)));
  });
}
