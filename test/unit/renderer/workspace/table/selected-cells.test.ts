/** Bulk edits as one undo step: typing, clearing, filling down and pasting. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { blockIn, OWN_CELLS, pasteOwnCells } from '../../../../../renderer/ui/platform/clipboard-blocks.ts';
import { planChanges } from '../../../../../renderer/workspace/table/bulk-edit.ts';
import { CallError } from '../../../../../renderer/client/client.ts';
import { asRecords, clipboardText, pasteConverter } from '../../../../../renderer/workspace/table/pasted-values.ts';
import { toTableRow } from '../../../../../main/shared/table/rows.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { openTable } from './saving/open-table.ts';
import { undoableEditing, undoLast, redoLast } from './saving/undo-last.ts';

const { RECORDS_AT_ONCE } = await import('../../../../../renderer/workspace/editor/saving/row-writer.svelte.ts');
const { watch } = await import('../../effects.svelte.ts');

const THREE = { a: { place: 'B12', n: 1 }, b: { place: 'C3', n: 2 }, c: { place: 'C3', n: 3 } };

/** Opens a table with the `place` cells of all three records selected, starting from the first. */
async function choose(records: Parameters<typeof openTable>[0] = THREE) {
  const opened = await openTable(records);
  opened.mark.set(0, 1);
  opened.mark.set(2, 1, true);
  return opened;
}

test('typing goes into the cell where the selection began', async () => {
  const { table, mark, editing, values } = await choose();
  assert.deepEqual(
    [mark.row?.key, mark.area, editing.selectedCells],
    ['a', { top: 0, bottom: 2, left: 1, right: 1 }, 3],
  );
  editing.begin('Attic');
  editing.commit();
  mark.next({ isBack: false, isAlong: false });
  assert.deepEqual([mark.row?.key, mark.area.bottom], ['b', 2], 'the active cell must move within the selection');
  mark.next({ isBack: true, isAlong: false });
  mark.next({ isBack: true, isAlong: true });
  assert.equal(mark.row?.key, 'c', 'moving back from the first cell must wrap to the last');
  await soon(async () => assert.deepEqual(values(), [{ place: 'Attic', n: 1 }, THREE.b, THREE.c]));
  table.close();
});

test('input fills all selected cells as one step', async () => {
  const { table, editing, values } = await choose();
  editing.begin('Attic');
  const told = await editing.commitToAll();
  assert.deepEqual(
    [told?.text, values()],
    [
      '3 cells changed.',
      [
        { place: 'Attic', n: 1 },
        { place: 'Attic', n: 2 },
        { place: 'Attic', n: 3 },
      ],
    ],
  );
  assert.deepEqual(await undoLast(editing), { tone: 'success', text: '3 cells reverted.' });
  assert.deepEqual(values(), Object.values(THREE));
  await redoLast(editing);
  assert.deepEqual(values()[2], { place: 'Attic', n: 3 });
  table.close();
});

test('input that is invalid for some cells stays in the editor', async () => {
  const { table, mark, editing, values } = await choose();
  mark.set(2, 2, true);
  editing.begin('1,5');
  assert.equal(editing.commitToAll(), null);
  assert.deepEqual([editing.typed, editing.validationError === null, values()], ['1,5', false, Object.values(THREE)]);
  table.close();
});

test('selected cells are cleared or filled down together', async () => {
  const { table, mark, editing, values } = await choose();
  await editing.fillDown();
  assert.deepEqual(values(), [THREE.a, { place: 'B12', n: 2 }, { place: 'B12', n: 3 }]);
  mark.selectAll();
  await editing.clear();
  assert.deepEqual(
    values(),
    Array.from({ length: 3 }, () => ({ place: '', n: null })),
  );
  await undoLast(editing);
  await undoLast(editing);
  assert.deepEqual(values(), Object.values(THREE));
  table.close();
});

