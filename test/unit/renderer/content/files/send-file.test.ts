import assert from 'node:assert/strict';
import { createCipheriv, createHash } from 'node:crypto';
import { test } from 'node:test';
import type { KeyName, Params, Sibling, WriteResult } from '../../../../../main/contract/index.ts';
import { attachFile } from '../../../../../renderer/content/files/attach.ts';
import { fetchFile } from '../../../../../renderer/content/files/fetch-file.ts';
import { sendFile } from '../../../../../renderer/content/files/send-file.ts';
import { CallError, type Client } from '../../../../../renderer/client/client.ts';
import { partsOf } from '../../../main/data/files/manifests.ts';

Object.assign(globalThis, { isSecureContext: true });

const READ_BYTES = 600_000;
const NAME = { bucket: 'b', key: 'manual.pdf' };
const WRITTEN: WriteResult = { context: 'c', acks: 1, needed: 1, copies: [], siblings: 1, hereOnly: false };
const BYTES = createCipheriv('aes-128-ctr', Buffer.alloc(16, 1), Buffer.alloc(16)).update(Buffer.alloc(1_500_000));
const PARTS = partsOf(BYTES);
const OFFSETS = [0, 638_125, 1_101_574] as const;
const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('base64url');

/** A fake member that accepts parts and records the calls. */
class Member {
  readonly parts = new Map<number, Buffer>();
  readonly sent: number[] = [];
  readonly puts: Params<'put'>[] = [];
  isAlone = false;
  file: Params<'putFile'> | undefined;

  /** Tracks the deleted keys. */
  readonly deletions = new Map<string, string>();

  readonly api = {
    get: ({ key }: KeyName) => {
      const context = this.deletions.get(key);
      return context === undefined
        ? Promise.reject(new CallError('NOT_FOUND', 'nothing'))
        : Promise.resolve({ context, siblings: [{ deleted: true }] });
    },
    beginFile: () =>
      Promise.resolve({
        fileId: 'f',
        generation: 'g',
        parts: [...this.parts].map(([offset, bytes]) => ({ offset, hash: hashOf(bytes) })),
      }),
    putPart: ({ fileId, generation, offset, bytes, fallback }: Params<'putPart'>) => {
      assert.deepEqual([fileId, generation], ['f', 'g']);
      if (this.isAlone && fallback !== true) return Promise.reject(new CallError('QUORUM_UNREACHABLE', 'alone'));
      this.sent.push(offset);
      this.parts.set(offset, Buffer.from(bytes, 'base64'));
      return Promise.resolve({ hash: hashOf(Buffer.from(bytes, 'base64')) });
    },
    putFile: (file: Params<'putFile'>) => {
      this.file = file;
      return Promise.resolve(WRITTEN);
    },
    put: (put: Params<'put'>) => {
      this.puts.push(put);
      return Promise.resolve(WRITTEN);
    },
  } as unknown as Client;
}

const fileOf = (bytes: Uint8Array, name = 'manual.pdf', type = 'application/pdf'): File =>
  new File([Buffer.from(bytes)], name, { type, lastModified: 7 });

test('a window sends a file’s missing parts only', async () => {
  const member = new Member();
  const progress: number[] = [];
  await sendFile(
    member.api,
    { name: NAME, file: fileOf(BYTES), contentType: 'application/pdf' },
    { onProgress: (bytes) => progress.push(bytes) },
  );
  assert.deepEqual([member.sent.toSorted((a, b) => a - b), progress.at(-1)], [OFFSETS, BYTES.length]);
  member.sent.length = 0;
  member.parts.delete(OFFSETS[1]);
  // The parts belong to another file with the same size and time.
  member.parts.set(OFFSETS[2], Buffer.from('other'));
  await sendFile(member.api, { name: NAME, file: fileOf(BYTES), contentType: 'application/pdf' });
  assert.deepEqual(
    member.sent.toSorted((a, b) => a - b),
    OFFSETS.slice(1),
  );
  assert.deepEqual(member.file?.hashes, PARTS.map(hashOf));
});

test('a window cuts a file by content', async () => {
  const member = new Member();
  await sendFile(member.api, { name: NAME, file: fileOf(BYTES), contentType: 'application/pdf' });
  const { fileId, generation, sizes, hashes } = member.file ?? {};
  assert.deepEqual(
    [fileId, generation, sizes, hashes],
    ['f', 'g', PARTS.map(({ length }) => length), PARTS.map(hashOf)],
  );
  assert.ok(OFFSETS.every((offset, at) => member.parts.get(offset)?.equals(PARTS[at]!)));
});

