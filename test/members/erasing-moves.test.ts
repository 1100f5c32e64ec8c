/** A move to another team erases its records in the source if asked to, and its undo copies them back. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { openKeys } from '../../main/base/engine/keys.ts';
import { decodeManifest } from '../../main/base/formats/manifest.ts';
import type { Params } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'staff';
const TYPES: Readonly<Record<string, string>> = { '.json': 'application/json', '.png': 'image/png' };
const typeOf = (key: string): string => TYPES[extname(key)] ?? 'text/markdown';

async function save(device: Device, key: string, ...values: readonly string[]): Promise<void> {
  for (const value of values) {
    const { context } = await device.call('get', { bucket, key, r: 'one' });
    const put = { bucket, key, value, encoding: 'utf8', contentType: typeOf(key), fallback: true } as const;
    await device.call('put', { ...put, ...(context !== '' && { context }) });
  }
}

async function contents(device: Device): Promise<Readonly<Record<string, string>>> {
  const found: Record<string, string> = {};
  for (const { key } of (await device.call('keys', { bucket })).keys)
    found[key] = (await device.call('get', { bucket, key })).siblings.map(({ value }) => value).join('|');
  return found;
}

const trashOf = async (device: Device) => (await device.call('trashItems', { bucket })).items.map(({ key }) => key);

/** Ada's device is also in the team of `mine`. */
async function setUp(t: TestContext, { isFolder = true, others = [] as readonly string[] } = {}) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', ...others] as ['ada', 'ben']);
  const office = [...team.devices];
  const mine = await team.add('mine');
  await mine.call('createTeam', { name: 'mine', partitions: 16 });
  if (isFolder) await ada.call('beginBucket', { bucket });
  const start = (selected: Partial<Params<'startTeamCopy'>>) =>
    ada.call('startTeamCopy', { team: 'mine', bucket, move: true, erase: true, ...selected });
  const ended = async ({ id }: { readonly id: string }) => {
    await ada.call('awaitJob', { id });
    return ada.call('awaitTeamCopy', { id });
  };

  /** The distinct texts that the office's devices have under these keys, once all have confirmed the emptyings. */
  async function stored(...keys: readonly string[]): Promise<readonly string[]> {
    await team.until(async () => assert.deepEqual((await ada.call('emptying', {})).emptying?.waitingFor ?? [], []));
    const texts = new Set<string>();
    for (const { member } of office)
      for (const key of keys) {
        const { siblings, versions } = await team.run(member.backend.session.moves.history({ bucket, key }));
        for (const { value } of [...siblings, ...versions]) if (value) texts.add(Buffer.from(value).toString());
      }
    return [...texts].sort();
  }

  /** Starts a move of new notes, whose text is their key, and ends Ada's device once the move has deleted them. */
  async function crashBeforeErasing(keys: readonly string[]): Promise<{ readonly id: string }> {
    for (const key of keys) await save(ada, key, key);
    const isErasing = Promise.withResolvers<void>();
    t.mock.method(ada.member.backend.activeSession.emptyings, 'start', () => {
      isErasing.resolve();
      return new Promise(() => undefined);
    });
    const job = await start({ keys });
    await team.run(isErasing.promise);
    await ada.crash();
    return job;
  }
  return {
    ...{ team, ada, ben, mine, start, ended, stored, crashBeforeErasing },
    restart: () => ada.start().then(() => ada.call('teamCopies', {})),
    move: async (...keys: readonly string[]) => ended(await start({ keys })),
    undo: async ({ id }: { readonly id: string }) => ended(await ada.call('undoTeamCopy', { id })),
  };
}

test('a move must say whether to erase, and a copy cannot', TIMEOUT, async (t) => {
  const { ada, start, ended, stored } = await setUp(t);
  await save(ada, 'Pay', 'one', 'two');
  const selected = { team: 'mine', bucket, keys: ['Pay'] };
  for (const dryRun of [true, false])
    await assert.rejects(ada.call('startTeamCopy', { ...selected, move: true, dryRun }), {
      code: 'BAD_REQUEST',
      message: /"erase": true.*both teams.*"erase": false/,
    });
  await assert.rejects(ada.call('startTeamCopy', { ...selected, erase: true }), { code: 'BAD_REQUEST' });
  const kept = await ended(await start({ keys: ['Pay'], erase: false }));
  assert.deepEqual([kept.removed, kept.erased, await trashOf(ada)], [1, 0, ['Pay']]);
  assert.deepEqual(await stored('Pay'), ['one', 'two']);
});

