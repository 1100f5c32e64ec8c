/** A text has one value in a column, however it gets there. */
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ColumnSpec } from '../../main/contract/index.ts';
import { importSheet, writeTable } from '../../main/exchange/sheets/index.ts';
import { notationIn } from '../../main/shared/fields/notation.ts';
import { readDate, readValue, valueJson, valueText } from '../../main/shared/meaning/values.ts';
import { expandTyped, parseCell } from '../../renderer/workspace/table/cell-edit.ts';
import { pasteConverter } from '../../renderer/workspace/table/pasted-values.ts';
import { loneMember, putRecord } from '../unit/main/data/columns/lone-member.ts';
import { useInlineWorkers } from '../members/use-inline-workers.ts';

await useInlineWorkers();

const member = await loneMember();
await putRecord(member, 'linked', 'a', {});
const { ids } = await member.call('recordIds', { bucket: 'linked', keys: ['a'] });

const NOTATIONS = [notationIn('en-US'), notationIn('de-DE')];
const CHOICES = ['Open', 'nuts', 'bolts', 'nuts, bolts', 'a; b'];
const CLIPBOARD = { types: ['text/plain'], getData: () => '' };
const column = (kind: ColumnSpec['kind']): ColumnSpec => ({
  field: kind,
  label: `My ${kind}`,
  kind,
  ...(kind.startsWith('choice') && { choices: CHOICES }),
  ...(kind === 'money' && { currency: 'EUR' }),
  ...(kind === 'link' && { folder: 'linked' }),
});
const words = fc.string().map((text) => `A${text}z`);
const dates = fc
  .tuple(fc.nat(40_000_000), fc.constantFrom(10, 16))
  .map(([minutes, length]) => new Date(minutes * 60_000).toISOString().slice(0, length));
/** Each kind that stores a value, with its values and with spellings that `valueText` does not write. */
const KINDS: readonly (readonly [ColumnSpec, fc.Arbitrary<unknown>, ...string[]])[] = [
  [column('text'), words, '007'],
  [column('number'), fc.integer().map((n) => n / 1000), '10%'],
  [column('money'), fc.integer().map((n) => n / 100), '12 €'],
  [column('count'), fc.nat(), '12 000'],
  [column('date'), dates, '24.03.26', '15. 2. 2027', '15-Feb-27', '1.1.35'],
  [column('boolean'), fc.boolean(), 'yes', 'nein', 'WAHR'],
  [column('choice'), fc.constantFrom(...CHOICES), 'open', 'OPEN '],
  [column('choices'), fc.shuffledSubarray(CHOICES, { minLength: 1 }), 'open;Nuts, bolts'],
  [column('person'), words],
  [column('link'), fc.constantFrom(...ids)],
  [column('file'), fc.nat().map((n) => `[scan](files/${n}.pdf)`)],
];

test('the text of a value is read as that value', async () => {
  for (const notation of NOTATIONS)
    for (const [spec, values] of KINDS)
      await fc.assert(
        fc.property(values, (value) => {
          assert.deepEqual(readValue(valueText(value, spec, notation), spec, { notation }), {
            json: JSON.stringify(value),
          });
        }),
        { seed: 1, numRuns: 200 },
      );
});

// @tier ci, portable
test('typing, pasting, importing and patching give a text the same value', async () => {
  const stored = async (bucket: string, key: string) =>
    JSON.parse((await member.call('get', { bucket, key })).siblings[0]?.value ?? '{}');
  for (const [seed, notation] of NOTATIONS.entries()) {
    const bucket = `ways ${seed}`;
    const specs = KINDS.map(([spec]) => spec);
    await member.call('setColumns', { bucket, columns: specs });
    const texts = await Promise.all(
      KINDS.map(async ([spec, values, ...spellings]) => {
        const samples = await fc.sample(values, { seed, numRuns: 40 });
        return [...spellings, ...samples.map((value) => valueText(value, spec, notation))].filter(
          (text) => !('readings' in readValue(text, spec, { notation: {} })),
        );
      }),
    );
    const rows = Array.from({ length: 10 }, (_, at) => texts.map((cells) => cells[at] ?? assert.fail()));
    for (const format of ['csv', 'xlsx'] as const) {
      const table = [['key', ...specs.map(({ label }) => label)], ...rows.map((row, at) => [`${format}${at}`, ...row])];
      const file = await buffer(writeTable(table, format));
      await importSheet(member.engine(), file, { bucket, contentType: 'text/csv', dryRun: false, titles: true });
    }
    const paste = pasteConverter(CLIPBOARD, rows, notation);
    for (const [at, row] of rows.entries()) {
      const fields = specs.map(({ label }, index) => ({ field: label, to: JSON.stringify(row[index]) }));
      await putRecord(member, bucket, `patch${at}`, {});
      await member.call('patch', { bucket, key: `patch${at}`, fields, labels: true });
      const records = await Promise.all(['csv', 'xlsx', 'patch'].map((way) => stored(bucket, `${way}${at}`)));
      for (const [index, spec] of specs.entries()) {
        const text = row[index] ?? '';
        const expected: unknown = JSON.parse(valueJson(text, spec, { notation }) ?? assert.fail(text));
        const entered = [expandTyped(text, undefined, spec, notation).text, paste(text, spec, index)]
          .map((input) => parseCell(input, undefined, spec, notation))
          .map((read) => ('written' in read ? JSON.parse(read.written) : read));
        const found = [...entered, ...records.map((record) => record[spec.field])];
        assert.deepEqual(
          found,
          found.map(() => expected),
        );
      }
    }
  }
});

test('ambiguous text has no value without a notation, and pasting it warns', () => {
  for (const [kind, text] of [
    ['date', '03/04/26'],
    ['number', '1,234'],
  ] as const) {
    assert.ok('readings' in readValue(text, column(kind), { notation: {} }));
    const warnings: string[] = [];
    pasteConverter(CLIPBOARD, [[text]], NOTATIONS[0], (message) => warnings.push(message))(text, column(kind), 0);
    assert.equal(warnings.length, 1);
  }
});

test('a relative day takes its own time, or else keeps the earlier one', () => {
  const context = { notation: {}, today: '2027-02-28', time: 'T09:00' };
  assert.equal(readDate('tomorrow 14:00', context), '2027-03-01T14:00');
  assert.equal(readDate('tomorrow', context), '2027-03-01T09:00');
});
