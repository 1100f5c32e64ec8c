/** Checks the guarantees of two mirrors for any program that holds a file open. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rename } from 'node:fs/promises';
import type { TestContext } from 'node:test';
import { soon } from '../harness/member-harness.ts';
import { type MirroredDisk, untilConverged } from '../harness/mirrored-pair.ts';
import { createDatabase, inspectDatabase, openDatabase } from '../harness/sqlite.ts';

/** A program whose files hold a list of entries. */
export interface Program {
  readonly fileName: string;
  create(path: string): Promise<void>;
  open(t: TestContext, path: string): Promise<OpenFile>;
  /** Reads the entries without opening the file in its folder. */
  inspect(path: string): Promise<string[]>;
}

interface OpenFile {
  /** Adds an entry and saves. */
  add(entry: string): Promise<void>;
  close(): Promise<void>;
}

interface SharedFile {
  readonly ada: MirroredDisk;
  readonly ben: MirroredDisk;
  readonly name: string;
  /** The name after `FOLDER` has become `RENAMED`. */
  readonly movedName: string;
  readonly open: (disk: MirroredDisk, name?: string) => Promise<OpenFile>;
  /** Opens the file, adds an entry, closes it, and waits until it is stored. */
  readonly edit: (disk: MirroredDisk, entry: string, name?: string) => Promise<void>;
  /** Waits until both disks have only this file, with these entries. */
  readonly untilOneFile: (name: string, entries: readonly string[]) => Promise<void>;
  /** Waits until both disks have only this file and its conflict copies, and each side's entries are in one of them. */
  readonly untilKept: (name: string, ...sides: readonly (readonly string[])[]) => Promise<void>;
}

const FOLDER = 'Plans';
const RENAMED = 'Archive';

export const SQLITE: Program = {
  fileName: 'Stock.db',
  create: createDatabase,
  open: openDatabase,
  inspect: inspectDatabase,
};

/** Creates a file on the first disk, and waits until the second has it. */
export async function shareFile(
  t: TestContext,
  program: Program,
  [ada, ben]: readonly [MirroredDisk, MirroredDisk],
): Promise<SharedFile> {
  const name = `${FOLDER}/${program.fileName}`;
  await mkdir(ada.path(FOLDER));
  await program.create(ada.path(name));
  await soon(async () => assert.deepEqual(await readFile(ben.path(name)), await readFile(ada.path(name))));
  // The first save of a file that was opened at the moment of its arrival can be a conflict.
  await ada.syncTo(ben);
  const open: SharedFile['open'] = (disk, at = name) => program.open(t, disk.path(at));
  return {
    ada,
    ben,
    name,
    movedName: `${RENAMED}/${program.fileName}`,
    open,
    async edit(disk, entry, at = name) {
      const file = await open(disk, at);
      await file.add(entry);
      await file.close();
      await disk.untilStored(at);
    },
    untilOneFile: (at, entries) =>
      untilConverged(ada, ben, async (disk) => {
        assert.deepEqual(await disk.files(), [at]);
        assert.deepEqual(await program.inspect(disk.path(at)), entries);
      }),
    untilKept: (at, ...sides) =>
      untilConverged(ada, ben, async (disk) => {
        const files = await disk.files();
        assert.ok(
          files.includes(at) && files.every((file) => file.replace(/ \(conflict [^)]+\)/, '') === at),
          `${disk.path('')} has ${files.join(', ')}`,
        );
        const versions: string[][] = [];
        for (const file of files) versions.push(await program.inspect(disk.path(file)));
        for (const side of sides)
          assert.ok(
            versions.some((entries) => side.every((entry) => entries.includes(entry))),
            `no version in ${disk.path('')} has ${side.join(', ')}: ${JSON.stringify(versions)}`,
          );
      }),
  };
}

