// @tier ci, portable
/** Tests that the services of an idle member let its processor sleep. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Clock } from '../../main/base/runtime/clock.ts';
import { TIMEOUT } from '../patience.ts';
import { storeLargeFile } from './large-files.ts';
import { formTeam } from './virtual-team.ts';

const MINUTE_MS = 60_000;
/** One more poll every 10 s exceeds this. */
const TIMERS_AN_HOUR_MAX = 4_400;

test('the services of an idle member fire few timers in an hour', TIMEOUT, async (t) => {
  const delays: number[] = [];
  const counting = (clock: Clock): Clock => ({
    wallMs: () => clock.wallMs(),
    nowMs: () => clock.nowMs(),
    after: (ms, run) =>
      clock.after(ms, () => {
        delays.push(ms);
        run();
      }),
    sleep: (ms, signal) => clock.sleep(ms, signal).then(() => void delays.push(ms)),
  });
  // The engine keeps the original clock. Its timers are not counted, and slower ones make the hour cheaper.
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo'], {
    config: { gossipIntervalMs: 10_000, exchangeIntervalMs: 10 * MINUTE_MS },
    adapt: (parts, name) => (name === 'ada' ? { ...parts, clock: counting(parts.clock) } : parts),
  });
  await ada.call('setColumns', { bucket: 'Stock', columns: [{ field: 'price', label: 'Price', kind: 'number' }] });
  for (const put of [
    { bucket: 'Stock', key: 'nails', value: '{"price":2}', contentType: 'application/json' },
    { bucket: 'notes', key: 'Plan.md', value: 'Buy nails.', contentType: 'text/markdown' },
  ])
    await ada.call('put', { ...put, encoding: 'utf8' });
  await storeLargeFile(team, ada, { bucket: 'files', key: 'Plan.zip' }, Buffer.alloc(2 * 1024 ** 2));
  await ada.call('due', {});
  await ada.call('inbox', { clashes: true });
  await team.pass(2 * MINUTE_MS);

  delays.length = 0;
  await team.pass(60 * MINUTE_MS);
  const counts = [...Map.groupBy(delays, Math.round)].map(([ms, { length }]) => `${length} after ${ms} ms`);
  assert.ok(delays.length > 0 && delays.length <= TIMERS_AN_HOUR_MAX, `${delays.length} timers: ${counts.join(', ')}`);
});
