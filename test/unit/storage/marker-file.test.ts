/** The marker file on file systems where a rename changes a file's id or creation time. */
import assert from 'node:assert/strict';
import fs, { type BigIntStats } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { openStore } from '../../../storage/index.ts';

const MARKER = 'ringleaf-store';
const { renameSync, statSync } = fs;

function freshDir(t: TestContext): string {
  const root = fs.mkdtempSync(join(tmpdir(), 'ringleaf-marker-'));
  t.after(() => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
    fs.rmSync(root, { recursive: true, force: true });
  });
  return join(root, 'store');
}

/** On FAT, a file's id is the position of its directory entry. */
function changeIdOnRename(t: TestContext): void {
  t.mock.method(fs, 'renameSync', (from: string, to: string) => {
    if (!to.endsWith(MARKER)) return renameSync(from, to);
    fs.copyFileSync(from, `${to}.moved`);
    renameSync(`${to}.moved`, to);
    fs.rmSync(from);
  });
  syncBuiltinESMExports();
}

/** On NTFS, a file inherits the creation time of the file that it replaces. */
function fixCreationTime(t: TestContext, birthtimeNs: bigint): void {
  t.mock.method(fs, 'statSync', (path: string, options: { bigint: true }): BigIntStats => {
    const found = statSync(path, options);
    return path.endsWith(MARKER) ? Object.assign(found, { birthtimeNs }) : found;
  });
  syncBuiltinESMExports();
}

/** Opens and closes the store. Returns whether this opening detected a restore. */
async function isRestored(dir: string): Promise<boolean> {
  const store = await openStore({ dir });
  await store.close();
  return store.identity.restoredAt === store.identity.boots;
}

test('ST-4 a rename that changes the id of the marker is no restore, and real ones are detected', async (t) => {
  const dir = freshDir(t);
  changeIdOnRename(t);
  assert.deepEqual([await isRestored(dir), await isRestored(dir), await isRestored(dir)], [false, false, false]);
  for (const copy of ['copy', 'backup']) fs.cpSync(dir, `${dir}-${copy}`, { recursive: true });
  assert.deepEqual([await isRestored(`${dir}-copy`), await isRestored(dir)], [true, false]);

  for (const name of fs.readdirSync(dir)) if (name !== MARKER) fs.rmSync(join(dir, name), { recursive: true });
  for (const name of fs.readdirSync(`${dir}-backup`)) {
    const [from, to] = [join(`${dir}-backup`, name), join(dir, name)];
    if (name === MARKER) fs.writeFileSync(to, fs.readFileSync(from));
    else fs.cpSync(from, to, { recursive: true });
  }
  assert.deepEqual([await isRestored(dir), await isRestored(dir)], [true, false]);
});

test('ST-4 an inherited creation time is no restore, also if the store has not recorded it', async (t) => {
  const dir = freshDir(t);
  const store = await openStore({ dir });
  const { birthtimeNs } = statSync(join(dir, MARKER), { bigint: true });
  await store.close();
  // Earlier releases leave this state: the database has the creation time from before the rename.
  fixCreationTime(t, birthtimeNs);
  assert.deepEqual([await isRestored(dir), await isRestored(dir)], [false, false]);
  fs.cpSync(dir, `${dir}-copy`, { recursive: true });
  assert.equal(await isRestored(`${dir}-copy`), true);
});
