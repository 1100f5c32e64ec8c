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
  let underWay = 0;
  let isStarting = false;
  const go = (): void => {
    if (isStarting) return;
    isStarting = true;
    while (started < items.length && underWay < window) {
      const item = items[started] as T;
      started += 1;
      underWay += 1;
      run(item, finish);
    }
    isStarting = false;
    if (underWay === 0 && started === items.length) done();
  };
  const finish = (): void => {
    underWay -= 1;
    go();
  };
  go();
}
