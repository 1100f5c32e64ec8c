/** Runs one member's emptyings on an in-memory bucket. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { DataFiles } from '../../../../../main/base/runtime/data-files.ts';
import { Emptyings } from '../../../../../main/data/trash/emptyings.ts';
import { ReceivedMarkers } from '../../../../../main/data/trash/received-markers.ts';
import { type Command, DEFAULT_SETTINGS, type Notice, type Store } from '../../../../../p2p/index.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

const MARKER = { version: 1 as const, items: [], versions: [], files: ['film'], bytes: 9 };

async function setUp(t: TestContext) {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const records = new Map<string, Uint8Array | undefined>();
  const world = {
    hints: 0,
    unconfirmed: 0,
    isBenOnline: true,
    siblingDeletions: 0,
    freed: [] as (readonly string[])[],
  };
  let changed: (key: string) => void = () => undefined;
  let noticed: (notice: Notice) => void = () => undefined;
  const write = (key: string, value: Uint8Array | undefined): void => {
    if (value === undefined && world.siblingDeletions > 0) world.siblingDeletions -= 1;
    else records.set(key, value);
    changed(key);
  };
  const outcomeOf = (command: Command): object => {
    if (command.kind === 'put') write(command.key, command.value);
    if (command.kind === 'get') return { kind: 'read', siblings: [{ value: records.get(command.key) }] };
    const kinds: Partial<Record<Command['kind'], string>> = { put: 'written', 'set-forgotten': 'forgotten-set' };
    return { kind: kinds[command.kind] ?? 'bucket-imported' };
  };
  const engine = {
    clock,
    execute: (command: Command) => Promise.resolve(outcomeOf(command)),
    onKeyChange: (_: string, handler: typeof changed) => ((changed = handler), () => undefined),
    onNotice: (handler: typeof noticed) => ((noticed = handler), () => undefined),
    members: () => [
      { record: { member: 'ada', status: 'up' }, liveness: 'alive', hintsFor: 0 },
      {
        record: { member: 'ben', status: 'up' },
        liveness: world.isBenOnline ? 'alive' : 'down',
        hintsFor: world.hints,
      },
      { record: { member: 'cleo', status: 'left' }, liveness: 'down', hintsFor: 0 },
    ],
    writes: () => ({ unconfirmed: world.unconfirmed, isWhole: true }),
    standing: () => ({ status: 'up' }),
    nameOf: (member: string) => member,
    bucketSettings: () => DEFAULT_SETTINGS,
    isLowOnDisk: () => false,
    earliestMs: () => 0,
  } as unknown as Engine;
  const rowsWith = (prefix: string) =>
    [...records]
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, value]) => ({ key, live: Number(value !== undefined), writtenAt: 0 }));
  const store = {
    list: ({ prefix, liveOnly = false }: Parameters<Store['list']>[0]) =>
      Promise.resolve(rowsWith(prefix).filter((row) => !liveOnly || row.live > 0)),
    meta: () => Promise.resolve([]),
    commit: () => Promise.resolve(),
    markEmptied: () => Promise.resolve(),
  } as unknown as Store;
  const emptyings = new Emptyings(scope, {
    engine,
    store,
    received: await ReceivedMarkers.open(
      engine,
      { ...store, changes: { eraseDropped: async () => undefined } },
      new DataFiles(join(import.meta.dirname, 'no-data')),
    ),
    self: 'ada',
    free: (files) => (world.freed.push(files), Promise.resolve(world.isBenOnline)),
  });
  t.after(() => scope.stop());
  const live = (): readonly string[] => rowsWith('').flatMap(({ key, live: count }) => (count > 0 ? [key] : []));
  return { clock, emptyings, world, write, live, membersChanged: () => noticed({ kind: 'members' }) };
}

for (const held of ['hints', 'unconfirmed'] as const)
  test(`a device confirms only after it has delivered its writes (${held})`, async (t) => {
    const { clock, emptyings, world, live } = await setUp(t);
    world[held] = 1;
    await emptyings.start(new Map([['e', MARKER]]));
    assert.deepEqual(live(), ['marker/e']);
    world[held] = 0;
    await clock.advance(1_000);
    assert.deepEqual(live(), ['marker/e', 'heard/e/ada']);
    assert.deepEqual(world.freed, []);
  });

test('freeing is repeated when a device returns, and then the marker and confirmations go', async (t) => {
  const { clock, emptyings, world, write, live, membersChanged } = await setUp(t);
  world.isBenOnline = false;
  await emptyings.start(new Map([['e', MARKER]]));
  write('heard/e/ben', Buffer.from('{}'));
  await clock.advance(1_000);
  assert.deepEqual(world.freed[0], ['film']);
  assert.deepEqual(emptyings.progress()?.waitingFor, [{ member: 'ben', name: 'ben' }]);
  world.isBenOnline = true;
  membersChanged();
  await clock.advance(1_000);
  assert.deepEqual([live(), emptyings.progress()], [['emptied/e'], null]);
});

test('a marker that outlives its first deletion is deleted again', async (t) => {
  const { clock, emptyings, world, write, live } = await setUp(t);
  world.siblingDeletions = 1;
  await emptyings.start(new Map([['e', MARKER]]));
  write('heard/e/ben', Buffer.from('{}'));
  await clock.advance(1_000);
  assert.deepEqual([live(), emptyings.progress()], [['emptied/e'], null]);
});

test('a device waits for the hints of a write that was under way during its sweep', async (t) => {
  const { clock, emptyings, world, live } = await setUp(t);
  world.unconfirmed = 1;
  await emptyings.start(new Map([['e', MARKER]]));
  Object.assign(world, { unconfirmed: 0, hints: 1 });
  await clock.advance(5_000);
  assert.deepEqual(live(), ['marker/e']);
  world.hints = 0;
  await clock.advance(60_000);
  assert.deepEqual(live(), ['marker/e', 'heard/e/ada']);
});

test('a file that cannot be freed yet does not hold up an emptying of notes', async (t) => {
  const { clock, emptyings, world, write, live } = await setUp(t);
  world.isBenOnline = false;
  await emptyings.start(new Map(Object.entries({ e: MARKER, notes: { ...MARKER, files: [] } })));
  for (const id of ['e', 'notes']) write(`heard/${id}/ben`, Buffer.from('{}'));
  await clock.advance(1_000);
  assert.deepEqual(live(), ['marker/e', 'heard/e/ada', 'heard/e/ben', 'emptied/notes']);
});
