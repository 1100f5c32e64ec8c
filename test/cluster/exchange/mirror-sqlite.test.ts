// @tier full
// @needs sqlite
/** The real `sqlite3` program holds a database open in the mirrors of two real members. */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { systemClock } from '../../../main/base/runtime/clock.ts';
import { listOpenFiles } from '../../../main/exchange/mirror/open-files/system.ts';
import { TIMEOUT } from '../../patience.ts';
import { soon } from '../harness/member-harness.ts';
import { type MirroredDisk, untilConverged, useMirroredPair } from '../harness/mirrored-pair.ts';
import { addWithPersistentLog, createDatabase, inspectDatabase, openDatabase } from '../harness/sqlite.ts';
import { selectEntries, selectReadOnly } from '../harness/sqlite.ts';
import { OPEN_FILE_CASES, type Program, shareFile, SQLITE } from './open-file-cases.ts';

/** A mirror still stores the writes to a replaced file for 30 s, which would hide a loss. */
const LONG_IDLE_MS = 35_000;

const startMirrors = useMirroredPair();

/** Identifies a database and its side files by inode and content. */
const fingerprint = (path: string) =>
  [path, `${path}-wal`, `${path}-shm`].map((file) => [file, statSync(file).ino, hash('sha256', readFileSync(file))]);

async function selectBesideWriter(t: TestContext, idleMs: number): Promise<void> {
  const { ada, ben, name, open } = await shareFile(t, SQLITE, await startMirrors(t));
  const adas = await open(ada);
  await adas.add('one');
  await adas.add('two');
  const written = fingerprint(ada.path(name));
  await ada.syncTo(ben);
  await selectEntries(ben.path(name));
  await ben.syncTo(ada);
  await sleep(idleMs);
  assert.deepEqual(fingerprint(ada.path(name)), written);
  await adas.add('three');
  await adas.add('four');
  await adas.close();
  await untilConverged(ada, ben, async (disk) => {
    assert.deepEqual(await inspectDatabase(disk.path(name)), ['one', 'two', 'three', 'four']);
    assert.doesNotMatch((await disk.files()).join('\n'), /-(?:wal|shm|journal)/);
  });
}

// @tier ci
test('a teammate’s select leaves an open database alone, and all rows arrive on closing', TIMEOUT, (t) =>
  selectBesideWriter(t, 0),
);

test('rows that are committed long after a teammate’s select are kept', TIMEOUT, (t) =>
  selectBesideWriter(t, LONG_IDLE_MS),
);

for (const [rule, check] of Object.entries(OPEN_FILE_CASES))
  test(`sqlite3: ${rule}`, TIMEOUT, async (t) => check(await shareFile(t, SQLITE, await startMirrors(t))));

test('the WAL of a killed program survives a teammate’s save, a restart and a release of locks', TIMEOUT, async (t) => {
  const { ada, ben, name, edit, untilKept } = await shareFile(t, SQLITE, await startMirrors(t));
  const adas = await openDatabase(t, ada.path(name));
  await adas.add('Ada');
  await adas.kill();
  const written = fingerprint(ada.path(name));
  await ada.syncTo(ben);
  await edit(ben, 'Ben');
  await ada.untilWaiting(name);
  await ada.member.kill();
  await ada.startMember();
  await ada.startMirror();
  await ben.syncTo(ada);
  await ada.untilWaiting(name);
  assert.deepEqual(fingerprint(ada.path(name)), written);
  assert.deepEqual(await selectEntries(ada.path(name)), ['Ada']);
  await untilKept(name, ['Ada'], ['Ben']);
});

// @tier ci
test('a script that starts the mirror and reads read-only sees each published version', TIMEOUT, async (t) => {
  const { ada, ben, name, edit } = await shareFile(t, SQLITE, await startMirrors(t));
  const prices = ['1', '2', '3'];
  for (const [at, price] of prices.entries()) {
    await edit(ada, price);
    await ben.startMirror();
    assert.deepEqual(await selectReadOnly(ben.path(name)), prices.slice(0, at + 1));
    assert.equal(statSync(`${ben.path(name)}-wal`).size, 0);
  }
});

/** Waits for a closed database. Where the system cannot list all locks, as in a container, only a release frees it. */
async function untilCaughtUp(disk: MirroredDisk, name: string, check: () => Promise<void>): Promise<void> {
  const open = await listOpenFiles(disk.path(''), new Set(), systemClock);
  if ((await open?.recordLocksOn('.ringleaf-mirror')) !== 'free') {
    await disk.untilWaiting(name);
    await disk.startMirror();
  }
  await soon(check);
}

test('a database catches up after a read-only connection and after a persistent WAL', TIMEOUT, async (t) => {
  const { ada, ben, name, edit, untilOneFile } = await shareFile(t, SQLITE, await startMirrors(t));
  const untilBenHas = (...entries: string[]): Promise<void> =>
    untilCaughtUp(ben, name, async () => assert.deepEqual(await inspectDatabase(ben.path(name)), entries));
  await addWithPersistentLog(ben.path(name), 'one');
  assert.ok(statSync(`${ben.path(name)}-wal`).size > 0);
  await ben.syncTo(ada);
  await edit(ada, 'two');
  await untilBenHas('one', 'two');
  await selectReadOnly(ben.path(name));
  await ben.syncTo(ada);
  await edit(ada, 'three');
  await untilBenHas('one', 'two', 'three');
  await untilOneFile(name, ['one', 'two', 'three']);
});

test('a read-only script sees the commits of a teammate who keeps the database open', TIMEOUT, async (t) => {
  const { ada, ben, name, open } = await shareFile(t, SQLITE, await startMirrors(t));
  await selectReadOnly(ben.path(name));
  await ben.syncTo(ada);
  const adas = await open(ada);
  const prices = ['1', '2', '3'];
  for (const [at, price] of prices.entries()) {
    await adas.add(price);
    await ada.syncTo(ben);
    await ben.startMirror();
    assert.deepEqual(await selectReadOnly(ben.path(name)), prices.slice(0, at + 1));
  }
});

test('starting the mirror again leaves a connection that has only read alone', TIMEOUT, async (t) => {
  const { ada, ben, name, open, edit, untilKept } = await shareFile(t, SQLITE, await startMirrors(t));
  const bens = await open(ben);
  const opened = fingerprint(ben.path(name));
  await edit(ada, 'Ada');
  await ben.untilWaiting(name);
  await ben.startMirror();
  assert.deepEqual(fingerprint(ben.path(name)), opened);
  await bens.add('Ben');
  await bens.close();
  await untilKept(name, ['Ada'], ['Ben']);
});

/** Between its transactions, such a connection has neither a side file nor a lock. */
const WITHOUT_WAL: Program = { ...SQLITE, create: (path) => createDatabase(path, 'delete') };

for (const [rule, check] of Object.entries(OPEN_FILE_CASES))
  test(`sqlite3 without a WAL: ${rule}`, TIMEOUT, async (t) =>
    check(await shareFile(t, WITHOUT_WAL, await startMirrors(t))),
  );

test('starting the mirror again replaces a database that is open without a WAL', TIMEOUT, async (t) => {
  const { ada, ben, name, open, edit } = await shareFile(t, WITHOUT_WAL, await startMirrors(t));
  await open(ben);
  await edit(ada, 'Ada');
  await ben.untilWaiting(name);
  await ben.startMirror();
  assert.deepEqual(await selectEntries(ben.path(name)), ['Ada']);
  await ben.assertSynced();
});
