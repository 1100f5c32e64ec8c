// @tier ci
/** Sources that release 0.3.0 read differently are imported again. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { zipOf } from './archives.ts';
import { folderWith } from './folders.ts';
import { at, setUp } from './set-up.ts';

await useInlineWorkers();

test('a zip is read in its code page, and finds the keys that code page 437 gave', async (t) => {
  const { start, puts } = await setUp(t);
  const zip = zipOf([{ name: Buffer.from('M\x9bde.md', 'latin1'), content: 'a' }]);
  const path = join(folderWith(t, { 'a.zip': zip }), 'a.zip');
  await start(path, { codePage: 437 }).ended();
  assert.partialDeepStrictEqual(await start(path).ended(), {
    unchanged: 1,
    legacyNames: { codePage: 850, examples: ['Møde.md'] },
  });
  await start(path, { prefix: 'new' }).ended();
  assert.deepEqual(puts, ['M¢de.md', 'new/Møde.md']);
});

test('a Logseq graph that came in as plain files keeps its keys and its edits', async (t) => {
  const { start, texts, team } = await setUp(t);
  const folder = folderWith(t, { 'a.md': '- TODO a', 'b.md': '- TODO b', 'c.org': '* c', 'logseq/custom.css': '' });
  await start(folder).ended();
  const read = await team.engine.execute({ kind: 'get', ...at('b.md'), policy: 'available' });
  assert.ok(read.kind === 'read');
  await team.engine.execute({
    kind: 'put',
    ...at('b.md'),
    context: read.context,
    value: Buffer.from('mine'),
    contentType: 'text/markdown',
  });
  writeFileSync(join(folder, 'logseq/config.edn'), '{}');
  assert.partialDeepStrictEqual(await start(folder).ended(), { written: 3, changed: 2, superseded: 1 });
  assert.deepEqual(await texts('a.md', 'b.md', 'c.md'), ['- [ ] a\n', 'mine', '']);
});