test('a pasted block fills the selection', async () => {
  const { table, mark, editing } = await choose();
  const typed = (block: readonly (readonly string[])[]): string[] =>
    editing.pasted(block).targets.map((target) => target.typed);
  assert.deepEqual(typed([['x']]), ['x', 'x', 'x']);
  assert.deepEqual(typed([['x'], ['y']]), ['x', 'y'], 'two rows must not repeat over three');
  mark.set(2, 1);
  assert.equal(editing.pasted([['x'], ['y']]).beyond, 1);
  assert.equal(
    planChanges(editing.pasted([['', '3']]).targets).changes.length,
    1,
    'an unchanged value must not be written',
  );
  table.close();
});

type Copied = Pick<DataTransfer, 'types' | 'getData'>;
const copied = (html: string): Copied => ({
  types: ['text/plain', 'text/html'],
  getData: (type) => (type === 'text/html' ? html : ''),
});
const SHEET = copied('<table><tr><td>1</td></tr></table>');
const PLAIN: Copied = { types: ['text/plain'], getData: () => '' };
const GERMAN = { decimalMark: ',', isMonthFirst: false } as const;
const AMERICAN = { decimalMark: '.', isMonthFirst: true } as const;

test("pasted numbers are read in the spreadsheet's notation", async () => {
  const { table, mark, editing } = await choose({
    a: { place: '1', n: 1 },
    b: { place: '2', n: 2 },
    c: { place: '3', n: 'many' },
  });
  const written = (writing: typeof GERMAN | typeof AMERICAN, data: Copied, ...cells: readonly string[]): unknown[] => {
    const block = cells.map((cell) => [cell]);
    const { changes, fault } = planChanges(editing.pasted(block, pasteConverter(data, block, writing)).targets);
    return fault === null ? changes.map((change) => change.written) : [fault];
  };
  assert.deepEqual(
    written(GERMAN, SHEET, '1.250', '980', '1.250'),
    ['"1.250"', '"980"', '"1.250"'],
    'text cells must stay text',
  );
  mark.set(0, 2);
  mark.set(2, 2, true);
  assert.deepEqual(written(GERMAN, SHEET, '1.250', '2.000.000', '1.250'), ['1250', '2000000', '1250']);
  assert.deepEqual(written(AMERICAN, SHEET, '1.250', '1,250', 'x'), ['1.250', '1250', '"x"']);
  assert.deepEqual(
    written(AMERICAN, SHEET, '1.250', '12,50', 'x'),
    ['1250', '12.50', '"x"'],
    'the notation must be inferred from the cells',
  );
  assert.deepEqual(
    written(GERMAN, PLAIN, '1.250', '12,50', 'x'),
    ['1.250', '12.50', '"x"'],
    'one comma in plain text must not decide the notation',
  );
  for (const data of [PLAIN, copied('<p>3.141</p>')])
    assert.deepEqual(
      written(GERMAN, data, '3.141', '12', 'x'),
      ['3.141', '12', '"x"'],
      'data from other sources must not use the local notation',
    );
  assert.deepEqual(
    written(GERMAN, copied('<span data-sheets-root="1">3.141</span>'), '3.141', '12', 'x'),
    ['3141', '12', '"x"'],
    'a single Google Sheets cell must use the local notation',
  );
  assert.deepEqual(
    written(AMERICAN, PLAIN, '1.250', '2.500,50', 'x'),
    ['1250', '2500.50', '"x"'],
    'the notation must be inferred from the cells',
  );
  assert.match(String(written(GERMAN, SHEET, '007', '3', 'x')), /^007/);
  const beside = [
    ['24.12', '1.250'],
    ['1.9', '980'],
  ];
  assert.deepEqual(
    beside.map(([, cell = '']) => pasteConverter(SHEET, beside, GERMAN)(cell, 'number', 1)),
    ['1250', '980'],
    'an adjacent date must not affect the notation',
  );
  assert.deepEqual(asRecords([['1.250', '1.250', '1.250']], pasteConverter(SHEET, [], GERMAN), table), [
    ['1.250', '1.250', '1250'],
  ]);
  table.close();
});

