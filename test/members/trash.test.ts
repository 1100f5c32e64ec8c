/** The Trash lists, undeletes and erases records, whichever keys they have had. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const TEXT = { encoding: 'utf8', contentType: 'text/markdown', fallback: true } as const;
const PLAN = { bucket, key: 'Plan' };

const remove = (device: Device, key: string) => device.call('deleteRecord', { bucket, key });
const move = (device: Device, from: string, to: string) =>
  device.call('move', { from: { bucket, key: from }, to: { bucket, key: to } });
const rowsOf = async (device: Device) => (await device.call('trashItems', { bucket })).items;

async function save(device: Device, key: string, ...values: readonly string[]): Promise<void> {
  for (const value of values) {
    const { context } = await device.call('get', { bucket, key, r: 'one' });
    await device.call('put', { bucket, key, value, ...TEXT, ...(context !== '' && { context }) });
  }
}

async function setUp(t: TestContext, { hasOrigins = true } = {}) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  team.writesBirths = hasOrigins;

  async function settle(): Promise<void> {
    await team.heal();
    await team.pass(30_000);
  }

  /** Asserts the distinct texts that the devices store under these keys, once all emptyings have finished. */
  async function assertStored(keys: readonly string[], expected: readonly string[]): Promise<void> {
    await team.until(async () => assert.equal((await ada.call('emptying', {})).emptying, null), 120_000);
    const texts = new Set<string>();
    for (const { member } of [ada, ben])
      for (const key of keys) {
        const { siblings, versions } = await team.run(member.backend.session.moves.history({ bucket, key }));
        for (const { value } of [...siblings, ...versions]) if (value) texts.add(Buffer.from(value).toString());
      }
    assert.deepEqual([...texts].sort(), expected);
  }
  return { team, ada, ben, settle, assertStored };
}

