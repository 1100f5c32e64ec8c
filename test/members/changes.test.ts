/** The change feed among whole members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { grantOf } from '../../main/base/engine/grant.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'orders';

const put = (device: Device, key: string, value = key, into = bucket) =>
  device.call('put', { bucket: into, key, value, encoding: 'utf8', contentType: 'text/plain', w: 1 });

/** Follows an empty bucket as the reference describes. Returns a function that updates the copy and returns it. */
async function consumer(device: Device): Promise<() => Promise<object>> {
  const copy = new Map<string, string>();
  let { cursor } = await device.call('changes', { bucket });
  return async () => {
    const page = await device.call('changes', { bucket, since: cursor });
    for (const [key, type] of new Map(page.changes.map((change) => [change.key, change.type]))) {
      if (type === 'delete') copy.delete(key);
      else
        copy.set(
          key,
          (await device.call('get', { bucket, key, ownCopy: true })).siblings.map(({ value }) => value).join(),
        );
    }
    ({ cursor } = page);
    return Object.fromEntries(copy);
  };
}

test('a consumer’s copy equals the bucket after a kill, repair, moves and expiry', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cy']);
  await ada.call('enableAccess', { enabled: true });
  const reader = await team.join('dee', ada, { access: 'reader' });
  const copies = [await consumer(ben), await consumer(reader)];
  const become = async (expected: object) => {
    for (const copy of copies) await team.until(async () => assert.deepEqual(await copy(), expected));
  };
  for (const key of ['a', 'b', 'c']) await put(ada, key);
  await become({ a: 'a', b: 'b', c: 'c' });
  await put(ben, 'd');
  await ben.crash();
  await ada.call('deleteRecord', { bucket, key: 'a' });
  await ada.call('move', { from: { bucket, key: 'b' }, to: { bucket, key: 'renamed' } });
  await ada.call('move', { from: { bucket, key: 'c' }, to: { bucket: 'archive', key: 'c' } });
  await ben.start();
  await become({ renamed: 'b', d: 'd' });
  await ada.call('setExpiry', { bucket, afterS: 20 });
  await become({});
});

// @tier ci, portable
test('a member that stores a share refuses each page, and reports what it hands over', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('setBucket', { bucket, n: 1 });
  for (let index = 0; index < 20; index += 1) await put(ada, `k${index}`);
  const { cursor: since } = await ada.call('changes', { bucket });
  const ben = await team.join('ben', ada);
  await team.until(async () => {
    const { changes } = await ada.call('changes', { bucket, since, partial: true });
    assert.ok(changes.some(({ type }) => type === 'dropped'));
  });
  for (const query of [{ bucket, since }, {}])
    await assert.rejects(ada.call('changes', query), { code: 'PARTIAL_FEED', message: /n: "all"/ });
  assert.equal((await ben.call('changes', { partial: true })).partial, true);
  await assert.rejects(ben.call('changes', { since, partial: true }), { code: 'CURSOR_EXPIRED' });
  await ada.call('setBucket', { bucket, n: 'all' });
  await ada.call('changes', { since });
  assert.equal((await ada.call('changes', { since, partial: true })).partial, undefined);
});

for (const isRenamed of [false, true])
  // @tier ci, portable
  test(
    `emptying the Trash erases a title that was handed over${isRenamed ? ' and renamed' : ''}`,
    TIMEOUT,
    async (t) => {
      const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
      await ada.call('setBucket', { bucket, n: 2 });
      for (let index = 0; index < 40; index += 1) await put(ada, `k${index}`);
      const { cursor: since } = await ada.call('changes', { bucket });
      const [ben, cy] = [await team.join('ben', ada), await team.join('cy', ada)];
      const read = () => ada.call('changes', { bucket, since, partial: true });
      const { key } = await team.until(
        async () => (await read()).changes.find(({ type }) => type === 'dropped') ?? assert.fail(),
      );
      if (isRenamed) {
        // The bucket would inherit `n: 2`, and cy might then reach no owner of the new key.
        await ada.call('setBucket', { bucket: 'archive', n: 3 });
        await team.pass(30_000);
        // After concurrent renames, the emptying does not list the old title.
        await team.separate([ada, ben], [cy]);
        await team.pass(10_000);
        for (const one of [ben, cy])
          await one.call('move', { from: { bucket, key }, to: { bucket: 'archive', key: one.name } });
        await team.heal();
        await team.pass(30_000);
      }
      for (const title of isRenamed ? ['ben', 'cy'] : [key])
        await ben.call('deleteRecord', { bucket: isRenamed ? 'archive' : bucket, key: title });
      await read();
      await ben.call('emptyTrash', {});
      await team.until(() => assert.rejects(read(), { code: 'CURSOR_EXPIRED' }), 60_000);
    },
  );

test('the read after an event shows the copy that caused it, even if no owner in reach has it', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('enableAccess', { enabled: true });
  const reader = await team.join('dee', ada, { access: 'reader' });
  await ada.call('setBucket', { bucket, r: 1 });
  const [early, late] = [await consumer(reader), await consumer(reader)];
  const name = { bucket, key: 'a' };
  const { context } = await put(ada, 'a', 'old');
  await team.pass(1_000);
  await team.separate([ada, reader], [ben]);
  await ada.call('put', { ...name, context, value: 'new', encoding: 'utf8', contentType: 'text/plain', w: 1 });
  await team.until(async () => assert.deepEqual(await early(), { a: 'new' }));
  await team.separate([ada], [ben, reader]);
  await team.until(async () => assert.equal((await reader.call('get', name)).siblings[0]?.value, 'old'), 60_000);
  assert.deepEqual(await late(), { a: 'new' });
});