test("pasted dates and booleans are read in the spreadsheet's notation", () => {
  const dates = ['02.03.2026', '2/3/2026', '2026/03/02', '31/12/2026', '12/31/2026', 'soon'];
  const read = (writing: typeof GERMAN | typeof AMERICAN): string[] =>
    dates.map((cell) => pasteConverter(SHEET, [], writing)(cell, 'date', 0));
  assert.deepEqual(read(GERMAN), ['2026-03-02', '2026-03-02', '2026-03-02', '2026-12-31', '2026-12-31', 'soon']);
  assert.deepEqual(read(AMERICAN), ['2026-03-02', '2026-02-03', '2026-03-02', '2026-12-31', '2026-12-31', 'soon']);
  const column = [['02/03/2026'], ['31/12/2026']];
  assert.equal(
    pasteConverter(SHEET, column, AMERICAN)('02/03/2026', 'date', 0),
    '2026-03-02',
    'the date order must be inferred from the column',
  );
  assert.equal(pasteConverter(SHEET, [['02/03/2026'], ['12/31/2026']], GERMAN)('02/03/2026', 'date', 0), '2026-02-03');
  assert.equal(pasteConverter(SHEET, [], GERMAN)('FALSCH', 'boolean', 0), 'no');
  assert.equal(pasteConverter(SHEET, [], GERMAN)('02.03.2026', 'text', 0), '02.03.2026');
});

test('copied numbers use the local notation and paste back unchanged', () => {
  assert.deepEqual(
    ['3.5', '-12.50', '7', '2e3'].map((written) =>
      clipboardText({ name: 'n', kind: 'number', text: '', written }, GERMAN),
    ),
    ['3,5', '-12,50', '7', '2e3'],
  );
  const data = new Map([
    ['text/plain', '3,125'],
    [OWN_CELLS, '3.125'],
  ]);
  const clipboard = { types: [...data.keys()], getData: (type: string) => data.get(type) ?? '' };
  const block = blockIn(clipboard) ?? [];
  assert.deepEqual(
    block.flat().map((cell) => pasteConverter(clipboard, block, GERMAN)(cell, 'number', 0)),
    ['3.125'],
  );
  let [typed, isTaken] = ['1', false];
  const field = {
    readOnly: false,
    selectionStart: 0,
    selectionEnd: 1,
    setRangeText: (text: string) => (typed = text),
    dispatchEvent: ({ type }: Event) => (isTaken = type === 'input'),
  };
  const pasted = (clipboardData: typeof clipboard): unknown =>
    pasteOwnCells({ clipboardData, currentTarget: field, preventDefault: () => undefined } as unknown as Parameters<
      typeof pasteOwnCells
    >[0]);
  pasted({ types: ['text/plain'], getData: (type) => (type === 'text/plain' ? '3,5' : '') });
  assert.deepEqual([typed, isTaken], ['1', false], 'the paste must be left to the input');
  pasted({ types: [OWN_CELLS], getData: () => '12\n34' });
  assert.deepEqual([typed, isTaken], ['1', false], 'two cells must not be pasted as one number');
  field.readOnly = true;
  pasted(clipboard);
  assert.deepEqual([typed, isTaken], ['1', false], 'a read-only field must ignore the paste');
  field.readOnly = false;
  pasted(clipboard);
  assert.deepEqual([typed, isTaken], ['3.125', true]);
});

test('pasting one value over whole records keeps their names', async () => {
  const { table, mark, editing } = await choose();
  mark.selectAll();
  const { targets, beyond } = editing.pasted([['x']]);
  assert.deepEqual([targets.length, beyond], [6, 0]);
  mark.set(0, 0);
  mark.set(0, 2, true);
  assert.deepEqual([editing.pasted([['a', 'x', '1']]).beyond, editing.pasted([['b', 'x', '1']]).beyond], [0, 1]);
  mark.set(0, 0);
  assert.equal(editing.pasted([['x']]).beyond, 1, 'a paste over a name must be skipped');
  table.close();
});

test('invalid input is not discarded', async () => {
  const { table, mark, editing, values } = await choose();
  mark.set(0, 2);
  editing.begin('1,5');
  assert.equal(editing.commit(), false);
  mark.set(1, 2);
  assert.deepEqual([editing.begin('7'), editing.typed, editing.validationError === null], ['editing', '1,5', false]);
  editing.typed = '1.5';
  editing.commit();
  await soon(async () => assert.deepEqual(values(), [{ place: 'B12', n: 1.5 }, THREE.b, THREE.c]));
  table.close();
});

