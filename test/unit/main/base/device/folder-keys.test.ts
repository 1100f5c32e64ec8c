import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { folderKeyCheck, FolderKeys, readDataKeys } from '../../../../../main/base/device/folder-keys.ts';
import { keyOfWords, newDataKey } from '../../../../../main/base/formats/printed-words.ts';
import { ArchivedStores } from '../../../../../main/exchange/backup/archive.ts';
import { begin } from '../../../../../main/server/encryption/settle.ts';
import { newIdentity } from '../../../../../p2p/libp2p/keys/identity.ts';
import { openStore } from '../../../../../storage/index.ts';
import { answering, KEYCHAIN, openersOf, protectionOf } from '../../../p2p/libp2p/openers.ts';
import { encryptEmptyFolder, PASSPHRASE } from './encrypted-folder.ts';

async function encrypted(t: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-keys-'));
  let keys: FolderKeys | undefined;
  t.after(async () => {
    await keys?.close();
    rmSync(dir, { recursive: true, force: true });
  });
  const reopen = async (by = PASSPHRASE): Promise<FolderKeys> => {
    await keys?.close();
    return (keys = await FolderKeys.open(dir, openersOf(by)));
  };
  return { dir, key: await encryptEmptyFolder(dir), reopen };
}

const versionOf = (...path: readonly string[]) => readFileSync(join(...path))[7];

test('the data key survives a new protection and a new identity, and is never unprotected', async (t) => {
  const { dir, key, reopen } = await encrypted(t);
  let keys = await reopen();
  await assert.rejects(keys.protect(null), { code: 'BAD_REQUEST' });
  await keys.protect(protectionOf(KEYCHAIN));
  assert.equal(versionOf(await keys.replace(await newIdentity(), 'removed')), 1);
  assert.equal(versionOf(dir, 'identity.key'), 2);
  keys = await reopen(KEYCHAIN);
  assert.equal(keys.dataKey?.check, key.check);
  await keys.setDataKey(undefined);
  assert.equal(versionOf(dir, 'identity.key'), 1);
  await keys.protect(null);
  await assert.rejects(keys.setDataKey(key), { code: 'BAD_REQUEST' });
  await keys.close();
  assert.deepEqual(readdirSync(dir).toSorted(), ['identity.key', 'identity.key.removed-1']);
});

// @tier ci, portable
test('archives open after encryption is switched off and on again', async (t) => {
  const { dir, key, reopen } = await encrypted(t);
  await (await openStore({ dir: join(dir, 'store.left-1') })).close();
  await (await openStore({ dir: join(dir, 'store.left-2'), key })).close();
  for (const next of [undefined, await newDataKey(), undefined]) {
    await (await reopen()).setDataKey(next);
    const archives = new ArchivedStores(dir, await reopen());
    for (const folder of ['store.left-1', 'store.left-2']) await (await archives.open(folder)).close();
    if (next !== undefined) assert.equal((await readDataKeys(dir, next)).at(-1)?.check, key.check);
  }
  await assert.rejects(new ArchivedStores(dir, { dataKeys: [] }).open('store.left-2'), /different unlock words/);
  const keys = await reopen();
  await assert.rejects(keys.protect(null), /store\.left-2/);
  rmSync(join(dir, 'store.left-2'), { recursive: true });
  await keys.protect(null);
});

test('a key stays if an archive is unreadable, but not for a plain archive', async (t) => {
  const { dir, key, reopen } = await encrypted(t);
  const keys = await reopen();
  await (await openStore({ dir: join(dir, 'store.left-1') })).close();
  await keys.setDataKey(undefined);
  assert.equal(versionOf(dir, 'identity.key'), 1);

  await keys.setDataKey(key);
  mkdirSync(join(dir, 'store.damaged-1'));
  writeFileSync(join(dir, 'store.damaged-1', '000003.log'), 'damaged');
  await keys.setDataKey(undefined);
  await assert.rejects(keys.protect(null), /store\.damaged-1/);
  assert.equal((await reopen()).dataKeys[0]?.check, key.check);
});

