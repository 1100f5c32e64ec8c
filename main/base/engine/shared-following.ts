/** The engine follows one list of buckets, with one handler. This lets several features each have their own. */
import type { Ownership } from './engine.ts';

type Subscription = Parameters<Ownership['follow']>;

/** Returns a function that creates an `Ownership` for one feature. */
export function sharedFollowing(ownership: Ownership): () => Ownership {
  const subscriptions = new Map<symbol, Subscription>();
  const dispatch: Subscription[1] = (name) => {
    for (const [buckets, handler] of subscriptions.values())
      if (name === undefined ? buckets.length > 0 : buckets.includes(name.bucket)) handler(name);
  };
  return () => {
    const feature = Symbol('feature');
    return {
      owns: (bucket, key) => ownership.owns(bucket, key),
      ownsAll: (bucket) => ownership.ownsAll(bucket),
      placementId: () => ownership.placementId(),
      follow(...subscription) {
        subscriptions.set(feature, subscription);
        ownership.follow([...new Set([...subscriptions.values()].flatMap(([buckets]) => buckets))], dispatch);
      },
    };
  };
}
