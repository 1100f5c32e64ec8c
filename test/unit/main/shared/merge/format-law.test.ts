import assert from 'node:assert/strict';
import { test } from 'node:test';
import { autoMerge } from '../../../../../main/shared/merge/auto-merge.ts';
import { interleave } from '../../../../../renderer/content/text/interleave.ts';
import { mergeEditorText } from '../../../../../renderer/content/text/merge-text.ts';
import { mergeModel } from '../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { answer, optionsOf, questionsOf } from '../../../../../renderer/workspace/conflicts/model/questions.ts';
import { textReading } from '../../../renderer/workspace/conflicts/support.ts';

function merging(key: string, base: string, ...versions: string[]) {
  const read = textReading(base, versions);
  const model = mergeModel({ ...read, key });
  const asked = questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);
  return {
    model,
    asked,
    merged: autoMerge(read.siblings, read.base, [], [], key)?.value,
    causes: asked.map(({ decisions: [{ cause }] }) => `${cause?.kind} ${cause?.line}`),
    answers: asked
      .flatMap((one) => optionsOf(model, one))
      .map(({ choices }) => computeMergeOutcome(model, choices).preview),
  };
}

/** Each version inserts its lines at the `@`. */
const inserting = (key: string, text: string, ...lines: string[]) =>
  merging(key, text.replace('@', ''), ...lines.map((line) => text.replace('@', `${line}\n`)));

test('a name that two versions define is one question', () => {
  for (const [key, text, one, other, name] of [
    ['cutter.toml', '[laser]\nspeed = 3\n@', 'power = 40', '"power"=80', 'power'],
    ['CUTTER.INI', '\uFEFF[laser]\r\n@', 'max power: 40', 'max power = 80', 'max power'],
    ['cutter.py', 'import os\n@', 'power = 40', 'power: int = 80', 'power'],
    ['cutter.py', 'import os\n@', 'def cut(a):\n  a()', 'def cut(b):\n  b()', 'cut'],
    ['cutter.ts', 'start();\n@', 'export const power = 40;', 'let power = 80;', 'power'],
    ['app/.env', 'A=1\n@', 'POWER=40', 'export POWER=80', 'POWER'],
    ['cutter.yaml', '- name: a\n@- name: b\n  power: 1\n', '  power: 40', '  power: 80', 'power'],
    ['Cutter', '{\n@  "a": 1\n}\n', '  "power": 40,', '  "power": 80,', 'power'],
    ['Plan.md', 'Text\n\n@', '[^1]: By Ada', '[^1]: By Ben', '[^1]'],
    ['Plan.md', 'Text\n\n@', '[Map]: a.png', '[map]: b.png "B"', '[map]'],
    ['Plan.md', '---\ntitle: A\n@---\nText\n', 'due: May', 'due: June', 'due'],
  ] as const) {
    const { merged, causes } = inserting(key, text, one, other);
    assert.deepEqual([merged, causes], [undefined, [`name ${name}`]], one);
  }
});

test('other names, other sections and prose still merge', () => {
  for (const [key, text, one, other] of [
    ['cutter.toml', '[laser]\n@', 'power = 40', 'speed = 80'],
    ['cutter.toml', 'a = 1\n@', '[laser]\npower = 40', '[fan]\npower = 80'],
    ['cutter.toml', 'a = 1\n@', '# power = 40', '# power = 80'],
    ['cutter.py', 'a = 1\na = 2\n@', 'def f():\n  x = 1', 'def g():\n  x = 2'],
    ['cutter.py', 'a = 1\n@', 'a += 2', 'a += 3'],
    ['cutter.yaml', 'jobs:\n@', '- name: a\n  power: 40', '- name: b\n  power: 80'],
    ['trials.txt', 'Trials\n@', 'power = 40', 'power = 80'],
    ['cutter.log', 'Start\n@', '[INFO]: on', '[INFO]: off'],
    ['Plan.md', 'Text\n@', 'due: May', 'due: June'],
    ['Plan.md', 'Text\n@', '[Ada]: I agree', '[Ada]: See you'],
    ['Plan.md', '```\n@```\n', '[^1]: a', '[^1]: b'],
    ['Plan.md', '```json\n{\n@...\n}\n```\n', '"a": 1', '"b": 2'],
    ['a.ipynb', '[\n@0\n]\n', '1,', '2,'],
  ] as const)
    assert.equal(inserting(key, text, one, other).merged, text.replace('@', `${one}\n${other}\n`), one);
});

