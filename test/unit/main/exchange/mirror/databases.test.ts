/** SQLite databases in a mirror. Their bytes come from Node's SQLite. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
import { hashOfBytes } from '../../../../../main/base/formats/content-hash.ts';
import { hashAfterCheckpoint } from '../../../../../main/exchange/mirror/databases/checkpoint.ts';
import { pairedType } from '../../../../../main/exchange/mirror/databases/side-files.ts';
import { BUCKET } from '../../../../sim/moves/team.ts';
import { MemoryDisk } from './memory-disk.ts';
import { Mirrored } from './mirrored.ts';

const BINARY = 'application/octet-stream';
const [DB, WAL, SHM, JOURNAL] = ['stock.gpkg', 'stock.gpkg-wal', 'stock.gpkg-shm', 'stock.gpkg-journal'];

/** The files of a database while it is open, and after it is closed. */
function filesAfter(sql: string): Record<'open' | 'wal' | 'closed', Buffer> {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-sqlite-'));
  const database = new DatabaseSync(join(dir, DB));
  database.exec(`pragma synchronous=off; pragma journal_mode=wal; create table t(x); ${sql}`);
  const [open, wal] = [readFileSync(join(dir, DB)), readFileSync(join(dir, WAL))];
  database.close();
  const closed = readFileSync(join(dir, DB));
  rmSync(dir, { recursive: true });
  return { open, wal, closed };
}

const two = filesAfter('insert into t values (1), (2)');
const four = filesAfter('insert into t values (1), (2); insert into t values (3), (4)');

const typeOf = (database: Buffer, side: Buffer): string => pairedType(hashOfBytes(database), hashOfBytes(side));
const filesOf = ({ disk }: Mirrored) =>
  Object.fromEntries(Object.keys(disk.texts).map((path) => [path, disk.nodes.get(path)?.bytes]));

async function benStores(mirrored: Mirrored, key: string, bytes: Buffer | undefined, type = BINARY): Promise<void> {
  await mirrored.benWrites(key, bytes, type);
  await mirrored.run(2_000);
}

async function withBensLog(): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  await benStores(mirrored, WAL, two.wal, typeOf(two.open, two.wal));
  assert.deepEqual(filesOf(mirrored), {});
  await benStores(mirrored, DB, two.open);
  await benStores(mirrored, SHM, Buffer.from('index'));
  assert.deepEqual([filesOf(mirrored), mirrored.report.problems], [{ [DB]: two.open, [WAL]: two.wal }, []]);
  return mirrored;
}

test('the predicted checkpoint is SQLite’s, also for a restarted log and an open transaction', async () => {
  const large = 'insert into t values (randomblob(1500000));';
  for (const sql of [
    `${large} pragma wal_checkpoint; insert into t values (1)`,
    `${large} delete from t; vacuum`,
    `pragma cache_size=10; begin; ${large}`,
  ]) {
    const { open, wal, closed } = filesAfter(sql);
    const disk = new MemoryDisk();
    disk.write(DB, open);
    disk.write(WAL, wal);
    const port = disk.port(() => undefined);
    const hash = await hashAfterCheckpoint(port, { path: DB, size: open.length }, { path: WAL, size: wal.length });
    assert.equal(hash, hashOfBytes(closed), sql);
  }
});

test('nothing releases a database with a log or a hot journal of this disk', async () => {
  for (const side of [WAL, JOURNAL]) {
    const mirrored = await Mirrored.start();
    mirrored.disk.write(DB, two.open);
    mirrored.disk.write(side, two.wal);
    await mirrored.run(2_000);
    assert.deepEqual(Object.keys(await mirrored.keys()), [DB, side]);
    await benStores(mirrored, side, four.wal);
    await benStores(mirrored, side, undefined);
    await benStores(mirrored, DB, four.closed);
    await mirrored.release();
    mirrored.disk.reboot();
    await mirrored.restart();
    await mirrored.run(2_000);
    assert.deepEqual([filesOf(mirrored), mirrored.report.error], [{ [DB]: two.open, [side]: two.wal }, undefined]);
    if (side === WAL) mirrored.disk.remove(side);
    else mirrored.disk.write(side, Buffer.alloc(512));
    await mirrored.run(4_000);
    assert.deepEqual(filesOf(mirrored)[DB], four.closed);
  }
});

test('reading a teammate’s open database changes nothing, and their later commits arrive', async () => {
  const mirrored = await withBensLog();
  const { writes, disk } = mirrored;
  disk.write(DB, two.closed);
  disk.remove(WAL);
  await mirrored.restart();
  await mirrored.run(4_000);
  assert.deepEqual([mirrored.writes, mirrored.report.problems], [writes, []]);
  await benStores(mirrored, WAL, four.wal, typeOf(two.open, four.wal));
  assert.deepEqual(filesOf(mirrored), { [DB]: two.open, [WAL]: four.wal });
  await benStores(mirrored, DB, four.closed);
  assert.deepEqual(filesOf(mirrored), { [DB]: four.closed }, 'the log leaves with its database');
});

