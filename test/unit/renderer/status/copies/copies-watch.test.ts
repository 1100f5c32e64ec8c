import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { test } from 'node:test';
import { CopiesWatch } from '../../../../../renderer/status/copies/copies-watch.ts';
import { setPaused } from '../../../../../renderer/ui/pause.ts';

/** Only the last poll finds enough copies. */
function setUp(context: TestContext, tries: number) {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  let asked = 0;
  const watch = new CopiesWatch(() => Promise.resolve((asked += 1) >= tries));
  const after = async (ms: number): Promise<number> => {
    context.mock.timers.tick(ms);
    await Promise.resolve();
    await Promise.resolve();
    return asked;
  };
  return { watch, after };
}

test('copies are polled until there are enough', async (context) => {
  const { watch, after } = setUp(context, 4);
  watch.now();
  assert.deepEqual([await after(0), await after(1_200), await after(2_400), await after(4_800)], [1, 2, 3, 4]);
  assert.equal(await after(60_000), 4, 'polling must stop once there are enough copies');
});

test('a closed or hidden window does not poll', async (context) => {
  const { watch, after } = setUp(context, 9);
  watch.soon();
  setPaused(true);
  assert.equal(await after(1_200), 0);
  setPaused(false);
  assert.equal(await after(2_400), 1);
  watch.close();
  watch.soon();
  assert.equal(await after(60_000), 1, 'a save that ends after closing must not start polling');
});
