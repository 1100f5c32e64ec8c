/** The window's state of imports of folders and exports, with a member that is simulated in memory. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { FileImport, Params } from '../../../../../main/contract/index.ts';
import type { Picked } from '../../../../../renderer/context/overlays.svelte.ts';
import { intentOf } from '../../../../../renderer/content/files/dropped-files.ts';
import {
  folderNameOf,
  isBackup,
  isBackupFolder,
  pickedIn,
} from '../../../../../renderer/exchange/transfer/imports/source.ts';
import { jobEvents } from '../../job-events.ts';

const { ImportDraft } = await import('../../../../../renderer/exchange/transfer/imports/draft.svelte.ts');
const { ImportRuns } = await import('../../../../../renderer/exchange/transfer/imports/runs.svelte.ts');

const MIB = 1024 * 1024;
const UPLOADED = Promise.resolve(null);
const OPEN_FOLDER = { bucket: 'Notes', folder: '2026/' };
const OPENED: FileImport = {
  id: 'one',
  bucket: '',
  prefix: '',
  state: 'open',
  done: 0,
  total: 0,
  counts: { notes: 1, records: 0, pictures: 0, files: 0, bytes: 1 },
  tables: [],
  written: 1,
  changed: 0,
  unchanged: 0,
  failures: [],
  failed: 0,
  leftOut: [],
  leftOutCounts: {},
};

const fileOf = (name: string, text = name, webkitRelativePath = ''): File =>
  Object.assign(new File([text], name), { webkitRelativePath });
const named = (...names: string[]): readonly Picked[] => pickedIn(names.map((name) => fileOf(name)));
const folderOf = (name: string, files: readonly (readonly [string, string])[]): readonly Picked[] =>
  pickedIn(files.map(([path, text]) => fileOf(path, text, `${name}/${path}`)));

/** An import into the bucket `Taken` replaces one key. */
function member() {
  const uploads: Params<'uploadFileImport'>['files'][] = [];
  const calls: string[] = [];
  let current = OPENED;
  const answer = (call: string, change: Partial<FileImport>): Promise<FileImport> => {
    current = { ...current, ...change };
    calls.push(`${call} ${current.bucket}/${current.prefix}`);
    return Promise.resolve(current);
  };
  const findFolder = async ({ title }: Params<'findFolder'>) => ({ existing: [], bucket: title, isBucketName: false });
  const api = {
    findFolder,
    claimFolder: findFolder,
    localExpiry: async (name: Params<'localExpiry'>) => name,
    openFileImport: ({ bucket, prefix = '' }: Params<'openFileImport'>) => answer('open', { bucket, prefix }),
    uploadFileImport: ({ files }: Params<'uploadFileImport'>) => (uploads.push(files), Promise.resolve({})),
    previewFileImport: (target: Params<'previewFileImport'>) => answer('preview', { ...target, state: 'reading' }),
    awaitFileImport: () =>
      Promise.resolve<FileImport>({ ...current, state: 'preview', changed: Number(current.bucket === 'Taken') }),
    runFileImport: () => answer('run', { state: 'importing' }),
    stopFileImport: () => answer('stop', { state: 'stopped' }),
  };
  return { api, calls, uploads };
}

test('folders and exports are imported; zips and documents ask', async () => {
  const intents = [['a.ENEX'], ['a.jex', 'b.png'], ['a.zip'], ['a.docx', 'b.docx'], ['a.docx', 'b.pdf'], ['a.md']];
  assert.deepEqual(
    intents.map((names) => intentOf(named(...names))),
    ['import', 'import', 'ask', 'ask', 'store', 'store'],
  );
  assert.equal(intentOf(folderOf('a.zip', [['a.md', '']])), 'import');
  const folders = [
    ...folderOf('a', [['ringleaf-backups.json', '']]),
    ...folderOf('b', [['a/ringleaf-backups.json', '']]),
  ];
  assert.deepEqual(await Promise.all(folders.map(isBackupFolder)), [true, false]);
  assert.equal(await isBackup(new File(['{"bucket":"notes","key":"a"}\n'], 'saved')), true);
  assert.equal(await isBackup(new File(['{"color":"DEFAULT","title":"bucket"}'], 'Shopping.json')), false);
});

test('the new folder is named after the export', () => {
  const id = '0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d4e5f';
  const sources = [
    ['Recipes 2.0.enex'],
    [`${id}_Export-${id}.zip`],
    ['takeout-20261226T101500Z-001.zip', 'takeout-20261226T101500Z-002.zip'],
    ['a.enex', 'b.enex'],
    ['a.zip', 'b.zip'],
  ];
  assert.deepEqual(
    sources.map((names) => folderNameOf(named(...names))),
    ['Recipes 2.0', 'Notion', 'Google Keep', 'Evernote', 'Imported'],
  );
  assert.equal(folderNameOf(folderOf('Vault v1.2', [['a.md', '']])), 'Vault v1.2');
  const long = new ImportDraft(member().api, named(`${'ü'.repeat(100)}.zip`), null);
  assert.equal(long.name, 'ü'.repeat(64));
});

