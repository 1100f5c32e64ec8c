// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Intact records on a single computer's disk must stay recoverable. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import type { ImportReport } from '../../../../../main/contract/index.ts';
import { startMember, type Member } from '../../../../../main/server/member/member.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';
import { openStoredRecords } from '../../../../../main/exchange/backup/stored-records.ts';
import { encodeManifest, storedTypeOf } from '../../../../../main/base/formats/manifest.ts';
import { manifestFor } from '../../data/files/manifests.ts';
import { EMPTY_CONTEXT, only, unionOf } from '../../../../../p2p/causality/causal-context.ts';
import { compareDots, parseDot } from '../../../../../p2p/causality/dot.ts';
import { encodeObject } from '../../../../../p2p/causality/object-codec.ts';
import { keyRef } from '../../../../../p2p/ring/position.ts';
import type { Dot } from '../../../../../p2p/types.ts';
import { PARTS_BUCKET } from '../../../../../p2p/buckets.ts';
import { openStore, readIntoBuffer, type ReadAt } from '../../../../../storage/index.ts';
import { objectKey } from '../../../../../storage/base/keyspace.ts';
import { commitText } from '../../data/search/stored-texts.ts';
import { spoilRow } from '../../../../contract/spoil-row.ts';
import { layoutOf, spoil, tablesOf } from '../../../storage/tables/table-samples.ts';

const NOBODY = { passphrase: () => Promise.reject(new Error('nobody knows it')), keychain: undefined };
const RECORD = { bucket: 'notes', key: 'work' };

const root = mkdtempSync(join(tmpdir(), 'ringleaf-own-'));
const running: Member[] = [];
after(async () => {
  for (const member of running) await member.stop();
  rmSync(root, { recursive: true, force: true });
});

const started = (dataDir: string, ...args: readonly string[]): Promise<Member> =>
  startedWith(realParts, dataDir, ...args);

async function startedWith(parts: typeof realParts, dataDir: string, ...args: readonly string[]): Promise<Member> {
  const options = parseStartOptions(
    ['--data-dir', dataDir, '--listen', '/ip4/127.0.0.1/tcp/0', '--no-mdns', '--no-dht', ...args],
    {},
  );
  const member = await startMember(options, () => undefined, NOBODY, parts);
  running.push(member);
  return member;
}

const put = (member: Member, value: string, seen?: string) =>
  member.dispatch.call('put', {
    ...RECORD,
    value,
    encoding: 'utf8',
    contentType: 'text/plain',
    ...(seen !== undefined && { context: seen }),
  });
const valuesIn = async (member: Member) =>
  (await member.dispatch.call('get', RECORD)).siblings.map(({ value }) => value);

test('ST-133 one computer keeps its records when CURRENT is emptied', async () => {
  const dataDir = join(root, 'emptied');
  const before = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  await put(before, 'a week of work');
  await before.stop();
  const current = join(dataDir, 'store', 'CURRENT');
  writeFileSync(current, Buffer.alloc(statSync(current).size));
  const member = await started(dataDir);
  assert.deepEqual(await valuesIn(member), ['a week of work']);
  assert.match((await member.dispatch.call('status', {})).warnings.join('\n'), /with 1 record; .*store\.damaged-1/);
  await put(member, 'goes on');
  await member.stop();
});

async function broughtBack(
  member: Member,
  choice: { readonly from: string; readonly dryRun: boolean; readonly bringBack?: boolean },
): Promise<ImportReport> {
  const { from, dryRun, bringBack = false } = choice;
  const { id } = await member.dispatch.call('openBackupRestore', { name: from, from });
  await member.dispatch.call('previewBackupRestore', { id, bringBack });
  const preview = await reportOf(member, id);
  if (dryRun) return preview;
  await member.dispatch.call('runBackupRestore', { id });
  return reportOf(member, id);
}

async function imported(member: Member, file: string): Promise<ImportReport> {
  const { id } = await member.dispatch.call('openBackupRestore', { name: file });
  await member.dispatch.call('uploadBackup', { id, bytes: readFileSync(file).toString('base64') });
  await member.dispatch.call('runBackupRestore', { id });
  return reportOf(member, id);
}

async function reportOf(member: Member, id: string): Promise<ImportReport> {
  const job = await member.dispatch.call('awaitJob', { id });
  if (job.error !== undefined) throw Object.assign(new Error(job.error.message), job.error);
  return job.kind === 'backup-restore' ? job.details.report : assert.fail();
}

