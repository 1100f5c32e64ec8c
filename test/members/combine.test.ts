/** Ada opens one version of a conflict, adds the other's changes to it, and resolves the conflict as the window does. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { decodeManifest } from '../../main/base/formats/manifest.ts';
import { decodeValue } from '../../main/base/formats/values.ts';
import type { Sibling } from '../../main/contract/index.ts';
import { runUndo, undoOf, writeMergedContent } from '../../renderer/workspace/conflicts/model/saving.ts';
import { TIMEOUT } from '../patience.ts';
import { readLargeFile } from './large-files.ts';
import { apiOf } from './slow-laptop.ts';
import { useInlineWorkers } from './use-inline-workers.ts';
import { formTeam } from './virtual-team.ts';

await useInlineWorkers();

const NAME = { bucket: 'files', key: 'Budget.xlsx' };
const RENAMED = { bucket: 'files', key: 'Costs.xlsx' };

/** @param size Spaces pad each save to this size. */
async function setUp(t: TestContext, size = 0) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket: NAME.bucket });
  const content = { encoding: 'utf8', contentType: 'application/octet-stream' } as const;
  const { context } = await ada.call('put', { ...NAME, ...content, value: 'base' });
  const add = (value: string) => ben.call('put', { ...NAME, ...content, value, context });
  await add('one');
  await add('two');
  const textOf = async ({ value, encoding, contentType }: Sibling) => {
    const bytes = decodeValue(value ?? '', encoding);
    const manifest = decodeManifest(bytes, contentType);
    return (manifest ? await readLargeFile(team, ben, manifest) : Buffer.from(bytes)).toString().trimEnd();
  };
  const versions = async (name = NAME) => {
    const found = [];
    for (const one of (await ben.call('get', name)).siblings) found.push({ dot: one.dot, text: await textOf(one) });
    return found;
  };
  const dotOf = async (text: string, name = NAME) => (await versions(name)).find((one) => one.text === text)!.dot;
  return {
    team,
    ada,
    ben,
    add,
    dotOf,
    texts: async (name = NAME) => (await versions(name)).map(({ text }) => text).toSorted(),
    open: async (text: string) => {
      const copy = await ada.call('edit', { ...NAME, dot: await dotOf(text) });
      return copy.state === 'fetching' ? assert.fail() : copy.path;
    },
    save: (path: string, text: string) => {
      writeFileSync(path, text.padEnd(size));
      return ada.call('flushEdit', { path });
    },
    /** Returns the undo. */
    finish: async (path: string, beforeWrite?: () => Promise<unknown>) => {
      const { copy, dot } = await ada.call('flushEdit', { path });
      assert.equal(copy?.state, 'stored');
      const name = { bucket: copy.bucket, key: copy.key };
      const read = await ada.call('get', name);
      const saved = read.siblings.find((one) => one.dot === dot)!;
      const value = { value: saved.value!, encoding: saved.encoding, contentType: saved.contentType };
      await beforeWrite?.();
      const write = await team.run(writeMergedContent(apiOf(ada), name, read.context, value));
      return () => team.run(runUndo(apiOf(ada), undoOf(name, read, { context: write.context, value })));
    },
  };
}

async function combine(t: TestContext, size: number): Promise<void> {
  const { ada, ben, add, dotOf, texts, open, save, finish } = await setUp(t, size);
  await save(await open('two'), 'second');
  await ada.call('endEdit', NAME);
  const path = await open('second');
  await ada.stop();
  await ada.start();
  await add('three');
  const { dot } = await save(path, 'a');
  assert.deepEqual([await texts(), dot], [['a', 'one', 'three'], await dotOf('a')]);

  await ben.call('move', { from: NAME, to: RENAMED });
  assert.equal((await ada.call('flushEdit', { path })).dot, await dotOf('a', RENAMED));
  await save(path, 'b');
  assert.deepEqual(await texts(RENAMED), ['b', 'one', 'three']);

  writeFileSync(path, 'c'.padEnd(size));
  const undo = await finish(path);
  assert.deepEqual(await texts(RENAMED), ['c'], 'the result has the save that was not stored yet');
  await undo();
  assert.deepEqual(await texts(RENAMED), ['c', 'one', 'three']);
  await save(path, 'd');
  assert.deepEqual(await texts(RENAMED), ['d', 'one', 'three']);

  await finish(path);
  await save(path, 'e');
  assert.deepEqual(await texts(RENAMED), ['e'], 'a later save replaces the result');
}

test('a copy of one sibling replaces only that sibling, across a restart, a rename and an undo', TIMEOUT, (t) =>
  combine(t, 0),
);

// @tier ci
test('the versions of a large file are combined like those of a small one', TIMEOUT, (t) => combine(t, 1_200_000));

test('each sibling has its own copy, and only a current value opens', TIMEOUT, async (t) => {
  const { team, ada, ben, dotOf, texts, open, save } = await setUp(t);
  await assert.rejects(ada.call('edit', NAME), { code: 'HAS_SIBLINGS' });
  const dots = [await dotOf('one'), await dotOf('two')] as const;
  const copies = await team.run(Promise.all(dots.map((dot) => apiOf(ada).edit({ ...NAME, dot }))));
  assert.deepEqual(
    copies.map((copy) => 'path' in copy && readFileSync(copy.path, 'utf8')),
    ['one', 'two'],
  );
  const path = await open('one');
  writeFileSync(path, 'unstored');
  assert.notEqual(await open('two'), path);
  await save(path, 'a');
  assert.equal(await open('a'), path);
  await assert.rejects(ada.call('edit', NAME), { code: 'HAS_SIBLINGS' });
  await assert.rejects(ada.call('edit', { ...NAME, dot: dots[0] }), { code: 'CHANGED_MEANWHILE' });

  await ben.call('deleteRecord', NAME);
  assert.equal((await ada.call('flushEdit', { path })).dot, undefined);
  await save(path, 'b');
  // The edit survives the deletion, which also brings back the other deleted version.
  await team.until(async () => assert.deepEqual(await texts(), ['', 'b', 'two']));
  await assert.rejects(open(''), { code: 'NOT_FOUND' });
  await ada.call('endEdit', NAME);
  assert.deepEqual(await ada.call('flushEdit', { path }), {});
});

// @tier ci
test('a version that was not shown survives the resolution and later saves', TIMEOUT, async (t) => {
  const { add, texts, open, save, finish } = await setUp(t);
  const path = await open('one');
  await save(path, 'a');
  await finish(path, () => add('late'));
  await save(path, 'b');
  assert.deepEqual(await texts(), ['b', 'late']);
});

// @tier ci
test('saves made apart from a rename replace only the opened sibling', TIMEOUT, async (t) => {
  const { team, ada, ben, texts, open, save, finish } = await setUp(t);
  const path = await open('one');
  await team.separate([ada], [ben]);
  await ben.call('move', { from: NAME, to: RENAMED });
  await save(path, 'a');
  await team.heal();
  await team.until(async () => assert.deepEqual(await texts(RENAMED), ['a', 'two']));
  await finish(path);
  assert.deepEqual(await texts(RENAMED), ['a']);
});
