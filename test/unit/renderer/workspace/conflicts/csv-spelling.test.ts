/** Tests the merge of CSV files whose versions spell the same values differently. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { autoMerge } from '../../../../../main/shared/merge/auto-merge.ts';
import { textIn } from '../../../../../main/shared/merge/text-merge.ts';
import { mergeModel, type MergeModel } from '../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { optionsOf, questionsOf } from '../../../../../renderer/workspace/conflicts/model/questions.ts';
import { textReading } from './support.ts';

/** Spaces stand for line breaks. */
const file = (rows: string): string => `${rows.replaceAll(' ', '\n')}\n`;
const csv = (base: string, ...versions: string[]) => textReading(file(base), versions.map(file), 'text/csv');
const askedIn = (model: MergeModel) => questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);

/** The result of each answer to the only question, which is about spelling. The original's is last. */
function spelledResults(model: MergeModel): string[] {
  const [question, ...others] = askedIn(model);
  assert.deepEqual([question?.id, others], ['spelling', []]);
  return optionsOf(model, question!).map(({ choices }) => computeMergeOutcome(model, choices).preview);
}

function oneClickResult(model: MergeModel): string {
  assert.deepEqual(askedIn(model), []);
  return computeMergeOutcome(model, {}).preview;
}

const twoDigits = (number: number): string => String(number).padStart(2, '0');
const SPELLINGS = {
  original: (price: number, day: number) => ['', `${price}.50`, `2026-03-${twoDigits(day)}`].join(','),
  american: (price: number, day: number) => ['', `${price}.5`, `3/${day}/26`].join(','),
  german: (price: number, day: number) => ['', `${price},5`, `${twoDigits(day)}.03.2026`].join(';'),
};

function sixtyRows(spelling: keyof typeof SPELLINGS, ...corrected: number[]): string {
  const rows = Array.from(
    { length: 60 },
    (_, at) => `${corrected.includes(at) ? 'Meier' : 'Meyer'}${at}${SPELLINGS[spelling](12 + (at % 7), 1 + (at % 28))}`,
  );
  return [['name', 'price', 'due'].join(spelling === 'german' ? ';' : ','), ...rows].join(' ');
}

for (const spelling of ['american', 'german'] as const)
  test(`two corrected names among 60 rows merge with one click if both save in ${spelling} spelling`, () => {
    const read = csv(sixtyRows('original'), sixtyRows(spelling, 5), sixtyRows(spelling, 40));
    assert.equal(autoMerge(read.siblings, read.base), undefined);
    assert.equal(oneClickResult(mergeModel(read)), file(sixtyRows(spelling, 5, 40)));
  });

for (const [one, other, offered] of [
  ['american', 'original', ['american', 'original']],
  ['original', 'german', ['german', 'original']],
  ['american', 'german', ['american', 'german', 'original']],
] as const)
  test(`60 rows in ${one} and ${other} spelling have one question`, () => {
    const model = mergeModel(csv(sixtyRows('original'), sixtyRows(one, 5), sixtyRows(other, 40)));
    assert.deepEqual(
      spelledResults(model),
      offered.map((spelling) => file(sixtyRows(spelling, 5, 40))),
    );
  });

test('each answer about spelling shows its separator and examples', () => {
  const model = mergeModel(csv(sixtyRows('original'), sixtyRows('american', 5), sixtyRows('german', 40)));
  assert.deepEqual(
    optionsOf(model, askedIn(model)[0]!).map(({ cells }) => textIn(cells[0]!)),
    ['Commas · 12.5 · 3/1/26', 'Semicolons · 12,5 · 01.03.2026', 'Commas · 12.50 · 2026-03-01'],
  );
});

for (const [name, read, results] of [
  [
    'new values get the chosen decimal mark, date order and quotes',
    csv(
      'k,n,d a,1.50,03/25/2026',
      'k;n;d a;1,5;25/03/2026 x,y;2,25;01/02/2026',
      'k,n,d a,1.50,03/25/2026 v;w,3.10,05/06/2026',
    ),
    [
      'k;n;d a;1,5;25/03/2026 x,y;2,25;01/02/2026 "v;w";3,10;06/05/2026',
      'k,n,d a,1.50,03/25/2026 "x,y",2.25,02/01/2026 v;w,3.10,05/06/2026',
    ],
  ],
  [
    'the other versions tell what ambiguous values mean',
    csv('k;n;d a;1.200;03/04/2026', 'k,n,d a,1200,2026-04-03', 'k;n;d a;1.200;03/04/2026 b;7;05/06/2026'),
    ['k,n,d a,1200,2026-04-03 b,7,2026-06-05', 'k;n;d a;1.200;03/04/2026 b;7;05/06/2026'],
  ],
  [
    'a short year keeps its century',
    csv('k,d,n a,2031-03-25,1', 'k,d,n a,3/25/31,1', 'k,d,n a,2031-03-25,2 b,1925-01-02,3'),
    ['k,d,n a,3/25/31,2 b,1/2/1925,3', 'k,d,n a,2031-03-25,2 b,1925-01-02,3'],
  ],
  [
    'times, booleans and padded rows are respellings',
    csv('List k,t,b a,9:30,true', 'List,, k,t,b a,09:30:00,TRUE', 'List k,t,b x,9:30,true'),
    ['List,, k,t,b x,09:30:00,TRUE', 'List k,t,b x,9:30,true'],
  ],
] as const)
  test(name, () => {
    assert.deepEqual(spelledResults(mergeModel(read)), results.map(file));
  });

