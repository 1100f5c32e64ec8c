/** Checks the encrypted block file against a plain file. */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import * as fc from 'fast-check';
import { SQLITE_PAGE_BYTES, BlockFile } from '../../main/data/search/block-file.ts';
import { DataKey, OVERHEAD_BYTES, DATA_KEY_SECRET_BYTES } from '../../storage/cipher/data-key.ts';

const SEEDED = { seed: 1, numRuns: 200 };
const STORED_BYTES = SQLITE_PAGE_BYTES + OVERHEAD_BYTES;
const cipher = (await DataKey.from(new Uint8Array(DATA_KEY_SECRET_BYTES))).cipher('search');
const dir = fs.mkdtempSync(join(tmpdir(), 'ringleaf-blocks-'));
const path = join(dir, 'encrypted');
const [fd, plain] = [fs.openSync(path, 'w+'), fs.openSync(join(dir, 'plain'), 'w+')];
after(() => {
  for (const one of [fd, plain]) fs.closeSync(one);
  fs.rmSync(dir, { recursive: true });
});

function fileWith(stored: Uint8Array = new Uint8Array(), name = 'index'): BlockFile {
  fs.writeFileSync(path, stored);
  return new BlockFile(fd, name, cipher);
}

function contentOf(file: BlockFile): Buffer {
  const bytes = Buffer.alloc(file.size);
  file.read(bytes, 0);
  return bytes;
}

const nearBoundary = fc
  .tuple(fc.nat(3), fc.nat(2))
  .map(([block, by]) => Math.max(0, block * SQLITE_PAGE_BYTES + by - 1));
const offset = fc.oneof(nearBoundary, fc.nat(3 * SQLITE_PAGE_BYTES));
const step = fc.record({
  kind: fc.constantFrom('write', 'write', 'read', 'truncate', 'reopen'),
  position: offset,
  length: offset,
  pattern: fc.uint8Array({ minLength: 7, maxLength: 7 }),
});

test('a block file reads, writes and truncates as a plain file does', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
      let file = fileWith();
      fs.ftruncateSync(plain);
      for (const { kind, position, length, pattern } of steps) {
        const [ours, theirs] = [Buffer.alloc(length, pattern), Buffer.alloc(length, pattern)];
        if (kind === 'write') {
          file.write(ours, position);
          fs.writeSync(plain, theirs, 0, length, position);
          // SQLite reuses its buffers.
          ours.fill(0);
        } else if (kind === 'truncate') {
          file.truncate(position);
          fs.ftruncateSync(plain, position);
        } else if (kind === 'read') {
          assert.equal(file.read(ours, position), fs.readSync(plain, theirs, 0, length, position));
          assert.ok(ours.equals(theirs));
        } else file = new BlockFile(fd, 'index', cipher);
        assert.equal(file.size, fs.fstatSync(plain).size);
      }
      assert.ok(contentOf(new BlockFile(fd, 'index', cipher)).equals(fs.readFileSync(join(dir, 'plain'))));
    }),
    SEEDED,
  );
});

test('a changed, torn or moved block cannot be read', async () => {
  fileWith().truncate(2 * SQLITE_PAGE_BYTES);
  const stored = fs.readFileSync(path);
  const assertDamaged = (file: BlockFile): void => {
    assert.throws(() => contentOf(file), /damaged/);
    assert.ok(file.isDamaged);
  };
  await fc.assert(
    fc.property(fc.nat(stored.length - 1), (at) => {
      assertDamaged(fileWith(stored.with(at, stored.readUInt8(at) ^ 1)));
      if (at % STORED_BYTES > 0) assertDamaged(fileWith(stored.subarray(0, at)));
    }),
    SEEDED,
  );
  assertDamaged(fileWith(stored.subarray(STORED_BYTES)));
  assertDamaged(fileWith(stored, 'index-wal'));
});

test('rewriting a block with the same content stores other bytes', () => {
  const file = fileWith();
  const write = (): Buffer => {
    file.write(Buffer.from('same'), 0);
    return fs.readFileSync(path);
  };
  assert.notDeepEqual(write(), write());
});
