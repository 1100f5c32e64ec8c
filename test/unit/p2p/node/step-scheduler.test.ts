import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { engineClock } from '../../../../main/base/engine/system-ports.ts';
import type { Command } from '../../../../p2p/kernel/commands.ts';
import { StepScheduler } from '../../../../p2p/node/step-scheduler.ts';
import { VirtualClock } from '../../../virtual-time.ts';

const GET = { kind: 'get', bucket: 'b', key: 'k' } as const;
const PUT = { ...GET, kind: 'put', value: undefined, contentType: '' } as const;

/** Starts `running` gets, and adds another in the next turn. `steps` lists the number of requests in each step. */
async function behind(running: number) {
  const clock = new VirtualClock();
  const steps: number[] = [];
  const collected: Command[] = [];
  const scheduler = new StepScheduler(engineClock(clock), () => void steps.push(collected.splice(0).length));
  let answer: (value: undefined) => void = () => undefined;
  const outcome = new Promise((resolve) => (answer = resolve));
  const turn = async (command: Command, count = 1): Promise<void> => {
    for (let left = count; left > 0; left -= 1) {
      collected.push(command);
      scheduler.add(command, (listener) => void outcome.then(listener));
    }
    await nextTurn();
  };
  await turn(GET, running);
  await turn(GET);
  return { clock, steps, turn, answer };
}

test('AC-24 gets wait until the gets of a busy step are answered', async () => {
  const { steps, turn, answer } = await behind(3);
  await turn(GET);
  assert.deepEqual(steps, [3]);
  answer(undefined);
  await nextTurn();
  await nextTurn();
  assert.deepEqual(steps, [3, 2]);
});

test('AC-24 stalled gets delay only the next step, and by at most 5 ms', async () => {
  const { clock, steps, turn } = await behind(3);
  await clock.advance(5);
  await turn(GET);
  assert.deepEqual(steps, [3, 1, 1]);
});

test('AC-24 no get waits under a light load', async () => {
  assert.deepEqual((await behind(2)).steps, [2, 1]);
});

test('AC-24 a write, a timeout, a batch, a local read or a full group ends the wait', async () => {
  for (const command of [
    PUT,
    { ...GET, timeoutMs: 1 },
    { ...GET, batch: Symbol('b') },
    { ...GET, policy: 'client-local' as const },
    GET,
  ]) {
    const { steps, turn } = await behind(3);
    const count = command === GET ? 31 : 1;
    await turn(command, count);
    assert.deepEqual(steps, [3, 1 + count]);
  }
});
