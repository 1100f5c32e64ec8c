// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Files are imported into a team that has seen them before. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { ExportDirectory, plainExport } from '../../../../../main/exchange/exports/index.ts';
import { Ids } from '../../../../../main/data/ids/ids.ts';
import { RANDOM_LETTERS, spellRecordId } from '../../../../../main/shared/record-id.ts';
import { IDS_BUCKET } from '../../../../../p2p/index.ts';
import { INTERNAL_BUCKETS } from '../../../../../main/base/formats/internal-buckets.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { folderWith } from './folders.ts';
import { at, numbers, setUp } from './set-up.ts';

await useInlineWorkers();

/** A team whose key `a.md` has the siblings `old` and `new`, and the export of its bucket. */
async function withExportedConflict(t: TestContext) {
  const made = await setUp(t);
  const { office, team } = made;
  for (const text of ['old', 'new']) {
    await office.ben.moves.write({ ...at('a.md'), value: Buffer.from(text), contentType: 'text/markdown' });
    office.engines.wallMs += 1_000;
  }
  return { ...made, folder: await exportOf(t, { engine: team.engine, files: office.ada.files }) };
}

async function exportOf(t: TestContext, team: Parameters<typeof plainExport>[0]): Promise<string> {
  const directory = await ExportDirectory.open(folderWith(t));
  await directory.write(plainExport(team, { bucket: 'b' }, new AbortController().signal).files('directory'));
  return directory.path;
}

test('the same import again keeps what was edited since', async (t) => {
  const { office, start, texts } = await setUp(t);
  const [first, second] = [folderWith(t, { 'a.md': 'one' }), folderWith(t, { 'a.md': 'two' })];
  await start(first).ended();
  await office.benWrites('Ben', at('a.md'));
  const again = await start(first).ended();
  assert.deepEqual([numbers(again), again.superseded], ['done: 0 written, 0 changed, 1 unchanged, 0 failed', 1]);
  assert.deepEqual(await texts('a.md'), ['Ben']);
  // A changed file replaces an edit only on request, also one that an undo has restored.
  const job = start(second, { onConflict: 'overwrite' });
  await job.ended();
  await job.undo();
  await job.ended();
  for (const [folder, options, text] of [
    [second, {}, 'Ben'],
    [second, { onConflict: 'overwrite' }, 'two'],
    [first, {}, 'one'],
  ] as const) {
    await start(folder, options).ended();
    assert.deepEqual(await texts('a.md'), [text]);
  }
});

test('imported siblings keep their order', async (t) => {
  const { office, start, folder } = await withExportedConflict(t);
  await start(folder, { bucket: 'other' }).ended();
  const { siblings } = await office.ada.moves.read({ bucket: 'other', key: 'a.md' });
  const inOrder = siblings.toSorted((a, b) => a.writtenAt - b.writtenAt);
  assert.deepEqual(
    inOrder.map(({ value = [] }) => Buffer.from(value).toString()),
    ['old', 'new'],
  );
});

test('a key that has one of the exported siblings gets the other too', async (t) => {
  const { start, texts, folder } = await withExportedConflict(t);
  for (const text of ['old', 'new']) {
    await start(folderWith(t, { 'a.md': text }), { prefix: text }).ended();
    await start(folder, { prefix: text }).ended();
  }
  assert.deepEqual(await texts('old/a.md', 'new/a.md'), ['new,old', 'new,old']);
});

test('an earlier export does not reopen a resolved conflict', async (t) => {
  const { office, start, texts, folder } = await withExportedConflict(t);
  await office.benWrites('both', at('a.md'));
  assert.equal(numbers(await start(folder).ended()), 'done: 0 written, 0 changed, 2 unchanged, 0 failed');
  assert.deepEqual(await texts('a.md'), ['both']);
});

test('after an undo, the next import gets the permanent ids', async (t) => {
  const { team, start } = await setUp(t);
  await team.engine.execute({
    kind: 'import-bucket',
    bucket: IDS_BUCKET,
    settings: INTERNAL_BUCKETS[IDS_BUCKET].settings,
    dryRun: false,
  });
  const settings = team.engine.bucketSettings('b');
  t.mock.method(team.engine, 'bucketSettings', (name: string) =>
    name === IDS_BUCKET ? INTERNAL_BUCKETS[IDS_BUCKET].settings : settings,
  );
  const id = spellRecordId(Buffer.alloc(RANDOM_LETTERS));
  const manifest = { version: 1, scope: 'bucket', buckets: [], files: [{ path: 'Saw.json', ids: [id] }] };
  const folder = folderWith(t, { 'Saw.json': '{}', '.ringleaf-export.json': JSON.stringify(manifest) });
  const wrong = start(folder, { bucket: 'wrong' });
  await wrong.ended();
  await wrong.undo();
  await wrong.ended();
  for (const bucket of ['b', 'copy']) await start(folder, { bucket }).ended();
  assert.deepEqual(await new Ids(team.engine).resolve(id), at('Saw.json'));
});

test('no imported value gets the type of Ringleaf’s own file manifests', async (t) => {
  const { office, start } = await setUp(t);
  const resource = '<resource><data encoding="base64">eA==</data><mime>application/vnd.ringleaf.file</mime></resource>';
  const enex = `<en-export><note><title>A</title><content></content>${resource}</note></en-export>`;
  await start(folderWith(t, { 'a.enex': enex })).ended();
  const { siblings } = await office.ada.moves.read(at('attachments/A/file'));
  assert.equal(siblings[0]?.contentType, 'application/octet-stream');
});

test('a preview names the other buckets that a team’s export writes into', async (t) => {
  const { imports } = await setUp(t);
  const buckets = ['b', 'stock'].map((bucket) => ({ bucket, path: bucket }));
  const manifest = JSON.stringify({ version: 1, scope: 'team', buckets, files: [] });
  const folder = folderWith(t, { 'b/a.md': '', 'stock/a.md': '', '.ringleaf-export.json': manifest });
  const job = imports.create({ bucket: 'b', paths: [folder] });
  job.preview();
  assert.deepEqual((await job.ended()).otherBuckets, ['stock']);
});
