/** Comments and aliases with the Trash, backups and other teams. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { execute } from '../../main/base/engine/outcomes.ts';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { COMMENTS_BUCKET, PEOPLE_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, VirtualTeam } from './virtual-team.ts';

const bucket = 'shop';
const OFFLINE = { fallback: true };

async function office(team: VirtualTeam, name: string): Promise<Device> {
  const device = await team.add(name);
  await device.call('createTeam', { name, partitions: 16 });
  return device;
}

async function save(device: Device, key: string, value = key): Promise<void> {
  const { context } = await device.call('get', { bucket, key, r: 'one' });
  await device.call('put', {
    bucket,
    key,
    value,
    encoding: 'utf8',
    contentType: 'text/markdown',
    ...OFFLINE,
    ...(context !== '' && { context }),
  });
}

const comment = (device: Device, key: string, text: string) => device.call('addComment', { bucket, key, text });

async function thread(device: Device, key: string): Promise<readonly string[]> {
  return (await device.call('comments', { bucket, key })).comments.map(({ text }) => text);
}

/** The texts on the device, including earlier versions. Other keys count as `read`, `link` and `state`. */
async function stored(team: VirtualTeam, device: Device): Promise<readonly string[]> {
  const { engine } = device.member.backend.activeSession;
  const here = { bucket: COMMENTS_BUCKET, isHere: true };
  const list = { kind: 'list', ...here, prefix: '', limit: 100, withDeleted: true } as const;
  const texts = new Set<string>();
  for (const { key } of (await team.run(execute(engine, list, 'listed'))).entries) {
    const history = await team.run(execute(engine, { kind: 'history', ...here, key, withOlder: true }, 'history'));
    for (const { value } of [...history.siblings, ...history.versions])
      if (value) texts.add(/^read|link$|state$/.exec(key)?.[0] ?? JSON.parse(Buffer.from(value).toString()).text);
  }
  return [...texts].sort();
}

function stores(team: VirtualTeam, device: Device, texts: readonly string[]): Promise<void> {
  return team.until(async () => assert.deepEqual(await stored(team, device), texts), 120_000);
}

async function backUp(team: VirtualTeam, device: Device, kind: string): Promise<string | { file: string }> {
  if (kind === 'daily') {
    await device.call('setBackups', { dir: join(team.dir, 'drive') });
    return { file: (await device.call('runBackup', {})).last!.file };
  }
  const lines = Readable.from(exportLines(device.member.dispatch.engine(), kind === 'full' ? undefined : bucket));
  return (await team.run(lines.map(({ text }: ExportLine) => text).toArray())).join('');
}

async function restore(team: VirtualTeam, device: Device, backup: string | { file: string }, bringBack = false) {
  const choice = { name: 'backup', bringBack, ...OFFLINE, ...(typeof backup !== 'string' && { backup }) };
  const body = typeof backup === 'string' ? Readable.from([Buffer.from(backup)]) : undefined;
  const { failed } = await team.run(device.member.backend.session.backupRestores.restore(choice, false, body));
  return failed.map(({ error }) => error.code);
}

async function send(from: Device, to: Device, key: string, move = true) {
  const { id } = await from.call('startTeamCopy', { team: to.name, bucket, keys: [key], move, erase: false });
  return { id, failures: (await from.call('awaitJob', { id })).failures.map(({ code }) => code) };
}

// @tier ci, portable
test('emptying erases late comments too, but not those of restored records', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  for (const key of ['Gone', 'Restored', 'Reused', 'Trashed']) {
    await save(ada, key);
    await comment(ada, key, key);
  }
  await save(ada, 'Late');
  await ben.call('rename', { person: 'Ben' });
  const { id } = await ada.call('addComment', { bucket, key: 'Gone', text: '@Ben', mentions: ['Ben'] });
  await team.until(async () => {
    await ben.call('markRead', { ids: [id] });
    assert.ok((await stored(team, ada)).includes('read'));
  }, 30_000);
  await ada.call('move', { from: { bucket, key: 'Gone' }, to: { bucket, key: 'Renamed' } });
  for (const key of ['Renamed', 'Restored', 'Reused']) await ada.call('deleteRecord', { bucket, key });
  await team.separate([ada], [ben]);
  await comment(ben, 'Late', 'Late');
  await save(ben, 'Restored');
  await ada.call('deleteRecord', { bucket, key: 'Late' });
  await ada.call('emptyTrash', {});
  await save(ada, 'Reused', 'another note');
  await comment(ada, 'Reused', 'New');
  await ada.call('deleteRecord', { bucket, key: 'Trashed' });
  await team.pass(30_000);
  await team.heal();
  for (const device of [ada, ben]) await stores(team, device, ['New', 'Restored', 'Trashed']);
  await team.pass(30_000);
  assert.deepEqual(await thread(ada, 'Restored'), ['Restored']);
  assert.deepEqual(await stored(team, ben), ['New', 'Restored', 'Trashed']);
});

