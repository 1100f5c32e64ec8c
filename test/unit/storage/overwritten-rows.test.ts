/** LevelDB 1.20 can bring an overwritten row back when a compaction runs under an open snapshot. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { test } from 'node:test';
import type { Iterator } from 'classic-level';
import type { Store } from '../../../p2p/ports.ts';
import { Database, type Operation, putOperation } from '../../../storage/level/database.ts';
import { indexKey, objectKey, prefixRange } from '../../../storage/base/keyspace.ts';
import { type Level, createLevel } from '../../../storage/level/level.ts';
import { encodeSummary, objectPrefix } from '../../../storage/rows/records.ts';
import { joinSplitRows } from '../../../storage/recovery/split-rows.ts';
import { liveTables } from '../../../storage/tables/manifest.ts';
import { soon } from '../../cluster/harness/member-harness.ts';
import { keyRef, objectMutation } from '../../contract/store-samples.ts';
import { codec, openStore, stored } from '../../contract/tested-store.ts';

const MIB = 1024 * 1024;

// @tier ci, portable
test('ST-120 an overwrite survives compactions during open lists', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-overwritten-'));
  const level = createLevel(dir);
  await level.open();
  const database = new Database(dir, createLevel, level);
  const key = (name: string) => Buffer.from(name);
  const put = (name: string, write: number, mebibytes: number) =>
    database.write([putOperation(key(name), Buffer.of(write), randomBytes(mebibytes * MIB - 100))]);

  await put('z1', 1, 1);
  await put('z9', 1, 1);
  await database.flush();
  await put('a', 1, 1);
  await put('z5', 1, 1);
  await database.flush();
  await put('k', 1, 5);
  // Keep a list open for as long as needed by returning the same row repeatedly.
  let isOver = false;
  let rows = 0;
  const iteratorOf = level.iterator.bind(level) as unknown as (options: object) => Iterator<Level, Buffer, Buffer>;
  const iterator = (options: object) => {
    const opened = iteratorOf(options);
    const rowsOf = opened.nextv.bind(opened);
    const nextv = async (size: number) => {
      await turn();
      if (!isOver) opened.seek(key('z1'));
      return rowsOf(size);
    };
    return Object.assign(opened, { nextv });
  };
  Object.assign(level, { iterator });
  const list = database.walk(prefixRange(key('z')), 1, () => (rows += 1) > 0);
  while (rows === 0) await turn();

  await put('a', 2, 3);
  await put('k', 2, 6);
  await put('z5', 2, 1);
  await database.flush();
  await database.compactRange(key('a'), key('a'));
  assert.ok(!isOver && rows > 1);
  isOver = true;
  await list;
  // Wait for LevelDB's background compaction.
  await database.compactRange(key('b'), key('b'));
  assert.equal(database.get(key('k'))?.[0], 2);
  await database.close();
  rmSync(dir, { recursive: true });
});

test('ST-124 a list interrupted by writes shows every row once', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-cut-off-'));
  const level = createLevel(dir);
  await level.open();
  const database = new Database(dir, createLevel, level);
  const names = Array.from({ length: 200 }, (_, index) => `row-${String(index).padStart(3, '0')}`);
  await database.write(names.map((name) => putOperation(Buffer.from(name), Buffer.of(1))));
  let isOver = false;
  const write = async () => {
    while (!isOver) await database.write([putOperation(Buffer.from('another'), Buffer.of(2))]);
  };
  const writing = write();
  const seen: string[] = [];
  await database.walk(prefixRange(Buffer.from('row-')), 1, (key) => seen.push(key.toString()) > 0);
  isOver = true;
  await writing;
  assert.deepEqual(seen, names);
  await database.close();
  rmSync(dir, { recursive: true });
});

const K = keyRef('b', 'k');
/** Offset of the test's version byte, after the hash. */
const TURN_AT = 9;
const ROW = stored(objectKey(K));
const turnIn = (level: Level) => codec.payload(ROW, level.getSync(ROW) ?? assert.fail())?.[TURN_AT];
const storedRow = (key: Buffer, ...parts: readonly Uint8Array[]): Operation => ({
  key,
  value: codec.storedValue(key, Buffer.concat(parts)),
});