for (const call of ['get', 'keys'] as const)
  // @tier ci, portable
  test(`${call} waits for the own copy on a slow disk, or fails`, TIMEOUT, async (t) => {
    let disk = (): Promise<void> => Promise.resolve();
    const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], {
      adapt: (parts, device) => ({
        ...parts,
        async openStore(dir) {
          const store = await parts.openStore(dir);
          if (device !== 'dee') return store;
          return {
            ...store,
            read: (ref) => (ref.bucket === bucket ? disk().then(() => store.read(ref)) : store.read(ref)),
            list: (query) => (query.bucket === bucket ? disk().then(() => store.list(query)) : store.list(query)),
          };
        },
      }),
    });
    await ada.call('enableAccess', { enabled: true });
    const reader = await team.join('dee', ada, { access: 'reader' });
    await ada.call('setBucket', { bucket, r: 1, w: 1 });
    const { cursor: since } = await reader.call('changes', { bucket });
    const { context } = await put(ada, 'deleted');
    await put(ada, 'changed', 'a');
    await team.pass(1_000);
    await team.separate([ada, reader], [ben]);
    await ada.call('delete', { bucket, key: 'deleted', context });
    await put(ada, 'new');
    await put(ada, 'changed', 'b');
    await team.until(async () => {
      const { changes } = await reader.call('changes', { bucket, since });
      const events = changes.map(({ type, key }) => `${type} ${key}`);
      for (const event of ['delete deleted', 'put new', 'conflict changed']) assert.ok(events.includes(event));
    });
    await team.separate([ada], [ben, reader]);
    await team.until(
      async () => assert.equal((await reader.call('get', { bucket, key: 'deleted' })).siblings[0]?.value, 'deleted'),
      60_000,
    );
    const read = async (how: { here: true } | { ownCopy: true }) => {
      if (call === 'keys') return (await reader.call('keys', { bucket, ...how })).keys.map(({ key }) => key);
      const valuesOf = async (key: string) =>
        (await reader.call('get', { bucket, key, ...how })).siblings.flatMap((one) => (one.deleted ? [] : [one.value]));
      return [...(await valuesOf('changed')), ...(await valuesOf('deleted'))].sort();
    };
    const slow = (ms: number) => () => new Promise<void>((resolve) => void team.clock.after(ms, resolve));
    disk = slow(1_000);
    assert.deepEqual(await read({ ownCopy: true }), call === 'get' ? ['a', 'b'] : ['changed', 'new']);
    disk = slow(6_000);
    assert.deepEqual(await read({ here: true }), [call === 'get' ? 'a' : 'changed', 'deleted']);
    await assert.rejects(read({ ownCopy: true }), { code: 'OVERLOADED' });
    disk = () => Promise.resolve();
    await team.pass(6_000);
  });

// @tier ci, portable
test('a consumer follows additions to a count, and the correction of a doubled one', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket, merging: 'auto' });
  const copy = await consumer(ben);
  const becomes = (n: number) => team.until(async () => assert.deepEqual(await copy(), { a: `{"n":${n}}` }));
  const name = { bucket, key: 'a', w: 1 };
  await ada.call('put', { ...name, value: '{"n":10}', encoding: 'utf8', contentType: 'application/json' });
  await becomes(10);
  await team.separate([ada], [ben]);
  const add = (device: Device, amount: string, writeId: string) =>
    device.call('patch', { ...name, fields: [], add: [{ field: 'n', amount }], writeId });
  for (const device of [ada, ben]) await add(device, '1', 'retried');
  await add(ada, '5', 'other');
  await becomes(11);
  await team.heal();
  await becomes(16);
});

test('a scope learns nothing of other buckets, not even from its cursors', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const read = (since: string) =>
    team.run(ada.member.dispatch.call('changes', { since, limit: 1 }, undefined, grantOf([bucket], false)));
  const { cursor } = await read('now');
  assert.notEqual((await read(cursor)).cursor, cursor);
  await put(ada, 'ours');
  await put(ada, 'theirs', '', 'wages');
  const { changes, more } = await read(cursor);
  assert.deepEqual([changes.map(({ key }) => key), more], [['ours'], false]);
  await assert.rejects(ada.call('changes', { bucket: '.ringleaf-mine' }), { code: 'BAD_REQUEST' });
});

test('a last-writer-wins bucket reports the winner, and no conflict', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket, resolution: 'lww' });
  const { context } = await put(ada, 'deleted');
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  for (const key of ['deleted', 'written']) await put(ada, key, 'earlier');
  await team.pass(1_000);
  await ben.call('delete', { bucket, key: 'deleted', context, w: 1 });
  await put(ben, 'written', 'later');
  const { cursor: since } = await ada.call('changes', {});
  await team.heal();
  await team.until(async () => {
    const events = (await ada.call('changes', { since })).changes.map(({ type, key }) => `${type} ${key}`);
    assert.deepEqual(new Set(events), new Set(['delete deleted', 'put written']));
  });
});

// @tier ci: lets a month pass
test('a cursor lasts for 30 days after the next change', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const { cursor: since } = await ada.call('changes', {});
  await put(ada, 'a');
  const passDays = async (days: number) => {
    team.clock.jump(days * 86_400_000);
    await team.pass(120_000);
  };
  await passDays(29);
  const { cursor } = await ada.call('changes', { since });
  await passDays(2);
  await put(ada, 'b');
  await passDays(1);
  await assert.rejects(ada.call('changes', { since }), { code: 'CURSOR_EXPIRED' });
  assert.equal((await ada.call('changes', { since: cursor })).changes[0]?.key, 'b');
});
