import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Parser } from '@lezer/common';
import { findIn } from '../../../../../main/data/search/texts.ts';
import { begunWords, termsOf, splitQueryWords, type QueryWord } from '../../../../../main/shared/search/words.ts';

const text = (value: string, contentType = 'text/markdown') => ({ bytes: Buffer.from(value), contentType });

const hasWords = (text: string, sought: readonly QueryWord[]): boolean =>
  begunWords(text, sought).length === sought.length;

test('case, accents and width are ignored', () => {
  for (const [sought, name] of [
    ['mull', 'Müllabfuhr.md'],
    ['STRASSE', 'Straße 5'],
    ['ecole', 'École'],
    ['abc', 'ＡＢＣ'],
    ['lodz', 'Łódź'],
  ] as const) {
    assert.ok(hasWords(name, splitQueryWords(sought)), `${sought} must match ${name}`);
  }
  assert.equal(hasWords('Müllabfuhr.md', splitQueryWords('abfuhr')), false, 'only word prefixes may match');
});

test('transliterated queries find umlauts', () => {
  for (const [sought, name] of [
    ['Mueller', 'Herr Müller'],
    ['Müller', 'Herr Mu\u0308ller'],
    ['Groesse', 'Größe'],
    ['SOEREN', 'Søren'],
    ['Aerger', 'Ärger'],
    ['mue', 'Müll'],
  ] as const) {
    assert.ok(hasWords(name, splitQueryWords(sought)), `${sought} must match ${name}`);
  }
  assert.equal(hasWords('Poet', splitQueryWords('pot')), false);
});

test('queries with umlauts find transliterations', () => {
  const alike = [
    ['Müller', 'Mueller'],
    ['ÄRGER', 'Aerger'],
    ['schön', 'schoen'],
    ['Übergröße', 'Uebergroesse'],
    ['Straße', 'Strasse'],
    ['STRA\u1e9eE', 'strasse'],
    ['Mu\u0308ller', 'Mueller'],
  ] as const;
  for (const [one, other] of alike) {
    for (const [sought, name] of [
      [one, other],
      [other, one],
      [one, one],
      [other, other],
    ] as const)
      assert.ok(hasWords(`Herr ${name}`, splitQueryWords(sought)), `${sought} must match ${name}`);
  }
  assert.ok(hasWords('Muller', splitQueryWords('Müller')), 'an umlaut must match its base letter');
  assert.match(
    findIn('long', [text(`${'Wort '.repeat(200)}Mueller`)], splitQueryWords('müller'))?.snippet ?? '',
    /Mueller/,
  );
  assert.equal(hasWords('Miller', splitQueryWords('Müller')), false);
  assert.deepEqual(termsOf('Mueller'), ['mueller'], 'the index must gain no extra term');
});

test('invisible characters and marks do not hide a word', () => {
  const seen = [
    ['Achtung', '\u26a0\ufe0fAchtung Strom'],
    ['Milch', '1\ufe0f\u20e3Milch'],
    ['Versicherung', 'Ver\u00adsiche\u00adrung'],
    ['ΚΩΣΤΑΣ', 'Κώστας'],
    ['ΑΝΑΣ', 'Αναστασία'],
    ['葛城', '葛\u{e0100}城'],
    ['ক্ষমা', 'ক্\u200dষমা'],
    ['हिन्दी', 'हिन्दी नोट'],
    ['வேண்டியவை', 'வாங்க வேண்டியவை'],
  ] as const;
  for (const [sought, text] of seen) assert.ok(hasWords(text, splitQueryWords(sought)), `${sought} must match ${text}`);
  assert.deepEqual(splitQueryWords('\u26a0\ufe0f 1\ufe0f\u20e3'), [['1']], 'a symbol must not count as a word');
});

test('a number with signs is found whole and partly', () => {
  for (const sought of ['KD-5521', '5521', 'kd', 'kd 5521'])
    assert.ok(hasWords('Customer KD-5521', splitQueryWords(sought)), sought);
});

