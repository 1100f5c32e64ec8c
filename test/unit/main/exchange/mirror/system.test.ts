/** The system's own answers about open files. */
import assert from 'node:assert/strict';
import { closeSync, mkdtempSync, openSync, readlinkSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test, type TestContext } from 'node:test';
import { readLsofDescriptors } from '../../../../../main/exchange/mirror/open-files/descriptors.ts';
import { findRecordLocks } from '../../../../../main/exchange/mirror/open-files/record-locks.ts';
import { listOpenFiles } from '../../../../../main/exchange/mirror/open-files/system.ts';
import { systemClock, type Clock } from '../../../../../main/base/runtime/clock.ts';
import { assertDeclared } from '../../../../provide/need.ts';
import { SKIP } from '../../../../systems.ts';

const FLAGS = { 'Müller 1.txt': 'r+', 'appended.txt': 'a', 'read.txt': 'r', 'closed.txt': undefined };
const NAMES = Object.keys(FLAGS);
const ACCESS = ['write', 'write', 'read', undefined];
const PATIENT: Clock = { ...systemClock, sleep: () => new Promise(() => undefined) };
const [EXT4, TMPFS, BTRFS, OVERLAY, NFS] = [0xef53, 0x01021994, 0x9123683e, 0x794c7630, 0x6969];

function openFiles(t: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-open-'));
  for (const [name, flags] of Object.entries(FLAGS)) {
    writeFileSync(join(dir, name), '');
    if (flags === undefined) continue;
    const fd = openSync(join(dir, name), flags);
    t.after(() => closeSync(fd));
  }
  t.after(() => rmSync(dir, { recursive: true }));
  return dir;
}

test('the system tells writers from readers, except Windows, where both hold a file', async (t) => {
  const open = (await listOpenFiles(openFiles(t), new Set(NAMES), PATIENT)) ?? assert.fail('no answer');
  assert.deepEqual(
    await Promise.all(NAMES.map((name) => open.accessTo(name))),
    process.platform === 'win32' ? ACCESS.map((access) => access && 'write') : ACCESS,
  );
});

// @tier full
// @needs lsof
test('lsof tells writers from readers', async (t) => {
  assertDeclared('lsof');
  const dir = openFiles(t);
  const descriptors = await readLsofDescriptors('lsof', t.signal);
  const accessTo = (name: string): string | undefined => {
    const file = statSync(join(dir, name), { bigint: true });
    const found = descriptors.find(({ dev, ino }) => dev === file.dev && ino === file.ino);
    return found && (found.isWritable ? 'write' : 'read');
  };
  assert.deepEqual(NAMES.map(accessTo), ACCESS);
});

test('a late answer counts as none', { skip: SKIP.withoutOpenFiles }, async () => {
  const impatient: Clock = { ...systemClock, sleep: () => Promise.resolve() };
  assert.equal(await listOpenFiles(tmpdir(), new Set(), impatient), undefined);
});

test('a missing lsof fails', async (t) => {
  await assert.rejects(readLsofDescriptors(join(import.meta.dirname, 'missing'), t.signal), { code: 'ENOENT' });
});

test('a connection’s lock is never reported as free, and is seen to end on a local Linux disk', async (t) => {
  const dir = openFiles(t);
  const open = (await listOpenFiles(dir, new Set(), PATIENT)) ?? assert.fail('no answer');
  const locks = () => open.recordLocksOn('a.db');
  const isProvable =
    process.platform === 'linux' &&
    readlinkSync('/proc/self/ns/pid') === 'pid:[4026531836]' &&
    [EXT4, TMPFS].includes(statfsSync(dir).type);
  const database = new DatabaseSync(join(dir, 'a.db'));
  database.exec('pragma synchronous=off; pragma journal_mode=wal; create table t(x)');
  const whileOpen = await locks();
  database.close();
  assert.match(`${whileOpen} ${await locks()}`, isProvable ? /^held free$/ : /^(?:held|unknown) (?:free|unknown)$/);
});

test('a lock is found on file systems that renumber devices, and is known to be free only on local ones', () => {
  const list = '1: POSIX  ADVISORY  READ 4711 00:1f:257 1073741826 1073742335\n';
  const find = (dev: bigint, ino: bigint): string[] =>
    [EXT4, BTRFS, OVERLAY, NFS].map((type) => findRecordLocks(list, { dev, ino }, type));
  assert.deepEqual(find(0x1fn, 257n), ['held', 'held', 'held', 'held']);
  assert.deepEqual(find(0x20n, 257n), ['unknown', 'held', 'held', 'unknown']);
  assert.deepEqual(find(0x1fn, 258n), ['free', 'free', 'unknown', 'unknown']);
});
