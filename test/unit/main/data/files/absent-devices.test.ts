/** Files in teams whose devices go offline. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { ApiError } from '../../../../../main/contract/api-error.ts';
import type { WriteResult } from '../../../../../main/contract/index.ts';
import { importLines } from '../../../../../main/exchange/backup/transfer-import.ts';
import { Claims } from '../../../../../main/data/files/equal/claims.ts';
import { Files } from '../../../../../main/data/files/files.ts';
import type { EncodedManifest, Incoming } from '../../../../../main/data/files/uploads.ts';
import { decodeManifest, PART_BYTES, type Manifest } from '../../../../../main/base/formats/manifest.ts';
import { sha256 } from '../../../../../main/data/files/parts.ts';
import { PART_BYTES_MAX } from '../../../../../main/shared/content-cut.ts';
import { UnreplicatedFiles } from '../../../../../main/data/files/unreplicated-files.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { PARTS_BUCKET, type Command } from '../../../../../p2p/index.ts';
import { storeFormat1 } from '../../../../old-files.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';
import { collectorAt } from './collector-at.ts';
import { FileTeam } from './file-team.ts';

const HOUR_MS = 3_600_000;
const NAME = { bucket: 'films', key: 'lift.mkv' };
const INCOMING: Incoming = { ...NAME, contentType: 'video/x', uploadId: 'lift' };

/** The result of a write that reached both devices. */
const WRITTEN: WriteResult = {
  context: 'c',
  acks: 2,
  needed: 1,
  copies: ['a', 'b'].map((member) => ({ member, role: 'primary', durable: true })),
  siblings: 1,
  hereOnly: false,
};

function filesOf(team: FileTeam, roomBytes = Infinity): Files {
  return new Files({ engine: team.engine, roomBytes: () => Promise.resolve(roomBytes) });
}

/** A file with one part per letter, each filled with that letter. */
function bodyOf(letters: string, partBytes = PART_BYTES_MAX): Buffer {
  return Buffer.concat([...letters].map((letter) => Buffer.alloc(partBytes, letter)));
}

const store = (files: Files, letters: string, more: Partial<Incoming> = {}): Promise<EncodedManifest> =>
  files.uploads.store({ ...INCOMING, ...more }, Readable.from([bodyOf(letters)]));

const storeOld = (files: Files, letters: string, name = NAME): Promise<EncodedManifest> =>
  storeFormat1(files, { ...INCOMING, ...name }, bodyOf(letters, PART_BYTES));

function manifestOf({ value, contentType }: EncodedManifest): Manifest {
  const manifest = decodeManifest(value, contentType);
  assert.ok(manifest);
  return manifest;
}

async function storeHere(team: FileTeam, unreplicated: UnreplicatedFiles | undefined): Promise<void> {
  const files = new Files({
    engine: team.engine,
    roomBytes: () => Promise.resolve(Infinity),
    ...(unreplicated && { unreplicated }),
  });
  const body = bodyOf('ab');
  const { id, generation } = await files.uploads.begin(NAME, 'lift', body.length);
  for (const from of [0, PART_BYTES_MAX])
    await files.uploads.storePart({
      fileId: id,
      generation,
      offset: from,
      bytes: body.subarray(from, from + PART_BYTES_MAX),
      w: 'any',
    });
}

const onlineParts = (team: FileTeam): readonly string[] =>
  [...new Set(team.online.flatMap((name) => team.partsAt(name)))].toSorted();

/** Backup lines for a file of format 1: its parts, then its manifest under a new key. */
async function backupOf(team: FileTeam, { value, contentType }: EncodedManifest): Promise<readonly Buffer[]> {
  const lines: object[] = [];
  for (const key of onlineParts(team)) {
    const outcome = await team.engine.execute({ kind: 'get', bucket: PARTS_BUCKET, key });
    assert.ok(outcome.kind === 'read');
    const siblings = outcome.siblings.map((one) => ({
      value: Buffer.from(one.value ?? []).toString('base64'),
      encoding: 'base64',
      contentType: one.contentType,
      deleted: false,
      dot: 'AAAAAAAAAAA:1',
      writtenBy: 'a',
      writtenAt: '2026-01-01T00:00:00Z',
    }));
    lines.push({ bucket: PARTS_BUCKET, key, context: '', siblings });
  }
  lines.push({ ...NAME, value: value.toString('base64'), encoding: 'base64', contentType });
  return lines.map((line) => Buffer.from(`${JSON.stringify(line)}\n`));
}

