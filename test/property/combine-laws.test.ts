/** Two people edit a generated workbook, and one follows Combine's checklist in a simple model of a spreadsheet. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { WorkbookChange } from '../../main/contract/index.ts';
import { compareWorkbooks } from '../../main/exchange/sheets/comparison/compare.ts';
import { SheetCells } from '../../main/exchange/sheets/comparison/sheet-cells.ts';

/** A name, hours and a rate. A prepared line has none. */
type Entry = readonly (string | number)[];
type Grid = (string | number)[][];
type Book = Record<string, Grid>;

const shapes = fc.record({
  entries: fc.integer({ min: 5, max: 8 }),
  prepared: fc.constantFrom(0, 0, 1, 3),
  total: fc.constantFrom('below', 'after a gap', 'own sheet'),
  hasBalance: fc.boolean(),
});
const edits = fc.array(
  fc.record({ kind: fc.constantFrom('hours', 'rate', 'insert', 'append', 'delete'), at: fc.nat(7) }),
  { maxLength: 4 },
);
type Shape = typeof shapes extends fc.Arbitrary<infer T> ? T : never;
type Edits = typeof edits extends fc.Arbitrary<infer T> ? T : never;

test('following the checklist yields every undisputed change, and totals that cover every row', async () => {
  await fc.assert(
    fc.property(shapes, edits, edits, (shape, adasEdits, bensEdits) => {
      const base = Array.from({ length: shape.entries }, (_, at): Entry => [`Job ${at}`, 10 + at, 50 + at]);
      const [ada, ben] = [edited(base, adasEdits, 100), edited(base, bensEdits, 200)];
      const [original, book, bens] = [
        bookOf(shape, base),
        bookOf(shape, ada, adasEdits),
        bookOf(shape, ben, bensEdits),
      ];
      const checklist = () => compareWorkbooks(sheetsOf(original), [book, bens].map(sheetsOf), 0).changes;
      const listed = checklist();
      follow(book, listed);

      const jobs = book.Jobs ?? assert.fail();
      const result = jobs.filter(([name]) => /^Job/.test(String(name))).map((row) => row.slice(0, 3));
      const { entries, disputes } = merged(base, ada, ben);
      assert.deepEqual(result.toSorted(), entries.toSorted());
      const disputed = new Set(listed.filter(({ isDisputed }) => isDisputed).map(({ path }) => path[1]));
      assert.deepEqual(disputed, disputes);
      assertFormulas(book, shape);
      const lacking = checklist().filter(({ question, path }) => question === undefined && !disputes.has(path[1]));
      assert.deepEqual(lacking, []);
    }),
    { seed: 134, numRuns: 300 },
  );
});

/** Nobody both deletes and adds at one place, since no file tells that from overwriting a row. */
function edited(base: readonly Entry[], list: Edits, fresh: number): readonly Entry[] {
  const slots = base.map((entry) => ({ above: [] as Entry[], entry, isDeleted: false }));
  const appended: Entry[] = [];
  for (const [index, { kind, at }] of list.entries()) {
    const slot = slots[at % slots.length] ?? assert.fail();
    const value = fresh + index;
    const added = [`Job ${value}`, value + 10, value + 20];
    if (kind === 'append') appended.push(added);
    else if (kind === 'insert') slot.above.push(added);
    else if (kind === 'delete') slot.isDeleted = slots.filter(({ isDeleted }) => isDeleted).length < 2;
    else if (slot.entry === base[at % slots.length]) slot.entry = slot.entry.with(kind === 'hours' ? 1 : 2, value);
  }
  const isBesideNew = (at: number): boolean =>
    slots.slice(Math.max(0, at - 1), at + 3).some(({ above }) => above.length > 0) ||
    (at >= slots.length - 2 && appended.length > 0);
  const kept = slots.flatMap(({ above, entry, isDeleted }, at) =>
    isDeleted && !isBesideNew(at) ? above : [...above, entry],
  );
  return [...kept, ...appended];
}

