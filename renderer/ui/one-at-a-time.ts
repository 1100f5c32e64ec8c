/** Wraps an async function so that it never runs concurrently. Calls made during a run cause one more run. */
export function oneAtATime(ask: () => Promise<void>): () => Promise<void> {
  let asking: Promise<void> | undefined;
  let again = false;
  const run = async (): Promise<void> => {
    try {
      do {
        again = false;
        await ask();
      } while (again);
    } finally {
      asking = undefined;
    }
  };
  return () => {
    if (asking !== undefined) again = true;
    else asking = run();
    return asking;
  };
}