const LAUNCHER = fileURLToPath(new URL('../../../../../main/ringleaf.js', import.meta.url));

/** @returns the command's stderr. */
async function exported(...args: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, [LAUNCHER, 'export', ...args], { stdio: ['ignore', 'ignore', 'pipe'] });
  return text(child.stderr);
}

test('records are exported from a folder whose key is locked', async () => {
  const [locked, backup] = [join(root, 'locked'), join(root, 'backup.jsonl')];
  const before = await started(locked, '--create-team', 'Alone', '--partitions', '8');
  await put(before, 'a week of work');
  await before.dispatch.call('setBucket', { bucket: 'notes', merging: 'people' });
  assert.match(await exported('--from', locked), /Close it first/);
  await before.stop();
  writeFileSync(join(locked, 'identity.key'), 'nobody can read this');
  assert.equal(await exported('--from', locked, '--file', backup), '');
  assert.match(await exported('--from', root), /is not a Ringleaf data folder/);
  const member = await started(join(root, 'fresh'), '--create-team', 'Anew', '--partitions', '16');
  const { written, failures, settings } = await imported(member, backup);
  assert.deepEqual([written, failures, settings.written], [1, 0, 1]);
  assert.deepEqual(await valuesIn(member), ['a week of work']);
  await member.stop();
});

test('records are exported from a read-only disk', async () => {
  const dataDir = join(root, 'read-only');
  const before = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  await put(before, 'a week of work');
  await before.stop();
  const states = () =>
    readdirSync(dataDir, { recursive: true, encoding: 'utf8' }).map(
      (name) => `${name} ${statSync(join(dataDir, name)).mtimeMs}`,
    );
  const was = states();
  const records = await openStoredRecords(dataDir, undefined, {
    isReadOnly: () => Promise.resolve(true),
    readAt: readIntoBuffer,
  });
  let backup = '';
  for await (const line of records?.lines ?? []) backup += line;
  await records?.close();
  assert.match(backup, /a week of work/);
  assert.deepEqual(states(), was);
});

/** @returns The store of a member that wrote thirty notes, which are in its log. */
async function storeOfNotes(name: string): Promise<string> {
  const dataDir = join(root, name);
  const member = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  for (let index = 0; index < 30; index += 1)
    await member.dispatch.call('put', {
      bucket: 'notes',
      key: `note ${index}`,
      value: `${index} `.repeat(1_500),
      encoding: 'utf8',
      contentType: 'text/plain',
    });
  await member.stop();
  return join(dataDir, 'store');
}

/** Exports from a read-only disk on which one sector of a file is unreadable. */
async function exportedWithout(
  store: string,
  name: string,
  sectorAt: number,
): Promise<{ notes: number; lacksSome: boolean; warnings: string }> {
  const { ino } = statSync(join(store, name));
  const failing: ReadAt = async (file, into, offset) => {
    if ((await file.stat()).ino === ino && offset < sectorAt + 4096 && offset + into.length > sectorAt)
      throw Object.assign(new Error('Input/output error'), { code: 'EIO' });
    return readIntoBuffer(file, into, offset);
  };
  const records =
    (await openStoredRecords(store, undefined, { isReadOnly: () => Promise.resolve(true), readAt: failing })) ??
    assert.fail();
  let notes = 0;
  for await (const line of records.lines) notes += line.match(/"note \d+"/g)?.length ?? 0;
  const lacksSome = records.lacksSome();
  await records.close();
  return { notes, lacksSome, warnings: records.warnings.join() };
}

test('an unreadable sector does not prevent exporting other records', async () => {
  const store = await storeOfNotes('failing');
  // Reopening moves the log's contents into tables.
  await (await openStore({ dir: store })).close();
  const [table = assert.fail()] = tablesOf(store);
  const { notes, warnings } = await exportedWithout(store, table, 0);
  assert.ok(notes > 10, `${notes} notes were exported`);
  assert.match(warnings, /cannot be read/);
});

test('an export reports records lost with a log sector', async () => {
  const store = await storeOfNotes('failing-log');
  const log = readdirSync(store).findLast((name) => name.endsWith('.log')) ?? assert.fail();
  const { notes, lacksSome } = await exportedWithout(store, log, 32 * 1024);
  assert.ok(notes > 10 && notes < 30, `${notes} notes were exported`);
  assert.equal(lacksSome, true);
});