test('a teammate’s log stays while a program on this disk reads it', async () => {
  const mirrored = await withBensLog();
  const index = Buffer.from('index');
  mirrored.disk.write(SHM, index);
  mirrored.disk.open(SHM, 'write');
  await benStores(mirrored, DB, four.closed);
  for (const key of [WAL, SHM]) await benStores(mirrored, key, undefined);
  assert.deepEqual(filesOf(mirrored), { [DB]: two.open, [WAL]: two.wal, [SHM]: index });
});

test('a log that names no database arrives only beside its writer’s version', async () => {
  const mirrored = await Mirrored.start();
  mirrored.disk.write(DB, four.closed);
  await mirrored.run(2_000);
  await benStores(mirrored, WAL, two.wal);
  assert.deepEqual([filesOf(mirrored), mirrored.report.problems?.[0]?.name], [{ [DB]: four.closed }, WAL]);
  await benStores(mirrored, DB, two.open);
  assert.deepEqual(filesOf(mirrored), { [DB]: two.open, [WAL]: two.wal });
});

test('a stored log names the database beside it, also after a checkpoint', async () => {
  const mirrored = await Mirrored.start();
  mirrored.disk.write(WAL, two.wal);
  for (const database of [two.open, two.closed]) {
    mirrored.disk.write(DB, database);
    await mirrored.run(3_000);
    const { siblings } = await mirrored.team.finish(mirrored.ben.read({ bucket: BUCKET, key: WAL }));
    assert.deepEqual(
      siblings.map(({ contentType }) => contentType),
      [typeOf(database, two.wal)],
    );
  }
});

test('closing many databases does not pause the mirror', async () => {
  const mirrored = await Mirrored.start();
  const databases = ['a.db', 'b.db', 'c.db'];
  const sides = databases.flatMap((path) => [`${path}-wal`, `${path}-shm`]);
  for (const path of [...databases, ...sides]) mirrored.disk.write(path, path);
  await mirrored.run(2_000);
  for (const path of sides) mirrored.disk.remove(path);
  await mirrored.run(3_000);
  assert.deepEqual(Object.keys(await mirrored.keys()), databases);
});

test('a file that is only named like a side file is an ordinary file', async () => {
  const mirrored = await Mirrored.start();
  const paths = ['work', 'work-journal'];
  for (const path of paths) mirrored.disk.write(path, 'ada');
  await mirrored.run(2_000);
  for (const path of paths) await benStores(mirrored, path, Buffer.from('ben'), 'text/plain');
  assert.deepEqual(mirrored.disk.texts, { work: 'ben', 'work-journal': 'ben' });
});

test('a teammate’s log leaves as soon as another file replaces its database', async () => {
  const mirrored = await withBensLog();
  mirrored.disk.write(DB, four.closed);
  await mirrored.run(250);
  assert.deepEqual(filesOf(mirrored), { [DB]: four.closed });
});

test('a teammate’s log that is already in a new mirror does not hold its database', async () => {
  const mirrored = await Mirrored.start();
  await mirrored.benWrites(DB, two.open, BINARY);
  await mirrored.benWrites(WAL, two.wal, typeOf(two.open, two.wal));
  mirrored.disk.write(DB, two.open);
  mirrored.disk.write(WAL, two.wal);
  await mirrored.run(3_000);
  await benStores(mirrored, DB, four.closed);
  assert.deepEqual(filesOf(mirrored), { [DB]: four.closed });
});

test('a journal that outlasts its transactions makes no conflict', async () => {
  const mirrored = await Mirrored.start();
  const cold = (text: string): Buffer => Buffer.concat([Buffer.alloc(28), Buffer.from(text)]);
  for (const text of ['first', 'second']) {
    mirrored.disk.write(DB, two.closed);
    mirrored.disk.write(JOURNAL, cold(text));
    await mirrored.run(3_000);
    assert.deepEqual((await mirrored.keys())[JOURNAL], [cold(text).toString()]);
    await mirrored.benWrites(DB, four.closed, BINARY);
    await benStores(mirrored, JOURNAL, cold('ben'), typeOf(four.closed, cold('ben')));
    assert.deepEqual(filesOf(mirrored), { [DB]: four.closed, [JOURNAL]: cold('ben') });
  }
});

/** A closed database with the side files that a connection has left. */
async function withLeftovers(wal: Buffer | string = ''): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  await benStores(mirrored, DB, two.closed);
  mirrored.disk.write(WAL, wal);
  mirrored.disk.write(SHM, 'index');
  await mirrored.run(2_000);
  return mirrored;
}

async function benPublishes(mirrored: Mirrored): Promise<void> {
  await benStores(mirrored, DB, four.closed);
  await mirrored.run(2_000);
}

const isUntouched = (mirrored: Mirrored): boolean =>
  two.closed.equals(filesOf(mirrored)[DB] ?? Buffer.of()) && WAL in filesOf(mirrored);