/** Sweeps once per online device, by default two hours in the future so that unused parts are old enough to free. */
async function sweep(
  team: FileTeam,
  files: Files,
  engine: Engine,
  warned: (line: string) => void = (line) => assert.fail(line),
  dateMs = team.wallMs + 2 * HOUR_MS,
): Promise<void> {
  for (const self of team.online)
    await collectorAt(
      () => team.wallMs,
      { engine, parts: files.parts, self, earliestMs: () => dateMs },
      warned,
    ).sweep();
  await team.idle();
}

test('another file under a used upload id replaces nothing', async () => {
  const files = filesOf(await new FileTeam().start('a'));
  const first = manifestOf(await store(files, 'abc'));
  await assert.rejects(store(files, 'ax', { size: 3 * PART_BYTES_MAX }), { code: 'BAD_REQUEST' });
  assert.ok((await buffer(files.read(first))).equals(bodyOf('abc')));
  assert.deepEqual(
    await files.uploads.received(NAME, 'lift'),
    [sha256(bodyOf('a', PART_BYTES))],
    'only the parts common to both files may count as received',
  );
  const second = manifestOf(await store(files, 'axc'));
  assert.ok((await buffer(files.read(second))).equals(bodyOf('axc')));
  assert.ok((await buffer(files.read(first))).equals(bodyOf('abc')));
});

test('a file is kept while the other device is off', async () => {
  const team = await new FileTeam().start('a', 'b');
  const files = filesOf(team);
  team.stopRepairs();
  await team.only('a');
  const manifest = manifestOf(await store(files, 'abc', { w: 'any' }));
  const kept = await files.keep({ ...NAME, w: 'any' }, manifest, () => Promise.resolve(WRITTEN));
  assert.deepEqual(
    [kept.acks, kept.copies.map(({ member }) => member), kept.hereOnly],
    [1, ['a'], true],
    'a peer without the parts must not count as a copy',
  );
});

test('each part is replicated before the manifest is written', async () => {
  const team = await new FileTeam().start('a', 'b');
  const files = filesOf(team);
  team.stopRepairs();
  await team.only('a');
  await store(files, 'ab', { w: 'any' });
  const manifest = manifestOf(await store(files, 'ab', { w: 'any' }));
  await assert.rejects(
    files.keep(NAME, manifest, () => assert.fail('the manifest must not be written yet')),
    { code: 'QUORUM_UNREACHABLE' },
  );
  await team.only('a', 'b');
  assert.deepEqual(team.chunksAt('b'), []);
  assert.deepEqual(await files.keep(NAME, manifest, () => Promise.resolve(WRITTEN)), WRITTEN);
  assert.equal(team.chunksAt('b').length, 2);
});

test('local-only files are remembered across a restart', async () => {
  const team = await new FileTeam().start('a', 'b');
  const { store } = team.device();
  const open = (): Promise<UnreplicatedFiles> =>
    UnreplicatedFiles.open(testScope(new VirtualClock()), { store, parts: filesOf(team).parts });
  const before = await open();
  team.stopRepairs();
  await team.only('a');
  await storeHere(team, before);
  assert.equal(before.inherited, 0, 'files of the current run must not count as inherited');
  const after = await open();
  await after.refresh();
  assert.equal(after.inherited, 1);
  await team.only('a', 'b');
  await storeHere(team, undefined);
  await after.refresh();
  assert.deepEqual([after.inherited, (await open()).inherited], [0, 0]);
});

test('a file written with w=all has each part on all its owners', async () => {
  const team = await new FileTeam().start('a', 'b', 'c');
  const files = filesOf(team);
  team.stopRepairs();
  await team.only('a', 'b');
  const manifest = manifestOf(await store(files, 'ab'));
  const keep = (): Promise<WriteResult> => files.keep({ ...NAME, w: 'all' }, manifest, () => Promise.resolve(WRITTEN));
  await assert.rejects(keep(), { code: 'QUORUM_UNREACHABLE' });
  await team.only('a', 'b', 'c');
  await keep();
  assert.equal(team.chunksAt('c').length, 2);
});

