import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DataFiles } from '../../../../main/base/runtime/data-files.ts';
import { openTokensFile, Tokens } from '../../../../main/server/api/tokens/tokens.ts';
import { testScope } from '../../../virtual-time.ts';
import { folderWith } from '../exchange/imports/folders.ts';

test('a metrics token of 0.10 stays valid beside a new one, and both open only the metrics', async (t) => {
  const files = new DataFiles(folderWith(t));
  const old = `ringleaf_${'a'.repeat(64)}`;
  const saved = { id: 'b'.repeat(16), name: 'Old', buckets: [], write: false, createdAt: 1, issuer: 'me' };
  const tokens = [{ ...saved, hash: hash('sha256', `metrics ${old}`) }];
  writeFileSync(join(files.dir, 'tokens.json'), JSON.stringify({ version: 1, tokens }));
  const open = async () => new Tokens(testScope(), { file: await openTokensFile(files), issuer: () => 'me' });
  const { token } = await (await open()).create({ name: 'New', metrics: true });
  for (const one of [old, token]) assert.equal((await open()).authenticate(one).grant, 'metrics');
});
