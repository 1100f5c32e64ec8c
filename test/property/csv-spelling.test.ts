/** The merge of a CSV file invents no cell, and neither undoes nor spreads a respelling without a question. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { csvRows } from '../../main/shared/csv/csv-rows.ts';
import { mergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import { optionsOf, questionsOf, wholeVersion } from '../../renderer/workspace/conflicts/model/questions.ts';
import { textReading } from '../unit/renderer/workspace/conflicts/support.ts';

interface Item {
  readonly id: string;
  readonly name: string;
  readonly cents: number;
  readonly day: number;
}

const two = (number: number): string => String(number).padStart(2, '0');
const FORMATS = [
  { separator: ',', price: (cents: number) => (cents / 100).toFixed(2), date: (day: number) => `2026-03-${two(day)}` },
  { separator: ',', price: (cents: number) => String(cents / 100), date: (day: number) => `2026-03-${two(day)}` },
  { separator: ',', price: (cents: number) => String(cents / 100), date: (day: number) => `3/${day}/26` },
  { separator: '\t', price: (cents: number) => (cents / 100).toFixed(2), date: (day: number) => `${two(day)}/03/2026` },
  {
    separator: ';',
    price: (cents: number) => String(cents / 100).replace('.', ','),
    date: (day: number) => `${two(day)}.03.2026`,
  },
];
type Format = (typeof FORMATS)[number];

const HEADER = ['id', 'name', 'price', 'due', 'shelf'];
/** Every format spells this row differently, and it reveals the decimal mark and the order of day and month. */
const UNTOUCHED: Item = { id: '007', name: 'Bond; James, Jr.', cents: 1_250, day: 25 };

function cellsOf({ id, name, cents, day }: Item, { price, date }: Format): string[] {
  return [id, name, price(cents), date(day), 'A'];
}

function fileOf(items: readonly Item[], format: Format): string {
  const quoted = (cell: string): string => (cell.includes(format.separator) ? `"${cell}"` : cell);
  const rows = [HEADER, ...items.map((item) => cellsOf(item, format))];
  return rows.map((row) => `${row.map(quoted).join(format.separator)}\n`).join('');
}

/** Parses a cell in a format, independently of the product's parser. */
function meaningsOf([id, name, price = '', date = '', shelf]: readonly string[], format: Format): unknown[] {
  const number = Number(format.separator === ';' ? price.replace('.', '?').replace(',', '.') : price);
  const day = Array.from({ length: 29 }, (_, one) => format.date(one)).indexOf(date);
  return [id, name, Math.round(number * 100), day, shelf];
}

test('a merge has everybody’s values, and changes a spelling only as the user chooses', async () => {
  const who = fc.constantFrom(0, 1, 2, undefined, undefined);
  const values = { cents: fc.integer({ min: 1, max: 40 }).map((n) => n * 10), day: fc.integer({ min: 1, max: 27 }) };
  const row = fc.record({ ...values, adder: who, renamer: who, pricer: who, postponer: who });
  const formats = fc.array(fc.constantFrom(...FORMATS), { minLength: 3, maxLength: 4 });
  await fc.assert(
    fc.property(fc.array(row, { maxLength: 6 }), formats, (plan, [original, ...saved]) => {
      // Prices that only one person respells are ordinary edits if another respells other cells: see merge-cells.test.ts.
      const repricers = saved.filter(({ price }) => price(UNTOUCHED.cents) !== original!.price(UNTOUCHED.cents));
      fc.pre(repricers.length !== 1 || saved.every((format) => format === original || format === repricers[0]));
      const itemsOf = (people: readonly number[]): Item[] => [
        UNTOUCHED,
        ...plan.flatMap(({ cents, day, adder, renamer, pricer, postponer }, at) => {
          const by = (person: number | undefined): boolean => people.includes(person ?? -1);
          // A cell that one person edits and another respells is a question of its own.
          const isKept = (editor: number | undefined, cell: (format: Format) => string): boolean =>
            saved.every((format, person) => person === editor || cell(format) === cell(original!));
          const isPriced = by(pricer) && isKept(pricer, ({ price }) => price(cents));
          // Nobody changes more than two cells of a row.
          const isPostponed = by(postponer) && postponer !== renamer && isKept(postponer, ({ date }) => date(day));
          const item = { id: `0${at}`, name: by(renamer) ? 'Meier' : 'Meyer', cents: cents + (isPriced ? 5 : 0) };
          const added = { id: `new${at}`, name: 'Lee; Kim', cents: cents + 1_000, day };
          return [{ ...item, day: day + Number(isPostponed) }, ...(by(adder) ? [added] : [])];
        }),
      ];
      const files = saved.map((format, person) => fileOf(itemsOf([person]), format));
      fc.pre(new Set(files).size === files.length);
      const model = mergeModel(textReading(fileOf(itemsOf([]), original!), files, 'text/csv'));
      const [question, ...others] = questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);
      assert.deepEqual([question?.id ?? 'spelling', others], ['spelling', []]);
      const respelled = new Set(saved.filter((format) => format !== original));
      const answers = question
        ? optionsOf(model, question).map(({ choices, columns }) => ({ choices, format: saved[columns[0] ?? -1] }))
        : [{ choices: {}, format: [...respelled][0] }];
      const merged = itemsOf([...saved.keys()]);
      for (const { choices, format = original! } of answers) {
        const [header, ...rows] = Array.from(
          csvRows(computeMergeOutcome(model, choices).preview, format.separator),
          ({ cells }) => cells,
        );
        assert.deepEqual(header, HEADER);
        assert.deepEqual(
          rows.map((cells) => meaningsOf(cells, format)),
          merged.map(({ id, name, cents, day }) => [id, name, cents, day, 'A']),
        );
        assert.deepEqual(rows[0], cellsOf(UNTOUCHED, format));
        if (question !== undefined) continue;
        assert.ok(respelled.size < 2);
        // Each cell is written as somebody who changed it has it, or else as its respeller has it.
        for (const [at, cells] of rows.entries()) {
          const id = merged[at]!.id;
          const rowIn = (people: number[], own: Format) =>
            itemsOf(people).flatMap((item) => (item.id === id ? cellsOf(item, own) : []));
          for (const [column, cell] of cells.entries()) {
            const author = saved.findIndex((own, person) => rowIn([person], own)[column] !== rowIn([], own)[column]);
            assert.equal(cell, (author < 0 ? rowIn([], format) : rowIn([author], saved[author]!))[column]);
          }
        }
      }
      for (const [column, { value }] of model.columns.entries())
        assert.equal(computeMergeOutcome(model, wholeVersion(model, column)).preview, value);
    }),
    { seed: 20_270_104, numRuns: 200 },
  );
});