test('a failed upload without an id leaves no parts', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  const { uploadId: _, ...nameless } = INCOMING;
  async function* broken(): AsyncGenerator<Buffer, void> {
    yield await Promise.resolve(bodyOf('ab'));
    throw new Error('the line went dead');
  }
  await assert.rejects(files.uploads.store(nameless, broken()), /went dead/);
  assert.ok(team.chunksAt('a').length > 0);
  await team.idle();
  for (let sweeps = 0; sweeps < 2; sweeps += 1) await sweep(team, files, team.engine);
  assert.deepEqual(team.chunksAt('a'), []);
});

test('an upload outlives a clock that is ahead for a while', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  const dateMs = team.wallMs;
  const look = (): Promise<void> => sweep(team, files, team.engine, undefined, dateMs);
  const begin = async (uploadId: string): Promise<void> => {
    await assert.rejects(store(files, 'ab', { uploadId, size: 3 * PART_BYTES_MAX }), { code: 'BAD_REQUEST' });
    await storeOld(files, 'ab');
  };
  await begin('before');
  team.wallMs += 40 * 24 * HOUR_MS;
  await begin('meanwhile');
  for (let sweeps = 0; sweeps < 2; sweeps += 1) await look();
  team.wallMs = dateMs;
  for (let sweeps = 0; sweeps < 2; sweeps += 1) await look();
  assert.deepEqual([team.chunksAt('a').length, team.partsAt('a').length], [4, 4]);
});

test('a note dated years ahead does not delay freeing file parts', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  const { id } = manifestOf(await storeOld(files, 'ab'));
  const rightMs = team.wallMs;
  team.wallMs += 9_000 * 24 * HOUR_MS;
  await new Claims(files.parts).claim(id, NAME, 'unused');
  team.wallMs = rightMs;
  await sweep(team, files, team.engine);
  assert.equal(team.partsAt('a').length, 2, 'the grace period must restart');
  await sweep(team, files, team.engine);
  assert.deepEqual(team.partsAt('a'), []);
});

test('an unfinished upload of format 1 is deleted after a month', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  await storeOld(files, 'ab');
  for (const [days, parts] of [
    [29, 2],
    [31, 0],
  ] as const) {
    const dateMs = team.wallMs + days * 24 * HOUR_MS;
    for (let sweeps = 0; sweeps < 2; sweeps += 1) await sweep(team, files, team.engine, undefined, dateMs);
    assert.equal(team.partsAt('a').length, parts);
  }
});

test('a resumed upload needs space only for the remainder', async () => {
  const team = await new FileTeam().start('a');
  const size = 3 * PART_BYTES_MAX;
  await store(filesOf(team), 'ab');
  await store(filesOf(team, PART_BYTES_MAX), 'abc', { size });
  assert.equal((await filesOf(team, 0).uploads.begin(NAME, 'lift', size)).stored.length, 3);
  await assert.rejects(filesOf(team, PART_BYTES_MAX).uploads.begin(NAME, 'other', size), { code: 'VALUE_TOO_LARGE' });
});

test('a read waiting for a device does not block other reads', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  const lost = manifestOf(await store(files, 'abcdefghij'));
  const there = manifestOf(await store(files, 'x', { key: 'there' }));
  let isAway = true;
  team.before = (command) =>
    isAway && command.kind === 'get' && command.key.includes(lost.id)
      ? { kind: 'unreachable', needed: 1, acks: 0, durable: 0 }
      : undefined;
  let waiting = 10;
  const readers = lost.parts.map((_, index) => files.parts.read(lost, index, true).finally(() => (waiting -= 1)));
  assert.equal((await files.parts.read(there, 0, false)).length, PART_BYTES_MAX);
  assert.equal(waiting, 10);
  isAway = false;
  await Promise.all(readers);
});

test('a file that gains a reference during a sweep is kept', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  const record = await storeOld(files, 'abc');
  await new Claims(files.parts).claim(manifestOf(record).id, NAME, 'unused');
  team.before = async ({ kind }) => {
    if (kind === 'buckets') await team.engine.execute({ kind: 'put', ...NAME, ...record });
    return undefined;
  };
  const engine = team.engine;
  // The scan of all buckets has already passed this one.
  const { execute } = engine;
  Object.assign(engine, {
    execute: (command: Parameters<typeof execute>[0]) =>
      command.kind === 'list' && command.bucket === NAME.bucket
        ? Promise.resolve({ kind: 'listed', entries: [], next: undefined, partial: [] })
        : execute(command),
  });
  await sweep(team, files, engine);
  assert.equal(team.partsAt('a').length, 3);
});