for (const hasOrigins of [true, false]) {
  const record = hasOrigins ? 'a record' : 'a record without a birth';

  test(`${record} whose title was reused is listed, and returns beside its successor`, TIMEOUT, async (t) => {
    const { ada, assertStored } = await setUp(t, { hasOrigins });
    await save(ada, 'Plan', 'a1', 'a2');
    await remove(ada, 'Plan');
    await save(ada, 'Plan', 'b1', 'b2');
    assert.equal((await ada.call('trashContents', {})).items, 1);
    const [row] = await rowsOf(ada);
    assert.deepEqual([row?.key, row?.replaced], ['Plan', true]);
    const named = { ...PLAN, version: row!.version! };
    assert.deepEqual(
      (await ada.call('history', named)).versions.map(({ value }) => value),
      ['a2', 'a1'],
    );

    assert.deepEqual(
      (await ada.call('keys', { bucket, deleted: true })).keys.filter(({ deleted }) => deleted),
      [],
    );
    assert.deepEqual(await ada.call('undelete', PLAN), { undeleted: [] });
    await assert.rejects(ada.call('emptyTrash', PLAN), { code: 'NOT_FOUND' });
    for (const { dot } of [(await ada.call('get', PLAN)).siblings[0]!, (await ada.call('history', PLAN)).versions[0]!])
      await assert.rejects(ada.call('emptyTrash', { ...PLAN, version: dot }), { code: 'NOT_FOUND' });

    assert.equal((await ada.call('undelete', named)).undeleted[0]?.key, 'Plan 2');
    assert.deepEqual(await rowsOf(ada), []);
    await remove(ada, 'Plan');
    await ada.call('emptyTrash', {});
    await assertStored(['Plan', 'Plan 2'], ['a1', 'a2']);
    await remove(ada, 'Plan 2');
    await ada.call('emptyTrash', {});
    await assertStored(['Plan', 'Plan 2'], []);
  });

  // @tier ci, portable
  test(`${record} that two people renamed apart is erased at every key`, TIMEOUT, async (t) => {
    const { team, ada, ben, settle, assertStored } = await setUp(t, { hasOrigins });
    await save(ada, 'Plan', 'a1', 'a2');
    await settle();
    await team.separate([ada], [ben]);
    await move(ada, 'Plan', 'A');
    await save(ada, 'Plan', 'b1', 'b2');
    await move(ben, 'Plan', 'B');
    await move(ben, 'B', 'C');
    await settle();
    await remove(ada, (await ada.call('keys', { bucket })).keys[0]!.key);
    await ada.call('emptyTrash', {});
    await assertStored(['Plan', 'A', 'B', 'C'], ['b1', 'b2']);
  });

  // @tier ci, portable
  test(`${record} that has returned to its key keeps all its versions`, TIMEOUT, async (t) => {
    const { ada, assertStored } = await setUp(t, { hasOrigins });
    for (const text of ['a', 'b', 'c']) {
      await save(ada, 'Plan', `${text}1`, `${text}2`);
      await remove(ada, 'Plan');
    }
    assert.equal((await ada.call('trashContents', PLAN)).items, 3);
    const [c, , a] = await rowsOf(ada);
    await ada.call('emptyTrash', { ...PLAN, version: c!.version! });
    await assertStored(['Plan'], ['a1', 'a2', 'b1', 'b2']);
    assert.equal((await rowsOf(ada)).length, 2);
    await ada.call('undelete', { ...PLAN, version: a!.version! });
    await ada.call('emptyTrash', {});
    await assertStored(['Plan'], ['a1', 'a2']);
  });

  // @tier ci, portable
  test(`${record} is erased although one of two successors has missed an edit`, TIMEOUT, async (t) => {
    const { team, ada, ben, settle, assertStored } = await setUp(t, { hasOrigins });
    const keys = ['Plan', 'Reused'];
    for (const key of keys) await save(ada, key, 'a1');
    await move(ada, 'Reused', 'Other');
    await remove(ada, 'Other');
    await save(ada, 'Reused', 'z1');
    await settle();
    await team.separate([ada], [ben]);
    for (const key of keys) {
      for (const text of ['a2', 'b1']) {
        await save(ada, key, text);
        await remove(ada, key);
      }
      await save(ada, key, 'c1');
      await remove(ben, key);
      await save(ben, key, 'd1', 'd2');
    }
    await settle();
    await ada.call('emptyTrash', {});
    for (const key of keys) await assertStored([key], ['c1', 'd1', 'd2']);
    assert.deepEqual(await rowsOf(ada), []);
  });

  // @tier ci, portable
  test(`${record} that was edited or undeleted apart keeps its earlier versions`, TIMEOUT, async (t) => {
    const { team, ada, ben, settle, assertStored } = await setUp(t, { hasOrigins });
    const keys = ['Plan', 'Draft', 'Reused'];
    await save(ada, 'Reused', 'moved');
    await move(ada, 'Reused', 'Other');
    for (const key of keys) await save(ada, key, 'a1', 'a2');
    await remove(ada, 'Other');
    await settle();
    await team.separate([ada], [ben]);
    for (const key of keys) await remove(ada, key);
    await ada.call('emptyTrash', {});
    await remove(ben, 'Plan');
    await ben.call('undelete', PLAN);
    for (const key of keys) await save(ben, key, 'a3');
    await settle();
    for (const key of ['Plan', 'Draft']) await assertStored([key], ['a1', 'a2', 'a3']);
    const { versions } = await ben.call('history', { bucket, key: 'Reused' });
    assert.ok(versions.some(({ value }) => value === 'a2'));
  });

  // @tier ci, portable
  test(`${record} is erased without the versions of a successor that has moved on`, TIMEOUT, async (t) => {
    const { ada, settle, assertStored } = await setUp(t, { hasOrigins });
    await save(ada, 'Plan', 'a1');
    await remove(ada, 'Plan');
    await save(ada, 'Plan', 'b1');
    await ada.call('put', { ...PLAN, value: 'b2 without a context', ...TEXT });
    await save(ada, 'Plan', 'b3');
    await move(ada, 'Plan', 'Goal');
    await settle();
    assert.equal((await ada.call('emptyTrash', {})).emptied.items, 1);
    await assertStored(['Plan', 'Goal'], ['b1', 'b2 without a context', 'b3']);
    assert.deepEqual(await rowsOf(ada), []);
    await remove(ada, 'Goal');
    await ada.call('emptyTrash', {});
    await assertStored(['Plan', 'Goal'], []);
  });
}

