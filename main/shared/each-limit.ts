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