/** Deletes a file's parts, and copies the file to another key just before the first matching write. */
async function keptWhileFreed(
  isThen: (command: Extract<Command, { readonly kind: 'put' }>) => boolean,
): Promise<{ readonly parts: number; readonly isThere: boolean }> {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  const manifest = manifestOf(await storeOld(files, 'abc'));
  await new Claims(files.parts).claim(manifest.id, NAME, 'unused');
  let keeping: Promise<boolean> | undefined;
  const keep = (): Promise<boolean> =>
    files
      .keep({ ...NAME, key: 'copy' }, manifest, () => Promise.resolve(WRITTEN))
      .then(
        () => true,
        (error: unknown) => (assert.equal((error as ApiError).code, 'NOT_FOUND'), false),
      );
  team.before = async (command) => {
    if (keeping !== undefined || command.kind !== 'put' || !isThen(command)) return undefined;
    keeping = keep();
    await Promise.race([keeping, team.idle()]);
    return undefined;
  };
  await new Claims(files.parts).drop(manifest.id);
  return { isThere: (await keeping) ?? assert.fail('nothing was freed'), parts: team.partsAt('a').length };
}

test('a file copied while its parts are being freed stays complete', async () => {
  assert.deepEqual(await keptWhileFreed(() => true), { isThere: true, parts: 3 });
  assert.deepEqual(await keptWhileFreed(({ key, value }) => value === undefined && key.startsWith('part/')), {
    isThere: false,
    parts: 0,
  });
});

test('an unreadable file does not block the sweep', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  const names = ['one', 'two', 'three'].map((key) => ({ bucket: 'films', key }));
  for (const name of names)
    await new Claims(files.parts).claim(manifestOf(await storeOld(files, 'a', name)).id, name, 'unused');
  const ids = [...new Set(team.partsAt('a').map((key) => key.split('/')[1]))];
  let refused: string | undefined;
  team.before = (command) => {
    if (command.kind !== 'get' || command.bucket !== 'films') return undefined;
    refused ??= command.key;
    return command.key === refused ? { kind: 'unreachable', needed: 2, acks: 1, durable: 0 } : undefined;
  };
  const told: string[] = [];
  await sweep(team, files, team.engine, (line) => told.push(line));
  assert.deepEqual(
    team.partsAt('a').map((key) => key.split('/')[1]),
    ids.slice(0, 1),
    'only the unreadable file may remain',
  );
  assert.equal(told.length, 1);
});

test('an interrupted deletion is resumed', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  const { id } = manifestOf(await storeOld(files, 'abc'));
  await new Claims(files.parts).claim(id, NAME, 'unused');
  let deletions = 0;
  team.before = (command) => {
    if (command.kind !== 'put' || command.value !== undefined) return undefined;
    deletions += 1;
    return deletions > 2 ? { kind: 'unreachable', needed: 2, acks: 1, durable: 1 } : undefined;
  };
  await assert.rejects(new Claims(files.parts).drop(id), { code: 'QUORUM_UNREACHABLE' });
  await team.idle();
  assert.equal(team.partsAt('a').length, 1);
  team.before = () => undefined;
  await sweep(team, files, team.engine);
  assert.deepEqual(team.partsAt('a'), []);
  assert.deepEqual(await new Claims(files.parts).owners(id), []);
});

test('a deletion interrupted at its end leaves no note behind', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  // This key's claim sorts before the deletion note.
  const name = { ...NAME, key: 'door.mkv' };
  const { id } = manifestOf(await storeOld(files, 'x', name));
  await new Claims(files.parts).claim(id, name, 'unused');
  let deletions = 0;
  const notesLeft = async (breaksAt: number): Promise<readonly string[]> => {
    team.before = (command) => {
      const isNote = command.kind === 'put' && command.value === undefined && command.key.startsWith('file/');
      if (isNote) deletions += 1;
      return isNote && deletions >= breaksAt ? { kind: 'unreachable', needed: 1, acks: 0, durable: 0 } : undefined;
    };
    await new Claims(files.parts).drop(id).catch(() => undefined);
    const listed = await team.engine.execute({ kind: 'list', bucket: PARTS_BUCKET, prefix: `file/${id}/`, limit: 10 });
    return listed.kind === 'listed' ? listed.entries.map(({ key }) => key) : assert.fail(listed.kind);
  };
  assert.equal(
    (await notesLeft(2)).filter((key) => !key.endsWith('/going')).length,
    1,
    'one note must remain, so that the deletion can resume',
  );
  assert.deepEqual(await notesLeft(Infinity), []);
});

