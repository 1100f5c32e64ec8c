/** The features that depend on the index, after its thread has rested. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { systemClock } from '../../main/base/runtime/clock.ts';
import { IDLE_MS } from '../../main/data/search/resting-thread.ts';
import { TIMEOUT } from '../patience.ts';
import { VirtualClock } from '../virtual-time.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'tasks';

/** Forms a team of one. A thread runs in real time, so `rest` moves the system's clock. */
async function form(t: TestContext) {
  const real = new VirtualClock();
  t.mock.method(systemClock, 'after', real.after.bind(real));
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const write = (key: string, value: string, contentType: string) =>
    ada.call('put', { bucket, key, value, encoding: 'utf8', contentType });
  const rest = async (): Promise<void> => {
    await team.pass(10_000);
    await real.advance(IDLE_MS, () => team.idle());
    // An open index has a log and a lock.
    assert.equal(readdirSync(join(ada.dataDir, 'search')).length, 1);
  };
  return { team, ada, write, rest };
}

test('a reminder that is written during a rest is announced', TIMEOUT, async (t) => {
  const { team, ada, write, rest } = await form(t);
  await ada.call('setColumns', { bucket, columns: [{ field: 'due', label: 'Due', kind: 'date', reminder: {} }] });
  await team.pass(10_000);
  const { today } = await ada.call('due', {});
  await rest();
  ada.events.length = 0;
  await write('call', JSON.stringify({ due: today }), 'application/json');
  await team.until(() => assert.ok(ada.events.some(({ type }) => type === 'due')), 10_000);
  assert.equal((await ada.call('due', {})).total, 1);
});

test('after a rest, an unused file expires and a linked one stays', TIMEOUT, async (t) => {
  const { team, ada, write, rest } = await form(t);
  for (const key of ['linked.png', 'unused.png']) await write(key, 'picture', 'image/png');
  const note = { value: `![](/${bucket}/linked.png)`, encoding: 'utf8', contentType: 'text/markdown' } as const;
  await ada.call('put', { bucket: 'notes', key: 'Plan.md', ...note });
  await ada.call('setExpiry', { bucket, afterS: 100 });
  await rest();
  const keys = async () => (await ada.call('keys', { bucket })).keys.map(({ key }) => key);
  assert.equal((await keys()).length, 2);
  await team.until(async () => assert.deepEqual(await keys(), ['linked.png']));
});