test('ST-135 after losing the key, one call imports the records', async () => {
  const dataDir = join(root, 'keyless');
  const before = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  await put(before, 'a week of work');
  await before.stop();
  rmSync(join(dataDir, 'identity.key'));
  const offered = async (member: Member) => (await member.dispatch.call('status', {})).setAside;
  const [first, foreign] = [await started(dataDir), [{ folder: 'store.foreign-1', team: 'Alone' }]];
  assert.deepEqual(await offered(first), foreign);
  await first.stop();
  const member = await started(dataDir, '--create-team', 'Anew', '--partitions', '16');
  assert.deepEqual(await offered(member), foreign, 'the offer must survive a restart');
  const take = (dryRun: boolean): Promise<ImportReport> => broughtBack(member, { dryRun, from: 'store.foreign-1' });
  assert.deepEqual([(await take(true)).written, (await offered(member))?.length], [1, 1]);
  const { written, failures } = await take(false);
  assert.deepEqual(
    [written, failures, await valuesIn(member), await offered(member)],
    [1, 0, ['a week of work'], undefined],
  );
  assert.equal((await take(false)).present, 1, 'a second import must find the record present');
  await member.stop();
});

test('an export of a folder says what it leaves out', async () => {
  const [dataDir, backup] = [join(root, 'spoilt'), join(root, 'spoilt.jsonl')];
  const member = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  await put(member, 'lost');
  await member.dispatch.call('put', {
    bucket: 'notes',
    key: 'other',
    value: 'there',
    encoding: 'utf8',
    contentType: 'text/plain',
  });
  await member.stop();
  await spoilRow(join(dataDir, 'store'), objectKey(keyRef(RECORD.bucket, RECORD.key, 8)));
  const before = readFileSync(backup, { encoding: 'utf8', flag: 'a+' });
  assert.match(await exported('--from', dataDir, '--file', backup), /damaged on this disk\. Use --reachable/);
  assert.equal(readFileSync(backup, 'utf8'), before);
  assert.match(
    await exported('--from', dataDir, '--file', backup, '--reachable'),
    /Some records are damaged on this disk/,
  );
  assert.match(readFileSync(backup, 'utf8'), /^[^\n]*"key":"other"[^\n]*\n$/);
});

test('records lost with part of a file are reported every time', async () => {
  const [dataDir, from, backup] = [join(root, 'gaps'), 'store.removed-1', join(root, 'gaps.jsonl')];
  const before = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  for (let index = 0; index < 30; index += 1)
    await before.dispatch.call('put', {
      bucket: 'notes',
      key: `note ${index}`,
      value: `${index} `.repeat(1_500),
      encoding: 'utf8',
      contentType: 'text/plain',
    });
  await before.stop();
  const aside = join(dataDir, from);
  cpSync(join(dataDir, 'store'), aside, { recursive: true });
  // Reopening moves the log's contents into tables.
  await (await openStore({ dir: aside })).close();
  const [table = assert.fail()] = tablesOf(aside);
  const { data } = layoutOf(readFileSync(join(aside, table)));
  const { offset } = data.find(({ from }) => from[0] === objectKey(keyRef('notes', 'any', 8))[0]) ?? assert.fail();
  spoil(aside, table, [
    [offset + 7, 0x35],
    [offset + 99, 0x53],
  ]);
  for (const _ of ['first', 'second'])
    assert.match(
      await exported('--from', aside, '--file', backup, '--reachable'),
      /Some records are damaged on this disk/,
    );
  assert.ok(readFileSync(backup, 'utf8').split('\n').length <= 30);
  cpSync(aside, join(root, 'gaps-now', from), { recursive: true });
  const member = await started(join(root, 'gaps-now'), '--create-team', 'Anew', '--partitions', '8');
  for (const dryRun of [true, false, false]) assert.equal((await broughtBack(member, { from, dryRun })).failures, 1);
  assert.equal(
    (await member.dispatch.call('status', {})).setAside?.length,
    1,
    'the offer must stay while records are missing',
  );
  await member.stop();
});