test('freeing file parts does not need all devices online at once', async () => {
  const team = await new FileTeam().start('a', 'b', 'c');
  const files = filesOf(team);
  await new Claims(files.parts).claim(manifestOf(await storeOld(files, 'ab')).id, NAME, 'kept');
  const sweepWithout = async (name: string): Promise<number> => {
    await team.only(...['a', 'b', 'c'].filter((other) => other !== name));
    await sweep(team, files, team.engine);
    return team.partsAt('a').length;
  };
  assert.deepEqual(
    [await sweepWithout('b'), await sweepWithout('b'), await sweepWithout('b')],
    [2, 2, 2],
    'the parts must stay while b may be using them',
  );
  assert.deepEqual(
    [await sweepWithout('c'), await sweepWithout('b')],
    [2, 0],
    'the parts must be freed once every device has been online',
  );
});

test('an offline leaving device still blocks freeing file parts', async () => {
  for (const [status, parts] of [
    ['leaving', 2],
    ['left', 0],
  ] as const) {
    const team = await new FileTeam().start('a');
    const files = filesOf(team);
    await new Claims(files.parts).claim(manifestOf(await storeOld(files, 'ab')).id, NAME, 'kept');
    const self = team.engine.members()[0]!;
    const other = { ...self, record: { ...self.record, member: 'b', status }, liveness: 'down' } as const;
    const engine = { ...team.engine, members: () => [self, other] };
    for (let look = 0; look < 3; look += 1) await sweep(team, files, engine);
    assert.equal(team.partsAt('a').length, parts);
  }
});

// @tier ci, portable
test('a file added again on an offline device is kept', async () => {
  const team = await new FileTeam().start('a', 'b', 'c');
  const files = filesOf(team);
  const first = manifestOf(await storeOld(files, 'ab'));
  await new Claims(files.parts).claim(first.id, NAME, 'kept');
  await sweep(team, files, team.engine);
  assert.deepEqual(
    (await new Claims(files.parts).owners(first.id)).map(({ state }) => state),
    ['unused'],
  );

  await team.only('b');
  const again = manifestOf(await store(files, 'ab', { w: 'any' }));
  assert.deepEqual(manifestOf(await store(files, 'ab', { w: 'any' })), again, 'a retry must produce the same manifest');
  await team.only('a', 'c');
  await sweep(team, files, team.engine);
  assert.deepEqual(team.partsAt('a'), [], 'the parts must be freed once b has been online');
  await team.only('a', 'b', 'c');
  assert.ok((await buffer(files.read(again))).equals(bodyOf('ab')));
});

test('an upload of unknown size stops when the disk is full', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team, 0);
  const body = Readable.from(Array.from({ length: 200 }, (_, index) => Buffer.alloc(PART_BYTES_MAX, index)));
  await assert.rejects(files.uploads.store(INCOMING, body), { code: 'VALUE_TOO_LARGE' });
  assert.ok(team.chunksAt('a').length < 128);
});

test('a device without the settings of the parts bucket reads the latest version of a note', async () => {
  const team = await new FileTeam().start('a');
  const { parts } = filesOf(team);
  for (const state of ['coming', 'kept', 'unused']) {
    const version = { value: Buffer.from(JSON.stringify({ state })), contentType: 'application/json', writeId: state };
    await team.engine.execute({ kind: 'put', bucket: PARTS_BUCKET, key: 'note', context: '', ...version });
    assert.deepEqual((await parts.quorumNote('note'))?.facts, { state });
  }
});

