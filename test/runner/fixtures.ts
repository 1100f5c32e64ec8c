/** Keeps fixtures that are expensive to start, such as a browser, for all test files of a process. */

export interface Fixture {
  /** Whether the next file can still use it. */
  isIntact(): boolean;
  close(): Promise<void>;
}

const fixtures = new Map<string, Fixture>();
let holders = 0;

/** Keeps the fixtures open until every holder has called the returned function. */
export function holdFixtures(): () => Promise<void> {
  holders += 1;
  return async () => {
    holders -= 1;
    if (holders > 0) return;
    const open = [...fixtures.values()];
    fixtures.clear();
    await Promise.all(open.map((fixture) => fixture.close()));
  };
}

/** Returns the fixture with this name. It is started if it is new, or if an earlier file has damaged it. */
export async function shareFixture<T extends Fixture>(name: string, start: () => Promise<T>): Promise<T> {
  const kept = fixtures.get(name);
  if (kept?.isIntact() === true) return kept as T;
  fixtures.delete(name);
  await kept?.close();
  const started = await start();
  fixtures.set(name, started);
  return started;
}