for (const kind of ['full', 'daily', 'one-bucket', 'plain-bucket'])
  // @tier ci
  test(`a ${kind} backup carries comments and aliases, and brings erased comments back`, TIMEOUT, async (t) => {
    const team = new VirtualTeam(t);
    const [shop, other] = [await office(team, 'shop'), await office(team, 'other')];
    if (kind !== 'plain-bucket') await shop.call('beginBucket', { bucket });
    for (const person of ['Ana', 'Anna']) await shop.call('rename', { person });
    await save(shop, 'Draft');
    await comment(shop, 'Draft', 'Why?');
    const { record, id } = await comment(shop, 'Draft', 'Retracted');
    await shop.call('move', { from: { bucket, key: 'Draft' }, to: { bucket, key: 'Plan' } });
    const backup = await backUp(team, shop, kind);
    for (let run = 0; run < 2; run += 1) assert.deepEqual(await restore(team, other, backup), []);
    assert.deepEqual(await thread(other, 'Plan'), ['Why?', 'Retracted']);
    await team.until(async () => {
      const { people } = await other.call('people', {});
      assert.deepEqual(
        people.map(({ name, aliases }) => [name, aliases]),
        [['Anna', ['Ana']]],
      );
    }, 10_000);

    await shop.call('deleteComment', { record, id });
    await shop.call('deleteRecord', { bucket, key: 'Plan' });
    await shop.call('emptyTrash', {});
    await stores(team, shop, []);
    assert.deepEqual(await restore(team, shop, backup), []);
    assert.deepEqual(await stored(team, shop), []);
    assert.deepEqual(await restore(team, shop, backup, true), []);
    await team.pass(30_000);
    assert.deepEqual(await thread(shop, 'Plan'), ['Why?']);
  });

// @tier ci
test('a resolved thread survives a backup, an emptied Trash and a move to another team', TIMEOUT, async (t) => {
  const team = new VirtualTeam(t);
  const [shop, mine, other] = [await office(team, 'shop'), await office(team, 'mine'), await office(team, 'other')];
  await shop.call('beginBucket', { bucket });
  await save(shop, 'Plan');
  const { record, id } = await comment(shop, 'Plan', 'When?');
  await shop.call('addComment', { bucket, key: 'Plan', text: 'May', replyTo: id });
  await shop.call('resolveComment', { record, id });
  await shop.call('deleteComment', { record, id });
  const expectThread = async (device: Device): Promise<void> => {
    const { comments } = await device.call('comments', { bucket, key: 'Plan' });
    assert.deepEqual(
      comments.map(({ text, replyTo, resolved }) => [text, replyTo, resolved?.by]),
      [['May', id, 'shop']],
    );
  };
  const backup = await backUp(team, shop, 'one-bucket');
  await restore(team, other, backup);
  await expectThread(other);

  const move = await send(shop, mine, 'Plan');
  await expectThread(mine);
  assert.deepEqual(await stored(team, shop), []);
  await shop.call('undoTeamCopy', { id: move.id });
  await shop.call('awaitJob', { id: move.id });
  await expectThread(shop);
  assert.deepEqual(await stored(team, mine), []);

  await shop.call('deleteRecord', { bucket, key: 'Plan' });
  await shop.call('emptyTrash', {});
  await stores(team, shop, []);
  await restore(team, shop, backup, true);
  await team.pass(30_000);
  await expectThread(shop);
});

