/** Scoped tokens follow their device's access and membership, and see no text that moves have left behind. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { grantOf } from '../../main/base/engine/grant.ts';
import { scopedDispatch } from '../../main/server/api/tokens/scoped-dispatch.ts';
import { type Device, formTeam } from './virtual-team.ts';

const SCOPE = { name: 'Script', buckets: ['stock'], write: true };
const bearerOf = (device: Device, token: string) => device.member.dispatch.tokens.authenticate(token);

test('a token can do no more than its device, and ends when the device is removed', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const { token } = await ben.call('createToken', SCOPE);
  const { grant, signal } = bearerOf(ben, token);
  assert.ok(grant !== 'metrics');
  assert.throws(() => bearerOf(ada, token), { code: 'UNAUTHORIZED' });
  const batch = { bucket: 'stock', puts: [{ key: 'Saw', value: '{}' }] };
  const write = () => team.run(scopedDispatch(ben.member.dispatch, grant).call('batch', batch));
  assert.equal((await write()).puts[0]?.status, 200);

  const { memberId } = ben.member.backend;
  await ada.call('enableAccess', { enabled: true });
  await ada.call('setAccess', { memberId, access: 'reader' });
  await team.until(() => assert.rejects(write(), { code: 'FORBIDDEN' }));
  await assert.rejects(ben.call('createToken', SCOPE), { code: 'FORBIDDEN' });

  await ada.call('removeMember', { member: memberId });
  await team.until(() => assert.ok(signal.aborted));
  await assert.rejects(ben.call('createToken', { ...SCOPE, write: false }), { code: 'NO_TEAM' });
});

// @tier ci
test('a token does not return when its device leaves and joins again', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const { token } = await ben.call('createToken', SCOPE);
  await ben.call('leave', {});
  await team.until(() => assert.throws(() => bearerOf(ben, token), { code: 'UNAUTHORIZED' }));
  await ben.call('join', { invite: (await ada.call('invite', {})).invite });
  await ben.stop();
  await ben.start();
  assert.throws(() => bearerOf(ben, token), { code: 'UNAUTHORIZED' });
  assert.deepEqual(await ben.call('tokens', {}), { tokens: [] });
});

const nameOf = (path: string) => ({ bucket: path.split('/')[0]!, key: path.split('/')[1]! });

async function withNotes(t: TestContext, merging: 'auto' | 'people') {
  const { team, ada } = await formTeam(t, ['ada']);
  for (const bucket of ['open', 'pay']) await ada.call('setBucket', { bucket, merging });
  return {
    team,
    ada,
    put: async (path: string, value: string, context?: string) => {
      const text = { value, encoding: 'utf8', contentType: 'text/plain' } as const;
      return (await ada.call('put', { ...nameOf(path), ...text, ...(context !== undefined && { context }) })).context;
    },
    move: (from: string, to: string) => ada.call('move', { from: nameOf(from), to: nameOf(to) }),
    /** Everything that a scope can read at a key. */
    shown: async (path: string, buckets = ['open']) => {
      const scoped = scopedDispatch(ada.member.dispatch, grantOf(buckets, false));
      const name = nameOf(path);
      const answers = Promise.all([
        scoped.call('get', name),
        scoped.read(name).then((read) => read.result()),
        scoped.call('batch', { bucket: name.bucket, gets: [name.key] }),
        scoped.call('history', { ...name, withOlder: true }),
      ]);
      return JSON.stringify(await team.run(answers));
    },
  };
}

for (const merging of ['auto', 'people'] as const) {
  // @tier ci
  test(`a note that has left the scope shows no text at its old keys, with merging ${merging}`, async (t) => {
    const { put, move, shown } = await withNotes(t, merging);
    const context = await put('open/a', 'secret 2', await put('open/a', 'secret 1'));
    await move('open/a', 'open/b');
    assert.match(await shown('open/a'), /secret/);
    await move('open/b', 'pay/c');
    for (const path of ['open/a', 'open/b']) {
      assert.doesNotMatch(await shown(path), /secret/);
      assert.match(await shown(path, ['open', 'pay']), /secret/);
    }
    await put('open/a', 'late', context);
    assert.doesNotMatch(await shown('open/a'), /secret/);
    await put('open/b', 'second', await put('open/b', 'another note'));
    assert.doesNotMatch(await shown('open/b'), /secret/);
    assert.match(await shown('open/b'), /another note/);
  });

  // @tier ci
  test(`a conflict that enters the scope shows no earlier text, with merging ${merging}`, async (t) => {
    const { put, move, shown } = await withNotes(t, merging);
    for (const path of ['pay/a', 'open/own']) {
      const context = await put(path, 'secret');
      for (const value of ['left side', 'right side']) await put(path, value, context);
    }
    for (const [from, to] of [
      ['pay/a', 'open/b'],
      ['open/b', 'open/c'],
    ] as const) {
      await move(from, to);
      assert.doesNotMatch(await shown(to), /secret/);
      assert.match(await shown(to), /left side/);
      assert.match(await shown(to, ['open', 'pay']), /"base":{"value":"secret/);
    }
    await move('open/own', 'open/renamed');
    assert.match(await shown('open/renamed'), /"base":{"value":"secret/);
  });
}

// @tier ci
test('a late edit that follows its note into the scope shows no earlier text', async (t) => {
  const { team, put, move, shown } = await withNotes(t, 'auto');
  const context = await put('pay/a', 'secret');
  await put('pay/a', 'cleaned', context);
  await move('pay/a', 'open/b');
  await put('pay/a', 'late edit', context);
  await team.until(async () => assert.match(await shown('open/b', ['open', 'pay']), /"base":{"value":"secret/));
  assert.doesNotMatch(await shown('open/b'), /secret/);
});

// @tier ci
test('a scope has no Trash, and a replaced record shows no text from outside it', async (t) => {
  const { team, ada, put, move } = await withNotes(t, 'auto');
  const name = nameOf('open/Plan');
  await put('pay/Plan', 'public', await put('pay/Plan', 'secret'));
  await move('pay/Plan', 'open/Plan');
  await put('open/Plan', 'successor', (await ada.call('deleteRecord', name)).write.context);
  const replaced = { ...name, version: (await ada.call('trashItems', name)).items[0]!.version! };
  assert.match(JSON.stringify(await ada.call('history', replaced)), /secret/);
  const scoped = scopedDispatch(ada.member.dispatch, grantOf(['open'], true));
  const { versions } = await team.run(scoped.call('history', replaced));
  assert.deepEqual(
    versions.map(({ value }) => value),
    ['public'],
  );
  for (const call of ['trashItems', 'trashContents', 'emptyTrash', 'undelete'] as const)
    await assert.rejects(async () => team.run(scoped.call(call, name)), { code: 'FORBIDDEN' });
});