test('ST-135 records replaced since archiving are restored only on request', async () => {
  const [dataDir, from] = [join(root, 'changed'), 'store.removed-1'];
  const before = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  await put(before, 'older');
  await before.stop();
  cpSync(join(dataDir, 'store'), join(dataDir, from), { recursive: true });
  const member = await started(dataDir);
  await put(member, 'newer', (await member.dispatch.call('get', RECORD)).context ?? undefined);
  const { written, superseded } = await broughtBack(member, { from, dryRun: true });
  assert.deepEqual([written, superseded], [0, 1]);
  assert.equal((await broughtBack(member, { from, dryRun: true, bringBack: true })).broughtBack, 1);
  await assert.rejects(broughtBack(member, { from: '../changed/store', dryRun: true }), { code: 'NOT_FOUND' });
  await member.stop();
});

test('AE-32 the only computer gets a damaged record back from its history or a backup', async () => {
  const [dataDir, backup] = [join(root, 'damaged'), join(root, 'before.jsonl')];
  let member = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  const { context } = await put(member, 'first');
  await put(member, 'second', context);
  await member.stop();
  await exported('--from', dataDir, '--file', backup);
  const damage = async (): Promise<void> => {
    await spoilRow(join(dataDir, 'store'), objectKey(keyRef(RECORD.bucket, RECORD.key, 8)));
    member = await started(dataDir);
    await assert.rejects(valuesIn(member));
  };
  await damage();
  const { versions } = await member.dispatch.call('history', RECORD);
  assert.deepEqual(
    versions.map(({ value }) => value),
    ['first'],
  );
  await put(member, 'first');
  assert.deepEqual(await valuesIn(member), ['first']);
  await member.stop();
  await damage();
  const { written, failures } = await imported(member, backup);
  assert.deepEqual([written, failures], [1, 0]);
  assert.deepEqual(await valuesIn(member), ['second']);
  await member.stop();
});

test('ST-135 records that are damaged on the disk are named', async () => {
  const [dataDir, from] = [join(root, 'half'), 'store.removed-1'];
  const before = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  await put(before, 'lost');
  await before.stop();
  cpSync(join(dataDir, 'store'), join(dataDir, from), { recursive: true });
  await spoilRow(join(dataDir, from), objectKey(keyRef(RECORD.bucket, RECORD.key, 8)));
  const member = await started(dataDir);
  const { failures, failed } = await broughtBack(member, { from, dryRun: true });
  assert.equal(failures, 1);
  assert.match(failed[0]?.error.message ?? '', /damaged on this disk/);
  assert.equal(
    (await member.dispatch.call('status', {})).setAside?.length,
    1,
    'the offer must stay while records are missing',
  );
  await member.stop();
});

test('ST-136 a damaged store is offered until its records are back', async () => {
  const [dataDir, from] = [join(root, 'mended'), 'store.behind-1'];
  const before = await started(join(root, 'older'), '--create-team', 'Orchard', '--partitions', '8');
  await put(before, 'written alone');
  const actor = parseDot((await before.dispatch.call('get', RECORD)).siblings[0]?.dot ?? '')?.actor;
  await before.stop();
  cpSync(join(root, 'older', 'store'), join(dataDir, from), { recursive: true });
  writeFileSync(
    join(dataDir, from, 'ringleaf.json'),
    JSON.stringify({ team: 'Orchard', isDone: false, writes: [{ actor, after: 0 }] }),
  );
  rmSync(join(dataDir, from, 'CURRENT'));
  const member = await started(dataDir, '--create-team', 'Orchard', '--partitions', '8');
  const offered = async () => (await member.dispatch.call('status', {})).setAside?.length ?? 0;
  assert.deepEqual([(await broughtBack(member, { from, dryRun: true })).written, await offered()], [1, 1]);
  const { written, failures } = await broughtBack(member, { from, dryRun: false });
  assert.deepEqual([written, failures, await valuesIn(member), await offered()], [1, 0, ['written alone'], 0]);
  await member.stop();
});

test('MB-112 a second leave does not undo a forced one', async () => {
  const ada = await started(join(root, 'ada'), '--create-team', 'Hall', '--partitions', '8');
  await ada.online;
  const { invite } = await ada.dispatch.call('invite', {});
  const ben = await started(join(root, 'ben'), '--join', invite);
  await ben.online;
  await put(ada, 'a week of work');
  const upMembers = async () => (await ada.dispatch.call('members', {})).filter(({ status }) => status === 'up').length;
  while ((await upMembers()) < 2) await delay(20);
  const leaving = ada.dispatch.call('leave', { force: true });
  while ((await ada.dispatch.call('status', {})).membership?.status !== 'left') await delay(1);
  await ada.dispatch.call('leave', {}).catch(() => undefined);
  assert.equal((await leaving).status, 'left');
  assert.deepEqual((await ada.dispatch.call('status', {})).setAside, [{ folder: 'store.left-1', team: 'Hall' }]);
  await Promise.all([ada.stop(), ben.stop()]);
});