test('a move erases its record under each of its keys, and no other record', TIMEOUT, async (t) => {
  const { team, ada, ben, mine, move, stored } = await setUp(t);
  for (const key of ['Pay', 'Old']) {
    await save(ada, key, `earlier ${key}`);
    await ada.call('deleteRecord', { bucket, key });
  }
  await save(ada, 'Draft', 'secret 1');
  await ada.call('move', { from: { bucket, key: 'Draft' }, to: { bucket, key: 'Pay' } });
  await save(ada, 'Pay', 'secret 2');
  await team.pass(5_000);
  await ben.crash();
  const moved = await move('Pay');
  assert.deepEqual([moved.state, moved.removed, moved.erased, moved.failures], ['done', 1, 1, []]);
  await ben.start();
  assert.deepEqual(await stored('Draft', 'Pay', 'Old'), ['earlier Old', 'earlier Pay']);
  assert.deepEqual([await trashOf(ben), await contents(mine)], [['Old', 'Pay'], { Pay: 'secret 2' }]);
  const folder = join(ada.dataDir, 'team-copies', moved.id);
  for (const name of readdirSync(folder))
    assert.ok(!readFileSync(join(folder, name), 'utf8').includes(btoa('secret 2')), name);
});

for (const isFolder of [true, false])
  // @tier ci, portable
  test(
    `an undo copies back what was moved from a ${isFolder ? 'folder' : 'bucket'}, and no edit`,
    TIMEOUT,
    async (t) => {
      const { team, ada, mine, move, undo, stored } = await setUp(t, { isFolder, others: ['cleo', 'dan', 'eve'] });
      for (const key of ['Edited', 'Renamed', 'Same']) await save(ada, key, 'draft', key);
      const moved = await move('Edited', 'Renamed', 'Same');
      assert.deepEqual([moved.erased, await stored('Edited', 'Renamed', 'Same'), await trashOf(ada)], [3, [], []]);
      await save(mine, 'Edited', 'private 1', 'private 2');
      await mine.call('move', { from: { bucket, key: 'Renamed' }, to: { bucket, key: 'Private title' } });
      await save(mine, 'Private title', 'private 3');
      await ada.crash();
      await ada.start();
      await team.pass(10_000);

      const undone = await undo(moved);
      assert.deepEqual([undone.state, undone.kept, undone.erased], ['undone', 2, 0]);
      await team.pass(30_000);
      assert.deepEqual(await contents(ada), { Edited: 'Edited', Renamed: 'Renamed', Same: 'Same' });
      assert.deepEqual(await stored('Edited', 'Renamed', 'Same'), ['Edited', 'Renamed', 'Same']);
      assert.deepEqual(await contents(mine), { Edited: 'private 2', 'Private title': 'private 3' });
    },
  );

// @tier ci, portable
test('an undo changes nothing if the other team has lost what was moved', TIMEOUT, async (t) => {
  const { ada, mine, move, undo } = await setUp(t);
  for (const key of ['Kept', 'Lost']) await save(ada, key, key);
  const moved = await move('Kept', 'Lost');
  await mine.call('deleteRecord', { bucket, key: 'Lost' });
  await mine.call('emptyTrash', {});
  await save(mine, 'Lost', 'another note');
  const { state, error } = await undo(moved);
  assert.deepEqual([state, error?.code], ['failed', 'NOT_FOUND']);
  assert.match(error?.message ?? '', /“Lost”.*Nothing was changed/);
  assert.deepEqual([await contents(ada), await contents(mine)], [{}, { Kept: 'Kept', Lost: 'another note' }]);
});

// @tier ci, portable
test('an undo returns counts, ids and large files, and spares a key that was reused', TIMEOUT, async (t) => {
  const { team, ada, mine, move, undo, stored } = await setUp(t);
  const saw = { bucket, key: 'Saw.json' };
  await save(ada, saw.key, '{"stock":5}');
  await ada.call('setColumns', { bucket, columns: [{ field: 'stock', label: 'Stock', kind: 'count' }] });
  await ada.call('patch', { ...saw, fields: [], add: [{ field: 'stock', amount: '2' }] });
  const ids = await ada.call('recordIds', { bucket, keys: [saw.key] });
  await save(ada, 'Pay', 'moved');
  const film = { bucket, key: 'Film.mp4', contentType: 'video/mp4' };
  const bytes = randomBytes(1536 * 1024);
  const { files, engine, moves } = ada.member.backend.activeSession;
  const upload = await team.run(files.uploads.store({ ...film, size: bytes.length }, Readable.from([bytes])));
  await team.run(openKeys(engine, { files }).write({ ...film, ...upload }));

  const moved = await move(saw.key, 'Pay', film.key);
  assert.deepEqual([moved.erased, await stored(saw.key, 'Pay', film.key)], [3, []]);
  await team.until(async () => assert.equal((await ada.call('emptying', {})).emptying, null));
  await assert.rejects(team.run(files.parts.mustBeThere(decodeManifest(upload.value, upload.contentType)!)));
  await save(ada, 'Pay', 'successor');
  await mine.call('patch', { ...saw, fields: [], add: [{ field: 'stock', amount: '10' }] });
  assert.equal((await undo(moved)).state, 'undone');
  await team.pass(120_000);
  const { [film.key]: _, ...texts } = await contents(ada);
  assert.deepEqual(texts, { Pay: 'successor', 'Pay 2': 'moved', [saw.key]: '{"stock":7}' });
  assert.deepEqual(await ada.call('recordIds', { bucket, keys: [saw.key] }), ids);
  const [version] = (await team.run(moves.read({ bucket, key: film.key }))).siblings;
  const manifest = decodeManifest(version?.value ?? Buffer.of(), version?.contentType ?? '') ?? assert.fail();
  assert.ok(bytes.equals(await team.run(buffer(files.read(manifest)))));
});

