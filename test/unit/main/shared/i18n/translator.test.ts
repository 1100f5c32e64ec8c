import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { PSEUDO, resolveLanguage } from '../../../../../main/shared/i18n/languages.ts';
import {
  ENGLISH,
  translate,
  translator,
  useLanguage,
  type Translation,
} from '../../../../../main/shared/i18n/translator.ts';

const t = translator('sample', {
  close: 'Close the window',
  waiting: `{ $count ->
    [one] 1 change waits for { $name }
   *[other] { $count } changes wait for { $name }
  }`,
  seen: '<strong>{ $name }</strong> was here <time/>.',
});

const german = {
  sample: {
    close: 'Fenster schließen',
    waiting: `{ $count ->
      [one] 1 Änderung wartet auf { $name }
     *[other] { $count } Änderungen warten auf { $name }
    }`,
    seen: '<strong>{ $name }</strong> war <time/> hier.',
  },
} satisfies Translation<typeof t>;

afterEach(() => useLanguage(() => ENGLISH));

test('a message selects its plural form and formats numbers', () => {
  assert.equal(t('waiting', { count: 1, name: 'Ada' }), '1 change waits for Ada');
  assert.equal(t('waiting', { count: 1200, name: 'Ada' }), `${(1200).toLocaleString()} changes wait for Ada`);
});

test('the compiler checks ids and values', () => {
  // @ts-expect-error The id is unknown.
  assert.equal(t('open'), 'open');
  // @ts-expect-error `name` is missing.
  assert.equal(t('waiting', { count: 2 }), '2 changes wait for {$name}');
});

test('a translation replaces English, and a missing one falls back', () => {
  useLanguage(() => ({ tag: 'de', translations: german }));
  assert.equal(t('waiting', { count: 2, name: 'Ada' }), '2 Änderungen warten auf Ada');
  useLanguage(() => ({ tag: 'de', translations: {} }));
  assert.equal(t('close'), 'Close the window');
});

test('a phrase stays English until its receiver translates it', () => {
  useLanguage(() => ({ tag: 'de', translations: german }));
  const phrase = structuredClone(t.phrase('waiting', { count: 1, name: t.phrase('close') }));
  assert.equal(phrase.text, '1 change waits for Close the window');
  assert.equal(translate(phrase), '1 Änderung wartet auf Fenster schließen');
});

test('markup and placeholders inside a value stay text', () => {
  assert.deepEqual(t.rich('seen', { name: '</strong><time/>{ $name }\uFDD0' }), [
    { tag: 'strong', text: '</strong><time/>{ $name }\uFFFD' },
    { text: ' was here ' },
    { tag: 'time', text: '' },
    { text: '.' },
  ]);
});

test('the pseudo-language is 40 % longer and leaves values alone', () => {
  useLanguage(() => PSEUDO);
  assert.doesNotMatch(t('close'), /[a-z]/i);
  assert.equal(t('close').length, Math.round('Close the window'.length * 1.4));
  assert.match(t('waiting', { count: 1, name: 'Ada' }), /^[^a-z]+ Ada$/i);
});

test('the system choice takes the first available language', () => {
  assert.equal(resolveLanguage('system', ['fr-CH', 'de-CH', 'en']), 'de');
  assert.equal(resolveLanguage('system', ['fr']), 'en');
  assert.equal(resolveLanguage('en', ['de']), 'en');
});
