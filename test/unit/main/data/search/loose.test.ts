// @tier full: starts many processes, waits for real timeouts or searches many inputs
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import type { Query } from '../../../../../main/data/search/protocol.ts';
import { looseMatcherOf, looseQueryOf } from '../../../../../main/shared/search/loose.ts';
import { splitQueryWords } from '../../../../../main/shared/search/words.ts';

const WORDS = `Die Heizungswartung ist im Mai.

Filter XK4471B, serial SN0098231, bearing 6204-2RS.

Maintenance of the forklift. Send an e-mail about the Wi-Fi.`;

function indexOf(t: TestContext, initial: Readonly<Record<string, string>>) {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-loose-'));
  const file = join(dir, 'team.sqlite');
  let index = openIndex(file);
  t.after(() => {
    index.close();
    rmSync(dir, { recursive: true, force: true });
  });
  const texts = new Map<string, string>();
  const valuesOf = (key: string) => [{ bytes: Buffer.from(texts.get(key) ?? ''), contentType: 'text/plain' }];
  const put = (key: string, text: string): void => {
    texts.set(key, text);
    index.add([{ bucket: 'notes', key, partition: 0, leaf: 0, hash: new Uint8Array(8), values: valuesOf(key) }]);
  };
  for (const [key, text] of Object.entries(initial)) put(key, text);
  const queryOf = (q: string): Query => ({ words: splitQueryWords(q), loose: looseQueryOf(q), from: 0, limit: 1_000 });
  const find = (q: string, more: Partial<Query> = {}) => index.find({ ...queryOf(q), ...more });
  const keys = (q: string, more: Partial<Query> = {}) => find(q, more).keys.map(({ key }) => key);
  return {
    put,
    find,
    keys,
    save: () => index.save(),
    reopen(): void {
      index.close();
      index = openIndex(file);
    },
    exact: (q: string) => index.find({ words: splitQueryWords(q), from: 0, limit: 1_000 }).keys.map(({ key }) => key),
    hits: (q: string) =>
      index.explain(
        queryOf(q),
        keys(q).map((key) => ({ bucket: 'notes', key, values: valuesOf(key) })),
      ),
  };
}

/** Each query must find the text only loosely, and show the given word. */
function assertLoose(t: TestContext, text: string, cases: Readonly<Record<string, string>>): void {
  const { keys, exact, hits } = indexOf(t, { 'words.md': text, 'other.md': 'Nothing to see in 2019' });
  for (const [q, word] of Object.entries(cases)) {
    assert.deepEqual([keys(q), exact(q)], [['words.md'], []], q);
    const [hit] = hits(q);
    assert.equal(hit?.matched?.[0], word, q);
    assert.ok(hit.snippet.includes(word), q);
  }
}

test('the end and the middle of a compound are found', (t) => {
  assertLoose(t, WORDS, { Wartung: 'Heizungswartung', zungswar: 'Heizungswartung', 'mai lift': 'forklift' });
  assertLoose(t, 'Die Haustürschlüssel, водонагреватель', {
    Schlüssel: 'Haustürschlüssel',
    tuerschluessel: 'Haustürschlüssel',
    нагреватель: 'водонагреватель',
  });
  assertLoose(t, '東京都庁舎の forklift', { '都庁 lift': 'forklift' });
});

test('the middle and the end of a part number are found', (t) => {
  assertLoose(t, WORDS, { 4471: 'XK4471B', 98231: 'SN0098231', '042r': '6204-2RS' });
});

test('other spellings of a number are found', (t) => {
  assertLoose(t, WORDS, { 'XK-4471': 'XK4471B', '62042RS': '6204-2RS', 'SN 009 8231': 'SN0098231' });
  assertLoose(t, 'Call 030 1234 567 about 1,250,000 of DIN 912\nOrder 7731 costs 48500', {
    '0301234567': '030 1234 567',
    1250000: '1,250,000',
    DIN912: 'DIN',
    '007731': '7731',
    '48.500': '48500',
  });
  assert.deepEqual(indexOf(t, { price: '12.50' }).keys('1250'), []);
});

test('a word is found with and without its hyphens', (t) => {
  assertLoose(t, WORDS, { email: 'e-mail', wifi: 'Wi-Fi', 'fork-lift': 'forklift' });
  assertLoose(t, 'The wifi of Müller‑Lüdenscheid', { 'Wi-Fi': 'wifi', muellerluedenscheid: 'Müller‑Lüdenscheid' });
});

