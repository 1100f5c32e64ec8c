/** The options that a picker offers. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyRow, SearchHit } from '../../../../../main/contract/index.ts';
import {
  optionsAmong,
  peopleAmong,
  recordsAmong,
  applyChoiceTicks,
} from '../../../../../renderer/content/columns/controls/options.ts';

test('typing filters the choices, and offers a new one last', () => {
  const choices = ['Unused', 'Used up', 'used', 'Geöffnet'];
  assert.deepEqual(optionsAmong(choices, 'Used'), [{ value: 'used' }, { value: 'Used up' }, { value: 'Unused' }]);
  assert.deepEqual(optionsAmong(choices, ' geoff\u0001 '), [{ value: 'Geöffnet' }, { value: 'geoff', isNew: true }]);
  assert.equal(optionsAmong([...choices, 'used'], ' ').length, 4);
});

test('a text that differs from a value only in case or spacing finds that value, and is not new', () => {
  for (const typed of ['usedup', 'USED  up', 'u sed up'])
    assert.deepEqual(optionsAmong(['Unused', 'Used up'], typed), [{ value: 'Used up' }]);
});

test('ticks keep what a teammate chose meanwhile, and entries that are no text', () => {
  const ticks = new Map([
    ['a', false],
    ['b', true],
    ['c', true],
  ]);
  assert.deepEqual(applyChoiceTicks(['a', 7, 'theirs', 'c'], ticks), [7, 'theirs', 'c', 'b']);
  assert.deepEqual(applyChoiceTicks('single', ticks), ['single', 'b', 'c']);
});

test('the user is the first person, and is found as "me"', () => {
  const people = ['Amelie', 'Zoe'];
  assert.deepEqual(peopleAmong(people, { name: 'Zoe', me: 'me' }, ''), [{ value: 'Zoe' }, { value: 'Amelie' }]);
  assert.deepEqual(peopleAmong(people, { name: 'Zoe', me: 'me' }, 'Me'), [{ value: 'Zoe' }, { value: 'Amelie' }]);
});

test('a link offers records only, also while the search fails', async () => {
  const row = (key: string, contentType = 'application/json') => ({ key, contentType }) as KeyRow & SearchHit;
  const keys = async () => ({ keys: [row('Acme'), row('Acme.pdf', 'application/pdf')] });
  const search = async () => ({ hits: [row('Old Acme'), row('Acme')], complete: true });
  assert.deepEqual(await recordsAmong({ keys, search }, 'b', 'Acme'), {
    options: [{ value: 'Acme' }, { value: 'Old Acme' }],
    isPartial: false,
  });
  const short = async () => ({ hits: [], complete: true, partial: true }) as const;
  assert.equal((await recordsAmong({ keys, search: short }, 'b', 'Acme')).isPartial, true);
  const failing = () => Promise.reject(new Error('no index'));
  assert.deepEqual((await recordsAmong({ keys, search: failing }, 'b', 'Acme')).options, [{ value: 'Acme' }]);
});