test('a closed database catches up if its log is empty or checkpointed', async () => {
  for (const wal of ['', two.wal]) {
    const mirrored = await withLeftovers(wal);
    await benPublishes(mirrored);
    assert.deepEqual([filesOf(mirrored), mirrored.report.problems], [{ [DB]: four.closed }, []]);
    mirrored.disk.write(DB, 'ada');
    await mirrored.run(2_000);
    assert.deepEqual(await mirrored.keys(), { [DB]: ['ada'] });
  }
});

test('a closed database gets a teammate’s log, also after it was read beside an earlier one', async () => {
  for (const hasEarlierLog of [false, true]) {
    const mirrored = await withBensLog();
    if (!hasEarlierLog) {
      await benStores(mirrored, WAL, undefined);
      mirrored.disk.write(WAL, '');
    }
    mirrored.disk.write(SHM, 'ada');
    await mirrored.run(2_000);
    const log = { bucket: BUCKET, key: WAL, value: four.wal, contentType: typeOf(two.open, four.wal) };
    if (hasEarlierLog) await mirrored.benWrites(WAL, four.wal, log.contentType);
    else await mirrored.team.finish(mirrored.ben.write(log));
    await mirrored.run();
    assert.deepEqual([filesOf(mirrored), mirrored.report.problems], [{ [DB]: two.open, [WAL]: four.wal }, []]);
  }
});

test('a closed database follows its deletion, without a pause', async () => {
  const mirrored = await withLeftovers();
  await benStores(mirrored, DB, undefined);
  await mirrored.run();
  assert.deepEqual([filesOf(mirrored), await mirrored.keys(), mirrored.report.question], [{}, {}, undefined]);
});

test('ignored side files do not hold a closed database', async () => {
  const mirrored = await withLeftovers();
  mirrored.disk.write('.ringleafignore', '*-wal\n*-shm\n');
  await benPublishes(mirrored);
  assert.deepEqual(filesOf(mirrored), { [DB]: four.closed });
});

test('nothing frees an empty log while it is open or locked, or the system is silent', async () => {
  const obstacles: ((disk: MemoryDisk) => void)[] = [
    (disk) => disk.open(DB, 'read'),
    (disk) => disk.open(SHM, 'write'),
    (disk) => (disk.recordLocks = 'held'),
    (disk) => (disk.isAnswering = false),
  ];
  for (const obstruct of obstacles) {
    const mirrored = await withLeftovers();
    obstruct(mirrored.disk);
    await benPublishes(mirrored);
    await mirrored.release();
    await mirrored.run(1_000);
    assert.ok(isUntouched(mirrored), String(obstruct));
    mirrored.disk.opened.clear();
    Object.assign(mirrored.disk, { recordLocks: 'free', isAnswering: true });
    await mirrored.run(11_000);
    assert.deepEqual(filesOf(mirrored), { [DB]: four.closed });
  }
});

test('only a release frees an empty log whose locks are unknown', async () => {
  const mirrored = await withLeftovers();
  mirrored.disk.recordLocks = 'unknown';
  await benPublishes(mirrored);
  assert.deepEqual([isUntouched(mirrored), mirrored.report.problems?.[0]?.releasable], [true, true]);
  await mirrored.release(DB);
  await mirrored.run(1_000);
  assert.deepEqual(filesOf(mirrored), { [DB]: four.closed });
  mirrored.disk.write(DB, 'ada');
  await mirrored.run(2_000);
  assert.equal((await mirrored.keys())[DB]?.length, 2);
});

test('a connection that starts after the system has answered keeps its side files', async () => {
  const mirrored = await withLeftovers();
  const { disk } = mirrored;
  let asked = 0;
  mirrored.step = (operation) => {
    if (operation === 'listOpenFiles') asked += 1;
    // The first question only finds that the database could be freed.
    else if (asked === 2 && disk.opened.size === 0) {
      disk.open(DB, 'write');
      disk.write(SHM, 'index');
    }
  };
  await benPublishes(mirrored);
  assert.deepEqual([disk.opened.size, isUntouched(mirrored)], [1, true]);
});

test('a log returns if a connection locks or writes just before it is moved', async () => {
  const starts: ((disk: MemoryDisk) => void)[] = [
    (disk) => (disk.recordLocks = 'held'),
    (disk) => disk.write(WAL, four.wal),
  ];
  for (const start of starts) {
    const mirrored = await withLeftovers();
    const { disk } = mirrored;
    const log = disk.nodes.get(WAL);
    let moves = 0;
    mirrored.step = (operation, path) => {
      if (operation === 'rename' && path === WAL && (moves += 1) === 1) start(disk);
    };
    await benPublishes(mirrored);
    assert.deepEqual([moves, isUntouched(mirrored), disk.nodes.get(WAL) === log], [1, true, true], String(start));
  }
});

test('the side files of a deleted database keep a new one away only if they have rows', async () => {
  for (const [wal, arrived] of [
    ['', four.closed],
    [two.wal, undefined],
  ] as const) {
    const mirrored = await Mirrored.start();
    mirrored.disk.write('a.db-wal', wal);
    mirrored.disk.write('a.db-shm', 'index');
    await benStores(mirrored, 'a.db', four.closed);
    await mirrored.run(2_000);
    assert.deepEqual(filesOf(mirrored)['a.db'], arrived);
  }
});
