/** Tests what an encrypted store reveals, which keys open it, and what an open reads. */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import type { Store } from '../../../p2p/ports.ts';
import { unseal } from '../../../storage/base/envelope.ts';
import * as keyspace from '../../../storage/base/keyspace.ts';
import { Cipher, DataKey, DATA_KEY_SECRET_BYTES } from '../../../storage/cipher/data-key.ts';
import { openStore } from '../../../storage/index.ts';
import { keyCheckOf } from '../../../storage/key-check.ts';
import { createLevel, type Level } from '../../../storage/level/level.ts';
import { touch } from '../../../storage/level/purge.ts';
import { ALL_ROWS } from '../../../storage/tables/table-format.ts';
import { rowCodec } from '../../../storage/level/row-codec.ts';
import { TEST_KEY as key } from '../../contract/store-formats.ts';
import { bytesOf, hint, keyRef, objectMutation, version } from '../../contract/store-samples.ts';

const root = mkdtempSync(join(tmpdir(), 'ringleaf-encrypted-'));
after(() => rmSync(root, { recursive: true, force: true }));

const OTHER_KEY = await DataKey.from(Buffer.alloc(DATA_KEY_SECRET_BYTES, 8));
const SECRET = 'marzipan';
const REF = keyRef(SECRET, `${SECRET}0`);
const CHECK_FILE = `ringleaf-key-${key.check}`;

async function filled(withKey: DataKey | undefined, records = 3): Promise<string> {
  const dir = join(mkdtempSync(join(root, 'data-')), 'store');
  const store = await openStore({ dir, key: withKey });
  await store.changes.read({ after: undefined, prefix: '', limit: 1, includes: () => true, isSalted: false });
  await store.commit([
    ...Array.from({ length: records }, (_, at) => [
      objectMutation(keyRef(SECRET, SECRET + at), SECRET),
      { kind: 'meta', name: `${SECRET}/${at}`, bytes: bytesOf(SECRET) } as const,
    ]).flat(),
    hint(SECRET, REF, SECRET),
    version(REF, 1, { sibling: bytesOf(SECRET) }),
  ]);
  await store.close();
  return dir;
}

async function withLevel<Result>(dir: string, use: (level: Level) => Promise<Result>): Promise<Result> {
  const level = createLevel(dir);
  await level.open();
  return use(level).finally(() => level.close());
}

const filesAround = (dir: string) =>
  readdirSync(dirname(dir), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => [name, readFileSync(join(parentPath, name), 'latin1')]);
const list = (store: Store, limit = 10) =>
  store.list({ bucket: SECRET, prefix: '', after: undefined, limit, conflictsOnly: false });
const loseFile = (dir: string) => rmSync(join(dir, CHECK_FILE));
const loseRows = (dir: string) =>
  withLevel(dir, (level) => level.batch().del(keyspace.SCHEMA_KEY).del(keyspace.KEY_CHECK_KEY).write());

async function assertWhole(dir: string): Promise<void> {
  const store = await openStore({ dir, key });
  const found = [await store.read(REF), (await list(store)).length];
  await store.close();
  assert.deepEqual(found, [bytesOf(SECRET), 3]);
  assert.deepEqual(
    readdirSync(dir).filter((name) => name.startsWith('ringleaf-key-')),
    [CHECK_FILE],
  );
  loseFile(dir);
  assert.equal(keyCheckOf(dir), key.check, 'the row is restored too');
}

test('ST-181 no name or value is readable, but every checksum and the schema are', async () => {
  const dir = await filled(key);
  assert.ok(!filesAround(dir).join().includes(SECRET));
  assert.ok(
    filesAround(await filled(undefined))
      .join()
      .includes(SECRET),
  );
  const rows = await withLevel(dir, (level) => level.iterator().all());
  assert.ok(rows.every(([stored, value]) => unseal(stored, value) !== undefined));
  assert.equal(rows.find(([stored]) => stored.equals(keyspace.SCHEMA_KEY))?.[1].toString('utf8', 4), '6');
});

test('ST-181 the stored format does not change', () => {
  const codec = rowCodec(key);
  const owner = keyspace.objectKey(REF);
  const plain = [
    owner,
    keyspace.chunkKey(owner, 1),
    ...[...'acdfhilmprsvw'].map((family) => Buffer.from(`${family}b\0k/\0x`)),
  ];
  const digest = hash('sha256', Buffer.concat(plain.map((one) => codec.storedKey(one))), 'base64');
  assert.equal(digest, 'R30uvtvMliQhF8n1H5V/6tEaQBw29fNULRSQvHlK214=');
  const value = Buffer.from('X3WTIw6a2D283zCA0kS26wcP5uW44lXAIfTwQJSJAULV5vMf8zusXDdtKQx2hUaOtqxgLw==', 'base64');
  assert.equal(codec.payload(codec.storedKey(owner), value)?.toString(), SECRET);
});