// @tier ci, portable
test('uploads group small files and split large ones', async () => {
  const files: (readonly [string, string])[] = [
    ...Array.from({ length: 1_100 }, (_, index) => [`notes/${index}.md`, `Note ${index}`] as const),
    ['large.bin', '0123456'.repeat(MIB / 2)],
    ['empty.md', ''],
  ];
  const { api, uploads } = member();
  await new ImportDraft(api, folderOf('Vault', files), null).start(UPLOADED);
  const received = new Map<string, string>();
  for (const { path, bytes } of uploads.flat()) received.set(path, (received.get(path) ?? '') + atob(bytes));
  assert.deepEqual([...received], files);
  assert.ok(uploads.length < 10, `too many requests: ${uploads.length}`);
  for (const call of uploads) assert.ok(call.reduce((sum, { bytes }) => sum + atob(bytes).length, 0) <= MIB);

  const system = member();
  await new ImportDraft(system.api, folderOf('Vault', [['.git/pack', 'large']]), null).start(UPLOADED);
  assert.equal(system.uploads[0]?.[0]?.bytes, '', "a system file's content must not be uploaded");

  const twins = member();
  await new ImportDraft(twins.api, named('a.enex', 'a.enex'), null).start(UPLOADED);
  assert.deepEqual(
    twins.uploads.flat().map(({ path }) => path),
    ['a.enex', 'a (2).enex'],
  );
});

test('nothing is replaced that no preview has shown', async () => {
  const { api, calls, uploads } = member();
  const draft = new ImportDraft(api, folderOf('Vault', [['a.md', 'A']]), OPEN_FOLDER);
  await draft.start(UPLOADED);
  draft.into = 'open';
  await draft.retarget();
  draft.into = 'new';
  draft.name = 'Taken';
  assert.equal(await draft.run(), null);
  assert.equal((await draft.run())?.state, 'importing');
  await draft.discard();
  assert.deepEqual(calls, [
    'open Vault/',
    'preview Vault/',
    'preview Notes/2026/Vault/',
    'preview Taken/',
    'run Taken/',
  ]);
  assert.equal(uploads.length, 1);
});

test('a cancelled upload is discarded; an unreadable file is named', async () => {
  const { api, calls, uploads } = member();
  const draft = new ImportDraft(
    { ...api, uploadFileImport: (params) => (void draft.discard(), api.uploadFileImport(params)) },
    folderOf('Vault', [['large.bin', 'x'.repeat(5 * MIB)]]),
    null,
  );
  await draft.start(UPLOADED);
  await draft.discard();
  assert.deepEqual([calls, uploads.length, draft.error], [['open Vault/', 'stop Vault/'], 1, null]);

  const gone = Object.assign(fileOf('gone.enex'), {
    slice: () => ({ arrayBuffer: () => Promise.reject(new Error('NotReadableError')) }),
  });
  const failing = new ImportDraft(member().api, pickedIn([gone]), null);
  await failing.start(UPLOADED);
  assert.match(failing.error ?? '', /Couldn’t read “gone\.enex”/);
});

test('a later window shows a result until it is seen', async () => {
  const stored = new Map<string, string>();
  const storage = {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => void stored.set(key, value),
  };
  const windowWith = async (state: FileImport['state']): Promise<InstanceType<typeof ImportRuns>> => {
    const imports: FileImport[] = [
      { ...OPENED, state },
      { ...OPENED, id: 'of a script', state: 'done' },
    ];
    const api = { fileImports: () => Promise.resolve({ imports }), job: () => new Promise<never>(() => {}) };
    const runs = new ImportRuns({ ...jobEvents(), client: api }, storage, () => undefined);
    await runs.refresh();
    return runs;
  };
  const states = ({ inSight }: InstanceType<typeof ImportRuns>): string[] => inSight.map(({ state }) => state);
  assert.deepEqual(states(await windowWith('importing')), ['importing']);
  const second = await windowWith('done');
  assert.deepEqual(states(second), ['done']);
  second.markSeen('one');
  const third = await windowWith('done');
  assert.deepEqual(states(third), []);
});

test('a locked file is reported to the member, and the others are uploaded', async () => {
  const locked = Object.assign(fileOf('locked.md'), {
    slice: () => ({ arrayBuffer: () => Promise.reject(new Error('NotReadableError')) }),
  });
  const sent: unknown[] = [];
  const draft = new ImportDraft(
    {
      ...member().api,
      uploadFileImport({ files, unreadable }) {
        sent.push(
          files.map(({ path }) => path),
          unreadable,
        );
        return Promise.resolve({});
      },
    },
    pickedIn([locked, fileOf('a.md')]),
    null,
  );
  await draft.start(UPLOADED);
  assert.deepEqual([sent, draft.error], [[['a.md'], ['locked.md']], null]);
});
