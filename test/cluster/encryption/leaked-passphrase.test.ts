// @tier ci
/** The steps that the guide gives for a leaked passphrase. */
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { folderKeyCheck, readDataKeys } from '../../../main/base/device/folder-keys.ts';
import { offer } from '../../../main/server/member/team-slot.ts';
import { TIMEOUT } from '../../patience.ts';
import { Device } from '../../unit/main/exchange/other-teams/device.ts';
import { PASSPHRASE } from '../harness/encryption-steps.ts';
import { localParts } from '../harness/local-members.ts';

test('an earlier key file opens the data until encryption is switched off and on', TIMEOUT, async (t) => {
  const device = await Device.start(t, 'Office', localParts);
  await device.encrypt(PASSPHRASE);
  const backup = join(device.root, 'backup');
  cpSync(join(device.dataDir, 'identity.key'), join(backup, 'identity.key'));
  const [earlier] = await readDataKeys(backup, { passphrase: offer(PASSPHRASE), keychain: () => assert.fail() });
  await device.window()('protectKey', { passphrase: 'a new passphrase' });
  assert.equal(await folderKeyCheck(device.dataDir), earlier?.check ?? assert.fail());
  for (const enabled of [false, true]) await device.setEncryption(enabled);
  assert.notEqual((await folderKeyCheck(device.dataDir)) ?? assert.fail(), earlier?.check);
});
