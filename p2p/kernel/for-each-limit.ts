/**
 * Runs `run` on each item with at most `window` in flight, then calls `done`. An item may finish synchronously or in a
 * later step.
 */
export function forEachLimit<T>(
  items: readonly T[],
  window: number,
  run: (item: T, next: () => void) => void,
  done: () => void,
): void {
  let started = 0;
  let inFlight = 0;
  let isStarting = false;
  const go = (): void => {
    if (isStarting) return;
    isStarting = true;
    while (started < items.length && inFlight < window) {
      const item = items[started] as T;
      started += 1;
      inFlight += 1;
      run(item, finish);
    }
    isStarting = false;
    if (inFlight === 0 && started === items.length) done();
  };
  const finish = (): void => {
    inFlight -= 1;
    go();
  };
  go();
}