// @tier ci
test('a move takes comments along, and its undo returns them', TIMEOUT, async (t) => {
  const team = new VirtualTeam(t);
  const [shop, mine] = [await office(team, 'shop'), await office(team, 'mine')];
  await shop.call('beginBucket', { bucket });
  for (const key of ['Moved', 'Copied']) {
    await save(shop, key);
    await comment(shop, key, key);
  }
  const backup = await backUp(team, shop, 'full');
  await send(shop, mine, 'Copied', false);
  const { id, failures } = await send(shop, mine, 'Moved');
  assert.deepEqual([failures, await thread(mine, 'Moved'), await thread(mine, 'Copied')], [[], ['Moved'], []]);
  await restore(team, shop, backup, true);
  assert.deepEqual(await stored(team, shop), ['Copied']);

  await shop.crash();
  await shop.start();
  await shop.call('undoTeamCopy', { id });
  assert.equal((await shop.call('awaitJob', { id })).state, 'undone');
  assert.deepEqual([await thread(shop, 'Moved'), await stored(team, mine)], [['Moved'], []]);

  await send(shop, mine, 'Moved');
  assert.equal((await thread(mine, 'Moved'))[0], 'Moved');
  assert.deepEqual((await send(mine, shop, 'Moved')).failures, []);
  assert.equal((await thread(shop, 'Moved'))[0], 'Moved');
});

for (const move of [true, false])
  // @tier ci, portable
  test(`the undo of a ${move ? 'move' : 'copy'} keeps a record with new comments in the target`, TIMEOUT, async (t) => {
    const team = new VirtualTeam(t);
    const [shop, mine] = [await office(team, 'shop'), await office(team, 'mine')];
    await shop.call('beginBucket', { bucket });
    await save(shop, 'Plan');
    await comment(shop, 'Plan', 'Why?');
    const { id } = await send(shop, mine, 'Plan', move);
    await comment(mine, 'Plan', 'Private');
    await shop.call('undoTeamCopy', { id });
    assert.equal((await shop.call('awaitJob', { id })).state, 'undone');
    assert.deepEqual(await thread(mine, 'Plan'), move ? ['Why?', 'Private'] : ['Private']);
    assert.deepEqual(await stored(team, shop), ['Why?']);
    assert.equal((await shop.call('awaitTeamCopy', { id })).kept, 1);
  });

test('a record whose title was reused keeps its comments as long as its versions', TIMEOUT, async (t) => {
  const team = new VirtualTeam(t);
  const shop = await office(team, 'shop');
  const plan = { bucket, key: 'Plan' };
  const hasFirstText = async () => {
    const { versions } = await team.run(shop.member.backend.session.moves.history(plan));
    return versions.some(({ value = [] }) => Buffer.from(value).toString() === 'first');
  };
  await shop.call('beginBucket', { bucket });
  await save(shop, 'Plan', 'first');
  await comment(shop, 'Plan', 'Why?');
  await shop.call('deleteRecord', plan);
  await save(shop, 'Plan', 'second');
  await shop.call('deleteRecord', plan);
  const { items } = await shop.call('trashItems', plan);
  await shop.call('emptyTrash', { ...plan, version: items[0]!.version! });
  await team.pass(30_000);
  assert.deepEqual([await hasFirstText(), await stored(team, shop)], [true, ['Why?']]);

  await save(shop, 'Plan', 'third');
  await comment(shop, 'Plan', 'New');
  await shop.call('emptyTrash', {});
  assert.equal(await hasFirstText(), false);
  await stores(team, shop, ['New']);
});

test('plain key calls accept the buckets of comments and people, as in release 0.3', TIMEOUT, async (t) => {
  const shop = await office(new VirtualTeam(t), 'shop');
  for (const reserved of [COMMENTS_BUCKET, PEOPLE_BUCKET]) {
    const name = { bucket: reserved, key: 'aliases' };
    await shop.call('put', { ...name, value: 'text', encoding: 'utf8', contentType: 'text/plain' });
    assert.equal((await shop.call('get', name)).siblings.length, 1);
  }
  await save(shop, 'Plan');
  await comment(shop, 'Plan', 'Why?');
  assert.deepEqual([await thread(shop, 'Plan'), (await shop.call('inbox', {})).items], [['Why?'], []]);
});