test('a step writes each record once', async () => {
  const { table, mark, editing, api, values } = await choose();
  mark.selectAll();
  assert.equal((await editing.clear())?.text, '6 cells changed.');
  await undoLast(editing);
  assert.deepEqual([api('a').writes.length, values()], [2, Object.values(THREE)]);
  table.close();
});

test('a remotely changed field is skipped and the others are saved', async () => {
  const { table, mark, editing, changeElsewhere, values } = await choose();
  await changeElsewhere('b', { place: 'theirs' });
  mark.selectAll();
  assert.match((await editing.clear())?.text ?? '', /^5 cells changed\. Skipped 1 cell/);
  assert.deepEqual(values()[1], { place: 'theirs', n: null });
  await undoLast(editing);
  assert.deepEqual(values(), [THREE.a, { place: 'theirs', n: 2 }, THREE.c]);
  table.close();
});

test('records and cells share one undo history', async () => {
  const { table, editing, values } = await choose();
  const turned: string[] = [];
  const slow = Promise.withResolvers<null>();
  const change = async (typed: string): Promise<void> => {
    editing.begin(typed);
    await editing.commitToAll();
  };
  const places = (): unknown[] => values().map((record) => (record as typeof THREE.a).place);
  const step = {
    undo: () => (turned.push(`back over ${places().join()}`), slow.promise),
    redo: () => (turned.push('again'), Promise.resolve(null)),
  };
  await change('Attic');
  editing.add(step);
  await change('Roof');
  const back = [undoLast(editing), undoLast(editing), undoLast(editing)];
  await soon(async () =>
    assert.deepEqual(
      turned,
      ['back over Attic,Attic,Attic'],
      "the record's undo must run after the later cell edit is undone",
    ),
  );
  assert.deepEqual(places(), ['Attic', 'Attic', 'Attic'], "the next undo must wait for the record's undo");
  slow.resolve(null);
  await Promise.all(back);
  assert.deepEqual(values(), Object.values(THREE));
  await Promise.all([redoLast(editing), redoLast(editing), redoLast(editing)]);
  assert.deepEqual([turned.at(-1), places()], ['again', ['Roof', 'Roof', 'Roof']]);
  await undoLast(editing);
  await undoLast(editing);
  await change('Hall');
  assert.match(await redoLast(editing), /Nothing to redo/, 'a new edit must clear the redo stack');
  assert.deepEqual(turned.length, 3);
  table.close();
});

test('successive local edits of one cell never conflict', async () => {
  const { table, mark, editing, api, values, shown } = await choose();
  const slow = Promise.withResolvers<undefined>();
  const { get } = api('c');
  editing.begin('Attic');
  const filling = editing.commitToAll();
  api('c').get = (name) => slow.promise.then(() => get(name));
  const back = undoLast(editing);
  assert.deepEqual(shown('place'), ['"B12"', '"C3"', '"C3"'], 'the edit must be shown immediately');
  mark.set(2, 1);
  editing.begin('Roof');
  editing.commit();
  assert.deepEqual(shown('place'), ['"B12"', '"C3"', '"Roof"']);
  slow.resolve(undefined);
  await Promise.all([filling, back]);
  await soon(async () => assert.deepEqual(values(), [THREE.a, THREE.b, { place: 'Roof', n: 3 }]));
  await undoLast(editing);
  assert.deepEqual(values(), Object.values(THREE));
  table.close();
});

