/** Tests the merge of CSV files and of JSON lists without ids. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readText } from '../../../../../main/base/formats/charset.ts';
import { autoMerge } from '../../../../../main/shared/merge/auto-merge.ts';
import { modelOf } from '../../../../../main/shared/merge/merge-model.ts';
import { readDraft, restoreMergeDraft, writeDraft } from '../../../../../renderer/workspace/conflicts/model/draft.ts';
import { bothOf } from '../../../../../renderer/workspace/conflicts/model/keep-both.ts';
import { mergeModel, type MergeModel } from '../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { answer, optionsOf, questionsOf } from '../../../../../renderer/workspace/conflicts/model/questions.ts';
import { UNTOUCHED, type Choice } from '../../../../../renderer/workspace/conflicts/model/resolution.ts';
import { mergeInput } from '../../../../../renderer/workspace/conflicts/model/siblings.ts';
import { jsonReading, reading, sibling, textReading } from './support.ts';

/** Spaces stand for line breaks. */
const file = (rows: string): string => `${rows.replaceAll(' ', '\n')}\n`;
const csv = (base: string, ...versions: string[]) => textReading(file(base), versions.map(file), 'text/csv');

function onlyQuestion(model: MergeModel) {
  const questions = questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);
  assert.equal(questions.length, 1);
  return questions[0]!;
}

/** The result of each version's card, and of "Keep both" if it is offered. */
function resultsOf(model: MergeModel): string[] {
  const question = onlyQuestion(model);
  const answers = optionsOf(model, question).flatMap(({ isOriginal, choices }) => (isOriginal ? [] : [choices]));
  if (question.decisions.every(bothOf)) answers.push(answer(question, { take: 'both' }));
  return answers.map((choices) => computeMergeOutcome(model, choices).preview);
}

const BASE = 'k,n a,1 b,2 c,3';
const PRICES = csv(BASE, 'k,n a,7 b,5 c,3', 'k,n a,1 b,6 c,8');

for (const [name, read, results] of [
  ['a price between two corrections', PRICES, ['k,n a,7 b,5 c,8', 'k,n a,7 b,6 c,8']],
  ['an edited and removed row', csv(BASE, 'k,n c,3', 'k,n a,1 b,6 c,8'), ['k,n c,8', 'k,n b,6 c,8']],
  ['a dropped column', csv(BASE, 'k a b c', `${BASE} d,4`), ['k a b c', `${BASE} d,4`]],
  ['swapped columns', csv(BASE, 'n,k 1,a 2,b 3,c', `${BASE} d,4`), ['n,k 1,a 2,b 3,c', `${BASE} d,4`]],
  ['a renamed heading', csv(BASE, 'k,m a,1 b,2 c,3', `${BASE} d,4`), ['k,m a,1 b,2 c,3 d,4']],
  ['a number changed alike', csv(BASE, 'k,n a,0 b,2 c,3', 'k,n a,0 b,2 c,8'), ['k,n a,0 b,2 c,8']],
  ['different cells of a row', csv('k,n a,1', 'k,n "x,y",1', 'k,n a,2'), ['k,n "x,y",1', 'k,n a,2', 'k,n "x,y",2']],
  ['rows that both replace', csv('k,n a,1', 'k,n x,7 y,8', 'k,n v,5 w,6'), ['k,n x,7 y,8', 'k,n v,5 w,6']],
  [
    'a first cell that both add',
    csv('k,n a,1', 'k,n d,4 a,1', 'k,n a,1 d,5 e,6'),
    ['k,n d,4 a,1 e,6', 'k,n a,1 d,5 e,6', 'k,n d,4 a,1 d,5 e,6'],
  ],
  [
    'a row without a base',
    textReading(undefined, [file('k,n a,1'), file('k,n a,2')], 'text/csv'),
    ['k,n a,1', 'k,n a,2'],
  ],
] as const)
  test(`a CSV file has one question about ${name}`, () => {
    assert.deepEqual(resultsOf(mergeModel(read)), results.map(file));
  });

test('the window merges neighbouring and appended rows, which members leave alone', () => {
  const read = csv(BASE, 'k,n a,7 b,2 c,3 d,4', '"k","n" "a",1 "b",6 "c",3 "e",5');
  assert.equal(autoMerge(read.siblings, read.base), undefined);
  assert.equal(computeMergeOutcome(mergeModel(read), {}).preview, file('k,n a,7 "b",6 c,3 d,4 "e",5'));
});

test('one row is asked about after all 2,000 prices have changed', () => {
  const list = (price: (at: number) => number) =>
    Array.from({ length: 2_000 }, (_, at) => ({ item: `Part ${at}`, price: price(at) }));
  const read = jsonReading(
    list((at) => at),
    [list((at) => at + 1), list((at) => (at === 70 ? 0 : at))],
  );
  const results = [list((at) => at + 1), list((at) => (at === 70 ? 0 : at + 1))];
  assert.deepEqual(
    resultsOf(mergeModel(read)),
    results.map((one) => JSON.stringify(one)),
  );
});

