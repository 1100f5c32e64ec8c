/**
 * Preloaded into test processes, to make `node:test` find the current test through an `AsyncLocalStorage`.
 *
 * `node:test` needs the current test to nest declarations and to attribute uncaught errors. By default it follows every
 * promise with an async hook, from creation to garbage collection, which takes a sixth of a test of whole members.
 * It reads three members of `node:async_hooks` while it loads, so they are replaced only for that moment.
 */
import hooks, { type HookCallbacks } from 'node:async_hooks';
import { isMainThread } from 'node:worker_threads';

const { AsyncLocalStorage, AsyncResource, createHook, executionAsyncId } = hooks;
const currentId = new AsyncLocalStorage<number>();
let register: HookCallbacks['init'];

/** Becomes the base class of tests, suites and hooks. */
class TestResource extends AsyncResource {
  override runInAsyncScope<This, Result>(
    run: (this: This, ...args: unknown[]) => Result,
    self?: This,
    ...args: unknown[]
  ): Result {
    register?.(this.asyncId(), 'Test', this.triggerAsyncId(), this);
    return super.runInAsyncScope(() => currentId.run(this.asyncId(), () => run.apply(self as This, args)));
  }
}

// This depends on the internals of `node:test`, so other versions keep their hook.
if (isMainThread && process.versions.node.startsWith('24.')) {
  Object.assign(hooks, {
    AsyncResource: TestResource,
    executionAsyncId: () => currentId.getStore() ?? 0,
    createHook(callbacks: HookCallbacks) {
      register = callbacks.init?.bind(callbacks);
      return { enable() {}, disable() {} };
    },
  });
  process.getBuiltinModule('node:test');
  Object.assign(hooks, { AsyncResource, createHook, executionAsyncId });
}
