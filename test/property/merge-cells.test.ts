/** No value that somebody wrote in a cell of a CSV file, or as a JSON number, is dropped without a question. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { csvRows } from '../../main/shared/csv/csv-rows.ts';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import { mergeModel, type MergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import { optionsOf, questionsOf, wholeVersion } from '../../renderer/workspace/conflicts/model/questions.ts';
import type { Choices } from '../../renderer/workspace/conflicts/model/resolution.ts';
import { textReading } from '../unit/renderer/workspace/conflicts/support.ts';

const RUNS = { seed: 20_270_105, numRuns: 300 };
/** For each column, its values, each in several spellings. */
const COLUMNS = [
  [
    ['1.1', '1.10', '1.1000'],
    ['1.2', '1.20'],
    ['2', '2.0'],
  ],
  [
    ['9:30', '09:30', '09:30:00'],
    ['10:00', '10:00:00'],
  ],
  [
    ['true', 'TRUE'],
    ['false', 'FALSE'],
  ],
];

type Row = readonly string[];

const spellingsOf = (column: number, text: string) => COLUMNS[column]!.find((texts) => texts.includes(text))!;
const rarely = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined, freq: 2 });
const cellIn = (column: number) => fc.constantFrom(...COLUMNS[column]!.flat());
const askedIn = (model: MergeModel) => questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);

/** The result of each answer to each question, with the first answer to all others. */
function resultsOf(model: MergeModel): string[] {
  const answers = askedIn(model).map((question) => optionsOf(model, question).map(({ choices }) => choices));
  const first: Choices = Object.assign({}, ...answers.map(([choices]) => choices));
  return [{}, ...answers.flat()].map((choices) => computeMergeOutcome(model, { ...first, ...choices }).preview);
}

test('a cell of a CSV file that two people changed is a question, however they spell it', async () => {
  const edit = fc.record({ row: fc.nat(3), column: fc.nat(2), pick: fc.nat(20), respells: fc.boolean() });
  const person = fc.record({
    edits: fc.array(edit, { maxLength: 3 }),
    // A spreadsheet respells a whole column.
    respelled: rarely(fc.nat(2)),
    removed: rarely(fc.nat(7)),
    separator: fc.constantFrom(',', ',', ',', '\t'),
  });
  const rows = fc.array(fc.tuple(cellIn(0), cellIn(1), cellIn(2)), { minLength: 4, maxLength: 4 });
  const fileOf = (all: readonly (Row | undefined)[], separator: string): string =>
    [['id', 'release', 'at', 'on', 'a', 'b'], ...all.flatMap((row, at) => (row ? [[`r${at}`, ...row, 'x', 'y']] : []))]
      .map((row) => `${row.join(separator)}\n`)
      .join('');
  const cellsIn = (file: string, at: number): Row | undefined =>
    Array.from(csvRows(file, file.includes('\t') ? '\t' : ','))
      .find(({ cells }) => cells[0] === `r${at}`)
      ?.cells.slice(1);
  await fc.assert(
    fc.property(rows, fc.array(person, { minLength: 2, maxLength: 3 }), (base, people) => {
      const versions = people.map(({ edits, respelled, removed }) => {
        const own = base.map((row) => row.map((text, at) => (at === respelled ? spellingsOf(at, text)[0]! : text)));
        for (const { row, column, pick, respells } of edits) {
          const texts = respells ? spellingsOf(column, base[row]![column]!) : COLUMNS[column]!.flat();
          own[row]![column] = texts[pick % texts.length]!;
        }
        return own.map((row, at) => (at === removed ? undefined : row));
      });
      const files = versions.map((own, at) => fileOf(own, people[at]!.separator));
      const read = textReading(fileOf(base, ','), files, 'text/csv');
      const model = mergeModel(read);
      const asked = askedIn(model);
      const results = resultsOf(model);
      const byMember = autoMerge(read.siblings, read.base)?.value;
      for (const [at, row] of base.entries()) {
        const isRowAsked = asked.some(({ decisions }) =>
          decisions.some(({ base }) => JSON.stringify(base).includes(`r${at}`)),
        );
        for (const [column, before] of row.entries()) {
          const written = new Set(versions.map((own) => own[at]?.[column]).filter((text) => text !== before));
          const label = `r${at} › ${['release', 'at', 'on'][column]}`;
          const isAsked = isRowAsked || asked.some(({ decisions }) => decisions[0].label === label);
          const isFormat = [...written].every((text) => spellingsOf(column, before).includes(text ?? ''));
          if (written.size > 1) assert.ok(isAsked || (isFormat && asked.some(({ id }) => id === 'spelling')));
          for (const text of written) {
            if (byMember !== undefined) assert.equal(cellsIn(byMember, at)?.[column], text);
            if (asked.length === 0) assert.equal(cellsIn(results[0]!, at)?.[column], text);
          }
        }
      }
      for (const [column, { value }] of model.columns.entries())
        assert.equal(computeMergeOutcome(model, wholeVersion(model, column)).preview, value);
    }),
    RUNS,
  );
});

test('a JSON number that one person respelled and another changed or removed is a question', async () => {
  const number = fc.constantFrom('1.1', '1.10', '1.2', '2', '2.0');
  const place = fc.record({ base: number, edits: fc.tuple(rarely(number), rarely(fc.option(number))) });
  const documentOf = ([a, b, c]: readonly (string | null)[]): string => {
    const members = [a && `"a":${a}`, b && `"in":{"b":${b}}`, `"rows":[${c ? `{"id":1,"c":${c}}` : ''}]`];
    return `{${members.filter(Boolean).join(',')}}`;
  };
  const numberIn = (text: string, at: number) => new RegExp(`"${'abc'[at]}":([\\d.]+)`).exec(text)?.[1] ?? null;
  await fc.assert(
    fc.property(fc.tuple(place, place, place), fc.boolean(), (places, isSwapped) => {
      const people = isSwapped ? [1, 0] : [0, 1];
      const files = people.map((one) =>
        documentOf(places.map(({ base, edits }) => (edits[one] === undefined ? base : edits[one]))),
      );
      const read = textReading(documentOf(places.map(({ base }) => base)), files, 'application/json');
      const byMember = autoMerge(read.siblings, read.base)?.value;
      const results = byMember === undefined ? resultsOf(mergeModel(read)) : [byMember];
      for (const [at, { base, edits }] of places.entries()) {
        const written = edits.filter((text) => text !== undefined && text !== base);
        // Two spellings of one number agree.
        if (written.length === 2 && Number(written[0]) === Number(written[1])) continue;
        // Versions with equal values are one version.
        if (mergeModel(read).columns.length === 1) continue;
        for (const text of written) assert.ok(results.some((result) => numberIn(result, at) === text));
      }
    }),
    RUNS,
  );
});