export const OPEN_FILE_CASES: Readonly<Record<string, (file: SharedFile) => Promise<void>>> = {
  async 'both sides’ work is kept when both have the file open'({ ada, ben, name, open, untilKept }) {
    const [adas, bens] = [await open(ada), await open(ben)];
    await adas.add('Ada 1');
    await ada.syncTo(ben);
    await bens.add('Ben 1');
    await ben.syncTo(ada);
    await adas.add('Ada 2');
    await adas.close();
    await ada.syncTo(ben);
    await bens.add('Ben 2');
    await bens.close();
    await untilKept(name, ['Ada 1', 'Ada 2'], ['Ben 1', 'Ben 2']);
  },

  async 'a reader gets the new version on closing, and other files meanwhile'({
    ada,
    ben,
    name,
    open,
    edit,
    untilOneFile,
  }) {
    const loaded = await readFile(ben.path(name));
    const bens = await open(ben);
    await ben.syncTo(ada);
    await edit(ada, 'Ada');
    await ben.untilWaiting(name);
    await ada.syncTo(ben);
    assert.ok(loaded.equals(await readFile(ben.path(name))), 'the open file was replaced');
    await bens.close();
    await untilOneFile(name, ['Ada']);
  },

  async 'work done apart is kept, also if the file is still open on reconnecting'({
    ada,
    ben,
    name,
    open,
    edit,
    untilKept,
  }) {
    const bens = await open(ben);
    await ben.member.stop();
    await edit(ada, 'Ada');
    await ada.member.stop();
    await ben.startMember();
    await bens.add('Ben 1');
    await ben.storeProbe();
    await ada.startMember();
    await ben.syncTo(ada);
    await ada.syncTo(ben);
    await bens.add('Ben 2');
    await bens.close();
    await untilKept(name, ['Ada'], ['Ben 1', 'Ben 2']);
  },

  async 'a waiting file stays in use after its member is killed'({ ada, ben, name, open, edit, untilKept }) {
    const bens = await open(ben);
    await edit(ada, 'Ada');
    await ben.untilWaiting(name);
    await ben.member.kill();
    await ben.startMember();
    await ben.untilWaiting(name);
    await bens.add('Ben');
    await bens.close();
    await untilKept(name, ['Ada'], ['Ben']);
  },

  async 'a file that was opened while its member was stopped is in use'({ ada, ben, name, open, edit, untilKept }) {
    await ben.member.stop();
    const bens = await open(ben);
    await edit(ada, 'Ada');
    await ben.startMember();
    await ben.untilWaiting(name);
    await bens.add('Ben');
    await bens.close();
    await untilKept(name, ['Ada'], ['Ben']);
  },

  'a save follows a folder that a teammate renamed on disk': (file) =>
    saveAcrossRename(file, () => rename(file.ada.path(FOLDER), file.ada.path(RENAMED))),

  'a save follows a folder that a teammate renamed in the window': (file) =>
    saveAcrossRename(file, () => file.ada.moveFolder(FOLDER, RENAMED)),

  async 'both sides’ work is kept across a folder’s rename and a restart'({
    ada,
    ben,
    name,
    movedName,
    open,
    edit,
    untilKept,
  }) {
    const bens = await open(ben);
    await rename(ada.path(FOLDER), ada.path(RENAMED));
    await ben.untilWaiting(name);
    await edit(ada, 'Ada', movedName);
    await ben.member.stop();
    await ben.startMember();
    await ada.syncTo(ben);
    await bens.add('Ben');
    await bens.close();
    await untilKept(movedName, ['Ada'], ['Ben']);
  },
};

async function saveAcrossRename(
  { ada, ben, name, movedName, open, untilOneFile }: SharedFile,
  renameFolder: () => Promise<void>,
): Promise<void> {
  const bens = await open(ben);
  await bens.add('before');
  await ben.syncTo(ada);
  await renameFolder();
  await ben.untilWaiting(name);
  await bens.add('after');
  await ben.syncTo(ada);
  assert.ok(existsSync(ben.path(name)), 'the open file was moved');
  await bens.add('last');
  await bens.close();
  await untilOneFile(movedName, ['before', 'after', 'last']);
}