test('a list of texts in a JSON file is split only around a disputed entry', () => {
  const results = (base: string[], ...versions: string[][]) =>
    resultsOf(mergeModel({ ...jsonReading(base, versions), key: 'list.json' }));
  assert.deepEqual(results(['a 1', 'b 2', 'c 3'], ['a 7', 'b 5', 'c 3'], ['a 1', 'b 6', 'c 8']), [
    '["a 7","b 5","c 8"]',
    '["a 7","b 6","c 8"]',
  ]);
  assert.deepEqual(results(['Ada', 'King'], ['Eva', 'King'], ['Ada', 'Byron']).slice(0, 2), [
    '["Eva","King"]',
    '["Ada","Byron"]',
  ]);
});

test('the headings may stand below a title and column groups', () => {
  const top = 'Prices Part,,,Cost a,b,c,d';
  assert.deepEqual(mergeModel(csv(top, `${top} 1,1,1,1`, `${top} 2,2,2,2`)).table?.headings, ['a', 'b', 'c', 'd']);
});

test('a typed row must close its quotes', () => {
  const model = mergeModel(csv(BASE, 'k,n a,7 c,3', 'k,n a,1 b,6 c,8'));
  const typed = (text: string) => computeMergeOutcome(model, answer(onlyQuestion(model), { take: 'edit', text }));
  assert.equal(typed('b,"9').ready, false);
  assert.equal(typed('b,"9"').preview, file('k,n a,7 b,"9" c,8'));
});

test('a draft of a merge by lines answers no row, and keeps its typed text', () => {
  const byLines = modelOf(mergeInput(PRICES));
  const restored = (choice: Choice) => {
    const draft = writeDraft('c0', byLines, { ...UNTOUCHED, choices: answer(onlyQuestion(byLines), choice) });
    return restoreMergeDraft(readDraft(draft)!, 'c0', mergeModel(PRICES)).resolution;
  };
  assert.deepEqual(restored({ take: 'both' }).choices, {});
  assert.equal(restored({ take: 'edit', text: 'b,9' }).unplaced[0]?.text, 'b,9');
});

test('a draft that kept both lists does not answer a question about whole runs', () => {
  const model = mergeModel(jsonReading({ args: [] }, [{ args: ['-x', 'a'] }, { args: ['a', '-x'] }]));
  const { wholeRuns: _, ...united } = onlyQuestion(model).decisions[0];
  const choices = answer(onlyQuestion(model), { take: 'both' });
  const draft = writeDraft('c0', { ...model, decisions: [united] }, { ...UNTOUCHED, choices });
  const { resolution, lost } = restoreMergeDraft(readDraft(draft)!, 'c0', model);
  assert.deepEqual([resolution.choices, lost], [{}, 1]);
});

for (const [charset, encode] of Object.entries({
  'windows-1252': (text: string) => Buffer.from(text, 'latin1'),
  'utf-16le': (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  shift_jis: (text: string) => Buffer.from(text.replaceAll('ä', '\x95\x5c'), 'latin1'),
}))
  test(`a merged CSV file stays in ${charset}`, () => {
    const contentType = `text/csv; charset=${charset}`;
    const stored = (rows: string) =>
      ({ value: encode(file(rows)).toString('base64'), encoding: 'base64', contentType }) as const;
    const version = (dot: string, rows: string) =>
      sibling(dot, '', { ...stored(rows), text: readText(encode(file(rows)), contentType)! });
    const read = reading([version('a:1', 'k;n ä;2'), version('b:1', 'k;n ä;1 b;3')], version('r:1', 'k;n ä;1'));
    const outcome = computeMergeOutcome(mergeModel(read), {});
    assert.deepEqual(outcome.ready && outcome.plan, { do: 'put', ...stored('k;n ä;2 b;3') });
  });

function mergedFile(contentType: string, base: Buffer, ...versions: Buffer[]) {
  const [root, ...siblings] = [base, ...versions].map((bytes, at) => {
    const text = readText(bytes, contentType, { language: 'de' }) ?? assert.fail();
    if (text.charset === 'utf-8') return sibling(`d${at}:1`, text.value, { contentType });
    return sibling(`d${at}:1`, bytes.toString('base64'), { encoding: 'base64', contentType, text });
  });
  const outcome = computeMergeOutcome(mergeModel(reading(siblings, root)), {});
  if (!outcome.ready || outcome.plan.do !== 'put') assert.fail('the versions must merge');
  return Buffer.from(outcome.plan.value, outcome.plan.encoding);
}

const ansi = (text: string): Buffer => Buffer.from(text, 'latin1');

test('a merged CSV file becomes UTF-8 with a mark if its code page lacks a letter', () => {
  const [base, mine] = [ansi('k,n\nä,1\nb,2\n'), ansi('k,n\nä,5\nb,2\n')];
  const merged = mergedFile('text/csv', base, mine, Buffer.from('k,n\nä,1\nb,2\nŁ,3\n'));
  assert.equal(merged.toString(), '\uFEFFk,n\nä,5\nb,2\nŁ,3\n');
});

test('a merge does not convert a note from a code page that is only guessed', () => {
  // "Ключ" in Windows-1251, which a German device takes for Windows-1252.
  const note = (first: string, last: string): string => `${first}\n\n\xca\xeb\xfe\xf7\n\n${last}\n`;
  const [base, mine, theirs] = [ansi(note('a', 'b')), ansi(note('one', 'b')), note('a', 'two')];
  assert.deepEqual(mergedFile('text/plain', base, mine, ansi(theirs)), ansi(note('one', 'two')));
  assert.equal(mergedFile('text/plain', base, mine, Buffer.from(theirs)).toString(), note('one', 'two'));
});