/**
 * Creates a store as earlier releases could write it while a list was open: two states of K lie in adjacent tables.
 * Filler rows of other key families ensure that only K is in both.
 * @param isDown Whether the table with the newer state has moved down a level.
 */
async function storeWithSplitRow(dir: string, isDown: boolean): Promise<void> {
  const level = createLevel(dir);
  await level.open();
  const write = (...operations: readonly Operation[]) =>
    level.batch(
      operations.map(({ key, value }) => ({ type: 'put', key, value: value ?? assert.fail() })),
      { sync: true },
    );
  const filler = (name: string, mebibytes: number) => putOperation(Buffer.from(name), randomBytes(mebibytes * MIB));
  const flush = () => level.compactRange(Buffer.of(0), Buffer.of(0));
  const record = (turn: number, mebibytes: number) => {
    const hash = new Uint8Array(8).fill(turn);
    const mutation = objectMutation(K, '', { hash });
    assert.ok(mutation.kind === 'object');
    return [
      storedRow(ROW, objectPrefix(hash), Buffer.of(turn), randomBytes(mebibytes * MIB)),
      storedRow(stored(indexKey(K.id)), encodeSummary(mutation.summary)),
    ];
  };
  await write(filler(isDown ? 'z1' : 'a', 1), filler('z9', 1));
  await flush();
  await write(filler('a', 1), filler('z5', 1));
  await flush();
  await write(...record(1, 5));
  const list = level.iterator();
  await list.next();
  await write(filler('a', 3), ...record(2, 6), filler('z5', 2));
  await flush();
  await level.compactRange(Buffer.from('a'), Buffer.from(isDown ? 'a' : 'z9'));
  await list.close();
  // LevelDB moves the table down in the background.
  await soon(() => Promise.resolve(turnIn(level)).then((turnRead) => assert.equal(turnRead, isDown ? 1 : 2)));
  await level.close();
}

async function withSplitRow(isDown: boolean, use: (dir: string) => Promise<void>): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf-split-'));
  const dir = join(root, 'store');
  await storeWithSplitRow(dir, isDown);
  await use(dir);
  rmSync(root, { recursive: true });
}

const turnOf = async (store: Store): Promise<number | undefined> => (await store.read(K))?.[0];

// @tier ci
test('ST-121 a row that an earlier release split is rewritten', () =>
  withSplitRow(false, async (dir) => {
    const level = createLevel(dir);
    await level.open();
    await joinSplitRows(dir, level);
    await level.compactRange(Buffer.of(0), Buffer.of(0));
    const levels = (liveTables(dir) ?? [])
      .filter(({ firstKey, lastKey }) => firstKey.compare(ROW) <= 0 && lastKey.compare(ROW) >= 0)
      .map((table) => table.level);
    assert.deepEqual(levels.sort(), [1, 2, 2]);
    assert.equal(turnIn(level), 2);
    await level.close();
  }));

// @tier ci
test('ST-122 a row that an earlier release revived is replaced', () =>
  withSplitRow(true, async (dir) => {
    const store = await openStore({ dir });
    await soon(async () => assert.equal(await turnOf(store), 2));
    // On Windows, a read that is still open would hold the file while the store blocks this thread to replace it.
    await soon(async () => assert.match(readFileSync(`${dir}.checked`, 'utf8'), /"hasOneState":true/));
    await store.close();
  }));

// @tier ci
test('ST-123 a scan notices a record older than its index row', () =>
  withSplitRow(true, async (dir) => {
    const store = await openStore({ dir, purgeFreeBytes: Infinity });
    assert.equal(await turnOf(store), 1);
    assert.deepEqual((await store.scan(undefined, 10)).unlisted, []);
    assert.equal(await turnOf(store), 2);
    await store.close();
  }));