test('MB-116 a removed device joins another team without a credentials file', async () => {
  const ada = await started(join(root, 'remover'), '--create-team', 'Old', '--partitions', '8');
  await ada.online;
  const { invite } = await ada.dispatch.call('invite', {});
  const dataDir = join(root, 'removed');
  const ben = await started(dataDir, '--join', invite);
  await ben.online;
  while ((await ada.dispatch.call('members', {})).length < 2) await delay(20);
  await ada.dispatch.call('removeMember', { member: ben.ready.memberId });
  while ((await ben.dispatch.call('status', {})).membership?.status !== 'removed') await delay(20);
  rmSync(join(dataDir, 'team.charter'), { force: true });
  mkdirSync(join(dataDir, 'team.charter'));
  await ben.dispatch.call('createTeam', { name: 'Next', partitions: 8 });
  assert.equal((await ben.dispatch.call('status', {})).team?.name, 'Next');
  await Promise.all([ada.stop(), ben.stop()]);
});

test('MB-114 leaving with a full disk completes once there is space', async () => {
  const dataDir = join(root, 'full');
  const disk = { isFull: false };
  const parts = {
    ...realParts,
    openStore: (dir: string) =>
      disk.isFull ? Promise.reject(new Error('no space left on device')) : realParts.openStore(dir),
  };
  const member = await startedWith(parts, dataDir, '--create-team', 'Alone', '--partitions', '8');
  await put(member, 'a week of work');
  disk.isFull = true;
  const status = () => member.dispatch.call('status', {});
  assert.equal((await member.dispatch.call('leave', { force: true, timeoutMs: 1_000 })).status, 'leaving');
  while (!/has no database.*no space left/.test((await status()).warnings.join())) await delay(20);
  disk.isFull = false;
  while ((await status()).setAside === undefined) await delay(20);
  assert.doesNotMatch((await status()).warnings.join(), /no space left/);
  await member.dispatch.call('createTeam', { name: 'Next', partitions: 8 });
  assert.equal((await broughtBack(member, { from: 'store.left-1', dryRun: false })).written, 1);
  disk.isFull = true;
  // The timeout makes this call return before leaving completes.
  await member.dispatch.call('leave', { force: true, timeoutMs: 1 });
  while ((await status()).team !== null) await delay(20);
  await member.stop();
  const later = await started(dataDir);
  assert.deepEqual(
    (await later.dispatch.call('status', {})).setAside?.map(({ folder }) => folder),
    ['store.left-2'],
  );
  await later.stop();
});

test('importing an archived store does not undo newer writes', async () => {
  const dataDir = join(root, 'replaced');
  const before = await started(dataDir, '--create-team', 'Alone', '--partitions', '8');
  await put(before, 'older');
  await before.stop();
  const [aside, backup] = [join(dataDir, 'store.removed-1'), join(dataDir, 'found.jsonl')];
  cpSync(join(dataDir, 'store'), aside, { recursive: true });
  const member = await started(dataDir);
  const { context: seen } = await member.dispatch.call('get', RECORD);
  await put(member, 'newer', seen);
  const warning = await exported('--from', aside, '--file', backup);
  assert.match(warning, /^ringleaf: importing this archive .* use --unsynced\n$/);
  const { written, superseded } = await imported(member, backup);
  assert.deepEqual([written, superseded], [0, 1]);
  assert.deepEqual(await valuesIn(member), ['newer']);
  await member.stop();
});