/** Each person keeps the formulas right, and appends into the prepared lines while there are any. */
function bookOf({ prepared, total, hasBalance }: Shape, entries: readonly Entry[], list: Edits = []): Book {
  const free = Math.max(0, prepared - list.filter(({ kind }) => kind === 'append').length);
  const lines = [...entries, ...Array.from({ length: free }, () => ['', '', ''])].map((entry, at) => [
    ...entry,
    `=B${at + 2}*C${at + 2}`,
    hasBalance ? `=N(E${at + 1})+D${at + 2}` : '',
  ]);
  const Jobs: Grid = [['Name', 'Hours', 'Rate', 'Pay', hasBalance ? 'Balance' : ''], ...lines];
  const range = `D2:D${Jobs.length}`;
  if (total === 'own sheet') return { Jobs, Sums: [['Total', `=SUM(Jobs!${range})`]] };
  return { Jobs: [...Jobs, ...(total === 'below' ? [] : [[]]), ['Total', '', '', `=SUM(${range})`]] };
}

function sheetsOf(book: Book): readonly SheetCells[] {
  return Object.entries(book).map(([name, grid]) => {
    const cells = grid.flatMap((line, row) =>
      line.flatMap((content, column) => {
        const formula = String(content).startsWith('=') ? String(content) : undefined;
        return content === '' ? [] : [{ row, column, value: formula === undefined ? content : 0, formula }];
      }),
    );
    return new SheetCells(name, cells);
  });
}

/** Inserts the new rows, pastes, and deletes. In a dispute, Ada's version stays. */
function follow(book: Book, listed: readonly WorkbookChange[]): void {
  const steps = listed.filter(({ isDisputed, question }) => !isDisputed && question === undefined);
  for (const { kind, address } of steps) if (kind === 'row-added') shiftRows(book, Number(address), 1);
  for (const { kind, path, address, edits } of steps) {
    const { after, cells } = edits[0] ?? assert.fail();
    const row = book[path[0] ?? '']?.[Number(address.replace(/\D/, '')) - 1] ?? assert.fail(`no row for ${kind}`);
    if (kind === 'cell') row[address.charCodeAt(0) - 65] = after;
    else if (kind === 'row-added') for (const { offset, content } of cells) row[offset] = content;
    else if (kind === 'row-removed') shiftRows(book, Number(address), -1);
    else assert.fail(kind);
  }
}

/** Inserts or deletes a row of Jobs, and adjusts references as a spreadsheet does. */
function shiftRows(book: Book, number: number, by: 1 | -1): void {
  if (by === 1) book.Jobs?.splice(number - 1, 0, ['', '', '']);
  else book.Jobs?.splice(number - 1, 1);
  const start = (row: number): number => (row > number || (row === number && by === 1) ? row + by : row);
  const adjusted = (formula: string): string =>
    formula.replaceAll(/([A-E])(\d+)(?::D(\d+))?/g, (_, column, first, last) => {
      if (last !== undefined) return `D${start(Number(first))}:D${Number(last) + (Number(last) >= number ? by : 0)}`;
      return by === -1 && Number(first) === number ? '#REF!' : `${column}${start(Number(first))}`;
    });
  for (const row of Object.values(book).flat())
    for (const [at, content] of row.entries()) if (String(content).startsWith('=')) row[at] = adjusted(String(content));
}

/** Merges by name and by cell. */
function merged(base: readonly Entry[], ada: readonly Entry[], ben: readonly Entry[]) {
  const disputes = new Set<unknown>();
  const entries = [...new Set([...ada, ...ben].map(([name]) => name))].flatMap((name): Entry[] => {
    const [old, adas, bens] = [base, ada, ben].map((list) => list.find(([other]) => other === name));
    if (old === undefined) return [adas ?? bens ?? assert.fail()];
    if (adas === undefined || bens === undefined) {
      if ((adas ?? bens) === old) return [];
      disputes.add(name);
      return adas === undefined ? [] : [adas];
    }
    if (old.some((value, at) => adas[at] !== value && bens[at] !== value)) disputes.add(name);
    return [old.map((value, at) => (adas[at] === value ? bens[at] : adas[at]) ?? assert.fail())];
  });
  return { entries, disputes };
}

function assertFormulas(book: Book, { hasBalance }: Shape): void {
  const total = Object.values(book)
    .flat(2)
    .find((content) => String(content).startsWith('=SUM'));
  const [first = 0, last = 0] = String(total).match(/\d+/g)?.map(Number) ?? [];
  for (const [index, [name, , , pay, balance]] of book.Jobs?.entries() ?? []) {
    const row = index + 1;
    if (name === 'Total') assert.ok(row > last, `${total} includes itself`);
    if (!/^Job/.test(String(name))) continue;
    assert.ok(first <= row && row <= last, `${total} misses row ${row}`);
    assert.equal(pay, `=B${row}*C${row}`);
    if (hasBalance) assert.equal(balance, `=N(E${row - 1})+D${row}`);
  }
}
