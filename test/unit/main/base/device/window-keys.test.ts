import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readdirSync } from 'node:fs';
import { WindowKeyring } from '../../../../../main/base/device/window-keys.ts';
import { DataFiles } from '../../../../../main/base/runtime/data-files.ts';
import type { Status } from '../../../../../main/contract/index.ts';
import { STATUS_CALLS } from '../../../../../main/server/status/calls.ts';
import { DataKey } from '../../../../../storage/cipher/data-key.ts';
import { removeDir, temporaryDir } from '../../../../cluster/harness/member-harness.ts';

test('an unencrypted device has no window key, and a kept key outlives the process', async (t) => {
  const dir = await temporaryDir();
  t.after(() => removeDir(dir));
  const files = new DataFiles(dir);
  const keyring = new WindowKeyring(files);
  await keyring.keepCurrent();
  files.use(await DataKey.from(Buffer.alloc(16, 1)));
  assert.deepEqual([keyring.keys, readdirSync(dir)], [undefined, []]);
  await keyring.keepCurrent();
  await keyring.keepCurrent();
  const restarted = new WindowKeyring(files);
  await restarted.load();
  assert.deepEqual(restarted.keys?.former, [keyring.keys?.current]);
});

test('HTTP, phones and scoped tokens get no window key', () => {
  const windowKeys = { current: 'secret', former: ['secret'] };
  const status = { windowKeys, access: { key: {} }, closing: {}, safety: {}, disk: {} } as unknown as Status;
  const { http, phone, scoped } = STATUS_CALLS.status;
  assert.ok(typeof phone === 'function');
  const answers = [http!.body!(status), phone(status, { name: 'Phone', isReadOnly: false, person: null })];
  assert.doesNotMatch(JSON.stringify(answers), /secret/);
  assert.equal(scoped, undefined);
});