// @tier ci, portable
test('a move erases only what it has deleted, and no edit made apart', TIMEOUT, async (t) => {
  const { team, ada, ben, mine, start, ended, stored } = await setUp(t);
  for (const key of ['Taken', 'Deleted', 'Edited', 'Apart']) await save(ada, key, key);
  await save(mine, 'Taken', 'other');
  const preview = await ended(await start({ folders: [''], dryRun: true }));
  await ada.call('deleteRecord', { bucket, key: 'Deleted' });
  await save(ada, 'Edited', 'later');
  await team.pass(5_000);
  await team.separate([ada], [ben], [mine]);
  await save(ben, 'Apart', 'by Ben');
  const moved = await ended(await ada.call('runTeamCopy', { id: preview.id }));
  assert.deepEqual([moved.erased, moved.failed], [1, 2]);
  await team.heal();
  await team.pass(30_000);
  assert.deepEqual(await stored('Taken', 'Deleted', 'Edited'), ['Deleted', 'Edited', 'Taken', 'later']);
  assert.match((await contents(ada))['Apart'] ?? '', /by Ben/);
});

// @tier ci, portable
test('a move spares the other records of its key in a plain bucket', TIMEOUT, async (t) => {
  const { ada, move, stored } = await setUp(t, { isFolder: false });
  await save(ada, 'Pay', 'earlier');
  await ada.call('deleteRecord', { bucket, key: 'Pay' });
  await save(ada, 'Draft', 'secret');
  await ada.call('move', { from: { bucket, key: 'Draft' }, to: { bucket, key: 'Pay' } });
  assert.deepEqual([(await move('Pay')).erased, await stored('Draft', 'Pay')], [1, ['earlier']]);
});

for (const how of ['stop', 'crash'] as const)
  // @tier ci, portable
  test(`a move erases what it has deleted before a ${how}`, TIMEOUT, async (t) => {
    const { team, ada, start, ended, stored, undo, restart } = await setUp(t);
    await save(ada, 'Stays', 'stays');
    await save(ada, 'Old/Note', 'note');
    // Files are deleted in a later step than notes.
    await save(ada, 'Old/Scan.png', 'scan');
    const { id } = await ended(await start({ folders: ['Old/'], dryRun: true }));
    const { dispatch } = ada.member;
    const isDeleting = new Promise((resolve) => dispatch.onEvent(({ type }) => type === 'delete' && resolve(type)));
    const interrupted = isDeleting.then<unknown>(() =>
      how === 'stop' ? dispatch.call('stopTeamCopy', { id }) : ada.crash(),
    );
    await Promise.all([ada.call('runTeamCopy', { id }), team.run(interrupted)]);
    if (how === 'crash') await restart();
    const { state, removed, erased } = await ended({ id });
    assert.deepEqual(
      [state, removed, erased, await stored('Stays', 'Old/Note', 'Old/Scan.png'), await trashOf(ada)],
      how === 'stop' ? ['stopped', 1, 1, ['scan', 'stays'], []] : ['done', 2, 2, ['stays'], []],
    );
    await undo({ id });
    assert.deepEqual(await contents(ada), { 'Old/Note': 'note', 'Old/Scan.png': 'scan', Stays: 'stays' });
  });

// @tier ci, portable
test('after a crash, a move spares what others have done since its deletions', TIMEOUT, async (t) => {
  const { team, ben, mine, ended, stored, restart, crashBeforeErasing } = await setUp(t);
  const keys = ['Lost', 'Restored', 'Reused', 'Same'];
  const job = await crashBeforeErasing(keys);
  await mine.call('deleteRecord', { bucket, key: 'Lost' });
  await team.pass(30_000);
  await ben.call('undelete', { bucket, key: 'Restored' });
  await save(ben, 'Restored', 'by Ben');
  await ben.call('deleteRecord', { bucket, key: 'Restored' });
  await save(ben, 'Reused', 'successor');
  await restart();
  const { erased, failures } = await ended(job);
  const spared = failures.filter(({ message }) => message.includes('deleted permanently')).map(({ key }) => key);
  assert.deepEqual([erased, spared], [2, ['Lost', 'Restored']]);
  assert.deepEqual(await stored(...keys), ['Lost', 'Restored', 'by Ben', 'successor']);
  assert.deepEqual(await trashOf(ben), ['Lost', 'Restored']);
});

