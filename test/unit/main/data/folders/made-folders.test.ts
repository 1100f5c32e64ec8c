/** Tests folders that exist without notes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keepFolder, madeFolders } from '../../../../../main/data/folders/made-folders.ts';
import { loneDevice } from '../../../../members/engine-team.ts';

test('an empty folder exists until it is removed', async () => {
  const { engine } = await loneDevice();
  await keepFolder(engine, 'Projects', true);
  await keepFolder(engine, 'Büro', true);
  assert.deepEqual(madeFolders(engine), ['Projects', 'Büro']);
  assert.equal(engine.bucketSettings('Projects').n, 'all', 'the folder must be stored on every device');
  await keepFolder(engine, 'Projects', false);
  assert.deepEqual(madeFolders(engine), ['Büro']);
  await keepFolder(engine, 'Projects', true);
  assert.deepEqual(madeFolders(engine), ['Projects', 'Büro'], 'a removed folder can be created again');
});

test('a name too long for the marker prefix is refused', async () => {
  const { engine } = await loneDevice();
  await assert.rejects(keepFolder(engine, 'ü'.repeat(60), true), { code: 'BAD_REQUEST', message: /up to 111 bytes/ });
  assert.deepEqual(madeFolders(engine), []);
});
