/** Favourites follow moves and deletions. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import type { KeyName } from '../../../../../main/contract/index.ts';

const { Favourites } = await import('../../../../../renderer/workspace/menus/favourites.svelte.ts');

const name = (key: string): KeyName => ({ bucket: 'b', key });

async function setUp() {
  const world = { keys: ['a', 'ab', 'c'], moves: new Map<string, KeyName>(), isOffline: false };
  const stored = new Map<string, string>();
  const api = {
    keys: async ({ prefix }: { readonly prefix: string }) => {
      if (world.isOffline) throw new Error('nobody answers');
      return { keys: world.keys.filter((key) => key.startsWith(prefix)).map((key) => ({ key })) };
    },
    get: async ({ key }: KeyName) => ({ siblings: [], movedTo: world.moves.get(key) }),
  };
  const open = async (team = 't') => {
    const favourites = new Favourites(
      api as never,
      { getItem: (key) => stored.get(key) ?? null, setItem: (key, value) => void stored.set(key, value) },
      () => true,
    );
    await favourites.load(team);
    return favourites;
  };
  const favourites = await open();
  favourites.set([name('a'), name('c')], true);
  const send = async (type: 'put' | 'delete', key: string): Promise<void> => {
    favourites.onEvent({ type, ...name(key), context: '' });
    await settle();
  };
  return { world, favourites, open, send };
}

test('a favourite follows a move, also one made while the window was closed', async () => {
  const { world, favourites, open, send } = await setUp();
  [world.keys, world.moves] = [['c', 'x'], new Map([['a', name('x')]])];
  await send('delete', 'a');
  assert.deepEqual(favourites.all, [name('x'), name('c')]);
  [world.keys, world.moves] = [['x', 'y'], new Map([['c', name('y')]])];
  assert.deepEqual((await open()).all, [name('x'), name('y')]);
  assert.deepEqual((await open('another team')).all, []);
});

test('a deleted favourite is hidden until it is restored, and an unreadable one stays', async () => {
  const { world, favourites, open, send } = await setUp();
  world.keys = ['ab', 'c'];
  await send('delete', 'a');
  assert.deepEqual(favourites.all, [name('c')]);
  world.keys = ['a', 'ab', 'c'];
  await send('put', 'a');
  assert.deepEqual(favourites.all, [name('a'), name('c')]);
  world.isOffline = true;
  assert.deepEqual((await open()).all, [name('a'), name('c')]);
});
