import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { ENGLISH, useLanguage } from '../../../../main/shared/i18n/translator.ts';
import closing from '../../../../main/shared/messages/closing.de.ts';
import common from '../../../../main/shared/messages/common.de.ts';
import { closingText } from '../../../../main/shared/phrases.ts';
import { type ClosingFacts, closingOf } from '../../../../main/server/status/closing.ts';

const GERMAN = { tag: 'de', translations: { ...closing, ...common } };
const FACTS: ClosingFacts = {
  readOnly: null,
  isMember: true,
  members: 3,
  joining: ['Ben', 'Cleo'],
  hints: [],
  unstored: [],
  writes: { underWay: 0, unconfirmed: 0, hereOnly: 0, isWhole: true, inherited: 0 },
};

afterEach(() => useLanguage(() => ENGLISH));

test('the receiver translates nested phrases, and the sent text stays English', () => {
  useLanguage(() => GERMAN);
  const sent = structuredClone(closingOf(FACTS));
  assert.equal(sent.words, 'Sync pending');
  assert.deepEqual(closingText(sent), {
    words: 'Synchronisierung ausstehend',
    detail:
      'Ben und Cleo laden noch Daten von diesem Gerät. Lassen Sie dieses Gerät eingeschaltet, bis die Synchronisierung abgeschlossen ist.',
  });
});

test('a disk error, whose path phones must not see, is in no phrase', () => {
  const sent = closingOf({ ...FACTS, readOnly: '/home/ada/store is full' });
  assert.doesNotMatch(JSON.stringify(sent.phrases), /home/);
  assert.equal(closingText(sent).detail, '/home/ada/store is full');
});
