/**
 * Works through many things, so many at a time, each begun in its turn.
 * @param work The first failure ends it: nothing more is begun.
 */
export async function eachLimit<T>(
  things: Iterable<T>,
  limit: number,
  work: (thing: T) => Promise<void>,
): Promise<void> {
  const waiting = [...things].values();
  let isOver = false;
  const worker = async (): Promise<void> => {
    // All take from one iterator, so each thing is taken once.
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

/** @returns what came of each, in their order. */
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
