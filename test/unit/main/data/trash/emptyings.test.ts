/** Runs one member's emptyings on a real engine in memory. The test sets what it knows about its teammates. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { DataFiles } from '../../../../../main/base/runtime/data-files.ts';
import { Emptyings } from '../../../../../main/data/trash/emptyings.ts';
import { ReceivedMarkers } from '../../../../../main/data/trash/received-markers.ts';
import { type Notice, TRASH_BUCKET } from '../../../../../p2p/index.ts';
import { testScope } from '../../../../virtual-time.ts';
import { expect } from '../../../../../main/base/engine/outcomes.ts';
import { EngineTeam, replaceKey } from '../../../../members/engine-team.ts';

const MARKER = { version: 1 as const, items: [], versions: [], files: ['film'], bytes: 9 };

async function setUp(t: TestContext) {
  const team = await new EngineTeam().start('ada');
  const { clock } = team;
  const scope = testScope(clock);
  const { engine: real, store, disk } = team.device();
  const world = {
    hints: 0,
    unconfirmed: 0,
    isBenOnline: true,
    siblingDeletions: 0,
    /** The siblings that the last such deletion left. */
    siblings: 0,
    freed: [] as (readonly string[])[],
  };
  let noticed: (notice: Notice) => void = () => undefined;
  const write = (key: string) => replaceKey(real, { bucket: TRASH_BUCKET, key }, ['{}']);
  const self = real.members()[0]!;
  const engine: Engine = {
    ...real,
    async execute(command) {
      if (command.kind !== 'put' || command.value !== undefined || world.siblingDeletions === 0)
        return real.execute(command);
      world.siblingDeletions -= 1;
      // Without last-writer-wins, a deletion that has no context becomes a sibling.
      await real.execute({ kind: 'set-bucket', bucket: TRASH_BUCKET, settings: { resolution: 'siblings' } });
      const outcome = expect(await real.execute(command), 'written');
      await real.execute({ kind: 'set-bucket', bucket: TRASH_BUCKET, settings: { resolution: 'lww' } });
      world.siblings = outcome.siblings;
      return outcome;
    },
    onNotice: (handler) => ((noticed = handler), () => undefined),
    members: () => [
      self,
      {
        ...self,
        record: { ...self.record, member: 'ben' },
        liveness: world.isBenOnline ? 'alive' : 'down',
        hintsFor: world.hints,
      },
      { ...self, record: { ...self.record, member: 'cleo', status: 'left' }, liveness: 'down' },
    ],
    writes: () => ({ ...real.writes(), unconfirmed: world.unconfirmed, isWhole: true }),
    nameOf: (member) => member,
  };
  const emptyings = new Emptyings(scope, {
    engine,
    store,
    received: await ReceivedMarkers.open(engine, store, new DataFiles(join(import.meta.dirname, 'no-data'))),
    self: 'ada',
    free: (files) => (world.freed.push(files), Promise.resolve(world.isBenOnline)),
  });
  t.after(() => scope.stop());
  const live = (): readonly string[] =>
    [...disk.objects.values()].flatMap(({ ref, summary }) => (summary.live > 0 ? ref.key : []));
  return { clock, emptyings, world, write, live, membersChanged: () => noticed({ kind: 'members' }) };
}

for (const held of ['hints', 'unconfirmed'] as const)
  test(`a device confirms only after it has delivered its writes (${held})`, async (t) => {
    const { clock, emptyings, world, live } = await setUp(t);
    world[held] = 1;
    await emptyings.start(new Map([['e', MARKER]]));
    assert.deepEqual(live(), ['marker/e']);
    world[held] = 0;
    await clock.sleep(1_000);
    assert.deepEqual(live(), ['marker/e', 'heard/e/ada']);
    assert.deepEqual(world.freed, []);
  });

test('freeing is repeated when a device returns, and then the marker and confirmations go', async (t) => {
  const { clock, emptyings, world, write, live, membersChanged } = await setUp(t);
  world.isBenOnline = false;
  await emptyings.start(new Map([['e', MARKER]]));
  await write('heard/e/ben');
  await clock.sleep(1_000);
  assert.deepEqual(world.freed[0], ['film']);
  assert.deepEqual(emptyings.progress()?.waitingFor, [{ member: 'ben', name: 'ben' }]);
  world.isBenOnline = true;
  membersChanged();
  await clock.sleep(1_000);
  assert.deepEqual([live(), emptyings.progress()], [['emptied/e'], null]);
});

test('a marker that outlives its first deletion is deleted again', async (t) => {
  const { clock, emptyings, world, write, live } = await setUp(t);
  world.siblingDeletions = 1;
  await emptyings.start(new Map([['e', MARKER]]));
  await write('heard/e/ben');
  await clock.sleep(1_000);
  assert.deepEqual([live(), emptyings.progress()], [['emptied/e'], null]);
  assert.equal(world.siblings, 2);
});

test('a device waits for the hints of a write that was under way during its sweep', async (t) => {
  const { clock, emptyings, world, live } = await setUp(t);
  world.unconfirmed = 1;
  await emptyings.start(new Map([['e', MARKER]]));
  Object.assign(world, { unconfirmed: 0, hints: 1 });
  await clock.sleep(5_000);
  assert.deepEqual(live(), ['marker/e']);
  world.hints = 0;
  await clock.sleep(60_000);
  assert.deepEqual(live(), ['marker/e', 'heard/e/ada']);
});

test('a file that cannot be freed yet does not hold up an emptying of notes', async (t) => {
  const { clock, emptyings, world, write, live } = await setUp(t);
  world.isBenOnline = false;
  await emptyings.start(new Map(Object.entries({ e: MARKER, notes: { ...MARKER, files: [] } })));
  for (const id of ['e', 'notes']) await write(`heard/${id}/ben`);
  await clock.sleep(1_000);
  assert.deepEqual(live(), ['marker/e', 'heard/e/ada', 'heard/e/ben', 'emptied/notes']);
});
