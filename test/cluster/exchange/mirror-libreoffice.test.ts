// @tier full
// @needs libreoffice
/** A real LibreOffice Calc holds a spreadsheet open in the mirrors of two real members. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { type Calc, startCalc } from '../harness/calc.ts';
import { soon } from '../harness/member-harness.ts';
import { useMirroredPair } from '../harness/mirrored-pair.ts';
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