test('a key stays while its archive is moved away', async (t) => {
  const { dir, key, reopen } = await encrypted(t);
  const [archive, away] = [join(dir, 'store.left-1'), join(dir, 'away')];
  await (await openStore({ dir: archive, key })).close();
  await reopen();
  renameSync(archive, away);
  for (const next of [undefined, await newDataKey(), undefined]) await (await reopen()).setDataKey(next);
  renameSync(away, archive);
  const keys = await reopen();
  assert.equal(keys.dataKeys.length, 1);
  await (await new ArchivedStores(dir, keys).open('store.left-1')).close();
});

test('the copy of the keys outranks a plain store only during a conversion', async (t) => {
  const { dir, key } = await encrypted(t);
  await (await openStore({ dir: join(dir, 'store') })).close();
  writeFileSync(join(dir, 'identity.key'), 'damaged');
  assert.equal(await folderKeyCheck(dir), undefined);
  await begin(dir, 'encrypted');
  assert.equal(await folderKeyCheck(dir), key.check);
});

test('a start repairs a damaged copy of the keys', async (t) => {
  const { dir, reopen } = await encrypted(t);
  const path = join(dir, 'identity.recovery');
  const intact = readFileSync(path);
  for (const damaged of [Buffer.alloc(0), Buffer.from(intact).fill('0', 8, 40), intact.subarray(0, -1)]) {
    writeFileSync(path, damaged);
    await reopen();
    assert.notDeepEqual(readFileSync(path), damaged);
  }
});

test('the folder is locked without its store, and a key that changes during the prompt is refused', async (t) => {
  const { dir, reopen } = await encrypted(t);
  const keys = await reopen();
  await assert.rejects(FolderKeys.open(dir, answering(PASSPHRASE)), { code: 'STORE_LOCKED' });
  const passphrase = async (): Promise<string> => {
    await keys.setDataKey(undefined);
    await keys.close();
    return PASSPHRASE;
  };
  await assert.rejects(FolderKeys.open(dir, { ...answering(), passphrase }), /changed while/);
});

// @tier ci, portable
test('stored files of version 2 open with their passphrase and with their words', async (t) => {
  const { dir, reopen } = await encrypted(t);
  const key = await keyOfWords('alarm already parade license swarm language uncle daring drop better pledge oven');
  const files = {
    'identity.key':
      'UklOR0tFWQIBCgEBY5LpNloggxgUhXSZ0YB1xBRSt+YLRhd8sm2gwr0yvmHisN+JvXVRAa06EifdjJNH7lxpB57Tq1zJTpq1TXUrTjxe1TqtuItFYNnoTk6gQm5DZQwZzMr2Z80NyqgnvdkqXndzWQdD+swEwVl/WrqO6fppTqVnEI6MSaVDyNOKKhc1EGHH1biEJpgy',
    'identity.recovery':
      'UklOR1JFQzE4ZGYyZWVmNzgyOTdkMjJhMzkwYjQ5YzkyNzg3OGU4YzhkZjJlZWY3ODI5N2QyMmEzOTBiNDljOTI3ODc4ZThjGko19rWiYV75mv2S3iZ7rP2yf6ZCJbr7DWEtxBqqhfrROxyWr/Fp7gWtJ51vx1F0MPCdVoOPqzJBq3t0hGBH2/xtclUbu+DR105rIz8VkaT4dpNoSUpQK9EptKQ1tyHlv35jUvnf1lN4kZCh7KMLCw3V5VyUEhPqIXkrFxAG',
  };
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(dir, name), bytes, 'base64');
  const recovered = await FolderKeys.open(dir, answering(), { key, passphrase: 'another horse' });
  await recovered.close();
  writeFileSync(join(dir, 'identity.key'), files['identity.key'], 'base64');
  assert.equal((await reopen()).identity.peerId, recovered.identity.peerId);
});
