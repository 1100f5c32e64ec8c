/** The events of a member, for state that follows jobs. */
import type { ApiEvent } from '../../../main/contract/index.ts';

export function jobEvents() {
  const handlers = new Set<(event: ApiEvent) => void>();
  const reconnects = new Set<() => void>();
  const subscribe =
    <Handler>(set: Set<Handler>) =>
    (handler: Handler) => {
      set.add(handler);
      return () => void set.delete(handler);
    };
  return {
    onEvent: subscribe(handlers),
    onReconnect: subscribe(reconnects),
    emit: (event: ApiEvent) => handlers.forEach((handler) => handler(event)),
    reconnect: () => reconnects.forEach((handler) => handler()),
  };
}
