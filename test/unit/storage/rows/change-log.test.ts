/** The change log on disk: its cost, rollbacks, damage and erased names. */
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, it } from 'node:test';
import type { Store } from '../../../../p2p/ports.ts';
import { changeKey, changeLogRange } from '../../../../storage/base/keyspace.ts';
import { codec, openStore, stored } from '../../../contract/tested-store.ts';
import { createLevel, type Level } from '../../../../storage/level/level.ts';
import { LOG_VERSION, STATE_KEY } from '../../../../storage/rows/change-rows.ts';
import { changesAfter, cursorNow, drop, EVERY_CHANGE, put, remove } from '../../../contract/change-samples.ts';
import { loseRow, spoilRow } from '../../../contract/spoil-row.ts';
import { memoryChangeLog } from '../../../members/memory-change-log.ts';
import { layoutOf, makeSample, spoil } from '../tables/table-samples.ts';

it('ST-171 continues from the saved rows and cursor of its format version', async () => {
  const file = new URL(`../../../fixtures/change-log-${LOG_VERSION}.json`, import.meta.url);
  const saved = JSON.parse(readFileSync(file, 'utf8')) as { rows: Record<string, string>; after: string; page: object };
  const rows = new Map(Object.entries(saved.rows).map(([key, payload]) => [key, Buffer.from(payload, 'hex')]));
  const { log } = memoryChangeLog(rows, 'later', () => 0);
  assert.deepEqual(await log.read({ ...EVERY_CHANGE, after: saved.after }), saved.page);
  await log.eraseDropped();
  assert.ok(![...rows.values()].some((payload) => payload.includes('Müller')));
});

describe('the change log on disk', () => {
  let root: string;
  let dir: string;
  let level: Level;
  let store: Store;
  const open = async () => void (store = await openStore({ dir, createLevel: (path) => (level = createLevel(path)) }));
  const whileClosed = async (work: () => unknown) => {
    await store.close();
    await work();
    await open();
  };
  const logRows = async () => (await level.keys(changeLogRange()).all()).length;
  const hasText = async (text: string) =>
    (await level.iterator().all())
      .flatMap(([key, value]) => [codec.plainKey(key) ?? key, codec.payload(key, value) ?? value])
      .some((bytes) => bytes.includes(text));
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'ringleaf-changes-'));
    dir = join(root, 'store');
    return open();
  });
  afterEach(async () => {
    await store.close();
    rmSync(root, { recursive: true });
  });

  it('ST-170 writes no row until a cursor is taken', async () => {
    await store.commit([put('a')]);
    await store.changes.trim(0, 1);
    assert.deepEqual([await logRows(), await level.get(stored(STATE_KEY))], [0, undefined]);
  });

  it('ST-190 drops that follow a trim share their seeks over its deleted rows', async (t) => {
    const keys = Array.from({ length: 1_000 }, (_, at) => `key-${1_000 + at}`);
    await cursorNow(store);
    await store.commit(keys.map(remove));
    await store.changes.trim(0, 1);
    const iterator = t.mock.method(level, 'iterator');
    await store.commit(keys.map((key) => drop(key)));
    assert.ok(iterator.mock.callCount() < keys.length / 2, `${iterator.mock.callCount()} seeks`);
    await store.commit([remove('key-1500')]);
    await store.commit([drop('key-1500')]);
    assert.equal(await hasText('key-1500'), false);
  });

  it('ST-171 refuses a cursor whose number a rolled back disk has used again', async () => {
    const start = await cursorNow(store);
    const state = (await level.get(stored(STATE_KEY)))!;
    await store.commit([put('lost')]);
    const lost = await cursorNow(store);
    await level.put(stored(STATE_KEY), state);
    await whileClosed(() => loseRow(dir, changeKey(2)));
    await store.commit([put('a'), put('b')]);
    assert.equal(await changesAfter(store, lost), 'expired');
    assert.equal(await changesAfter(store, start), 'put a, put b');
  });

  for (const [name, harm] of Object.entries({ damaged: spoilRow, missing: loseRow }))
    for (const sequence of [2, 3])
      it(`ST-171 does not skip the ${name} row ${sequence} of 3`, async () => {
        const start = await cursorNow(store);
        await store.commit([put('a'), put('b')]);
        await whileClosed(() => harm(dir, changeKey(sequence)));
        assert.equal(await changesAfter(store, start), 'expired');
        const next = await cursorNow(store);
        await store.commit([put('c')]);
        assert.equal(await changesAfter(store, next), 'put c');
      });

  const RESETS = {
    restore: () => cpSync(dir, (dir = join(root, 'copy')), { recursive: true }),
    repair: () => rmSync(join(dir, 'CURRENT')),
  };
  for (const [name, reset] of Object.entries(RESETS))
    it(`ST-171 is reset by a ${name}, and removes its rows`, async () => {
      const start = await cursorNow(store);
      await store.commit([put('a')]);
      await whileClosed(reset);
      assert.equal(await changesAfter(store, start), 'expired');
      await store.changes.trim(0, Infinity);
      assert.equal(await logRows(), 0);
      await cursorNow(store);
      assert.equal(await changesAfter(store, start), 'expired');
    });

  it('ST-171 is reset when the open store loses a block of records', async () => {
    const sample = await makeSample();
    await whileClosed(() => {
      rmSync(root, { recursive: true });
      ({ root, dir } = sample);
    });
    const start = await cursorNow(store);
    const { offset } = layoutOf(sample.bytes).data.at(-2)!;
    spoil(dir, sample.name, [
      [offset + 7, 0x35],
      [offset + 99, 0x53],
    ]);
    await store.scan(undefined, 1);
    assert.equal(await changesAfter(store, start), 'expired');
    await whileClosed(() => undefined);
    assert.equal(await changesAfter(store, start), 'expired');
  });

  it('ST-172 keeps no name of a collected key, nor that of a trimmed change', async () => {
    await cursorNow(store);
    await store.commit([put('Dismissal'), put('Handed over')]);
    await store.commit([remove('Dismissal'), drop('Handed over', -1)]);
    await Promise.all([store.commit([remove('Dismissal')]), store.commit([drop('Dismissal')])]);
    assert.deepEqual([await hasText('Dismissal'), await hasText('Handed over')], [false, true]);
    await store.changes.trim(Infinity, Infinity);
    assert.deepEqual([await hasText('Handed over'), await logRows()], [false, 1]);
  });
});
