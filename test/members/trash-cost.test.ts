// @tier ci
/** Counts the rows that real stores read for a list, the Trash and Disk space. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { KEYS_LIMIT_MAX } from '../../main/base/formats/schemas.ts';
import { Database } from '../../storage/level/database.ts';
import { soon } from '../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../patience.ts';
import { withDiskStores } from './disk-stores.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const KEYS = 200;

const filesOf = async (device: Device) => (await device.call('space', {})).largest.map(({ key }) => key).sort();

/** Collects the numbered keys of the bucket whose rows any store reads. */
function watchReads(t: TestContext): Set<string> {
  const rows = new Set<string>();
  const note = (key: Buffer): void => {
    const name = /shop\0(.+\/\d+)/.exec(key.toString('latin1'))?.[1];
    if (name !== undefined) rows.add(name);
  };
  const [walk, find] = [Reflect.get(Database.prototype, 'walk'), Reflect.get(Database.prototype, 'find')];
  t.mock.method(Database.prototype, 'find', function (this: Database, key: Buffer) {
    note(key);
    return find.call(this, key);
  });
  t.mock.method(
    Database.prototype,
    'walk',
    function (this: Database, ...[range, chunk, visit]: Parameters<typeof walk>) {
      return walk.call(this, range, chunk, (key, row) => (note(key), visit(key, row)));
    },
  );
  return rows;
}

test('CQ-173 the Trash and a list read no live, deleted or emptied key that they omit', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { adapt: withDiskStores });
  const { dispatch } = ada.member;
  const save = (key: string, value = 'text') =>
    dispatch.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'text/markdown' });
  const remove = (key: string) => dispatch.call('deleteRecord', { bucket, key });
  const forAll = async (prefix: string, write: (key: string) => Promise<unknown>) => {
    for (let from = 0; from < KEYS; from += 20)
      await team.run(Promise.all(Array.from({ length: 20 }, (_, at) => write(`${prefix}${from + at}`))));
  };
  await ada.call('beginBucket', { bucket });
  await cleo.stop();
  await team.pass(30_000);
  for (const prefix of ['kept/', 'old/']) await forAll(prefix, save);
  await forAll('old/', remove);
  await ada.call('emptyTrash', {});
  for (const key of ['old/deleted', 'old/reused']) await team.run(save(key).then(() => remove(key)));
  await team.run(save('old/reused', 'another'));
  await team.pass(30_000);

  const rows = watchReads(t);
  for (const device of [ada, ben]) {
    // The first listing asks the peers which messages they understand.
    await device.call('trashItems', { bucket });
    rows.clear();
    const { items } = await device.call('trashItems', { bucket });
    assert.deepEqual(
      items.map(({ key, replaced }) => [key, replaced]),
      [
        ['old/deleted', undefined],
        ['old/reused', true],
      ],
    );
    assert.equal((await device.call('trashContents', {})).items, 2);
    assert.equal(rows.size, 0);
  }

  await soon(async () => {
    rows.clear();
    const { keys, next } = await ada.call('keys', { bucket, prefix: 'old/', limit: 70 });
    assert.deepEqual([keys.map(({ key }) => key), next], [['old/reused'], undefined]);
    assert.ok(rows.size < KEYS / 2, `the request read ${rows.size} keys`);
  });
});

test('Disk space reads no row beyond the first page of a folder', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { adapt: withDiskStores });
  const save = (key: string, contentType: string) =>
    ada.member.dispatch.call('put', { bucket, key, value: '{}', encoding: 'utf8', contentType });
  await ada.call('beginBucket', { bucket });
  for (let from = 0; from < KEYS_LIMIT_MAX + KEYS; from += 20)
    await team.run(
      Promise.all(Array.from({ length: 20 }, (_, at) => save(`row/${10_000 + from + at}`, 'application/json'))),
    );
  for (const key of ['a.png', 'z.png', 'z.gone']) await team.run(save(key, 'image/png'));
  await ada.call('deleteRecord', { bucket, key: 'z.gone' });
  await team.pass(30_000);

  const rows = watchReads(t);
  for (const device of [ada, ben]) {
    // The first listing asks the peers which messages they understand.
    await device.call('trashItems', { bucket });
    rows.clear();
    assert.deepEqual(await filesOf(device), ['a.png', 'z.png']);
    assert.ok(rows.size < KEYS_LIMIT_MAX + KEYS / 2, `the request read ${rows.size} keys`);
  }
});
