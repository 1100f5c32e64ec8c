/**
 * Runs the test files on the command line one after another in this process, so that the product is loaded and compiled
 * only once. Each file is a suite, which limits its top-level hooks to its own tests.
 */
import { describe, mock, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { holdSharedTeam } from '../cluster/harness/shared-team.ts';
import { TIMEOUT } from '../patience.ts';
import { holdFixtures } from './fixtures.ts';
import { END_OF_FILE, START_OF_FILE } from './groups.ts';

/** Test helpers install these in place of a browser. */
const BROWSER_GLOBALS = ['window', 'document', 'localStorage'];

const globals = BROWSER_GLOBALS.map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)] as const);

// The timer also keeps the process alive, as Node does for a lone file whose tests wait for `unref`ed timers.
const deadline = setTimeout(() => {
  console.error('✖ A file of this group does not finish, or left something open.');
  process.exit(1);
}, TIMEOUT.timeout);

const releases = [holdSharedTeam(), holdFixtures()];
for (const file of process.argv.slice(2)) {
  void describe(file, async () => {
    // Node drops a suite without a selected child before the import has finished. This child is always selected.
    void describe(START_OF_FILE);
    await import(pathToFileURL(file).href);
  });
  // The test after a suite shows when it has ended.
  const ended = Promise.withResolvers<void>();
  void test(END_OF_FILE, () => {
    ended.resolve();
    deadline.refresh();
    mock.reset();
    // A method that one test mocks twice is restored to its first mock. The real one is on the prototype.
    Reflect.deleteProperty(performance, 'now');
    for (const [name, descriptor] of globals) {
      if (descriptor === undefined) Reflect.deleteProperty(globalThis, name);
      else Object.defineProperty(globalThis, name, descriptor);
    }
  });
  await ended.promise;
}
await Promise.all(releases.map((release) => release()));
deadline.unref();