test('a word is found anywhere in a text without spaces', () => {
  const texts = {
    明日の会議は東京です: ['東京', '会議'],
    東京都庁舎: ['都庁', '庁舎'],
    第2会議室lampの鍵: ['2', '会議室', 'lamp', '鍵'],
    ประชุมวันจันทร์ที่สำนักงานใหญ่: ['วันจันทร์', 'จันทร์', 'สำนักงาน'],
    หนังสือเดินทางของสมชาย: ['เดินทาง'],
  };
  for (const [text, sought] of Object.entries(texts)) {
    for (const word of sought) {
      assert.ok(hasWords(text, splitQueryWords(word)), `${word} must match ${text}`);
      assert.ok(
        splitQueryWords(word)
          .flatMap(([one]) => termsOf(one))
          .every((asked) => termsOf(text).some((term) => term.startsWith(asked))),
        `${word} must match the index terms of ${text}`,
      );
    }
  }
  assert.equal(hasWords('東京都庁舎', splitQueryWords('京都府')), false);
});

test('a number in a record is found as it is written', () => {
  for (const number of ['340434161094027318', '12.50', '100.0', '0.0000001', '2e3']) {
    assert.deepEqual(
      findIn('parcel', [text(`{"Sent": [{"No": ${number}}]}`, 'application/json')], splitQueryWords(number)),
      { where: 'field', field: 'No', snippet: number },
    );
  }
});

test('a hit shows the matching line and field', () => {
  assert.deepEqual(findIn('a.md', [text('First\nThe yellow bin: 24 December\nLast')], splitQueryWords('yellow dec')), {
    where: 'text',
    snippet: 'The yellow bin: 24 December',
  });
  assert.deepEqual(
    findIn('inv', [text('{"Name":"Lamp","Room":{"Floor":"Second"}}', 'application/json')], splitQueryWords('second')),
    { where: 'field', field: 'Floor', snippet: 'Second' },
  );
  assert.deepEqual(findIn('Lamp.md', [text('\n\n# In the hall\n')], splitQueryWords('lamp')), {
    where: 'name',
    snippet: 'In the hall',
  });
  assert.equal(findIn('Lamp.md', [text('In the hall')], splitQueryWords('kitchen')), undefined);
  const long = findIn('long', [text(`${'word '.repeat(200)}needle ${'word '.repeat(200)}`)], splitQueryWords('needle'));
  assert.match(long?.snippet ?? '', /^….*needle.*…$/);
  assert.ok((long?.snippet.length ?? 0) <= 162);
  assert.match(
    findIn('long', [text(`${'Wort '.repeat(200)}Müller`)], splitQueryWords('mueller'))?.snippet ?? '',
    /Müller/,
  );
});

test('a note and a body are searched and quoted as they are shown', () => {
  const note = '# Mix\r\n\r\n- [x] 8\\*2.5 un**believ**able, see [the plan](secret.md) and [[Shop/Glue]]';
  const bodies = ['ringleaf_body', 'ringleaf_body_2'].map((field) =>
    text(JSON.stringify({ [field]: note }), 'application/json'),
  );
  for (const value of [text(note, 'text/markdown'), ...bodies]) {
    const snippetOf = (words: string): string | undefined => findIn('a', [value], splitQueryWords(words))?.snippet;
    assert.equal(snippetOf('unbelievable'), '8*2.5 unbelievable, see the plan and Glue');
    assert.equal(snippetOf('secret'), undefined);
  }
});

test('the keystrokes of a query parse each long hit once', (t) => {
  const notes = ['drill', 'lathe'].map((tool) => text(`- **${tool}** fjord\n`.repeat(500), 'text/markdown'));
  const { mock } = t.mock.method(Parser.prototype, 'parse');
  for (const query of ['fj', 'fjo', 'fjord'])
    assert.deepEqual(
      notes.map((note) => findIn('Tools.md', [note], splitQueryWords(query))?.snippet),
      ['drill fjord', 'lathe fjord'],
    );
  assert.equal(mock.callCount(), 2);
});