for (const [before, after] of [
  ['007', '7'],
  ['+4930123', '4930123'],
  ['1E5', '100000'],
  ['12345678901234567891', '12345678901234567000'],
  ['$5', '5'],
  ['50%', '50'],
  ['03/04/2026', '04/03/2026'],
])
  test(`${before} and ${after} differ`, () => {
    const rows = (value: string) => `k,v a,${value} b,03/25/2026`;
    const model = mergeModel(csv(rows(before!), rows(after!), rows('other')));
    assert.deepEqual(
      askedIn(model).map(({ decisions }) => decisions[0].label),
      ['a › v'],
    );
  });

test('a respelling of rows that nobody else changed stays in those rows, without a question', () => {
  const model = mergeModel(csv('k,n a,1.50 b,1.50', 'k,n a,1.5 b,1.50', 'k,n a,1.50 x,1.50 c,1.50'));
  assert.equal(oneClickResult(model), file('k,n a,1.5 x,1.50 c,1.50'));
});

test('changes to different cells of a row are offered together', () => {
  const read = csv('k,m,n,p a,red,1,1.50', 'k;m;n;p a;blue;1;1,5', 'k;m;n;p a;red;2;1,5');
  assert.equal(oneClickResult(mergeModel(read)), file('k;m;n;p a;blue;2;1,5'));
});

test('a number that both change alike is still a question, however they spell it', () => {
  const model = mergeModel(csv('k,m,n a,red,10', 'k,m,n a,blue,9', 'k,m,n b,red,9.0'));
  assert.ok(askedIn(model).some(({ decisions }) => decisions[0].label === 'Row 2'));
});

test('a typed row or cell is saved in the chosen spelling', () => {
  const typed = (text: string, other: string): string => {
    const model = mergeModel(csv('k,n a,1.50 b,2.50', 'k;n a;3,5 b;2,5', other));
    return computeMergeOutcome(model, { [askedIn(model)[0]!.id]: { take: 'edit', text } }).preview;
  };
  assert.equal(typed('"a,z",7.25', 'k;n b;2,5'), file('k;n a,z;7,25 b;2,5'));
  assert.equal(typed('7.25', 'k;n a;4,5 b;2,5'), file('k;n a;7,25 b;2,5'));
});

for (const [before, one, other] of [
  ['1.1', '1.10', '1.2'],
  ['1.200', '1200', '1.300'],
  ['1.1', '1.20', '1.2'],
])
  test(`${before} to ${one} is a question if another version writes ${other}`, () => {
    const rows = (value: string) => `k,v,c a,${value},x b,2,y`;
    const model = mergeModel(csv(rows(before!), rows(one!), rows(other!)));
    const [question, ...others] = askedIn(model);
    assert.deepEqual([question?.decisions[0].label, others], ['a › v', []]);
    assert.deepEqual(
      optionsOf(model, question!).map(({ choices }) => computeMergeOutcome(model, choices).preview),
      [one!, other!, before!].map((value) => file(rows(value))),
    );
  });

for (const [name, rows] of [
  ['replaces', '7,Cy,Sales,Bonn,on 2,Bob,Sales,Bonn,on'],
  ['removes and renumbers', '1,Bob,Sales,Bonn,on'],
])
  test(`an edit does not pass to another item if a version ${name} the row`, () => {
    const base = 'id,name,team,city,state 1,Ann,Sales,Bonn,on 2,Bob,Sales,Bonn,on';
    const model = mergeModel(csv(base, `id,name,team,city,state ${rows}`, base.replace('Bonn,on', 'Bonn,off')));
    assert.deepEqual(
      askedIn(model).map(({ decisions }) => decisions[0].label),
      ['Row 2'],
    );
  });

for (const before of ['5', '5.5'])
  test(`an ambiguous number that replaces ${before} has the decimal mark of its file`, () => {
    const read = csv(`k,v,p a,${before},1.5 b,6,2.5`, 'k;v;p a;1,250;1,5 b;6;2,5', `k,v,p a,${before},1.5 b,1.375,2.5`);
    assert.deepEqual(
      spelledResults(mergeModel(read)),
      ['k;v;p a;1,250;1,5 b;1,375;2,5', 'k,v,p a,1.250,1.5 b,1.375,2.5'].map(file),
    );
  });

