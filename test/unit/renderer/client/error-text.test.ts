/** The window's words for invalid names. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PERSON_ERROR, titleError } from '../../../../main/base/formats/names.ts';
import { t } from '../../../../main/shared/messages/errors.ts';
import { errorText } from '../../../../renderer/client/error-text.ts';
import { validateName } from '../../../../renderer/client/key-name.ts';

test('the window speaks of a name where programs read of a key', () => {
  const phrase = t.phrase('controlCharacterInName', { kind: 'key' });
  assert.equal(phrase.text, 'The key contains a control character.');
  assert.match(errorText({ code: 'BAD_REQUEST', message: phrase.text, phrase }), /^This name contains a tab/);
  for (const message of [`person: ${PERSON_ERROR}`, `title: ${titleError(128)}`])
    assert.match(errorText({ code: 'BAD_REQUEST', message }), /^Enter a name of up to 128 characters/);
});

test('a typed name is checked in characters', () => {
  assert.match(validateName('key', 'a\tb') ?? '', /^This name contains a tab/);
  assert.equal(validateName('bucket', 'ä'.repeat(64)), null);
  assert.equal(validateName('bucket', `${'ä'.repeat(65)}🌱`), 'This name is 2 characters too long.');
});
