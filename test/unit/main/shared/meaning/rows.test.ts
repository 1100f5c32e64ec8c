import assert from 'node:assert/strict';
import { test } from 'node:test';
import { catalogueOf, resolveWrittenTarget } from '../../../../../main/shared/links/resolve.ts';
import { titleOf } from '../../../../../main/shared/links/targets.ts';
import {
  retitled,
  retitledRow,
  RowTitles,
  storedTitle,
  withoutKeyMarks,
} from '../../../../../main/shared/meaning/rows.ts';

const SALARIES = storedTitle('Salaries 2026/27');

function found(target: string, ...keys: string[]): string | undefined {
  const catalogue = catalogueOf(keys.map((key) => ({ bucket: 'b', key })));
  return resolveWrittenTarget({ kind: 'name', target }, { bucket: 'b', key: 'Note' }, catalogue)?.key;
}

test('a title reads as it was typed', () => {
  for (const title of ['Salaries 2026/27', '/', '../up', 'a//b/', '.md', 'Plan.pdf'])
    assert.equal(titleOf(`Office/${storedTitle(title)}`), title);
  assert.equal(titleOf('Bell.json'), 'Bell');
});

test('a new title keeps the folder and the hidden extension', () => {
  assert.equal(retitled('Office/Pay.md', 'Salaries 2026/27'), `Office/${SALARIES}.md`);
  assert.equal(retitled('Pay.md', 'Wages.md'), 'Wages.md');
  assert.equal(retitled('package.json.md', 'package.json'), 'package.json.md');
  assert.equal(retitled('package.json.md', 'lock.json'), 'lock.json.md');
  assert.equal(retitled('Plan.pdf', 'Map.pdf'), 'Map.pdf');
});

test('a row keeps its real slashes while its title begins alike', () => {
  assert.equal(retitledRow('Tube 26/28.json', 'Tube 26/29'), 'Tube 26/29.json');
  assert.equal(retitledRow('Tube 26/28', 'Tyre 26/28'), storedTitle('Tyre 26/28'));
});

test('a link finds a title with a slash, but not by its end', () => {
  assert.equal(found('salaries 2026/27', `Office/${SALARIES}.md`), `Office/${SALARIES}.md`);
  assert.equal(found('Salaries 2026/27/May', `${SALARIES}/May`), `${SALARIES}/May`);
  assert.equal(found('27', `Office/${SALARIES}`), undefined);
});

test('a link prefers the key that it spells exactly', () => {
  const keys = [SALARIES, 'Salaries 2026/27'];
  for (const key of keys) assert.equal(found(key, ...keys), key);
});

test('a text means a title, then a key, then a title in another case', () => {
  const titles = new RowTitles(Object.entries({ Saw: 'Old saw', a: 'Saw', b: 'A/S', c: 'A/S' }));
  const found = ['Saw', 'a', ' OLD  saw', 'A\u2215S', 'Mill'].map((text) => titles.find(text));
  assert.deepEqual(found, [['a'], ['a'], ['Saw'], ['b', 'c'], []]);
});

test('quoted keys lose their suffixes and stored slashes', () => {
  assert.equal(withoutKeyMarks('“A\u2215S ~0123456789ab”, [[B ~0123456789ab#x]] ~5'), '“A/S”, [[B#x]] ~5');
});
