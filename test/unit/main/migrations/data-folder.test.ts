import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { temporaryIn } from '../../../../main/base/disk/durable.ts';
import { DataFiles } from '../../../../main/base/runtime/data-files.ts';
import { dataFileLayoutOf } from '../../../../main/base/runtime/data-layout.ts';
import { Jobs, listSavedJobs } from '../../../../main/base/runtime/jobs.ts';
import { PROGRESS, reported, type JobProgress } from '../../../../main/base/runtime/job-progress.ts';
import { eraseFromJournals, UndoJournal } from '../../../../main/data/undo/journal.ts';
import { migrateDataFolder } from '../../../../main/migrations/data-folder.ts';
import type { Mutation } from '../../../../p2p/index.ts';
import { DataKey } from '../../../../storage/cipher/data-key.ts';
import { testScope, VirtualClock } from '../../../virtual-time.ts';
import { folderWith } from '../exchange/imports/folders.ts';

type Texts = Readonly<Record<string, string>>;

const KEY = await DataKey.from(new Uint8Array(16).fill(7));
const VALUES: Texts = { TEAM: 'team', NOW: '1', DOT: 'ada:1' };
const RELEASED = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../../fixtures/jobs-b48c349a.json'), 'utf8').replaceAll(
    /\$([A-Z_]+)/g,
    (_, name: string) => VALUES[name] ?? name,
  ),
) as Record<'first' | 'rows', Texts>;
const IMPORT = 'imports/d1f5df84986608e8';
const COPY = 'team-copies/21a516943bcc0984';
const TABLE = 'jobs/table-change/0123456789abcdef';
const TALLY = { done: 1, total: 1, failures: [], failed: 0, changed: 1 };
const TABLE_CHANGE: Texts = {
  [`${TABLE}/job.json`]: JSON.stringify({ format: 1, team: 'team', startedAt: 1, status: 'done', state: TALLY }),
  [`${TABLE}/journal.jsonl`]: [
    JSON.stringify({ kind: 'progress', tally: TALLY }),
    '{"kind":"wri',
    JSON.stringify({ kind: 'schema', bucket: 'b', columns: [], views: [] }),
  ].join('\n'),
};

/** A data folder with these files and rows. `disk.writesLeft` writes succeed, and the later ones fail. */
async function setUp(t: TestContext, key: DataKey | undefined, texts: Texts, rowTexts: Texts = {}) {
  const files = new DataFiles(folderWith(t), key);
  const at = (name: string): string => join(files.dir, name);
  for (const [name, text] of Object.entries(texts)) {
    mkdirSync(dirname(at(name)), { recursive: true });
    await (dataFileLayoutOf(name) === 'log'
      ? files.appendLines(at(name), text.split('\n'))
      : files.replace(at(name), text));
  }
  const disk = { writesLeft: Infinity };
  const spend = (): Promise<void> =>
    (disk.writesLeft -= 1) < 0 ? Promise.reject(new Error('The disk is full.')) : Promise.resolve();
  for (const method of ['replace', 'rewriteLines', 'appendLines', 'remove'] as const) {
    const write = files[method].bind(files) as (...args: unknown[]) => Promise<void>;
    t.mock.method(files, method, (...args: unknown[]) => spend().then(() => write(...args)));
  }
  const rows = new Map(Object.entries(rowTexts));
  const store = {
    meta: (prefix: string) =>
      Promise.resolve(
        [...rows].flatMap(([name, text]) => (name.startsWith(prefix) ? { name, bytes: Buffer.from(text) } : [])),
      ),
    async commit(batch: readonly Mutation[]) {
      await spend();
      for (const mutation of batch) rows.delete(mutation.kind === 'meta' ? mutation.name : assert.fail());
    },
  };
  const scope = testScope(new VirtualClock(1), files);
  t.after(() => scope.stop());
  const entries = (folder: string) => Readable.from(new UndoJournal({ files, folder }).entries()).toArray();
  const contents = async () => {
    const jobs = (await listSavedJobs(files.dir)).map(async ({ folder, record }) => ({
      names: readdirSync(folder).sort(),
      record: JSON.parse((await files.read(record)).toString()) as unknown,
      entries: await entries(folder),
    }));
    return { jobs: await Promise.all(jobs), rows: [...rows.keys()] };
  };
  const migrate = () => migrateDataFolder(scope, store, 'team');
  /** Migrates, and returns the ids of the table changes that load and of those that do not. */
  const load = async () => {
    const never = new Promise(() => undefined);
    const init = { dataDir: files.dir, team: 'team', online: never, writable: never, checked: await migrate() };
    const runner = await new Jobs(scope, { ...init, hasLeft: () => false, earliestMs: () => 0 }).open({
      name: 'table-change',
      version: 3,
      schema: reported<JobProgress>(PROGRESS),
      describe: () => undefined,
      run: () => Promise.resolve(),
    });
    return { loaded: runner.list().map(({ id }) => id), unreadable: runner.unreadable };
  };
  return { files, at, disk, migrate, load, entries, contents };
}

