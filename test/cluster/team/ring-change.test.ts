// @tier full: waits in real time; the simulator covers the logic
/** Tests ring changes under load with real processes: a short, untimed version of `npm run bench -- ringchange`. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, startTeam, temporaryDir, type RunningMember } from '../harness/member-harness.ts';
import { ringChanges, settled } from './ring-change-steps.ts';
import { SteadyLoad } from '../harness/steady-load.ts';

const KEYS = 600;
const PER_SECOND = 40;
const LANES = 8;

test('TR-10 joins, leaves and a kill lose no acknowledged write', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const running: RunningMember[] = [];
  try {
    running.push(...(await startTeam(dir, 4)));
    const [first] = running as [RunningMember];
    const load = new SteadyLoad(first, { keys: KEYS, valueBytes: 20 });
    t.after(() => load.close());
    await load.fill(LANES);
    load.start(PER_SECOND);
    for (const change of await ringChanges({ dir, first, running }, { keys: 1, pollMs: 0 })) await change();
    await load.stop();
    await settled(running);
    assert.equal(load.acknowledged, KEYS);
    assert.deepEqual(await load.lost(LANES), []);
  } finally {
    await Promise.all(running.map((member) => member.kill()));
    await removeDir(dir);
  }
});
