import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { folderWith } from './folders.ts';
import { setUp } from './set-up.ts';

await useInlineWorkers();

const ENEX =
  '<?xml version="1.0" encoding="UTF-8"?><en-export><note><title>Grüße</title><content><![CDATA[<en-note>Köln</en-note>]]></content></note></en-export>';

test('an import names the files that it converts from a guessed code page', async (t) => {
  const { start } = await setUp(t);
  const folder = folderWith(t, { 'ansi.enex': Buffer.from(ENEX, 'latin1'), 'utf8.enex': ENEX });
  assert.partialDeepStrictEqual(await start(join(folder, 'ansi.enex')).ended(), {
    written: 1,
    leftOut: [{ name: 'ansi.enex (windows-1252)', reason: 'encoding' }],
  });
  assert.partialDeepStrictEqual(await start(join(folder, 'utf8.enex')).ended(), { written: 0, unchanged: 1 });
});
