// @tier full
// @needs libreoffice
/** A real LibreOffice Calc holds a spreadsheet open in the mirrors of two real members. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readFile, rm, utimes, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { type Calc, startCalc } from '../harness/calc.ts';
import { soon } from '../harness/member-harness.ts';
import { type MirroredDisk, useMirroredPair } from '../harness/mirrored-pair.ts';
import { OPEN_FILE_CASES, type Program, shareFile } from './open-file-cases.ts';

const startMirrors = useMirroredPair();
let calc: Calc;

before(async () => {
  calc = await startCalc('en-US');
}, TIMEOUT);
after(() => calc.stop());

const CALC: Program = {
  fileName: 'Budget.ods',
  async create(path) {
    const document = await calc.openBytes(Buffer.from('Entry\n'), 'csv');
    await writeFile(path, await document.saveAs('ods'));
    await document.close();
  },
  async open(_, path) {
    const document = await calc.open(path);
    assert.ok(existsSync(join(dirname(path), '.~lock.Budget.ods#')), 'Calc wrote no lock file');
    return {
      async add(entry) {
        await document.type({ [`A${(await document.read()).length + 1}`]: entry });
        await document.saveAnyway();
      },
      close: () => document.close(),
    };
  },
  async inspect(path) {
    const document = await calc.openBytes(await readFile(path), 'ods');
    const rows = await document.read();
    await document.close();
    return rows.slice(1).flat();
  },
};

for (const [rule, check] of Object.entries(OPEN_FILE_CASES))
  test(`Calc: ${rule}`, TIMEOUT, async (t) => check(await shareFile(t, CALC, await startMirrors(t))));

test('starting the mirror again updates an open file, whose next save is a conflict', TIMEOUT, async (t) => {
  const { ada, ben, name, open, edit, untilKept } = await shareFile(t, CALC, await startMirrors(t));
  const bens = await open(ben);
  await edit(ada, 'Ada');
  await ben.untilWaiting(name);
  await ben.startMirror();
  await soon(async () => assert.deepEqual(await CALC.inspect(ben.path(name)), ['Ada']));
  await bens.add('Ben');
  await bens.close();
  await untilKept(name, ['Ada'], ['Ben']);
});

test('an old lock of Excel makes only the first turn a conflict', TIMEOUT, async (t) => {
  const { ada, ben, name, edit } = await shareFile(t, CALC, await startMirrors(t));
  const lock = `${dirname(name)}/~$${CALC.fileName}`;
  await ben.write(lock, 'Carl');
  await utimes(ben.path(lock), new Date('2019-03-01'), new Date('2019-03-01'));
  const documentsOf = async (disk: MirroredDisk) => (await disk.files()).filter((file) => file !== lock);
  const entries: string[] = [];
  const takeTurn = async (disk: MirroredDisk, other: MirroredDisk): Promise<void> => {
    const entry = `turn ${entries.length + 1}`;
    entries.push(entry);
    await edit(disk, entry);
    await disk.syncTo(other);
  };
  const untilNoConflict = (): Promise<void> =>
    soon(async () => {
      for (const disk of [ada, ben]) {
        assert.deepEqual(await documentsOf(disk), [name]);
        assert.deepEqual(await CALC.inspect(disk.path(name)), entries);
      }
    });
  await takeTurn(ada, ben);
  await untilNoConflict();
  await takeTurn(ben, ada);
  await soon(async () => assert.equal((await documentsOf(ben)).length, 2));
  for (const file of await documentsOf(ben)) if (file !== name) await rm(ben.path(file));
  await untilNoConflict();
  for (const [disk, other] of [
    [ada, ben],
    [ben, ada],
    [ada, ben],
    [ben, ada],
  ] as const) {
    await takeTurn(disk, other);
    await untilNoConflict();
  }
  assert.ok(existsSync(ben.path(lock)));
});