test('cells that could not be saved stay, and are saved later', async () => {
  const { table, editing, api, values, shown } = await choose();
  api('b').failures.push({ code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  editing.begin('Attic');
  await editing.commitToAll();
  assert.deepEqual(
    [editing.failed, editing.error, shown('place')[1], values()[1]],
    [1, 'The disk is full.', '"Attic"', THREE.b],
  );
  editing.retry();
  await soon(async () => assert.deepEqual([editing.failed, values()[1]], [0, { place: 'Attic', n: 2 }]));
  await undoLast(editing);
  assert.deepEqual(values(), Object.values(THREE));
  table.close();
});

test('a new record never joins the selection', async () => {
  const { table, mark, editing } = await openTable({ a: { n: 5 }, b: { n: 1 }, c: { n: 4 }, d: { n: 2 }, e: { n: 3 } });
  const choose = (): void => {
    mark.set(0, 1);
    mark.set(1, 1, true);
  };
  choose();
  table.sortBy('n');
  assert.deepEqual(
    [mark.row?.key, mark.isRange, editing.selectedCells],
    ['a', false, 1],
    'a selection that is no longer contiguous must collapse',
  );
  choose();
  table.showSaved([toTableRow({ key: 'f', text: '{"n":1.5}', context: 'x', siblings: 1 }) ?? assert.fail()]);
  assert.deepEqual([table.shown.map(({ key }) => key), mark.isRange], [['b', 'f', 'd', 'e', 'c', 'a'], false]);
  choose();
  table.showSaved([toTableRow({ key: 'f', text: '{"n":9}', context: 'y', siblings: 1 }) ?? assert.fail()]);
  assert.equal(editing.selectedCells, 2, 'a changed value must not affect the selection');
  table.close();
});

test('only navigation changes the cell that is scrolled into view', async () => {
  const { table, mark } = await choose();
  const seen = { reaches: 0, rows: 0 };
  const ends = [watch(() => void (mark.head, (seen.reaches += 1))), watch(() => void (table.shown, (seen.rows += 1)))];
  await soon(async () => assert.deepEqual(seen, { reaches: 1, rows: 1 }));
  table.showSaved([toTableRow({ key: 'a', text: '{"place":"Roof"}', context: 'x', siblings: 1 }) ?? assert.fail()]);
  await soon(async () => assert.deepEqual(seen, { reaches: 1, rows: 2 }));
  mark.step(-1, 0, true);
  await soon(async () => assert.equal(seen.reaches, 2));
  for (const end of ends) end();
  table.close();
});

test('the name cells of a selection are skipped', async () => {
  const { table, mark } = await choose();
  mark.set(1, 2);
  mark.selectAll();
  const path = Array.from({ length: 3 }, () => {
    mark.next({ isBack: false, isAlong: true });
    return `${mark.row?.key} ${mark.column}`;
  });
  assert.deepEqual(path, ['c 1', 'c 2', 'a 1']);
  table.close();
});

test('a large draft gives up early if the member has stopped', async () => {
  const records = Object.fromEntries(Array.from({ length: 200 }, (_, at) => [`r${at}`, { place: 'B12' }]));
  const { table, mark, ports } = await openTable(records);
  let asked = 0;
  const isGone = (): Promise<never> => {
    asked += 1;
    return Promise.reject(new CallError('ENGINE_UNREACHABLE', 'Ringleaf has stopped.'));
  };
  const editing = undoableEditing(table, mark, { ...ports, patch: isGone });
  await editing.resume(table.rows.map((seen) => ({ seen, column: 'place', written: '""' })));
  assert.equal(editing.failed, 200);
  assert.ok(asked <= 2 * RECORDS_AT_ONCE, `too many requests: ${asked}`);
  table.close();
});

test('a large draft and its undo send their records in batches', async () => {
  const records = Object.fromEntries(Array.from({ length: 70 }, (_, at) => [`r${at}`, { place: 'B12' }]));
  const { table, mark, ports } = await openTable(records);
  const batches: number[] = [];
  let running = 0;
  let answers: Promise<unknown> = Promise.resolve();
  // The answers arrive one by one, as they do over a socket.
  const patch: typeof ports.patch = async (params) => {
    batches.push(running === 0 ? 1 : (batches.pop() ?? 0) + 1);
    running += 1;
    await (answers = answers.then(() => new Promise(setImmediate)));
    running -= 1;
    return ports.patch(params);
  };
  const editing = undoableEditing(table, mark, { ...ports, patch });
  await editing.resume(table.rows.map((seen) => ({ seen, column: 'place', written: '""' })));
  await undoLast(editing);
  assert.deepEqual(batches, [30, 30, 10, 30, 30, 10]);
  table.close();
});