test('an export includes hints for other devices', async () => {
  const dir = join(root, 'hinted');
  const store = await openStore({ dir });
  const sibling = {
    dot: { actor: store.identity.actor, counter: 1 },
    value: Buffer.from('owed'),
    contentType: 'text/plain',
    writtenBy: 'ben',
    writtenAt: 1,
    writeId: '',
    seen: EMPTY_CONTEXT,
  };
  const object = encodeObject({
    context: { upper: new Map([[sibling.dot.actor, 1]]), except: [] },
    siblings: [sibling],
  });
  await store.commit([{ kind: 'hint', target: 'away', ref: keyRef('notes', 'hinted', 8), object }]);
  // A hint yields no further record if the local copy includes it.
  await commitText(store, { bucket: 'notes', key: 'own', text: 'kept', partitions: 8 });
  const ref = keyRef('notes', 'own', 8);
  await store.commit([{ kind: 'hint', target: 'away', ref, object: (await store.read(ref)) ?? assert.fail() }]);
  await store.close();
  const records = (await openStoredRecords(dir)) ?? assert.fail();
  let lines = '';
  for await (const line of records.lines) lines += line;
  await records.close();
  assert.match(
    lines,
    /^\{"bucket":"notes","key":"own",[^\n]*"value":"kept"[^\n]*\n\{"bucket":"notes","key":"hinted",[^\n]*"value":"owed"[^\n]*\n$/,
  );
});

test('RP-13 only local-only writes are imported from a stale store', async () => {
  const [dataDir, from] = [join(root, 'too-old'), 'store.behind-1'];
  const before = await started(dataDir, '--create-team', 'Orchard', '--partitions', '8');
  await put(before, 'theirs');
  const [theirs] = (await before.dispatch.call('get', RECORD)).siblings;
  const known = parseDot(theirs?.dot ?? '') ?? assert.fail();
  await before.stop();

  const store = await openStore({ dir: join(dataDir, from) });
  const hold = async (
    bucket: string,
    key: string,
    values: readonly (readonly [Dot, Uint8Array, string])[],
  ): Promise<void> => {
    const siblings = values.map(([dot, value, contentType]) => ({
      dot,
      value,
      contentType,
      writtenBy: 'ada',
      writtenAt: 1,
      writeId: '',
      seen: EMPTY_CONTEXT,
    }));
    const context = unionOf(siblings.map(({ dot }) => only(dot)));
    await store.commit([
      {
        kind: 'hint',
        target: 'away',
        ref: keyRef(bucket, key, 8),
        object: encodeObject({ context, siblings: siblings.toSorted((a, b) => compareDots(a.dot, b.dot)) }),
      },
    ]);
  };
  const [older, alone] = [
    (counter: number) => ({ actor: 'older', counter }),
    (counter: number) => ({ actor: 'alone', counter }),
  ];
  const bytes = Buffer.from('a picture of last year');
  const picture = manifestFor([bytes], 'image/png');
  await hold(RECORD.bucket, RECORD.key, [
    [known, Buffer.from('theirs'), 'text/plain'],
    [alone(8), Buffer.from('mine'), 'text/plain'],
  ]);
  await hold('notes', 'deleted since', [[older(1), Buffer.from('x'), 'text/plain']]);
  await hold('notes', 'known, then deleted', [[alone(7), Buffer.from('x'), 'text/plain']]);
  await hold('notes', 'renamed alone', [[alone(9), encodeManifest(picture), storedTypeOf(picture)]]);
  await hold(PARTS_BUCKET, picture.parts[0]?.key ?? '', [[older(2), bytes, 'application/vnd.ringleaf.part']]);
  await store.close();
  writeFileSync(
    join(dataDir, from, 'ringleaf.json'),
    JSON.stringify({ team: 'Orchard', isDone: false, writes: [{ actor: 'alone', after: 7 }] }),
  );

  const member = await started(dataDir);
  assert.deepEqual((await member.dispatch.call('status', {})).setAside, [{ folder: from, team: 'Orchard' }]);
  assert.equal((await broughtBack(member, { from, dryRun: false })).failures, 0);
  assert.deepEqual((await valuesIn(member)).toSorted(), ['mine', 'theirs']);
  assert.deepEqual(
    (await member.dispatch.call('keys', { bucket: 'notes' })).keys.map(({ key }) => key),
    ['renamed alone', 'work'],
  );
  const name = { bucket: 'notes', key: 'renamed alone' };
  const [file] = (await member.dispatch.call('get', name)).siblings;
  const read = await member.dispatch.call('readFile', { ...name, dot: file?.dot ?? '', offset: 0 });
  assert.equal(Buffer.from(read.bytes, 'base64').toString(), 'a picture of last year');
  assert.equal((await member.dispatch.call('status', {})).setAside, undefined);
  await member.stop();
});
