/** A converted store is the same store, including its damage. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Store } from '../../../p2p/ports.ts';
import { objectKey } from '../../../storage/base/keyspace.ts';
import { DataKey } from '../../../storage/cipher/data-key.ts';
import { bytesToConvert, type ConvertOptions, convertStore } from '../../../storage/convert-store.ts';
import { IDENTITY_KEY } from '../../../storage/identity.ts';
import { keyCheckOf, NOTE_FILE, openStore } from '../../../storage/index.ts';
import { createLevel, type Level } from '../../../storage/level/level.ts';
import { rowCodec } from '../../../storage/level/row-codec.ts';
import { TEST_KEY as KEY } from '../../contract/store-formats.ts';
import { bytesOf, keyRef, objectMutation } from '../../contract/store-samples.ts';
import { findPlainText } from '../../plain-text.ts';
import {
  hintPart,
  hintsFor,
  partBytes,
  partFilesOf,
  partRef,
  putPart,
  storeDir,
  systemError,
  watchedDisk,
} from './parts/part-samples.ts';
import { layoutOf, spoil, tablesOf } from './tables/table-samples.ts';

const NOTE = keyRef('patients', 'diagnosis');
const TEXT = 'confidential';
const CORRUPT = { code: 'CORRUPT_RECORD' };
const DIRECTIONS = [
  { name: 'encrypting', fromKey: undefined, toKey: KEY },
  { name: 'decrypting', fromKey: KEY, toKey: undefined },
];

async function withStore<Result>(
  dir: string,
  key: DataKey | undefined,
  use: (store: Store) => Result | Promise<Result>,
): Promise<Result> {
  const store = await openStore({ dir, key });
  try {
    return await use(store);
  } finally {
    await store.close();
  }
}

async function withLevel<Result>(dir: string, use: (level: Level) => Promise<Result>): Promise<Result> {
  const level = createLevel(dir);
  await level.open();
  return use(level).finally(() => level.close());
}

/** Creates a store with a note, a part that shares its file with a hint, and a hint with a file of its own. */
async function sample(t: TestContext, key: DataKey | undefined): Promise<string> {
  const dir = storeDir(t);
  await withStore(dir, key, (store) =>
    store.commit([objectMutation(NOTE, TEXT), putPart(1), hintPart('ada', 1), hintPart('ada', 2)]),
  );
  return dir;
}

async function assertSound(store: Store): Promise<void> {
  assert.deepEqual([await store.read(NOTE), await store.read(partRef(1))], [bytesOf(TEXT), partBytes(1)]);
  assert.deepEqual(
    (await store.hints(hintsFor('ada'))).map(({ object }) => object),
    [partBytes(1), partBytes(2)],
  );
  assert.deepEqual([store.identity.restoredAt, store.identity.hasLost, store.counts().corrupt], [0, false, 0]);
}

function logEpochOf(dir: string, key: DataKey | undefined): Promise<string> {
  const codec = rowCodec(key);
  const stored = codec.storedKey(IDENTITY_KEY);
  return withLevel(
    dir,
    async (level) => JSON.parse(String(codec.payload(stored, level.getSync(stored) ?? assert.fail()))).logEpoch,
  );
}

async function convert(dir: string, options: Omit<ConvertOptions, 'from' | 'to'>): Promise<void> {
  await convertStore({ from: dir, to: `${dir}.converting`, ...options });
  rmSync(dir, { recursive: true });
  renameSync(`${dir}.converting`, dir);
}

test('ST-185 the required space covers rows that compress well', async (t) => {
  const dir = storeDir(t);
  const notes = Array.from({ length: 400 }, (_, at) => objectMutation(keyRef('notes', `${at}`), TEXT.repeat(400)));
  await withStore(dir, undefined, (store) => store.commit(notes));
  // Reopening turns the log into a table.
  await withLevel(dir, () => Promise.resolve());
  const required = await bytesToConvert(dir);
  await convert(dir, { fromKey: undefined, toKey: KEY });
  const used = tablesOf(dir).reduce((sum, name) => sum + readFileSync(join(dir, name)).length, 0);
  assert.ok(required > used && required < 3 * used, `${required} bytes required, ${used} used`);
});

