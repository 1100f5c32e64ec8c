/** Timers that wait while the window is paused. `App` pauses a hidden window, unless it has unsaved edits. */

type Cancel = () => void;

let paused = false;
const waiting = new Set<() => void>();

export function isPaused(): boolean {
  return paused;
}

export function setPaused(value: boolean): void {
  paused = value;
  if (paused) return;
  for (const run of waiting) {
    waiting.delete(run);
    run();
  }
}

/** Calls `run` once, when the current pause ends. */
export function afterPause(run: () => void): void {
  waiting.add(run);
}

/** Like `setTimeout`, but a call that is due during a pause waits for its end. */
export function pausableTimeout(run: () => void, ms: number | undefined): Cancel {
  const resume = (): void => run();
  const timer = setTimeout(() => (paused ? afterPause(resume) : run()), ms);
  return () => {
    clearTimeout(timer);
    waiting.delete(resume);
  };
}

/** Like `setInterval`, but the first call that is due during a pause stops the timer, and waits for the pause to end. */
export function pausableInterval(run: (wasPaused: boolean) => void, ms: number): Cancel {
  let timer = setInterval(tick, ms);
  function tick(): void {
    if (!paused) return run(false);
    clearInterval(timer);
    afterPause(resume);
  }
  function resume(): void {
    timer = setInterval(tick, ms);
    run(true);
  }
  return () => {
    clearInterval(timer);
    waiting.delete(resume);
  };
}
