/** The window's words for the member's errors. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PERSON_ERROR, titleError } from '../../../../main/base/formats/names.ts';
import { t as backupText } from '../../../../main/shared/messages/backups.ts';
import { t } from '../../../../main/shared/messages/errors.ts';
import { t as importText } from '../../../../main/shared/messages/imports.ts';
import { CallError, displayMessageOf } from '../../../../renderer/client/client.ts';
import { errorText, failureText } from '../../../../renderer/client/error-text.ts';
import { errorOfField } from '../../../../renderer/client/field-error.ts';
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

test('a refusing disk is described in the window’s words, wherever the member reports it', () => {
  const full = 'the disk refuses writes: ENOSPC: no space left on device, write';
  const phrase = t.phrase('diskReadOnly', { reason: full });
  const advice = 'The disk is full. Free up space.';
  assert.equal(errorText({ code: 'STORE_READ_ONLY', message: full }), advice);
  assert.equal(errorText({ code: 'STORE_READ_ONLY', message: full, phrase }), advice);
  assert.equal(failureText(backupText.phrase('failed', { reason: full })), `Backup failed. ${advice}`);
  for (const reason of ['the disk refuses writes', 'the disk refuses writes: IO error: 000005.log: Input/output error'])
    assert.equal(failureText(reason), 'Couldn’t write to disk. Free up space or check the disk for errors.');
});

test('an error is a whole sentence, so that a banner can put it between two others', () => {
  const phrase = t.phrase('overloaded', { reason: 'this member is stopping' });
  assert.equal(errorText({ code: 'OVERLOADED', message: phrase.text, phrase }), 'This member is stopping.');
  assert.equal(errorText({ code: 'BAD_REQUEST', message: 'there is no such job' }), 'There is no such job.');
  assert.equal(displayMessageOf(new TypeError('Failed to fetch')), 'Failed to fetch.');
  const named = importText.phrase('damaged', { name: 'my notes.zip', cause: 'it ends early' });
  assert.equal(failureText(named), named.text, 'a name keeps its spelling');
  const body = { code: 'BAD_REQUEST', message: 'zone: too long' } as const;
  assert.equal(errorOfField(new CallError(body.code, errorText(body), body), 'zone'), 'Too long.');
});
