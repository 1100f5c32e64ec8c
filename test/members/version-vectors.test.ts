import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nameActors } from '../../main/shared/version-vector.ts';
import { type Device, formTeam } from './virtual-team.ts';

const NAME = { bucket: 'notes', key: 'plan' };
const LOOKUP = { ...NAME, vectors: true };

test('every member reports the same vectors, named after the devices that wrote', async (t) => {
  const { team, ada, ben, cleo, dan } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan']);
  const names = new Map((await ada.call('members', {})).map(({ memberId, name }) => [memberId, name]));
  const { primaries } = await ada.call('placement', LOOKUP);
  const [first, second, third] = primaries.map((id) => team.devices.find(({ name }) => name === names.get(id))!);
  const write = (device: Device, more: { context?: string }) =>
    device.call('put', { ...NAME, value: device.name, encoding: 'utf8', contentType: 'text/plain', w: 'all', ...more });
  const { context } = await write(first!, {});
  await write(second!, { context });
  await team.pass(1_000);
  await write(third!, { context });

  const placed = await ada.call('placement', LOOKUP);
  const actors = nameActors(placed, (id) => names.get(id)!);
  assert.deepEqual(
    actors.map(({ name }) => name),
    [second!.name, third!.name, first!.name],
  );
  const base = actors[2]!.actor;
  assert.deepEqual(
    placed.versions?.map(({ seen }) => seen.map(({ actor }) => actor)),
    [[base], [base]],
  );
  assert.deepEqual(
    placed.holders.map(({ state, vector }) => [state, vector?.length]),
    Array(3).fill(['current', 3]),
  );
  for (const device of [ben, cleo, dan]) {
    const other = await device.call('placement', LOOKUP);
    assert.deepEqual([other.actors, other.versions], [placed.actors, placed.versions]);
  }
  assert.equal((await ada.call('placement', NAME)).actors, undefined);
});

test('a lookup leaves a holder behind, and a repair brings it up to date', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  const note = { ...NAME, encoding: 'utf8', contentType: 'text/plain' } as const;
  const { context } = await ada.call('put', { ...note, value: 'old', w: 'all' });
  const { memberId } = await cleo.call('status', {});
  await cleo.stop();
  await ada.call('put', { ...note, value: 'new', context });
  // Ada takes the hint with her.
  await ada.stop();
  await cleo.start();
  const atCleo = async () => (await ben.call('placement', LOOKUP)).holders.find(({ member }) => member === memberId);
  const before = await team.until(async () => (await atCleo()) ?? assert.fail('not connected'));
  assert.deepEqual([before.state, await atCleo()], ['behind', before]);

  const { differing, repaired } = await ben.call('repair', {});
  const after = await atCleo();
  assert.equal(after?.state, 'current');
  assert.ok(after.vector![0]!.counter > before.vector![0]!.counter);
  const { last } = (await ben.call('status', {})).antiEntropy;
  assert.deepEqual(last, { member: memberId, differing, repaired, complete: true });
});

test('after a rename, both keys show named actors and no marks', async (t) => {
  const { ada, ben } = await formTeam(t, ['ada', 'ben']);
  const to = { ...NAME, key: 'rota' };
  await ada.call('put', { ...NAME, value: 'v', encoding: 'utf8', contentType: 'text/plain', w: 'all' });
  await ben.call('move', { from: NAME, to });
  for (const name of [NAME, to]) {
    const { actors, versions } = await ada.call('placement', { ...name, vectors: true });
    assert.deepEqual(
      actors?.filter(({ writers }) => writers.length === 0),
      [],
    );
    assert.deepEqual(
      versions?.map(({ deleted }) => deleted),
      [name === NAME],
    );
  }
});
