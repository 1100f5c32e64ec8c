import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EverywhereOffer, MemberInfo } from '../../../../../main/contract/index.ts';

const { Everywhere } = await import('../../../../../renderer/workspace/folders/everywhere.svelte.ts');

const OFFER: EverywhereOffer = { folders: 2, bytes: 38_000_000, isWhole: true };
const members = (count: number): readonly MemberInfo[] =>
  Array.from({ length: count }, () => ({ status: 'up' }) as MemberInfo);

function setUp() {
  const world = { asked: 0, offer: OFFER as EverywhereOffer | null, answers: [] as boolean[], fails: false };
  const everywhere = new Everywhere({
    everywhere: () => {
      world.asked += 1;
      return world.fails ? Promise.reject(new Error('nobody answers')) : Promise.resolve(world.offer);
    },
    answerEverywhere: ({ isWanted }) => {
      if (world.fails) return Promise.reject(new Error('the disk is full'));
      world.answers.push(isWanted);
      return Promise.resolve({});
    },
  });
  return { world, everywhere };
}

test('the prompt is checked once, and again only with more devices', async () => {
  const { world, everywhere } = setUp();
  await everywhere.check(members(1));
  assert.equal(world.asked, 0, 'a single device needs no check');
  for (let time = 0; time < 3; time += 1) await everywhere.check(members(5));
  assert.deepEqual([world.asked, everywhere.offer], [1, OFFER]);
  await everywhere.answer(false);
  assert.deepEqual([world.answers, everywhere.offer], [[false], null]);
  world.offer = null;
  await everywhere.check(members(6));
  assert.deepEqual([world.asked, everywhere.offer], [2, null]);
});

test('the prompt stays if saving the answer fails', async () => {
  const { world, everywhere } = setUp();
  world.fails = true;
  await everywhere.check(members(5));
  assert.equal(everywhere.offer, null);
  world.fails = false;
  await everywhere.check(members(5));
  assert.equal(everywhere.offer, OFFER, 'the offer must be fetched again');
  world.fails = true;
  await assert.rejects(everywhere.answer(true));
  assert.deepEqual([everywhere.offer, everywhere.isAnswering], [OFFER, false]);
  everywhere.dismiss();
  await everywhere.check(members(7));
  assert.equal(everywhere.offer, null, 'a dismissed offer must not return');
});