const LOSSES: Readonly<Record<string, (dir: string) => unknown>> = {
  nothing: () => undefined,
  'the check file': loseFile,
  'the check file, once there are tables': (dir) => withLevel(dir, async () => loseFile(dir)),
  'the name of the check file': (dir) =>
    renameSync(join(dir, CHECK_FILE), join(dir, `ringleaf-key-${OTHER_KEY.check}`)),
  'the format rows': loseRows,
  CURRENT: (dir) => rmSync(join(dir, 'CURRENT')),
  'the last rename of a repair': (dir) => {
    mkdirSync(`${dir}.mending`);
    renameSync(dir, join(`${dir}.mending`, 'ready'));
  },
};

for (const [what, lose] of Object.entries(LOSSES))
  // @tier ci, portable
  test(`ST-182 a wrong or missing key changes no byte of a store that lost ${what}`, async () => {
    const dir = await filled(key);
    await lose(dir);
    const before = filesAround(dir);
    assert.equal(keyCheckOf(dir), key.check);
    for (const wrong of [undefined, OTHER_KEY])
      await assert.rejects(openStore({ dir, key: wrong }), { code: 'STORE_KEY' });
    assert.deepEqual(filesAround(dir), before);
    await assertWhole(dir);
  });

test('ST-182 without any key check, the rows show which key is right', async () => {
  const dir = await filled(key);
  await loseRows(dir);
  await withLevel(dir, async () => loseFile(dir));
  for (const wrong of [undefined, OTHER_KEY])
    await assert.rejects(openStore({ dir, key: wrong }), { code: 'STORE_KEY' });
  await assertWhole(dir);
});

test('ST-182 a plain store without its format row stays plain', async () => {
  const dir = await filled(undefined);
  await loseRows(dir);
  await assert.rejects(openStore({ dir, key }), { code: 'STORE_KEY' });
  const store = await openStore({ dir });
  assert.deepEqual(await store.read(REF).finally(() => store.close()), bytesOf(SECRET));
});

test('ST-182 a plain store refuses a key', async () => {
  const dir = await filled(undefined);
  const before = filesAround(dir);
  await assert.rejects(openStore({ dir, key }), { code: 'STORE_KEY' });
  assert.deepEqual([keyCheckOf(dir), keyCheckOf(`${dir}-absent`), filesAround(dir)], [undefined, undefined, before]);
});

test('ST-180 a damaged key is counted, and hides no other row', async () => {
  const stored = rowCodec(key).storedKey(keyspace.indexKey(REF.id));
  // One byte each of the leaf, the siv and the name.
  for (const at of [9, 12, 30]) {
    const dir = await filled(key);
    const damaged = Buffer.from(stored.map((byte, index) => byte ^ Number(index === at)));
    await withLevel(dir, (level) => level.batch().put(damaged, level.getSync(stored)!).del(stored).write());
    const store = await openStore({ dir, key });
    const found = [(await list(store)).length, store.counts().corrupt, (await store.scan(undefined, 9)).unlisted];
    await store.close();
    assert.deepEqual(found, [2, 1, [REF]]);
  }
});

test('ST-183 only the first listing decrypts the keys of a bucket', async (context) => {
  const dir = await filled(key, 600);
  const { mock } = context.mock.method(Cipher.prototype, 'decryptName');
  const store = await openStore({ dir, key });
  context.after(() => store.close());
  await Promise.all([store.buckets(), store.meta('credentials'), store.meta('member/'), store.read(REF)]);
  await store.commit([objectMutation(keyRef(SECRET, 'b'), SECRET)]);
  assert.ok(mock.callCount() < 20, `${mock.callCount()} keys were decrypted`);
  await list(store);
  mock.resetCalls();
  await store.commit([objectMutation(keyRef(SECRET, 'a'), SECRET)]);
  assert.deepEqual([(await list(store, 2)).map((entry) => entry.key), mock.callCount()], [['a', 'b'], 0]);
});

test('ST-14 a purge deletes no row if a table ends with the deletion of an earlier purge', () => {
  const touched = (lastKey: Buffer) =>
    touch(ALL_ROWS, [{ number: 1, size: 1, level: 1, firstKey: lastKey, lastKey }])[0]!.key;
  assert.notDeepEqual(touched(touched(keyspace.changeKey(256))), keyspace.changeKey(255));
});
