import assert from 'node:assert/strict';
import fs from 'node:fs';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, mock, test } from 'node:test';
import { openEncryptedIndex } from '../../../../../main/data/search/encrypted-index.ts';
import { EncryptedSqlite } from '../../../../../main/data/search/encrypted-sqlite.ts';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import type { IndexCalls } from '../../../../../main/data/search/protocol.ts';
import { DataKey, DATA_KEY_SECRET_BYTES } from '../../../../../storage/cipher/data-key.ts';

const KEY = await DataKey.from(new Uint8Array(DATA_KEY_SECRET_BYTES).fill(1));
const OTHER_KEY = await DataKey.from(new Uint8Array(DATA_KEY_SECRET_BYTES).fill(2));
const MARKER = 'quetzalcoatl';
const root = fs.mkdtempSync(join(tmpdir(), 'ringleaf-index-'));
after(() => fs.rmSync(root, { recursive: true, force: true }));

const newFile = (): string => join(fs.mkdtempSync(join(root, 'search-')), 'team.sqlite');
const open = (file: string, key: DataKey | undefined): IndexCalls =>
  key === undefined ? openIndex(file) : openEncryptedIndex(file, key);

/** Indexes and commits one key, which is named after its partition. */
function add(index: IndexCalls, partition: number): void {
  const values = [{ bytes: Buffer.from(MARKER), contentType: 'text/plain' }];
  index.add([{ bucket: MARKER, key: String(partition), partition, leaf: 0, hash: new Uint8Array(8).fill(1), values }]);
  index.save();
}

/** Returns the keys found, after checking that the leaves cover exactly these keys. */
function keysOf(index: IndexCalls): readonly string[] {
  const covered = [...index.sums().keys()].map(String);
  const { keys } = index.find({ words: [[MARKER]], from: 0, limit: 9 });
  assert.deepEqual(keys.map(({ key }) => key).toSorted(), covered);
  return covered;
}

/** Copies the files of an open index, as a killed process leaves them. */
function snapshotOf(file: string): string {
  const copy = newFile();
  for (const suffix of ['', '-wal']) fs.writeFileSync(copy + suffix, fs.readFileSync(file + suffix));
  return copy;
}

function hasMarker(file: string): boolean {
  return fs
    .readdirSync(dirname(file), { withFileTypes: true })
    .some((entry) => entry.isFile() && fs.readFileSync(join(entry.parentPath, entry.name)).includes(MARKER));
}

/** Lets `count` writes succeed, tears the next one and fails the others. @returns whether a write failed. */
function withFullDisk(count: number, work: () => void): boolean {
  const { writeSync } = fs;
  let left = count;
  const mocked = mock.method(fs, 'writeSync', (fd: number, bytes: Buffer, from: number, length: number, at: number) => {
    left -= 1;
    if (left < -1) throw new Error('ENOSPC');
    return writeSync(fd, bytes, from, left < 0 ? length >> 1 : length, at);
  });
  syncBuiltinESMExports();
  try {
    work();
  } catch (error) {
    if (left >= 0) throw error;
  } finally {
    mocked.mock.restore();
    syncBuiltinESMExports();
  }
  return left < 0;
}

test('indexes in one thread each use their own key, and one with another key or none is replaced', () => {
  const keys = [KEY, undefined, OTHER_KEY];
  const teams = keys.map((key) => {
    const file = newFile();
    return { key, file, index: open(file, key) };
  });
  for (const { key, file, index } of teams) {
    add(index, 1);
    assert.equal(hasMarker(file), key === undefined);
    for (const nextKey of keys) {
      const copy = snapshotOf(file);
      const next = open(copy, nextKey);
      assert.deepEqual(keysOf(next), nextKey === key ? ['1'] : []);
      add(next, 2);
      assert.equal(hasMarker(copy), nextKey === undefined);
      next.close();
    }
    index.close();
    assert.equal(hasMarker(file), key === undefined);
  }
});

// @tier ci
test('after a torn write in a commit or a checkpoint, the next opening finds a consistent index', () => {
  for (let writes = 0; writes < 1_000; writes += 5) {
    const file = newFile();
    const index = open(file, KEY);
    add(index, 1);
    const hasFailed = withFullDisk(writes, () => {
      try {
        add(index, 2);
      } finally {
        index.close();
      }
    });
    const next = open(file, KEY);
    assert.match(keysOf(next).join(), hasFailed ? /^(1|1,2|)$/ : /^1,2$/);
    next.close();
    if (!hasFailed) return;
  }
  assert.fail('the writes never ended');
});

// @tier ci, portable
test('an open index works again once the disk has room', () => {
  for (let writes = 0; writes < 4; writes += 1) {
    const index = open(newFile(), KEY);
    add(index, 1);
    assert.ok(withFullDisk(writes, () => add(index, 2)));
    const follow = (): void => {
      const known = index.sums();
      for (const partition of [1, 2]) if (!known.has(partition)) add(index, partition);
    };
    try {
      follow();
    } catch (error) {
      assert.match(String(error), /will be rebuilt/);
      follow();
    }
    assert.deepEqual(keysOf(index), ['1', '2']);
    index.close();
  }
});

test('a version of SQLite that bypasses the encrypted file calls is refused before it writes', () => {
  const original = createRequire(import.meta.url).resolve('node-sqlite3-wasm');
  const script = join(root, 'sqlite.js');
  fs.copyFileSync(original.replace(/js$/, 'wasm'), join(root, 'node-sqlite3-wasm.wasm'));
  for (const replacement of ['require("fs")', 'process.getBuiltinModule("fs")']) {
    fs.writeFileSync(script, fs.readFileSync(original, 'utf8').replace('require("node:fs")', replacement));
    assert.throws(() => new EncryptedSqlite(KEY.cipher('search'), script).connect(newFile()), /encryption/);
  }
});