for (const { name, ...keys } of DIRECTIONS) {
  const { fromKey, toKey } = keys;

  // @tier ci, portable
  test(`ST-185 ${name} keeps rows, parts, hints, the identity and the epoch of the change log`, async (t) => {
    const dir = await sample(t, fromKey);
    writeFileSync(join(dir, NOTE_FILE), 'note');
    const refs = Array.from({ length: 2_500 }, (_, number) => keyRef('many', `key ${number}`));
    await withStore(dir, fromKey, (store) => store.commit(refs.map((ref) => objectMutation(ref, ref.key))));
    writeFileSync(join(dir, 'ringleaf-boot-20'), '');
    const epoch = await logEpochOf(dir, fromKey);
    const shares: number[] = [];
    await convert(dir, { ...keys, onProgress: (done, total) => shares.push(done / total) });
    assert.deepEqual([shares, shares.at(-1), shares.length > 4], [shares.toSorted((a, b) => a - b), 1, true]);
    const markers = [TEXT, NOTE.key, NOTE.bucket, partRef(1).key, Buffer.from(partBytes(1, 16))];
    assert.equal(new Set(findPlainText(dir, markers).map(({ marker }) => marker)).size, toKey ? 0 : markers.length);
    await withStore(dir, toKey, async (store) => {
      await assertSound(store);
      for (const ref of refs) assert.deepEqual(await store.read(ref), bytesOf(ref.key));
      assert.equal(store.identity.boots, 21);
    });
    assert.deepEqual(
      [await logEpochOf(dir, toKey), keyCheckOf(dir), readFileSync(join(dir, NOTE_FILE), 'utf8')],
      [epoch, toKey?.check, 'note'],
    );
  });

  test(`ST-186 ${name} leaves a damaged row and damaged part files damaged`, async (t) => {
    const dir = await sample(t, fromKey);
    await withLevel(dir, (level) => level.put(rowCodec(fromKey).storedKey(objectKey(NOTE)), Buffer.alloc(99, 0xff)));
    const [missing = '', short = ''] = partFilesOf(dir);
    rmSync(missing);
    truncateSync(short, 500);
    await convert(dir, keys);
    await withStore(dir, toKey, async (store) => {
      for (const ref of [NOTE, partRef(1)]) await assert.rejects(store.read(ref), CORRUPT);
      assert.deepEqual(await store.hints(hintsFor('ada')), []);
    });
  });

  test(`ST-186 ${name} remembers a lost block, and revives no older value`, async (t) => {
    const dir = await sample(t, fromKey);
    await withLevel(dir, (level) => level.compactRange(Buffer.of(0), Buffer.of(0xff)));
    // The filler ends its block, so that the note's index row and object are in different blocks.
    await withStore(dir, fromKey, (store) =>
      store.commit([
        objectMutation(NOTE, 'newer', { hash: new Uint8Array(8).fill(1) }),
        { kind: 'meta', name: 'filler', bytes: partBytes('filler', 20_000) },
      ]),
    );
    await withLevel(dir, () => Promise.resolve());
    const [table = ''] = tablesOf(dir);
    const stored = rowCodec(fromKey).storedKey(objectKey(NOTE));
    const { offset } =
      layoutOf(readFileSync(join(dir, table))).data.find(({ to }) => to.compare(stored) >= 0) ?? assert.fail();
    spoil(
      dir,
      table,
      [5, 15, 25].map((at) => [offset + at, 0xff]),
    );
    await convert(dir, keys);
    assert.deepEqual(JSON.parse(readFileSync(`${dir}.checked`, 'utf8')).lostRows, []);
    await withStore(dir, toKey, async (store) => {
      assert.deepEqual(
        [store.identity.hasLost, store.identity.hasGaps, store.identity.warnings.length],
        [true, true, 1],
      );
      await assert.rejects(store.read(NOTE), CORRUPT);
      assert.deepEqual(await store.read(partRef(1)), partBytes(1));
    });
  });

  // @tier ci, portable
  test(`ST-187 ${name} that fails leaves the store as it was`, async (t) => {
    const dir = await sample(t, fromKey);
    const refusing = (refused: string, code: string) => ({
      partDisk: watchedDisk((step) => (step === refused ? Promise.reject(systemError(code)) : undefined)),
    });
    const faults: readonly (readonly [Partial<ConvertOptions>, RegExp | object])[] = [
      [{ fromKey: await DataKey.from(randomBytes(16)) }, { code: 'STORE_KEY' }],
      [{ signal: AbortSignal.abort() }, /abort/],
      [refusing('write', 'ENOSPC'), /ENOSPC/],
      [refusing('open', 'EMFILE'), /EMFILE/],
      [{ partDisk: watchedDisk((step, path) => (step === 'sync' ? truncateSync(path, 9) : undefined)) }, /differs/],
      [{ createLevel: losingLogs }, /differs/],
    ];
    for (const [fault, error] of faults) {
      await assert.rejects(convert(dir, { ...keys, ...fault }), error);
      assert.equal(existsSync(`${dir}.converting`), false);
      await withStore(dir, fromKey, assertSound);
    }
  });
}

/** Simulates a disk that loses the copy's rows without an error. */
function losingLogs(dir: string): Level {
  const logs = dir.endsWith('.converting') ? readdirSync(dir).filter((file) => file.endsWith('.log')) : [];
  for (const log of logs) truncateSync(join(dir, log), 200);
  return createLevel(dir);
}

test('ST-186 a row whose key cannot be decrypted is recorded as a loss', async (t) => {
  const dir = await sample(t, KEY);
  await withLevel(dir, (level) => level.put(Buffer.alloc(58, 'o'), Buffer.alloc(60)));
  await convert(dir, { fromKey: KEY, toKey: undefined });
  assert.equal(await withStore(dir, undefined, ({ identity }) => identity.hasGaps), true);
});

test('ST-185 a copy stays restored, and a rename that changes the inode and birth time is no restore', async (t) => {
  const [dir, before, after, renamed] = [await sample(t, undefined), storeDir(t), storeDir(t), storeDir(t)];
  cpSync(dir, before, { recursive: true });
  for (const store of [dir, before]) await convert(store, { fromKey: undefined, toKey: KEY });
  cpSync(dir, after, { recursive: true });
  for (const copy of [before, after])
    assert.equal(await withStore(copy, KEY, ({ identity }) => identity.restoredAt), 2);
  mkdirSync(renamed);
  for (const file of readdirSync(dir)) renameSync(join(dir, file), join(renamed, file));
  await withStore(renamed, KEY, assertSound);
});