// @tier ci, portable
test('a file imported offline survives when other devices free its parts', async () => {
  const team = await new FileTeam().start('a', 'b', 'c', 'd');
  const files = filesOf(team);
  const record = await storeOld(files, 'ab');
  const first = manifestOf(record);
  const backup = await backupOf(team, record);
  await new Claims(files.parts).claim(first.id, NAME, 'kept');
  await sweep(team, files, team.engine);

  // The sweep on a and b needs two of the key's three owners, so the import on c and d needs `fallback`.
  await team.only('c', 'd');
  const bringBack = async (): Promise<Manifest> => {
    const report = await importLines(team.engine, Readable.from(backup), {
      dryRun: false,
      fallback: { note: async () => undefined },
    });
    assert.deepEqual(report.failed, []);
    const outcome = await team.engine.execute({ kind: 'get', ...NAME, r: 'one' });
    assert.ok(outcome.kind === 'read' && outcome.siblings[0]?.value !== undefined);
    return manifestOf({ value: Buffer.from(outcome.siblings[0].value), contentType: outcome.siblings[0].contentType });
  };
  const returned = await bringBack();
  assert.deepEqual(await bringBack(), returned, 'the same backup must restore the same file');
  await team.only('a', 'b');
  await sweep(team, files, team.engine);
  assert.deepEqual(onlineParts(team), [], 'the parts must be freed once every device has been online');
  await team.only('a', 'b', 'c', 'd');
  await team.until(() =>
    returned.parts.every(({ key }) =>
      team.engine.ownersOf(PARTS_BUCKET, key).every((owner) => team.partsAt(owner).includes(key)),
    ),
  );
  assert.ok((await buffer(files.read(returned))).equals(bodyOf('ab', PART_BYTES)));
  await sweep(team, files, team.engine);
  assert.deepEqual(await new Claims(files.parts).owners(first.id), [], 'no claim on the old id may remain');
  const rehearsed = await importLines(team.engine, Readable.from(backup), { dryRun: true });
  assert.deepEqual([rehearsed.written, rehearsed.present], [0, 1]);
  const parts = onlineParts(team);
  assert.deepEqual(await bringBack(), returned, 'a later import must not create a second version');
  assert.deepEqual(onlineParts(team), parts);
});

test('a device alone imports a file, and notes that others lack it', async () => {
  const old = await new FileTeam().start('a');
  const backup = await backupOf(old, await storeOld(filesOf(old), 'ab'));
  const team = await new FileTeam().start('a', 'b', 'c');
  await team.only('a');
  const noted = new Set<string>();
  const { failed, written } = await importLines(team.engine, Readable.from(backup), {
    dryRun: false,
    fallback: { note: (id) => Promise.resolve(void noted.add(id)) },
  });
  assert.deepEqual([failed, written], [[], 1]);
  const outcome = await team.engine.execute({ kind: 'get', ...NAME, r: 'one' });
  assert.ok(outcome.kind === 'read' && outcome.siblings[0]?.value !== undefined);
  const returned = manifestOf({
    value: Buffer.from(outcome.siblings[0].value),
    contentType: outcome.siblings[0].contentType,
  });
  assert.ok((await buffer(filesOf(team).read(returned))).equals(bodyOf('ab', PART_BYTES)));
  assert.deepEqual([...noted], [returned.id]);
});

test('a resumable upload over the quota leaves no parts', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  await files.folders.limit(NAME.bucket, 2 * PART_BYTES_MAX);
  await assert.rejects(store(files, 'abc'), { code: 'VALUE_TOO_LARGE' });
  assert.equal(team.chunksAt('a').length, 2);
  await team.idle();
  for (let sweeps = 0; sweeps < 2; sweeps += 1) await sweep(team, files, team.engine);
  assert.deepEqual(team.chunksAt('a'), []);
});

test('a folder is counted once after its quota was raised', async () => {
  const team = await new FileTeam().start('a');
  const files = filesOf(team);
  await files.folders.limit(NAME.bucket, PART_BYTES_MAX);
  let counts = 0;
  team.before = ({ kind, bucket }: { readonly kind: string; readonly bucket?: string }) => {
    if (kind === 'list' && bucket === NAME.bucket) counts += 1;
    return undefined;
  };
  async function* body(): AsyncGenerator<Buffer, void> {
    yield bodyOf('a');
    await files.folders.limit(NAME.bucket, 9 * PART_BYTES_MAX);
    yield bodyOf('bcdef');
  }
  await files.uploads.store(INCOMING, body());
  assert.equal(counts, 2, 'expected one count before the first part, and one at the old quota');
});