// @tier ci, portable
test('a record that left the team is erased although its titles were reused', TIMEOUT, async (t) => {
  const { team, ada, assertStored } = await setUp(t);
  await (await team.add('mine')).call('createTeam', { name: 'mine', partitions: 16 });
  await save(ada, 'Draft', 'private 1', 'private 2');
  await move(ada, 'Draft', 'Plan');
  const { id } = await ada.call('startTeamCopy', { team: 'mine', bucket, keys: ['Plan'], move: true, erase: false });
  assert.deepEqual((await ada.call('awaitJob', { id })).failures, []);
  await save(ada, 'Plan', 'b1', 'b2');
  await ada.call('put', { bucket, key: 'Draft', value: 'c1', ...TEXT });
  await ada.call('emptyTrash', {});
  await assertStored(['Draft', 'Plan'], ['b1', 'b2', 'c1']);
});

// @tier ci, portable
test('a record that an offline device has brought back survives the emptying', TIMEOUT, async (t) => {
  const { team, ada, ben, settle, assertStored } = await setUp(t);
  await save(ada, 'Plan', 'a1');
  await ada.call('addComment', { ...PLAN, text: 'Why?' });
  await remove(ada, 'Plan');
  await save(ada, 'Plan', 'b1');
  await settle();
  await team.separate([ada], [ben]);
  assert.equal((await ada.call('emptyTrash', {})).emptied.items, 1);
  await ben.call('undelete', { ...PLAN, version: (await rowsOf(ben))[0]!.version! });
  await save(ben, 'Plan', 'b2');
  await settle();
  await assertStored(['Plan', 'Plan 2'], ['a1', 'b1', 'b2']);
  await team.pass(30_000);
  assert.equal((await ada.call('comments', { bucket, key: 'Plan 2' })).comments.length, 1);
});

test('listing the Trash requests only the keys that were deleted or reused', TIMEOUT, async (t) => {
  const { ada, settle } = await setUp(t);
  for (const key of ['Goal', 'Plan']) await save(ada, key, 'a1');
  await remove(ada, 'Plan');
  await save(ada, 'Plan', 'b1');
  await settle();
  const { mock } = t.mock.method(ada.member.backend.activeSession.engine, 'execute');
  assert.equal((await rowsOf(ada)).length, 1);
  const names = mock.calls.flatMap(({ arguments: [one] }) => (one.kind === 'get' && one.bucket === bucket ? one : []));
  assert.deepEqual(new Set(names.map(({ key }) => key)), new Set(['Plan']));
});

test('in a plain bucket, a write over a deletion continues the record', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await save(ada, 'Plan', 'a1');
  await remove(ada, 'Plan');
  await save(ada, 'Plan', 'a2');
  assert.equal((await ada.call('emptyTrash', {})).emptied.items, 0);
});

for (const isRenamed of [false, true])
  // @tier ci, portable
  test(
    `the copy that a folder's move made apart is erased with its ${isRenamed ? 'renamed ' : ''}record`,
    TIMEOUT,
    async (t) => {
      const { team, ada, ben, settle, assertStored } = await setUp(t);
      for (const title of ['Plan', 'Edited']) await save(ada, `a/${title}`, title);
      await settle();
      await team.separate([ada], [ben]);
      await ben.call('move', { from: { bucket, key: 'a/' }, to: { bucket, key: 'b/' }, folder: true });
      await save(ben, 'b/Edited', 'late');
      if (isRenamed) await move(ada, 'a/Plan', 'Goal');
      for (const key of [isRenamed ? 'Goal' : 'a/Plan', 'a/Edited']) await remove(ada, key);
      await ada.call('emptyTrash', {});
      await settle();
      await team.pass(30_000);
      await assertStored(['a/Plan', 'b/Plan', 'Goal', 'b/Edited'], ['Edited', 'late']);
      assert.deepEqual(await rowsOf(ben), []);
    },
  );

