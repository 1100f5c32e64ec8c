/** The contract of every store's change log. */
import assert from 'node:assert/strict';
import { afterEach, beforeEach, describe, it } from 'node:test';
import type { Store } from '../../p2p/ports.ts';
import { changesAfter, cursorNow, drop, EVERY_CHANGE, put, remove } from './change-samples.ts';
import type { StoreUnderTest } from './store-contract.ts';
import { keyRef, objectMutation } from './store-samples.ts';

export function changeLogContract(name: string, factory: () => Promise<StoreUnderTest>): void {
  describe(`Change log contract: ${name}`, () => {
    let subject: StoreUnderTest;
    let store: Store;
    let start: string;
    beforeEach(async () => {
      subject = await factory();
      ({ store } = subject);
      await store.commit([put('earlier')]);
      start = await cursorNow(store);
    });
    afterEach(() => subject.cleanup());

    it('ST-170 reports each type in commit order, also across a restart, and no internal bucket', async () => {
      const conflict = objectMutation(keyRef('b', 'a'), 'x', { live: 2, siblings: 2 });
      await Promise.all([put('a'), conflict, put('a'), put('x', '.ringleaf-ids')].map((one) => store.commit([one])));
      store = await subject.reopen();
      await store.commit([remove('a'), drop('earlier', -1)]);
      assert.equal(await changesAfter(store, start), 'put a, conflict a, resolved a, delete a, dropped earlier');
    });

    it('ST-170 pages through a prefix, and an empty page advances the cursor', async () => {
      await store.commit([put('a1'), put('z'), put('a2'), put('z')]);
      const read = async (after: string, prefix = 'a') =>
        (await store.changes.read({ ...EVERY_CHANGE, after, prefix, limit: 1 }))!;
      const first = await read(start);
      const second = await read(first.cursor);
      assert.deepEqual(
        [first.changes[0]?.key, first.more, second.changes[0]?.key, second.more],
        ['a1', true, 'a2', false],
      );
      assert.equal(await changesAfter(store, first.changes[0]!.cursor), 'put z, put a2, put z');
      assert.deepEqual(await read(start, 'none'), { changes: [], cursor: await cursorNow(store), more: false });
    });

    it('ST-171 refuses cursors that it has not issued', async () => {
      for (const cursor of ['', '1', 'A'.repeat(22), `${start}!`])
        assert.equal(await changesAfter(store, cursor), 'expired');
    });

    it('ST-171 trims by number and by age, and keeps the last cursor', async () => {
      await store.commit(Array.from({ length: 1_100 }, (_, index) => put(`k${index}`)));
      const middle = await cursorNow(store);
      await store.commit([put('a'), put('b')]);
      const last = await cursorNow(store);
      await store.changes.trim(0, 2);
      assert.equal(await changesAfter(store, start), 'expired');
      assert.equal(await changesAfter(store, middle), 'put a, put b');
      await store.changes.trim(Infinity, 2);
      await store.commit([put('c')]);
      assert.equal(await changesAfter(store, middle), 'expired');
      assert.equal(await changesAfter(store, last), 'put c');
    });

    it('ST-172 erases the name of a dropped key, unless the key has returned', async () => {
      await store.commit([put('back'), put('gone')]);
      await store.commit([drop('back', -1)]);
      await Promise.all([store.commit([put('back')]), store.changes.eraseDropped()]);
      assert.equal(await changesAfter(store, start), 'put back, put gone, dropped back, put back');
      await store.commit([...Array.from({ length: 300 }, (_, index) => put(`k${index}`)), drop('gone', -1)]);
      store = await subject.reopen();
      await store.changes.eraseDropped();
      assert.equal(await changesAfter(store, start), 'expired');
    });

    it('ST-172 erasing a name expires only the earlier cursors of its bucket', async () => {
      await store.commit([put('secret'), put('x', 'other')]);
      await store.commit([remove('secret')]);
      const later = await cursorNow(store);
      await store.commit([drop('secret'), put('next')]);
      assert.equal(await changesAfter(store, start), 'expired');
      assert.equal(await changesAfter(store, later), 'put next');
      assert.equal(await changesAfter(store, start, { includes: (bucket) => bucket === 'other' }), 'put x');
    });
  });
}
