// @tier full
// @needs sqlite
/** The real `sqlite3` program holds a database in WAL mode open in the mirrors of two real members. */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { TIMEOUT } from '../../patience.ts';
import { untilConverged, useMirroredPair } from '../harness/mirrored-pair.ts';
import { inspectDatabase, openDatabase, selectEntries } from '../harness/sqlite.ts';
import { OPEN_FILE_CASES, shareFile, SQLITE } from './open-file-cases.ts';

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
