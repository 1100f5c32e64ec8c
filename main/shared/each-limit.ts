/** Runs `work` on each item in order, at most `limit` at a time. After the first failure no further item is started. */
export async function eachLimit<T>(
  things: Iterable<T>,
  limit: number,
  work: (thing: T) => Promise<void>,
): Promise<void> {
  const waiting = [...things].values();
  let isOver = false;
  const worker = async (): Promise<void> => {
    // The workers share one iterator, so each item is taken once.
    for (const thing of waiting) {
      if (isOver) return;
      try {
        await work(thing);
      } catch (error) {
        isOver = true;
        throw error;
      }
    }
  };
  await Promise.all(Array.from({ length: limit }, worker));
}

/** Like `eachLimit`, but returns the results in input order. */
export async function mapLimit<T, R>(
  things: readonly T[],
  limit: number,
  work: (thing: T) => Promise<R>,
): Promise<readonly R[]> {
  const results: R[] = [];
  await eachLimit(things.entries(), limit, async ([index, thing]) => {
    results[index] = await work(thing);
  });
  return results;
}

/**
 * Runs `work` on `size` items at once, and starts the next ones when all have ended. Calls that start together share one
 * round trip, and the member gives them one message to each peer and one commit.
 */
export async function eachBatch<T>(
  things: readonly T[],
  size: number,
  work: (thing: T) => Promise<void>,
): Promise<void> {
  for (let from = 0; from < things.length; from += size) await Promise.all(things.slice(from, from + size).map(work));
}