// @tier ci, portable
test('a move names the records that stay readable because the other team did not start', TIMEOUT, async (t) => {
  const { ada, mine, ended, stored, undo, restart, crashBeforeErasing } = await setUp(t);
  const job = await crashBeforeErasing(['Pay']);
  await mine.stop();
  await restart();
  const { state, removed, erased, failures } = await ended(job);
  assert.deepEqual([state, removed, erased, await stored('Pay')], ['failed', 1, 0, ['Pay']]);
  assert.match(failures[0]?.message ?? '', /still in this team’s Trash/);
  await mine.start();
  assert.deepEqual([(await undo(job)).state, await contents(ada)], ['undone', { Pay: 'Pay' }]);
});

// @tier ci, portable
test('devices that were off erase the moved records, and keep the others', TIMEOUT, async (t) => {
  const { team, ada, mine, start, ended, stored, undo } = await setUp(t, {
    isFolder: false,
    others: ['cleo', 'dan', 'eve', 'finn'],
  });
  const keys = Array.from({ length: 8 }, (_, at) => `${at}.md`);
  for (const key of keys) await save(ada, key, `draft ${key}`, key);
  await team.pass(5_000);
  const off = team.devices.slice(2, 6);
  for (const device of off) await device.crash();
  await team.pass(60_000);
  const moved = await ended(await start({ keys: keys.slice(1) }));
  const gone = Object.keys(await contents(mine));
  assert.ok(gone.length > 0);
  assert.deepEqual([moved.removed, moved.erased], [gone.length, gone.length]);
  for (const device of off) await device.start();
  const left = keys.filter((key) => !gone.includes(key));
  assert.deepEqual(await stored(...keys), [...left, ...left.map((key) => `draft ${key}`)]);
  assert.equal((await undo(moved)).state, 'undone');
  assert.deepEqual(Object.values(await contents(ada)), keys);
});

// @tier ci, portable
test('an undo leaves a comment that was edited in the other team there', TIMEOUT, async (t) => {
  const { ada, mine, move, undo } = await setUp(t);
  const pay = { bucket, key: 'Pay' };
  const textsAt = async (device: Device) => (await device.call('comments', pay)).comments.map(({ text }) => text);
  await save(ada, pay.key, 'text');
  for (const text of ['Why?', 'When?']) await ada.call('addComment', { ...pay, text });
  const moved = await move(pay.key);
  const { record, id } = (await mine.call('comments', pay)).comments.find(({ text }) => text === 'When?')!;
  await mine.call('editComment', { record, id, text: 'Private' });
  assert.equal((await undo(moved)).kept, 1);
  assert.deepEqual([await textsAt(ada), (await textsAt(mine)).toSorted()], [['Why?'], ['Private', 'Why?']]);
});

// @tier ci, portable
test('an undo does not tell who has resolved a thread in the other team', TIMEOUT, async (t) => {
  const { ada, mine, move, undo } = await setUp(t);
  const pay = { bucket, key: 'Pay' };
  await save(ada, pay.key, 'text');
  await ada.call('addComment', { ...pay, text: 'Why?' });
  const moved = await move(pay.key);
  const [{ record, id } = assert.fail()] = (await mine.call('comments', pay)).comments;
  await mine.call('resolveComment', { record, id });
  await undo(moved);
  const { comments } = await ada.call('comments', pay);
  assert.deepEqual(
    comments.map(({ text, resolved }) => [text, resolved?.by]),
    [['Why?', undefined]],
  );
});

// @tier ci, portable
test('the undo of a running move erases nothing', TIMEOUT, async (t) => {
  const { team, ada, start, ended, stored } = await setUp(t);
  await save(ada, 'Pay', 'old', 'new');
  const { id } = await start({ keys: ['Pay'], dryRun: true }).then(ended);
  const isDeleted = Promise.withResolvers<void>();
  const stop = ada.member.backend.activeSession.engine.onKeyChange(bucket, () => isDeleted.resolve());
  const undoing = isDeleted.promise.then(() => (stop(), ada.member.dispatch.call('undoJob', { id })));
  await ada.call('runTeamCopy', { id });
  await team.run(undoing);
  assert.equal((await ended({ id })).state, 'undone');
  assert.deepEqual([await contents(ada), await stored('Pay')], [{ Pay: 'new' }, ['new', 'old']]);
});
