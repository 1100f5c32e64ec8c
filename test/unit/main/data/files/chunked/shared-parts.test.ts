/** Files of format 2: parts that versions share, and their collection, in a team whose devices go offline. */
import assert from 'node:assert/strict';
import { createCipheriv } from 'node:crypto';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ApiError } from '../../../../../../main/contract/api-error.ts';
import type { KeyName, WriteResult } from '../../../../../../main/contract/index.ts';
import { expect, toWriteResult } from '../../../../../../main/base/engine/outcomes.ts';
import type { Collector } from '../../../../../../main/data/files/collector.ts';
import { Files } from '../../../../../../main/data/files/files.ts';
import type { EncodedManifest, Incoming } from '../../../../../../main/data/files/uploads.ts';
import { sha256 } from '../../../../../../main/data/files/parts.ts';
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
  PART_BYTES,
  partKey,
  storedTypeOf,
} from '../../../../../../main/base/formats/manifest.ts';
import { hashOfName } from '../../../../../../main/data/files/parts.ts';
import { noteKey, noteUser } from '../../../../../../main/data/files/chunked/notes.ts';
import { partsOf } from '../manifests.ts';
import { FileTeam } from '../file-team.ts';
import { collectorAt } from '../collector-at.ts';
import { keyRef } from '../../../../../../p2p/ring/position.ts';
import { storeFormat1, storeWithoutHomeMark } from '../../../../../old-files.ts';
import { replaceKey } from '../../../../../members/engine-team.ts';

const HOUR_MS = 3_600_000;
const MIB = 1024 * 1024;
const NAME = { bucket: 'films', key: 'lift.mkv' };
const COPY = { bucket: 'films', key: 'copy.mkv' };
const FILM = noise(1, 6 * MIB);
const CHANGED = spliced(FILM, 3 * MIB, 0, noise(2, 1024));

function noise(seed: number, size: number): Buffer {
  return createCipheriv('aes-128-ctr', Buffer.alloc(16, seed), Buffer.alloc(16)).update(Buffer.alloc(size));
}

function spliced(bytes: Buffer, at: number, removed: number, added: Buffer): Buffer {
  return Buffer.concat([bytes.subarray(0, at), added, bytes.subarray(at + removed)]);
}

async function* brokenAfter(bytes: Buffer): AsyncGenerator<Buffer, void> {
  yield await Promise.resolve(bytes);
  throw new Error('the line went dead');
}

function manifestOf({ value, contentType }: EncodedManifest): Manifest {
  return decodeManifest(value, contentType) ?? assert.fail('no manifest');
}

class Office extends FileTeam {
  #files: Files | undefined;