test('each answer about a name keeps the other changes', () => {
  assert.deepEqual(merging('a.ini', 'a=1\nb=1\nc=1\n', 'p=4\na=1\nb=1\nc=2\n', 'a=2\nb=1\nc=1\np=8\n').answers, [
    'p=4\na=2\nb=1\nc=2\n',
    'a=2\nb=1\nc=2\np=8\n',
    'a=2\nb=1\nc=2\n',
  ]);
  assert.deepEqual(inserting('a.ini', 'a=1\n@', 'p=4', 'p=8', 'q=1').answers, [
    'a=1\np=4\nq=1\n',
    'a=1\np=8\nq=1\n',
    'a=1\nq=1\n',
  ]);
});

test('each answer about a name keeps the other names that were added with it', () => {
  assert.deepEqual(inserting('a.ini', 'a=1\n@', 'power=4\nfan=1', 'power=8\nlamp=2').answers, [
    'a=1\npower=4\nfan=1\nlamp=2\n',
    'a=1\nfan=1\npower=8\nlamp=2\n',
    'a=1\nfan=1\nlamp=2\n',
  ]);
  assert.deepEqual(inserting('a.md', 'Text\n\n@', '[^1]: Ada\n[^2]: More', '[^1]: Ben').answers, [
    'Text\n\n[^1]: Ada\n[^2]: More\n',
    'Text\n\n[^2]: More\n[^1]: Ben\n',
    'Text\n\n[^2]: More\n',
  ]);
});

test('lines that may belong to a doubled name are chosen with it', () => {
  for (const [key, one, other] of [
    ['a.py', 'power = 4\nheat = power * 2', 'power = 8'],
    ['a.py', 'def cut():\n  x = 1', 'def cut(b):\n  y = 2'],
    ['a.toml', 'power = [\n4]', 'power = 8'],
    ['a.toml', '[fan]\nx = 1', '[fan] # new\ny = 2'],
  ] as const)
    assert.deepEqual(inserting(key, 'a=1\n@', one, other).answers, [`a=1\n${one}\n`, `a=1\n${other}\n`, 'a=1\n']);
});

test('changes that together break JSON are one question, whose answers parse and keep the other changes', () => {
  for (const [key, around] of [
    ['a.ipynb', '@\n'],
    ['Plan.md', '```\n{ sketch }\n```\n\n```json\n@\n```\n'],
  ] as const) {
    const text = (title: string, ...added: string[]): string =>
      around.replace('@', JSON.stringify({ title, kept: true, cells: ['x', ...added] }, null, 1));
    const { merged, answers } = merging(key, text('A'), text('B', 'y'), text('A', 'z'));
    assert.equal(merged, undefined);
    assert.deepEqual(answers, [text('B', 'y'), text('B', 'z'), text('B')]);
    const empty = inserting(key, around.replace('@', '[\n@]'), '"y"', '"z"');
    assert.deepEqual([empty.merged, empty.causes], [undefined, ['json ']]);
    assert.equal(computeMergeOutcome(empty.model, answer(empty.asked[0]!, { take: 'both' })).ready, false);
  }
});

test('people who see each other type keep all their characters', () => {
  const common = '[laser]\nspeed = 3\n';
  const sides = {
    key: 'a.toml',
    contentType: 'text/plain',
    common,
    mine: `${common}p = 4\n`,
    theirs: `${common}p = 8\n`,
  };
  assert.equal(mergeEditorText(sides), undefined);
  // Each keeps the blank line on which they go on typing.
  assert.equal(interleave(sides)?.text, `${common}p = 4\n\np = 8\n`);
});