test('each slip at each place of a word is found', (t) => {
  assertLoose(t, WORDS, { maintenence: 'Maintenance', 'forklfit send': 'forklift' });
  const words = ['house', 'garden', 'kitchen', 'forklift'];
  const { keys } = indexOf(t, Object.fromEntries(words.map((word, at) => [at, word])));
  for (const [key, word] of words.entries()) {
    for (let at = 0; at <= word.length; at += 1) {
      const [head, tail] = [word.slice(0, at), word.slice(at)];
      const swapped = tail.charAt(1) + tail.charAt(0) + tail.slice(2);
      for (const end of [`x${tail}`, tail.slice(1), `x${tail.slice(1)}`, swapped])
        assert.deepEqual(keys(head + end), [String(key)], head + end);
    }
  }
});

test('short words, digits and two slips do not match', (t) => {
  const { keys } = indexOf(t, { 'words.md': WORDS, short: 'lamp' });
  for (const q of ['camp', 'SN0098232', '98232', 'mointenence', 'ng', 'wartung kitchen'])
    assert.deepEqual(keys(q), [], q);
});

test('exact hits come first, slips last, and pages have no gaps', (t) => {
  const kinds = ['wartung', 'wartungsplan', 'heizungswartung', 'warnung'];
  const texts = Array.from({ length: 1_800 }, (_, at) => [String(at), kinds[at % kinds.length] ?? ''] as const);
  const { keys, exact } = indexOf(t, Object.fromEntries(texts));
  const all = keys('wartung', { limit: 2_000 });
  assert.deepEqual(
    all.map((key) => Number(key) % kinds.length),
    texts.map((_, at) => Math.floor(at / 450)),
  );
  assert.deepEqual(all.slice(0, 900), exact('wartung'));
  assert.deepEqual(
    Array.from({ length: 19 }, (_, page) => keys('wartung', { from: page * 97, limit: 97 })).flat(),
    all,
  );
});

test('a loose hit in the name ranks first, and stays within its folder', (t) => {
  const { keys, hits } = indexOf(t, { 'a/Heizungswartung 2026': 'Im Mai', 'b/c': 'Autowartung' });
  assert.deepEqual(keys('wartung'), ['a/Heizungswartung 2026', 'b/c']);
  assert.deepEqual(hits('wartung')[0], { where: 'name', snippet: 'Im Mai', matched: ['Heizungswartung'] });
  assert.deepEqual(keys('wartung', { bucket: 'notes', folder: 'b/' }), ['b/c']);
  assert.deepEqual(hits('auto'), [{ where: 'text', snippet: 'Autowartung' }]);
});

test('the snippet of a long line shows the loose match', (t) => {
  const filler = 'some more text '.repeat(40);
  assertLoose(t, `${filler}Maintenance ${filler}e-mail ${filler}`, { maintenence: 'Maintenance', email: 'e-mail' });
});

test('a cut expansion is reported, until its terms are out of use', (t) => {
  const numbers = Array.from({ length: 300 }, (_, at) => `p${at}x777`).join(' ');
  const { find, keys, put, save, reopen } = indexOf(t, { kept: 'a777', numbers });
  assert.deepEqual([find('777').isCut, find('9x777').isCut], [true, false]);
  for (let edit = 0; edit < 20; edit += 1) {
    put('numbers', 'none');
    save();
    if (edit === 10) reopen();
  }
  assert.deepEqual([find('777').isCut, keys('777')], [false, ['kept']]);
  put('numbers', 'p299x777');
  assert.deepEqual(keys('99x7'), ['numbers']);
});

test('a word that begins very many terms is cut beside a loose word', (t) => {
  const numbers = Array.from({ length: 600 }, (_, at) => `order${at}`).join(' ');
  const { find, keys } = indexOf(t, { numbers, whole: 'order forklift', begun: 'order599 forklift' });
  assert.deepEqual([keys('order lift'), find('order lift').isCut], [['whole'], true]);
  assert.deepEqual([keys('order5 lift'), find('order5 lift').isCut], [['begun'], false]);
});

test('the index finds exactly the texts that the rules match', (t) => {
  let seed = 1;
  const next = (below: number): number => (seed = (seed * 48_271) % 2_147_483_647) % below;
  const letters = ['a', 'a', 'b', 'b', 'e', 'e', 'ä', 'ж', '0', '1', '-', '.', ' '];
  const random = (length: number): string => Array.from({ length }, () => letters[next(letters.length)]).join('');
  const texts = Array.from({ length: 60 }, (_, at) => [`k${'q'.repeat(at)}`, random(24)] as const);
  const { find, hits } = indexOf(t, Object.fromEntries(texts));
  for (let round = 0; round < 150; round += 1) {
    const q = `${letters[next(10)]}${random(1 + next(6))}`;
    const matches = looseMatcherOf(looseQueryOf(q));
    const matching = texts.filter(([, text]) => matches(text));
    const { keys, isCut } = find(q);
    assert.deepEqual([keys.map(({ key }) => key).sort(), isCut], [matching.map(([key]) => key).sort(), false], q);
    assert.ok(!hits(q).includes(undefined), q);
  }
});