test('one swap of day and month is an edit, and changes the meaning of no other date', () => {
  const base = 'k,d a,03/04/2026 b,03/25/2026';
  const model = mergeModel(csv(base, 'k,d a,04/03/2026 b,03/05/2026', `${base} c,01/02/2026`));
  assert.equal(oneClickResult(model), file('k,d a,04/03/2026 b,03/05/2026 c,01/02/2026'));
});

for (const [name, edited, other, label = 'Row 2'] of [
  ['removes its row', 'a,1.10 b,2.1 c,3.4 d,5', 'b,2.1 c,3.4 d,5'],
  ['moves its row', 'a,1.10 b,2.1 c,3.4 d,5', 'b,2.1 c,3.4 d,5 a,1.1'],
  ['changes a cell of a respelled column', 'a,1.10 b,2.10 c,3.40 d,5', 'a,1.2 b,2.1 c,3.4 d,5', 'a › v'],
  ['changes one of two such cells', 'a,1.10 b,2.10 c,3.4 d,5', 'a,1.2 b,2.1 c,3.4 d,5', 'a › v'],
])
  test(`1.1 to 1.10 is an edit if another version ${name}`, () => {
    const model = mergeModel(csv('k,v a,1.1 b,2.1 c,3.4 d,5', `k,v ${edited}`, `k,v ${other}`));
    assert.deepEqual(
      askedIn(model).map(({ decisions }) => decisions[0].label),
      [label],
    );
  });

for (const [name, rows, result] of [
  ['respellings of different cells', ['a,1.1 b,2.1', 'a,1.10 b,2.1', 'a,1.1 b,2.10'], 'a,1.10 b,2.10'],
  [
    'a respelled number, and new dates elsewhere',
    ['a,1.1, b,2,2026-03-25', 'a,1.10, b,2,2026-03-25', 'a,1.1, b,2,3/25/26'],
    'a,1.10, b,2,3/25/26',
  ],
  ['removals of 1.1 and of its neighbour 1.10', ['a,1.1 a,1.10 b,2', 'a,1.10 b,2', 'a,1.1 b,2'], 'b,2'],
  ['an edit, and a move that respells alike', ['a,1.50 b,2 c,3', 'a,1.5 b,2 c,4', 'b,2 c,3 a,1.5'], 'b,2 c,4 a,1.5'],
] as const)
  test(`${name} merge without a question`, () => {
    const [base, ...versions] = rows.map((one) => `k,v ${one}`);
    assert.equal(oneClickResult(mergeModel(csv(base!, ...versions))), file(`k,v ${result}`));
  });

test('a cell that one version respelled and another changed is saved in the chosen format', () => {
  const model = mergeModel(csv('k,n a,1.1 b,2.5', 'k;n a;1,10 b;2,5', 'k,n a,1.2 b,2.5'));
  const [formats = [], rows = []] = askedIn(model).map((question) => optionsOf(model, question));
  assert.deepEqual(
    formats.flatMap((format) =>
      rows.map(({ choices }) => computeMergeOutcome(model, { ...format.choices, ...choices }).preview),
    ),
    [
      ...['1,10', '1,2', '1,1'].map((n) => `k;n a;${n} b;2,5`),
      ...['1.10', '1.2', '1.1'].map((n) => `k,n a,${n} b,2.5`),
    ].map(file),
  );
});

test('dates that never reveal the order of day and month can be respelled', () => {
  const read = csv('k,d,n a,03/01/2026,1 b,04/01/2026,2', 'k,d,n a,3/1/26,1 b,4/1/26,8', 'k,d,n a,3/1/26,7 b,4/1/26,2');
  assert.equal(oneClickResult(mergeModel(read)), file('k,d,n a,3/1/26,7 b,4/1/26,8'));
});

test('a column with three decimals throughout has the decimal mark of its file', () => {
  const base = 'k,v,p a,1.375,1.5 b,2.125,2.5';
  const model = mergeModel(csv(base, 'k;v;p a;1,375;1,5 b;2,125;2,5', `${base} c,3.625,3.5`));
  assert.deepEqual(
    spelledResults(model),
    ['k;v;p a;1,375;1,5 b;2,125;2,5 c;3,625;3,5', `${base} c,3.625,3.5`].map(file),
  );
});

test('a corrected first cell merges with another cell of its row', () => {
  const read = csv('k,m,n Meyer,red,1', 'k,m,n Meier,red,1', 'k,m,n Meyer,red,2');
  assert.equal(oneClickResult(mergeModel(read)), file('k,m,n Meier,red,2'));
});
