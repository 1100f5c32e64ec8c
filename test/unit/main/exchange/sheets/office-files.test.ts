// @tier ci, portable
/** Exported tables as LibreOffice 7.4 saved them. The replay of releases imports the same files. */
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { changesBy } from './office-records.ts';

const FILES = join(import.meta.dirname, '../../../../fixtures/sheets');

test('exported tables that LibreOffice saved write nothing', async () => {
  const names = readdirSync(FILES);
  assert.equal(names.length, 4);
  for (const name of names) assert.deepEqual(await changesBy(readFileSync(join(FILES, name))), [], name);
});
