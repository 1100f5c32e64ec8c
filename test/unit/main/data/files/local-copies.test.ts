/** The limit, eviction and pruning of local copies, and the fetching of kept files, on a real folder. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { ApiError } from '../../../../../main/contract/api-error.ts';
import { convertLocalCopies } from '../../../../../main/data/files/local/convert-copies.ts';
import { LocalCopyFolder, fileItemName, keyItem, partName } from '../../../../../main/data/files/local/copy-folder.ts';
import { Fetcher } from '../../../../../main/data/files/local/fetcher.ts';
import { LocalCopies, MARGIN_BYTES } from '../../../../../main/data/files/local/local-copies.ts';
import { readLocalPresence } from '../../../../../main/data/files/local/presence.ts';
import { OBSTACLES } from '../../../../../main/data/files/local/key-queue.ts';
import { sha256 } from '../../../../../main/data/files/parts.ts';
import { encodeManifest, manifestWith, partKey, storedTypeOf } from '../../../../../main/base/formats/manifest.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/index.ts';
import type { DataKey } from '../../../../../storage/cipher/data-key.ts';
import { TEST_KEY as KEY } from '../../../../contract/store-formats.ts';
import { findPlainText } from '../../../../plain-text.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

const PART = 100_000;
const newId = (): string => randomBytes(16).toString('base64url');
const newParts = (count: number): readonly Buffer[] => Array.from({ length: count }, () => randomBytes(PART));

function fileOf(key: string, contents = newParts(2), id = newId()) {
  const parts = contents.map((bytes, index) => {
    const hash = sha256(bytes);
    return { key: partKey({ id, generation: id, place: index * PART, hash }), size: PART, hash, bytes };
  });
  const manifest = manifestWith({ format: 2, id, contentType: 'a/b' }, parts);
  const facts = { dot: `a:${newId()}`, writtenBy: 'me', writtenAt: 1, writeId: '', past: EMPTY_CONTEXT };
  const siblings = [{ ...facts, value: encodeManifest(manifest), contentType: storedTypeOf(manifest) }];
  return { bucket: 'b', key, id, parts, contents, siblings };
}
type File = ReturnType<typeof fileOf>;

async function device(t: TestContext, dataKey?: DataKey) {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-local-'));
  t.after(() => rm(dir, { recursive: true }));
  const state = { bytesMax: Infinity, diskBytes: Infinity, nowMs: Date.now(), dataKey };
  const [kept, owned] = [new Set<string>(), new Set<string>()];
  const ports = {
    own: { listStoredPartKeys: () => Promise.resolve(owned), readCurrentValues: () => Promise.resolve(undefined) },
    ownership: { owns: (_: string, key: string) => owned.has(key) },
    isKept: ({ key }: { readonly key: string }) => kept.has(key),
    onChange: () => undefined,
  };
  const start = (): LocalCopies =>
    new LocalCopies({
      ...ports,
      folder: new LocalCopyFolder(dir, 'team', state.dataKey),
      self: 'me',
      bytesMax: () => state.bytesMax,
      roomBytes: () => Promise.resolve(MARGIN_BYTES + state.diskBytes - self.copies.ledger.bytes),
      clock: { wallMs: () => state.nowMs },
    });
  const self = {
    dir,
    state,
    kept,
    owned,
    ports,
    copies: start(),
    async restart() {
      await self.copies.loaded;
      self.copies = start();
      await self.copies.loaded;
    },
    save: ({ bucket, key, siblings }: File) => self.copies.saveKey({ bucket, key, siblings, context: 'c' }),
    async keepParts({ id, parts }: File, source: 'upload' | 'read') {
      for (const part of parts) await self.copies.keepPart(id, part, part.bytes, source);
    },
    async open(...files: readonly File[]) {
      for (const file of files) {
        await self.save(file);
        await self.keepParts(file, 'read');
      }
    },
    async pruneAfter(seconds: number) {
      state.nowMs += seconds * 1_000;
      await self.copies.prune();
    },
    partCount: async ({ id }: File) =>
      [...(await self.copies.listCopiedParts(id))].filter((name) => name.includes('-')).length,
    async states(...files: readonly File[]) {
      const found = await Promise.all(
        files.map((file) => readLocalPresence({ ...ports, copies: self.copies }, file, null)),
      );
      return found.map((one) => one.state);
    },
  };
  return self;
}

for (const [kind, dataKey] of Object.entries({ plain: undefined, encrypted: KEY })) {
  test(`an opened file is read from its ${kind} copies after a restart, unless they are damaged`, async (t) => {
    const ada = await device(t, dataKey);
    const folder = new LocalCopyFolder(ada.dir, 'team', dataKey);
    const file = fileOf('a');
    await ada.open(file);
    const { bytes } = ada.copies.ledger;
    await ada.restart();
    assert.equal(ada.copies.ledger.bytes, bytes);
    const part = file.parts[0] ?? assert.fail();
    assert.deepEqual(await ada.copies.readPart(file.id, part), part.bytes);
    await writeFile(folder.pathOf(fileItemName(file.id), partName(part)), Buffer.alloc(PART));
    assert.equal((await ada.copies.readPart(file.id, part))?.length, undefined);
    assert.deepEqual([await ada.states(file), ada.copies.ledger.bytes], [['partly'], bytes - PART]);
    await writeFile(folder.pathOf(keyItem(file)), 'x');
    assert.deepEqual(await ada.states(file), ['elsewhere']);
  });
}

test('a conversion keeps every copy and its time of use, and hides titles, contents and hashes', async (t) => {
  const ada = await device(t);
  const [file, longHead, upload] = [fileOf('diagnosis'), fileOf('x'.repeat(3_000)), fileOf('upload')];
  await ada.open(file, longHead);
  await ada.keepParts(upload, 'upload');
  await ada.copies.markUnopened(longHead);
  const part = file.parts[0] ?? assert.fail();
  await new LocalCopyFolder(ada.dir, 'team', undefined).prepare(part.bytes);
  const markers = [file.key, keyItem(file), fileItemName(file.id), part.hash, part.bytes.subarray(-16)];
  const { bytes } = ada.copies.ledger;
  for (const toKey of [KEY, undefined]) {
    const to = join(ada.dir, 'converted');
    await convertLocalCopies({ from: ada.dir, to, fromKey: ada.state.dataKey, toKey });
    await rm(join(ada.dir, 'local'), { recursive: true });
    await rename(join(to, 'local'), join(ada.dir, 'local'));
    const found = new Set(findPlainText(ada.dir, markers).map(({ marker }) => marker));
    assert.equal(found.size, toKey === undefined ? markers.length : 0);
    ada.state.dataKey = toKey;
    await ada.restart();
    await ada.pruneAfter(60);
    assert.deepEqual(
      [await ada.states(file, longHead), await ada.partCount(upload), ada.copies.ledger.bytes],
      [['here', 'here'], 2, bytes],
    );
    assert.deepEqual([ada.copies.wasOpened(file), ada.copies.wasOpened(longHead)], [true, false]);
    assert.deepEqual(await ada.copies.readPart(file.id, part), part.bytes);
  }
});

test('a copy in the first encrypted format stays readable', async (t) => {
  const { dir } = await device(t);
  const team = join(dir, 'local', 'team');
  await mkdir(team, { recursive: true });
  await writeFile(
    join(team, 'b86d4ac42fce6b73558588de4067936e2b341313262bd58c9adf7f64a28a7904.e'),
    'lbRiOzx8DCNtC1R6K4n/0pSg6Ffi2hrBRAF/z2y1mgaeiGmV57j7MIbQZJsc/g==',
    'base64',
  );
  assert.equal(String(await new LocalCopyFolder(dir, 'team', KEY).read('0a1b-6')), 'secret');
});

test('an owned part is not copied, and its copy goes once the store has it', async (t) => {
  const ada = await device(t);
  const file = fileOf('a');
  ada.owned.add(file.parts[0]?.key ?? '');
  await ada.open(file);
  assert.deepEqual([await ada.partCount(file), await ada.states(file)], [1, ['here']]);
  ada.owned.add(file.parts[1]?.key ?? '');
  await ada.pruneAfter(60);
  assert.deepEqual([await ada.partCount(file), await ada.states(file)], [0, ['here']]);
});

test('the least recently used file is evicted, and never a kept one', async (t) => {
  const ada = await device(t);
  const [kept, first, second, third] = [fileOf('kept', newParts(6)), fileOf('1'), fileOf('2'), fileOf('3')];
  ada.state.bytesMax = 4.5 * PART;
  ada.kept.add('kept');
  await ada.open(kept, first, second);
  await ada.copies.touch(first.id);
  await ada.open(third);
  assert.deepEqual(await ada.states(kept, first, second, third), ['here', 'here', 'elsewhere', 'here']);
  const huge = fileOf('huge', newParts(6));
  await ada.open(huge);
  assert.deepEqual(await ada.states(kept, huge), ['here', 'partly']);
  assert.ok(ada.copies.ledger.evictableBytes <= ada.state.bytesMax);
  ada.kept.clear();
  ada.copies.ledger.reclassify();
  await ada.copies.shrink();
  assert.ok(ada.copies.ledger.bytes <= ada.state.bytesMax);
});

test('versions share their parts, and the parts of replaced and deleted ones are freed', async (t) => {
  const ada = await device(t);
  const first = fileOf('a', newParts(3));
  const second = fileOf('a', [...newParts(1), ...first.contents.slice(0, 2)], first.id);
  await ada.open(first, second);
  assert.equal(await ada.partCount(first), 4);
  await ada.pruneAfter(40);
  assert.deepEqual([await ada.partCount(first), await ada.states(second)], [3, ['here']]);
  await ada.copies.dropKey(second);
  await ada.restart();
  await ada.pruneAfter(10);
  assert.deepEqual([await ada.partCount(first), ada.copies.ledger.bytes], [0, 0]);
});

test('the parts of an upload wait for their manifest, also across a restart', async (t) => {
  const ada = await device(t);
  const [slow, abandoned] = [fileOf('slow'), fileOf('abandoned')];
  for (const file of [slow, abandoned]) await ada.keepParts(file, 'upload');
  await ada.pruneAfter(600);
  await ada.restart();
  await ada.pruneAfter(600);
  await ada.save(slow);
  await ada.pruneAfter(3_600);
  assert.deepEqual([await ada.states(slow), await ada.partCount(abandoned)], [['here'], 0]);
});

test('fetching reports offline holders and a full disk, and then fetches only what is missing', async (t) => {
  const ada = await device(t);
  const [file, other] = [fileOf('kept', newParts(4)), fileOf('other', newParts(1))];
  const fetched: number[] = [];
  let isOffline = true;
  const scope = testScope(new VirtualClock());
  const fetcher = new Fetcher(scope, {
    ...ada.ports,
    copies: ada.copies,
    parts: {
      async read({ id }, index) {
        const part = file.parts[index] ?? assert.fail();
        if (isOffline) throw new ApiError('QUORUM_UNREACHABLE', 'offline');
        fetched.push(index);
        await ada.copies.keepPart(id, part, part.bytes, 'read');
        return part.bytes;
      },
    },
    onLost: () => assert.fail(),
  });
  const attempt = async (): Promise<readonly unknown[]> => {
    fetcher.queue.retryNow();
    await fetcher.queue.idle();
    assert.deepEqual(scope.warnings, []);
    return [OBSTACLES.filter((one) => fetcher.queue.isBlockedBy(one)), await ada.partCount(file), fetcher.queue.size];
  };
  ada.kept.add('kept');
  await ada.open(other);
  await ada.save(file);
  fetcher.queue.add(file);
  assert.deepEqual(await attempt(), [['offline-devices'], 0, 1]);
  [isOffline, ada.state.diskBytes] = [false, 0.5 * PART];
  assert.deepEqual(await attempt(), [['disk-full'], 0, 1]);
  assert.equal(await ada.partCount(other), 0, 'other copies must be evicted first');
  ada.state.diskBytes = Infinity;
  await ada.copies.keepPart(file.id, file.parts[1] ?? assert.fail(), file.contents[1] ?? assert.fail(), 'read');
  assert.deepEqual(
    [await attempt(), fetched],
    [
      [[], 4, 0],
      [0, 2, 3],
    ],
  );
});
