/**
 * Timers that a test runner does not fake. The client runs in other programs' tests, and waits for a member that runs on
 * real time. Fake timers replace globals, so these come from Node's modules.
 */
import * as timers from 'node:timers';
import * as promises from 'node:timers/promises';
import { callbackify } from 'node:util';

// Some fakes also patch the modules, which the CommonJS build would notice without these copies.
export const { setTimeout, clearTimeout, setImmediate } = timers;
export const sleep = promises.setTimeout;

/** Jest fakes `nextTick` even in `node:process`. `callbackify` calls the real one. */
const onRealTick = callbackify(async (): Promise<void> => undefined);

/** Calls `run` after all microtasks, and before the event loop continues. */
export function nextTick<Args extends unknown[]>(run: (...args: Args) => void, ...args: Args): void {
  onRealTick(() => run(...args));
}
