import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mentionsIn, offerMentions, splitMentions } from '../../../../../main/shared/people/mentions.ts';

const NAMES = ['Ben', 'Ben Ito', 'Zoë Ash-Lee', 'J. (IT)'];

test('a mention is the longest whole name after an @', () => {
  const text = '@ben ito, @J. (IT) and (@Ben) or @Ben.';
  assert.deepEqual(mentionsIn(text, NAMES), ['Ben Ito', 'J. (IT)', 'Ben']);
  assert.equal(
    splitMentions(text, NAMES)
      .map((part) => part.text)
      .join(''),
    text,
  );
});

test('addresses and longer names mention nobody', () => {
  assert.deepEqual(mentionsIn('shop@ben.example example.org/@ben @Benno @Ben-Luca Ben', NAMES), []);
  assert.deepEqual(mentionsIn('@ Ben', []), []);
});

test('the picker finds any word of a name, without accents', () => {
  assert.deepEqual(offerMentions('Ask @', NAMES), { from: 4, names: NAMES });
  for (const typed of ['@zoe a', '@LEE']) assert.deepEqual(offerMentions(typed, NAMES)?.names, ['Zoë Ash-Lee']);
  for (const typed of ['shop@', '5 @ ', '@en', '@Ben Ito ', '@Ben\n']) assert.equal(offerMentions(typed, NAMES), null);
});
