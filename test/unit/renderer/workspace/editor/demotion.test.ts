/** An open key on a device that becomes a reader. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DRAFT, open, TEXT } from './open-entry.ts';

test('a demotion keeps unsaved typing as a draft, and a promotion saves it', async (context) => {
  const { app, entry, api, drafts, after } = await open(context);
  entry.edit(`${TEXT}four\n`, 'source', true);
  Object.assign(app, { isReader: true });
  await after(1_000);
  await after(60_000);
  assert.equal(api.writes.length, 0);
  assert.equal(entry.text, `${TEXT}four\n`);
  assert.match(drafts.getItem(DRAFT) ?? '', /four/);

  entry.close();
  Object.assign(app, { isReader: false });
  await after(60_000);
  assert.equal(api.writes.length, 1);
  assert.equal(drafts.getItem(DRAFT), null);
});
