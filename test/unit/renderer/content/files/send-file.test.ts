import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { test } from 'node:test';
import type { KeyName, Params, Sibling, WriteResult } from '../../../../../main/contract/index.ts';
import { attachFile } from '../../../../../renderer/content/files/attach.ts';
import { fetchFile } from '../../../../../renderer/content/files/fetch-file.ts';
import { sendFile } from '../../../../../renderer/content/files/send-file.ts';
import { CallError, type Client } from '../../../../../renderer/client/client.ts';
import { partsOf } from '../../../main/data/files/manifests.ts';

Object.assign(globalThis, { isSecureContext: true });

const PART_BYTES = 1_000_000;
const NAME = { bucket: 'b', key: 'manual.pdf' };
const WRITTEN: WriteResult = { context: 'c', acks: 1, needed: 1, copies: [], siblings: 1, hereOnly: false };
const BYTES = Uint8Array.from({ length: 2_500_000 }, (_, at) => at % 251);
const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('base64url');

/** A fake member that accepts parts and records the calls. */
class Member {
  readonly parts = new Map<number, Buffer>();
  readonly sent: number[] = [];
  readonly puts: Params<'put'>[] = [];
  isAlone = false;
  generation: string | undefined;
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
        generation: this.generation,
        partBytes: PART_BYTES,
        parts: [...this.parts].map(([index, bytes]) => ({ index, hash: hashOf(bytes) })),
      }),
    putPart: ({ fileId, index, bytes, fallback }: Params<'putPart'>) => {
      assert.equal(fileId, 'f');
      if (this.isAlone && fallback !== true) return Promise.reject(new CallError('QUORUM_UNREACHABLE', 'alone'));
      this.sent.push(index);
      this.parts.set(index, Buffer.from(bytes, 'base64'));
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
  assert.deepEqual([member.sent.toSorted(), progress.at(-1)], [[0, 1, 2], BYTES.length]);
  assert.equal(member.file?.fileId, 'f');
  assert.deepEqual(
    member.file?.hashes,
    [0, 1, 2].map((index) => hashOf(BYTES.subarray(index * PART_BYTES, (index + 1) * PART_BYTES))),
  );
  member.sent.length = 0;
  member.parts.delete(1);
  // The parts belong to another file with the same size and time.
  member.parts.set(2, Buffer.from('other'));
  await sendFile(member.api, { name: NAME, file: fileOf(BYTES), contentType: 'application/pdf' });
  assert.deepEqual(member.sent.toSorted(), [1, 2]);
});

test('a window cuts by content if the member asks for it', async () => {
  const member = new Member();
  member.generation = 'g';
  const bytes = randomBytes(3_000_000);
  const parts = partsOf(bytes);
  await sendFile(member.api, { name: NAME, file: fileOf(bytes), contentType: 'application/pdf' });
  const { generation, sizes, hashes } = member.file ?? {};
  assert.deepEqual([generation, sizes, hashes], ['g', parts.map(({ length }) => length), parts.map(hashOf)]);
  for (const [offset, part] of member.parts) assert.ok(part.equals(bytes.subarray(offset, offset + part.length)));
});

test('a phone without crypto.subtle also sends only the missing parts', async (context) => {
  Object.assign(globalThis, { isSecureContext: false });
  context.after(() => Object.assign(globalThis, { isSecureContext: true }));
  const member = new Member();
  for (const index of [0, 2])
    member.parts.set(index, Buffer.from(BYTES.subarray(index * PART_BYTES, (index + 1) * PART_BYTES)));
  await sendFile(member.api, { name: NAME, file: fileOf(BYTES), contentType: 'video/mp4' });
  assert.deepEqual(member.sent, [1]);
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
      bytes: Buffer.from(BYTES.subarray(offset, (Math.floor(offset / PART_BYTES) + 1) * PART_BYTES)).toString('base64'),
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
