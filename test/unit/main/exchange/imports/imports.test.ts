/** Previews, runs and undos of imports. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { changeSchema, readSchema } from '../../../../../main/data/columns/schemas.ts';
import { PLAIN_FILES } from '../../../../../main/base/runtime/data-files.ts';
import { UndoJournal } from '../../../../../main/data/undo/journal.ts';
import { revertJournal } from '../../../../../main/data/undo/revert.ts';
import { PlanWriter } from '../../../../../main/exchange/imports/plan-writer.ts';
import { Plan } from '../../../../../main/exchange/imports/plan.ts';
import { readInWorker } from '../../../../../main/exchange/imports/read-thread.ts';
import type { Item } from '../../../../../main/exchange/imports/reader.ts';
import { runPlan } from '../../../../../main/exchange/imports/run.ts';
import { Scratch } from '../../../../../main/exchange/imports/scratch.ts';
import { zipOf } from './archives.ts';
import { folderWith } from './folders.ts';
import { at, numbers, setUp } from './set-up.ts';

const LARGE = randomBytes(1_200_000).toString('hex');
const notes = (count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, n) => [`${1_000 + n}.md`, `${n}`]));

test('a preview writes nothing, and the same import again writes nothing', async (t) => {
  const { office, imports, puts, start, texts } = await setUp(t);
  const folder = folderWith(t, { 'a.md': 'new', 'b.md': 'b', 'large.bin': LARGE, 'empty.md': '' });
  await office.benWrites('old', at('in/a.md'));
  const job = imports.create({ bucket: 'b', paths: [folder] });
  job.preview();
  assert.equal(numbers(await job.ended()), 'preview: 4 written, 0 changed, 0 unchanged, 0 failed');
  job.preview({ prefix: 'in' });
  assert.equal(numbers(await job.ended()), 'preview: 3 written, 0 changed, 0 unchanged, 1 failed');
  job.preview({ onConflict: 'overwrite' });
  assert.equal(numbers(await job.ended()), 'preview: 4 written, 1 changed, 0 unchanged, 0 failed');
  assert.deepEqual(puts, []);
  job.run();
  assert.equal(numbers(await job.ended()), 'done: 4 written, 1 changed, 0 unchanged, 0 failed');
  assert.deepEqual(await texts('in/a.md', 'in/empty.md', 'in/large.bin'), ['new', '', LARGE]);
  assert.ok(!existsSync(join(office.dataDir, 'imports', job.info.id, 'scratch')));
  puts.length = 0;
  const again = async () => numbers(await start(folder, { prefix: 'in/' }).ended());
  assert.equal(await again(), 'done: 0 written, 0 changed, 4 unchanged, 0 failed');
  assert.deepEqual(puts, []);
  writeFileSync(join(folder, 'large.bin'), `${LARGE.slice(0, -1)}x`);
  assert.equal(await again(), 'done: 1 written, 1 changed, 3 unchanged, 0 failed');
});

// @tier ci, portable
test('an undo restores, deletes, and keeps what was edited since, also after a restart', async (t) => {
  const { office, imports, open, start, texts } = await setUp(t);
  await start(folderWith(t, { 'large.bin': LARGE })).ended();
  await office.benWrites('old', at('replaced.md'));
  const files = { 'new.md': 'n', 'replaced.md': 'r', 'edited.md': 'e', 'large.bin': `x${LARGE}` };
  const job = start(folderWith(t, files), { onConflict: 'overwrite' });
  await job.ended();
  await office.benWrites('Ben', at('edited.md'));
  await imports.close();
  const restarted = (await open()).get(job.info.id);
  await restarted.undo();
  const { state, kept, failed } = await restarted.ended();
  assert.deepEqual([state, kept, failed], ['undone', 1, 0]);
  assert.deepEqual(await texts('new.md', 'replaced.md', 'edited.md', 'large.bin'), ['(deleted)', 'old', 'Ben', LARGE]);
});

// @tier ci
test('an import continues after a crash, writes nothing twice, and can be undone', async (t) => {
  const { office, open, puts, start, texts } = await setUp(t);
  const image = folderWith(t);
  const record = office.around;
  office.around = (command, run) => {
    if (puts.length < 140) return record(command, run);
    if (readdirSync(image).length === 0) cpSync(office.dataDir, image, { recursive: true });
    return { kind: 'bad-request', code: 'BAD_REQUEST', message: 'The member has died.' };
  };
  const crashed = start(folderWith(t, notes(200)));
  await crashed.ended();
  office.around = record;
  await office.benWrites('Ben', at('1130.md'));
  const job = (await open(image)).get(crashed.info.id);
  assert.equal(numbers(await job.ended()), 'done: 200 written, 0 changed, 0 unchanged, 0 failed');
  assert.deepEqual([puts.length, new Set(puts).size, await texts('1130.md')], [200, 200, ['Ben']]);
  await job.undo();
  assert.equal((await job.ended()).kept, 1);
  assert.deepEqual(await texts('1000.md', '1135.md', '1199.md'), Array(3).fill('(deleted)'));
});

// @tier ci
test('a stop keeps what was written, and the import can continue', async (t) => {
  const { office, puts, start } = await setUp(t);
  const record = office.around;
  office.around = (command, run) => {
    if (command.kind === 'put') void job.job.stop();
    office.around = command.kind === 'put' ? record : office.around;
    return record(command, run);
  };
  const job = start(folderWith(t, notes(150)));
  const { state, written } = await job.ended();
  assert.deepEqual([state, written, written < 150], ['stopped', puts.length, true]);
  job.run();
  assert.equal(numbers(await job.ended()), 'done: 150 written, 0 changed, 0 unchanged, 0 failed');
  assert.equal(puts.length, 150);
});

// @tier ci
test('a refused, discarded or abandoned import leaves no key and no file', async (t) => {
  const { office, imports, open, puts } = await setUp(t);
  const upload = async (bytes: Buffer) => {
    const job = imports.create({ bucket: 'b' });
    for (const piece of [bytes.subarray(0, 9), bytes.subarray(9)]) await job.upload('a.zip', [piece]);
    return job;
  };
  const damaged = await upload(zipOf([{ name: 'a.md' }, { name: 'b.md', content: 'b', checksum: 1 }]));
  damaged.run();
  assert.match((await damaged.ended()).error?.message ?? '', /b\.md has an incorrect checksum/);
  await (await upload(zipOf([]))).job.stop();
  assert.deepEqual([puts, readdirSync(join(office.dataDir, 'imports'))], [[], []]);
  await upload(zipOf([]));
  assert.deepEqual((await open()).list(), []);
  assert.deepEqual(readdirSync(join(office.dataDir, 'imports')), []);
});

// @tier ci
test('a key in conflict and a file that changed after the preview fail alone', async (t) => {
  const { office, imports, texts } = await setUp(t);
  for (const text of ['x', 'y'])
    await office.ben.moves.write({ ...at('a.md'), value: Buffer.from(text), contentType: 'text/markdown' });
  const folder = folderWith(t, { 'a.md': 'a', 'b.md': 'b', 'large.bin': LARGE });
  const job = imports.create({ bucket: 'b', paths: [folder] });
  job.preview();
  await job.ended();
  writeFileSync(join(folder, 'large.bin'), `x${LARGE.slice(1)}`);
  job.run();
  const codes = (await job.ended()).failures.map(({ code }) => code);
  assert.deepEqual(codes, ['HAS_SIBLINGS', 'CHANGED_MEANWHILE']);
  assert.deepEqual(await texts('a.md', 'b.md', 'large.bin'), ['x,y', 'b', '']);
});

test('columns, views and further versions are imported and undone', async (t) => {
  const { team, texts } = await setUp(t);
  const column = (field: string) => ({ field, label: field, kind: 'text' }) as const;
  await changeSchema(team.engine, 'b', [{ column: 'own', set: { kind: 'number' } }]);
  const value = { kind: 'value', key: 'a.md', contentType: 'text/markdown' } as const;
  const views = [{ id: 'v', name: 'All', layout: 'table' }] as const;
  const items: readonly Item[] = [
    { kind: 'table', bucket: 'b', columns: ['own', 'new', 'edited'].map(column), views },
    { ...value, content: 'x' },
    { ...value, content: 'y', isSibling: true },
    { ...value, bucket: '.ringleaf-columns', content: '' },
    { ...value, key: 'k'.repeat(2_000), content: '' },
  ];
  const folder = folderWith(t);
  const writer = new PlanWriter(new Scratch(PLAIN_FILES, folder), { bucket: 'b', prefix: '' }, () => undefined);
  for (const item of items) await writer.add(item);
  assert.deepEqual((await writer.finish('files')).leftOutCounts, { name: 2 });
  const [journal, { signal }] = [new UndoJournal({ files: PLAIN_FILES, folder }), new AbortController()];
  const job = { id: '0123456789abcdef', startedAt: 0, isResumed: false };
  const pass = { job, team, journal, signal, fallback: false, onTally: () => undefined };
  const state = async () => {
    const schema = await readSchema(team.engine, 'b');
    return [schema.columns.map(({ field, kind }) => `${field} ${kind}`), schema.views.length, await texts('a.md')];
  };
  await runPlan({ ...pass, plan: new Plan(PLAIN_FILES, folder), bucket: 'b', dryRun: false });
  assert.deepEqual(await state(), [['own number', 'new text', 'edited text'], 1, ['x,y']]);
  await changeSchema(team.engine, 'b', [{ column: 'edited', set: { kind: 'date' } }]);
  await revertJournal(team, { ...job, files: PLAIN_FILES, folder, signal, report: () => undefined });
  assert.deepEqual(await state(), [['own number', 'edited date'], 0, ['(deleted)']]);
});

// @tier ci
test('reading that exceeds its memory ends with that cause', async (t) => {
  const source = folderWith(t, {
    'a.zip': zipOf(Array.from({ length: 60_000 }, (_, n) => ({ name: `${n}`, method: 0 }))),
  });
  const job = {
    given: { paths: [join(source, 'a.zip')], dataDir: folderWith(t) },
    folder: folderWith(t),
    bucket: 'b',
    prefix: '',
  };
  const options = { signal: new AbortController().signal, onSteps: () => undefined };
  await assert.rejects(readInWorker(PLAIN_FILES, job, { ...options, heapMibMax: 32 }), {
    message: /more than 32 MiB of memory/,
  });
});
