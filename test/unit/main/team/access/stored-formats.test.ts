import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as v from 'valibot';
import { PhoneKeys, phonesForm } from '../../../../../main/server/api/phone/phone-keys.ts';
import { decodeCredentials } from '../../../../../main/base/device/team-credentials.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';

test('credentials carry the access log through a lost store, and have no field for an empty log', async () => {
  const identity = await realParts.newIdentity();
  const credentials = realParts.foundTeam({ identity, name: 'Workshop', partitions: 8 });
  assert.deepEqual(realParts.introduce(credentials, [], new Uint8Array()).bytes, credentials.bytes);
  const log = Uint8Array.of(1, 2, 3);
  const { bytes } = realParts.reenter(realParts.introduce(credentials, [], log), identity);
  assert.deepEqual(decodeCredentials(bytes).statements, log);
});

test('a phone stays read-only after a restart, and one from an earlier release may write', () => {
  const keys = new PhoneKeys([], () => 1);
  const { phoneId, codeHash } = keys.expect('Apprentice', true);
  keys.redeem(codeHash);
  const reopened = (phones: unknown) => new PhoneKeys(v.parse(phonesForm, JSON.parse(JSON.stringify(phones))), () => 1);
  assert.equal(reopened(keys.phones).isReadOnly(phoneId), true);
  assert.equal(reopened(keys.phones.map(({ readOnly: _, ...released }) => released)).isReadOnly(phoneId), false);
  assert.ok(keys.change(phoneId, { readOnly: false }));
  assert.equal(reopened(keys.phones).isReadOnly(phoneId), false);
});