test('a phone without crypto.subtle also sends only the missing parts', async (context) => {
  Object.assign(globalThis, { isSecureContext: false });
  context.after(() => Object.assign(globalThis, { isSecureContext: true }));
  const member = new Member();
  for (const at of [0, 2] as const) member.parts.set(OFFSETS[at], PARTS[at]!);
  await sendFile(member.api, { name: NAME, file: fileOf(BYTES), contentType: 'video/mp4' });
  assert.deepEqual(member.sent, [OFFSETS[1]]);
});

test('a stopped upload keeps its parts and writes no key', async () => {
  const member = new Member();
  const stop = new AbortController();
  await assert.rejects(
    sendFile(
      member.api,
      { name: NAME, file: fileOf(BYTES), contentType: 'a/b' },
      { signal: stop.signal, onProgress: () => stop.abort(new Error('stopped')) },
    ),
    /stopped/,
  );
  assert.ok(member.parts.size > 0);
  assert.equal(member.file, undefined);
});

test('an isolated device stores a file locally', async () => {
  const member = new Member();
  member.isAlone = true;
  await sendFile(member.api, { name: NAME, file: fileOf(BYTES), contentType: 'a/b' });
  assert.equal(member.parts.size, 3);
});

test('a file under the name of a deleted one replaces the deletion', async () => {
  const member = new Member();
  for (const key of [NAME.key, 'meter.jpg']) member.deletions.set(key, `deletion of ${key}`);
  await sendFile(member.api, { name: NAME, file: fileOf(BYTES), contentType: 'a/b' });
  assert.equal(member.file?.context, 'deletion of manual.pdf');
  for (const key of ['meter.jpg', 'new.jpg'])
    await sendFile(member.api, { name: { bucket: 'b', key }, file: fileOf(Buffer.from('x')), contentType: 'a/b' });
  assert.deepEqual(
    member.puts.map(({ context }) => context),
    ['deletion of meter.jpg', undefined],
  );
});

test('a file is put together from its parts', async () => {
  const readFile = ({ offset }: Params<'readFile'>): Promise<{ bytes: string }> =>
    Promise.resolve({
      bytes: Buffer.from(BYTES.subarray(offset, (Math.floor(offset / READ_BYTES) + 1) * READ_BYTES)).toString('base64'),
    });
  const version = {
    dot: 'a:1',
    value: '',
    encoding: 'base64',
    file: { size: BYTES.length, contentType: 'a/b' },
  } as unknown as Sibling;
  const blob = await fetchFile({ readFile }, NAME, version, 'a/b');
  assert.ok(Buffer.from(await blob.arrayBuffer()).equals(BYTES));
});

const withoutRandom = (text: string): string => text.replace(/~[0-9a-f]{12}/, '~ID');

test('a file in a note gets a key of its own', async () => {
  const member = new Member();
  const note = { bucket: 'b', key: 'plans/roof.md' };
  const attach = (name: string, type: string): Promise<string> =>
    attachFile(member.api, note, fileOf(Buffer.from('x'), name, type)).then(withoutRandom);
  assert.equal(await attach('plan (1).png', 'image/png'), '![plan (1)](plan%20%281%29%20~ID.png)');
  assert.equal(await attach('a/b[c].pdf', 'application/pdf'), '[a-b\\[c\\]](a-b%5Bc%5D%20~ID.pdf)');
  assert.equal(await attach('www.firma.de.png', 'image/png'), '![www.firma.de](./www.firma.de%20~ID.png)');
  assert.match(await attach('image.png', 'image/png'), /^!\[Picture \d{4}-\d\d-\d\d/);
  assert.deepEqual(member.puts.map(({ bucket, key }) => [bucket, withoutRandom(key)]).slice(0, 2), [
    ['b', 'plans/plan (1) ~ID.png'],
    ['b', 'plans/a-b[c] ~ID.pdf'],
  ]);
});

test('two files with the same name, added together, get different keys', async () => {
  const member = new Member();
  await Promise.all(
    [1, 2].map(() =>
      attachFile(member.api, { bucket: 'b', key: 'roof.md' }, fileOf(Buffer.from('x'), 'photo.jpg', 'image/jpeg')),
    ),
  );
  const keys = new Set(member.puts.map(({ key }) => key));
  assert.deepEqual([...keys].map(withoutRandom), ['photo ~ID.jpg', 'photo ~ID.jpg']);
});