  get files(): Files {
    return (this.#files ??= new Files({ engine: this.engine, roomBytes: () => Promise.resolve(Infinity) }));
  }

  /** Lets listings report a partition without a quorum: the file's home, or some other. */
  lacksQuorum(where: 'home' | 'elsewhere' | 'nowhere'): void {
    this.before = async (command) => {
      if (command.kind !== 'list' || command.isHere === true || where === 'nowhere') return undefined;
      const page = expect(await this.engine.execute({ ...command, isHere: true }), 'listed');
      return { ...page, isMaybeStale: where === 'home' || command.partition === undefined };
    };
  }

  async upload(body: Buffer | AsyncIterable<Buffer>, more: Partial<Incoming> = {}): Promise<Manifest> {
    const incoming = { ...NAME, contentType: 'video/x', ...more };
    return manifestOf(await this.files.uploads.store(incoming, Buffer.isBuffer(body) ? Readable.from([body]) : body));
  }

  keep(manifest: Manifest, name: KeyName & { readonly w?: 'any' } = NAME): Promise<WriteResult> {
    const put = { kind: 'put', ...name, value: encodeManifest(manifest), contentType: storedTypeOf(manifest) } as const;
    return this.files.keep(name, manifest, async () => {
      const get = { kind: 'get', bucket: name.bucket, key: name.key, r: 'one', policy: 'available' } as const;
      const { context } = expect(await this.engine.execute(get), 'read');
      return toWriteResult(
        expect(await this.engine.execute({ ...put, ...(context !== '' && { context }) }), 'written'),
      );
    });
  }

  async save(bytes: Buffer, more: Partial<Incoming> = {}): Promise<Manifest> {
    const manifest = await this.upload(bytes, more);
    await this.keep(manifest, { ...NAME, ...(more.w && { w: more.w }) });
    return manifest;
  }

  /** Drops a key's earlier versions on the devices that are online. If no version is `kept`, deletes the key first. */
  async expire(name: KeyName, kept: 0 | 1): Promise<void> {
    if (kept === 0) await replaceKey(this.engine, name, [undefined]);
    await this.idle();
    const ref = keyRef(name.bucket, name.key, this.engine.partitions);
    const retention = { versions: 0, keptSince: 0, siblings: [], parted: [] };
    for (const device of this.online)
      await this.device(device).store.commit([{ kind: 'history', ref, added: [], keptAt: this.wallMs, retention }]);
  }

  /** Runs `work` on a device's collector. */
  async collecting<T>(work: (collector: Collector) => Promise<T>, self = 'a'): Promise<T> {
    const result = await work(
      collectorAt(() => this.wallMs, { engine: this.device(self).engine, parts: this.files.parts, self }),
    );
    await this.idle();
    return result;
  }

  /** Sweeps `count` times, each an hour after the last event. */
  async sweep(count = 1): Promise<void> {
    for (let swept = 0; swept < count; swept += 1) {
      this.wallMs += HOUR_MS;
      for (const self of this.online) await this.collecting((collector) => collector.sweep(), self);
    }
  }

  get parts(): readonly string[] {
    return this.chunksAt('a');
  }

  async mustRead(manifest: Manifest, bytes: Buffer): Promise<void> {
    const pieces: Buffer[] = [];
    for await (const piece of this.files.read(manifest)) pieces.push(piece);
    assert.ok(Buffer.concat(pieces).equals(bytes));
  }
}

const keysOf = (...manifests: readonly Manifest[]): readonly string[] =>
  [...new Set(manifests.flatMap(({ parts }) => parts.map(({ key }) => key)))].toSorted();

test('a small edit anywhere stores at most three parts', async () => {
  await fc.assert(
    fc.property(fc.nat(FILM.length), fc.nat(1024), fc.nat(1024), async (at, removed, added) => {
      const office = await new Office().start('a');
      const first = await office.save(FILM);
      const edited = spliced(FILM, at, removed, noise(3, added));
      const second = await office.save(edited);
      assert.equal(second.id, first.id);
      assert.ok(office.parts.length <= first.parts.length + 3);
      await office.mustRead(second, edited);
      await office.mustRead(first, FILM);
    }),
    { numRuns: 12, seed: 35 },
  );
});

test('the cuts are fixed, and do not depend on how the bytes arrive', async () => {
  const pieces = Array.from({ length: Math.ceil(FILM.length / 70_001) }, (_, at) =>
    FILM.subarray(at * 70_001, (at + 1) * 70_001),
  );
  const { parts } = await (await new Office().start('a')).upload(Readable.from(pieces));
  assert.deepEqual(
    parts.map(({ size }) => size),
    partsOf(FILM).map(({ length }) => length),
  );
  assert.deepEqual(
    parts.slice(0, 3).map(({ size }) => size),
    [638_125, 463_449, 409_350],
  );
});

test('format 2 uses no key that an earlier release collects', async () => {
  const office = await new Office().start('a');
  await office.save(FILM);
  assert.deepEqual([office.keysAt('a', 'part/'), office.keysAt('a', 'file/')], [[], []]);
});

// @tier ci, portable
test('a part goes with the last version that has it, under any key', async () => {
  const office = await new Office().start('a', 'b');
  const first = await office.save(FILM);
  const second = await office.save(CHANGED);
  await office.keep(first, COPY);
  await office.expire(NAME, 1);
  await office.sweep(3);
  assert.deepEqual(office.parts, keysOf(first, second), 'the copy has the first version');
  await office.expire(COPY, 0);
  await office.sweep();
  assert.deepEqual(office.parts, keysOf(first, second), 'the first sweep must only mark the parts');
  await office.sweep();
  assert.deepEqual(office.parts, keysOf(second));
  await assert.rejects(office.keep(first), { code: 'NOT_FOUND' });
  await office.expire(NAME, 0);
  await office.sweep(2);
  assert.deepEqual(office.keysAt('b', 'chunk'), [], 'no note remains either');
});

// @tier ci, portable
test("parts with the home mark need a quorum in the file's home, and earlier ones in all partitions", async () => {
  const office = await new Office().start('a', 'b');
  const early = manifestOf(await storeWithoutHomeMark(office.files, { ...NAME, contentType: 'video/x' }, FILM));
  await office.keep(early);
  const late = await office.save(CHANGED);
  await office.expire(NAME, 0);
  for (const [where, left] of [
    ['home', [early, late]],
    ['elsewhere', [early]],
    ['nowhere', []],
  ] as const) {
    office.lacksQuorum(where);
    await office.sweep(3);
    assert.deepEqual(office.parts, keysOf(...left), where);
  }
});

test('a further key begins the wait again, because its version may still be on an offline device', async () => {
  const office = await new Office().start('a', 'b', 'c');
  const manifest = await office.save(FILM);
  await office.expire(NAME, 0);
  await office.sweep();
  await noteUser(office.files.parts, manifest.id, COPY);
  await office.only('a', 'b');
  await office.sweep(3);
  assert.deepEqual(office.parts, keysOf(manifest));
});

test('a hold of release 0.3 ends with its upload, and its key note is copied home', async () => {
  const office = await new Office().start('a', 'b');
  const { parts } = office.files;
  const manifest = await office.upload(FILM);
  const { id } = manifest;
  await parts.note(noteKey(id, 'hold', id), { isPaused: true });
  await office.keep(manifest);
  assert.deepEqual(office.keysAt('a', noteKey(id, 'hold')), []);

  const atHome = office.keysAt('a', noteKey(id, 'key'));
  const scattered = noteKey(id, 'key', hashOfName(NAME));
  await parts.remove(atHome);
  await parts.note(scattered, NAME);
  await office.sweep();
  assert.deepEqual(office.keysAt('a', noteKey(id, 'key')), [scattered, ...atHome]);
});

test('a copy that has no note keeps its parts', async () => {
  const office = await new Office().start('a');
  const first = await office.save(FILM);
  await office.engine.execute({ kind: 'put', ...COPY, value: encodeManifest(first), contentType: storedTypeOf(first) });
  await office.expire(NAME, 0);
  await office.sweep(3);
  await office.mustRead(first, FILM);
});

test('parts wait for a device that may share them in a new version', async () => {
  const office = await new Office().start('a', 'b', 'c');
  await office.save(FILM);
  await office.only('a', 'b');
  await office.save(noise(4, 2 * MIB));
  await office.expire(NAME, 1);
  await office.sweep(3);
  await office.only('c');
  const apart = await office.save(CHANGED, { w: 'any' });
  await office.only('a', 'b', 'c');
  await office.sweep(3);
  await office.mustRead(apart, CHANGED);
});

// @tier ci, portable
test('content that returns on a device apart gets new keys', async () => {
  const office = await new Office().start('a', 'b', 'c');
  const first = await office.save(FILM, { uploadId: 'always' });
  await office.save(CHANGED, { uploadId: 'always' });
  await office.expire(NAME, 1);
  await office.sweep();
  await office.only('c');
  const reverted = await office.save(FILM, { uploadId: 'always', w: 'any' });
  await office.only('a', 'b');
  await office.sweep();
  assert.ok(
    !keysOf(first).every((key) => office.parts.includes(key)),
    'some parts must be freed, because c was online when they were marked',
  );
  await office.only('a', 'b', 'c');
  await office.mustRead(reverted, FILM);
});

// @tier ci, portable
test('a version restored during a deletion is whole or refused', async () => {
  const outcomes = [];
  for (const prefix of ['chunked/', 'chunk/']) {
    const office = await new Office().start('a');
    const first = await office.save(FILM);
    await office.save(CHANGED);
    await office.expire(NAME, 1);
    let restored: Promise<boolean> | undefined;
    office.before = async (command) => {
      if (restored !== undefined || command.kind !== 'put' || !command.key.startsWith(prefix)) return undefined;
      restored = Promise.resolve()
        .then(() => office.keep(first))
        .then(
          () => true,
          (error: unknown) => (assert.equal((error as ApiError).code, 'NOT_FOUND'), false),
        );
      await Promise.race([restored, office.idle()]);
      return undefined;
    };
    await office.collecting((collector) => collector.free([first.id]));
    outcomes.push([await restored, keysOf(first).every((key) => office.parts.includes(key))]);
  }
  assert.deepEqual(outcomes, [
    [true, true],
    [false, false],
  ]);
});

// @tier ci, portable
test('emptied files are freed at once, but only with all devices online', async () => {
  const office = await new Office().start('a', 'b', 'c');
  const { id } = await office.save(FILM);
  const equal = manifestOf(await storeFormat1(office.files, { ...COPY, contentType: 'a/b' }, FILM));
  await office.keep(equal, COPY);
  await office.idle();
  for (const name of [NAME, COPY]) await office.expire(name, 0);
  const free = async (): Promise<readonly unknown[]> => [
    await office.collecting((collector) => collector.free([id, equal.id])),
    office.parts.length > 0,
    office.partsAt('a').length > 0,
  ];
  await office.only('a', 'b');
  assert.deepEqual(await free(), [false, true, true]);
  await office.only('a', 'b', 'c');
  assert.deepEqual(await free(), [true, false, false]);
});

// @tier ci, portable
test('an upload resumes at any multiple, with the parts of an uninterrupted one', async () => {
  const office = await new Office().start('a');
  const more = { uploadId: 'u', size: FILM.length };
  let from = 0;
  for (const end of [700_000, 2_700_000, 4 * MIB]) {
    await assert.rejects(office.upload(brokenAfter(FILM.subarray(from, end)), { ...more, from }), /went dead/);
    const hashes = await office.files.uploads.received(NAME, 'u');
    assert.equal(hashes.length, Math.floor(end / PART_BYTES));
    from = hashes.length * PART_BYTES;
    assert.deepEqual(hashes.at(-1), sha256(FILM.subarray(from - PART_BYTES, from)));
  }
  const whole = await office.save(FILM.subarray(MIB), { ...more, from: MIB });
  assert.deepEqual(
    whole.parts.map(({ size }) => size),
    partsOf(FILM).map(({ length }) => length),
  );
  await office.mustRead(whole, FILM);
  assert.deepEqual(await office.upload(FILM.subarray(from), { ...more, from }), whole, 'a retry is the same write');
});

test('a repeated upload has the same manifest, also with equal parts', async () => {
  const office = await new Office().start('a');
  await office.save(FILM);
  const padded = Buffer.concat([CHANGED, Buffer.alloc(4 * MIB)]);
  assert.deepEqual(await office.save(padded, { uploadId: 'u' }), await office.upload(padded, { uploadId: 'u' }));
});

test('an abandoned upload keeps only its own parts, for a month', async () => {
  const office = await new Office().start('a');
  const first = await office.save(FILM);
  await assert.rejects(office.upload(brokenAfter(CHANGED), { uploadId: 'u' }));
  const own = office.parts.filter((key) => !keysOf(first).includes(key));
  await office.expire(NAME, 0);
  await office.sweep(3);
  assert.deepEqual([office.parts, own.length > 0], [own, true]);
  office.wallMs += 30 * 24 * HOUR_MS;
  await office.sweep(2);
  assert.deepEqual(office.keysAt('a', 'chunk'), []);
});

test('a long upload fails if the version whose parts it shares is gone', async () => {
  const office = await new Office().start('a');
  await office.save(FILM);
  async function* slow(): AsyncGenerator<Buffer, void> {
    yield await Promise.resolve(CHANGED);
    office.wallMs += 2 * HOUR_MS;
    await office.expire(NAME, 0);
  }
  await assert.rejects(office.upload(slow()), { code: 'NOT_FOUND' });
});

test('shared parts that were written apart get their copies first', async () => {
  const office = await new Office().start('a', 'b');
  office.stopRepairs();
  await office.only('a');
  await office.save(FILM, { w: 'any' });
  await office.only('a', 'b');
  const second = await office.save(CHANGED);
  assert.deepEqual(office.chunksAt('b'), keysOf(second));
});

test('a window’s upload is cut by content, and a retry has the same manifest', async () => {
  const office = await new Office().start('a');
  const send = async (): Promise<Manifest> => {
    const { id, generation } = await office.files.uploads.begin(NAME, 'u', FILM.length);
    const upload = { fileId: id, generation };
    const parts = partsOf(FILM);
    let end = 0;
    for (const bytes of parts)
      await office.files.uploads.storePart({ ...upload, bytes, offset: (end += bytes.length) - bytes.length });
    const record = {
      ...upload,
      size: end,
      contentType: 'a/b',
      hashes: parts.map(sha256),
      sizes: parts.map(({ length }) => length),
    };
    return manifestOf(await office.files.uploads.buildUploadManifest(NAME, record));
  };
  const first = await send();
  await office.keep(first);
  assert.deepEqual(await send(), first);
  await office.save(CHANGED);
  assert.ok(office.parts.length <= first.parts.length + 2);
  assert.ok((await office.files.readRange(first, MIB - 5, 2 * MIB)).equals(FILM.subarray(MIB - 5, 2 * MIB)));
});

// @tier ci, portable
test('attempts that are shorter than a part still finish', async () => {
  const office = await new Office().start('a');
  const more = { uploadId: 'u', size: FILM.length };
  for (let from = 0; from + 600_000 < FILM.length; from += PART_BYTES) {
    await assert.rejects(office.upload(brokenAfter(FILM.subarray(from, from + 600_000)), { ...more, from }), /dead/);
    assert.equal((await office.files.uploads.received(NAME, 'u')).length * PART_BYTES, from + PART_BYTES);
  }
});

test('a new version resumes after the parts that it shares', async () => {
  const office = await new Office().start('a');
  await office.save(FILM);
  const more = { uploadId: 'u', size: CHANGED.length };
  await assert.rejects(office.upload(brokenAfter(CHANGED.subarray(0, 2 * MIB)), more));
  await assert.rejects(
    office.upload(brokenAfter(CHANGED.subarray(2 * MIB, 5 * MIB)), { ...more, from: 2 * MIB }),
    /dead/,
  );
  assert.equal((await office.files.uploads.received(NAME, 'u')).length * PART_BYTES, 5 * MIB);
  const second = await office.save(CHANGED.subarray(5 * MIB), { ...more, from: 5 * MIB });
  await office.mustRead(second, CHANGED);
  assert.deepEqual(await office.upload(CHANGED.subarray(5 * MIB), { ...more, from: 5 * MIB }), second);
});

test('an interrupted upload does not hold back the other parts', async () => {
  const office = await new Office().start('a');
  const first = await office.save(FILM);
  await assert.rejects(office.upload(brokenAfter(CHANGED), { uploadId: 'u' }));
  await office.expire(NAME, 0);
  assert.equal(await office.collecting((collector) => collector.free([first.id])), true);
  assert.deepEqual(
    office.parts.filter((key) => keysOf(first).includes(key)),
    [],
  );
  assert.deepEqual(await office.files.uploads.received(NAME, 'u'), []);
});

// @tier ci, portable
test('a deletion writes only notes that a full device accepts', async () => {
  const office = await new Office().start('a');
  const { id } = await office.save(FILM);
  await Promise.all(
    Array.from({ length: 400 }, (_, at) =>
      office.files.parts.write(
        partKey({ id, generation: id, place: at + 1, hash: sha256(FILM.subarray(0, 1)) }),
        FILM.subarray(0, 1),
        { isAwaited: false },
      ),
    ),
  );
  await office.expire(NAME, 0);
  office.before = (command) => void assert.ok(command.kind !== 'put' || (command.value?.length ?? 0) < 3_500);
  assert.deepEqual([await office.collecting((collector) => collector.free([id])), office.parts], [true, []]);
});

test('parts that were written apart are verified until all have their copies', async () => {
  const office = await new Office().start('a', 'b');
  office.stopRepairs();
  await office.only('a');
  await office.save(FILM, { w: 'any' });
  await office.only('a', 'b');
  await office.save(FILM.subarray(0, 2 * MIB));
  const again = await office.save(FILM);
  assert.deepEqual(
    keysOf(again).filter((key) => !office.chunksAt('b').includes(key)),
    [],
  );
});