for (const [kind, key] of Object.entries({ plain: undefined, encrypted: KEY })) {
  const withOldJobs = (t: TestContext) => setUp(t, key, { ...RELEASED.first, ...TABLE_CHANGE }, RELEASED.rows);

  test(`the old journals in ${kind} files get today's format, once`, async (t) => {
    const { at, disk, migrate, entries } = await withOldJobs(t);
    await migrate();
    assert.partialDeepStrictEqual(await entries(at(IMPORT)), [
      { kind: 'progress' },
      { key: 'a.md', before: [{ value: btoa('old a.md') }], marks: null },
      { key: 'c.md', before: [], marks: null },
    ]);
    assert.partialDeepStrictEqual(await entries(at(COPY)), [
      { key: 'a.md', dots: 'WvwkXv-coNs:3' },
      { key: 'b.md', dots: 'WvwkXv-coNs:4' },
    ]);
    assert.deepEqual(await entries(at(TABLE)), [
      { kind: 'progress', tally: { ...TALLY, hereOnly: 0, conflicted: 0 } },
      { kind: 'schema', bucket: 'b', columns: [], views: [], used: [] },
    ]);
    assert.equal(readFileSync(at(`${IMPORT}/journal.jsonl`), 'utf8').includes('a.md'), key === undefined);
    disk.writesLeft = 0;
    await migrate();
    assert.equal(disk.writesLeft, 0);
  });

  test(`a migration of ${kind} files that stops after any write ends alike at the next start`, async (t) => {
    const whole = await withOldJobs(t);
    whole.disk.writesLeft = 100;
    await whole.migrate();
    const expected = await whole.contents();
    assert.deepEqual([expected.jobs.length, expected.rows], [4, []]);
    for (let writes = 0; writes < 100 - whole.disk.writesLeft; writes += 1) {
      const { disk, migrate, contents } = await withOldJobs(t);
      disk.writesLeft = writes;
      await migrate();
      disk.writesLeft = Infinity;
      await migrate();
      assert.deepEqual(await contents(), expected, `after ${writes} writes`);
    }
  });
}

test('on a full disk, a job loads unless its journal needs a conversion', async (t) => {
  const current = 'jobs/table-change/fedcba9876543210';
  const record = TABLE_CHANGE[`${TABLE}/job.json`] ?? assert.fail();
  const { at, disk, load } = await setUp(t, undefined, { ...TABLE_CHANGE, [`${current}/job.json`]: record });
  disk.writesLeft = 0;
  assert.deepEqual(await load(), { loaded: [basename(current)], unreadable: [at(TABLE)] });
});

test('emptying the Trash erases a value from a journal that awaits its migration', async (t) => {
  const { files, at } = await setUp(t, undefined, RELEASED.first);
  const hasValue = (): boolean => readFileSync(at(`${IMPORT}/journal.jsonl`), 'utf8').includes(btoa('old a.md'));
  assert.ok(hasValue());
  const context = { upper: new Map([['ada', 1]]), except: [] };
  await eraseFromJournals(files, [{ bucket: 'imported', key: 'a.md', context }]);
  assert.ok(!hasValue());
});

test('the leftover of an interrupted conversion is deleted', async (t) => {
  const { at, migrate } = await setUp(t, undefined, RELEASED.first);
  const leftover = temporaryIn(at(IMPORT));
  writeFileSync(leftover, btoa('old a.md'));
  await migrate();
  assert.ok(!existsSync(leftover));
});

test('the cache of file parts before 0.3 is deleted, and opened files stay', async (t) => {
  const { at, migrate } = await setUp(t, undefined, {});
  for (const folder of ['opened/team/old', 'opened/other']) mkdirSync(at(folder), { recursive: true });
  await migrate();
  assert.deepEqual([existsSync(at('opened/team')), existsSync(at('opened/other'))], [false, true]);
});
