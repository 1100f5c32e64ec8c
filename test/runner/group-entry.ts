/**
 * Runs the test files on the command line one after another in this process, so that the product is loaded and compiled
 * only once. Each file is a suite, which limits its top-level hooks to its own tests.
 */
import { describe, mock, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { END_OF_FILE } from './groups.ts';

/** Test helpers install these in place of a browser. */
const BROWSER_GLOBALS = ['window', 'document', 'localStorage'];

const globals = BROWSER_GLOBALS.map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)] as const);

// Node keeps the process alive for a lone file's tests, which may wait for timers that are `unref`ed. So must this one.
const keepAlive = setInterval(() => undefined, 60_000);

for (const file of process.argv.slice(2)) {
  void describe(file, async () => void (await import(pathToFileURL(file).href)));
  // A suite cannot be awaited, but the test that follows it can.
  await test(END_OF_FILE, () => {
    mock.reset();
    for (const [name, descriptor] of globals) {
      if (descriptor === undefined) Reflect.deleteProperty(globalThis, name);
      else Object.defineProperty(globalThis, name, descriptor);
    }
  });
}
clearInterval(keepAlive);