for (const first of [0, 1])
  // @tier ci, portable
  test(
    `two records that were deleted apart at one key have a row each, and row ${first} is erased alone`,
    TIMEOUT,
    async (t) => {
      const { team, ada, ben, settle, assertStored } = await setUp(t);
      await save(ben, 'Draft', 'moved');
      await settle();
      await team.separate([ada], [ben]);
      await save(ada, 'Plan', 'created');
      await remove(ada, 'Plan');
      await team.pass(1_000);
      await move(ben, 'Draft', 'Plan');
      await remove(ben, 'Plan');
      await settle();
      const rows = await rowsOf(ada);
      assert.equal(rows.length, 2);
      await ada.call('emptyTrash', { ...PLAN, version: rows[first]!.version! });
      const [row, ...others] = await rowsOf(ada);
      assert.deepEqual(others, []);
      const kept = first === 0 ? 'created' : 'moved';
      await assertStored(['Draft', 'Plan'], [kept]);
      await ada.call('undelete', { ...PLAN, ...(row!.version !== undefined && { version: row!.version }) });
      await settle();
      assert.deepEqual(
        (await ben.call('get', PLAN)).siblings.map(({ value }) => value),
        [kept],
      );
      assert.deepEqual(await rowsOf(ada), []);
    },
  );

for (const isUndeleted of [false, true])
  // @tier ci, portable
  test(
    `a record that was put at a vacated key without a birth is ${isUndeleted ? 'undeleted' : 'listed'} and erased`,
    TIMEOUT,
    async (t) => {
      const { ada, settle, assertStored } = await setUp(t, { hasOrigins: false });
      await save(ada, 'Plan', 'a1');
      await move(ada, 'Plan', 'Goal');
      await ada.call('put', { ...PLAN, value: 'b1', ...TEXT });
      await remove(ada, 'Plan');
      await save(ada, 'Plan', 'c1');
      await settle();
      const rows = await rowsOf(ada);
      assert.equal(rows.length, 1);
      if (isUndeleted) {
        await ada.call('undelete', { ...PLAN, version: rows[0]!.version! });
        await settle();
        assert.equal((await ada.call('get', { bucket, key: 'Plan 2' })).siblings[0]?.value, 'b1');
        assert.deepEqual(await rowsOf(ada), []);
        await remove(ada, 'Plan 2');
      }
      await ada.call('emptyTrash', {});
      await assertStored(['Plan', 'Plan 2'], ['a1', 'c1']);
    },
  );

// @tier ci
test('the Trash is marked while only an offline device has a bucket’s keys', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  await ada.call('setBucket', { bucket, n: 1 });
  await team.until(async () => assert.equal((await ben.call('getBucket', { bucket })).n, 1));
  const { primaries } = await ada.call('placement', PLAN);
  const [owner, other] = primaries[0] === (await ada.call('status', {})).memberId ? [ada, ben] : [ben, ada];
  await save(owner, 'Plan', 'text');
  await remove(owner, 'Plan');
  const whole = await other.call('trashContents', {});
  assert.deepEqual([whole.items, whole.partial, whole.maybeStale], [1, undefined, undefined]);

  await owner.stop();
  await team.until(async () => assert.deepEqual((await other.call('buckets', {})).buckets, []));
  assert.deepEqual((await other.call('trashBuckets', {})).buckets, [bucket]);
  assert.equal((await other.call('space', {})).maybeStale, true);
  for (const scope of [{}, { bucket }])
    for (const call of ['trashContents', 'emptyTrash'] as const) {
      const { partial = [], maybeStale } = await other.call(call, scope);
      assert.deepEqual([partial.length > 0, maybeStale], [true, true], call);
    }
  await assert.rejects(other.call('emptyTrash', PLAN), { code: 'NOT_FOUND', message: /too few devices/ });
});
