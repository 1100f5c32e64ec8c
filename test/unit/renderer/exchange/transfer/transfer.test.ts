/** The state and the messages of file import and export. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ErrorCode, ExportPart, ImportReport, Job } from '../../../../../main/contract/index.ts';
import type { SaveOutcome } from '../../../../../renderer/ui/platform/save-file.ts';
import { CallError } from '../../../../../renderer/client/client.ts';
import {
  transferErrorOf,
  exportName,
  figuresOf,
  fatalImportError,
} from '../../../../../renderer/client/transfer-text.ts';

const { BackupImport } = await import('../../../../../renderer/exchange/transfer/backup-import.svelte.ts');
const { FileExport } = await import('../../../../../renderer/exchange/transfer/file-export.svelte.ts');
const { Overlays } = await import('../../../../../renderer/context/overlays.svelte.ts');

const NOTHING: ImportReport = {
  dryRun: true,
  lines: 0,
  written: 0,
  present: 0,
  superseded: 0,
  changed: 0,
  settings: { written: 0, kept: 0 },
  failed: [],
  failures: 0,
};
const failing = (count: number, code: ErrorCode = 'BAD_REQUEST'): ImportReport => ({
  ...NOTHING,
  lines: count,
  failures: count,
  failed: Array.from({ length: Math.min(count, 100) }, (_, index) => ({
    line: index + 1,
    error: { code, message: 'm' },
  })),
});

test('the import of an unusable file stops early', () => {
  assert.equal(fatalImportError(failing(19), false), null, '19 failures must not stop the import');
  assert.match(fatalImportError(failing(20), false)?.title ?? '', /isn’t a Ringleaf export/);
  assert.match(fatalImportError(failing(1), true)?.text ?? '', /only line/);
  assert.match(fatalImportError(failing(40, 'QUORUM_UNREACHABLE'), false)?.title ?? '', /Not enough devices/);
  assert.match(fatalImportError(failing(3, 'QUORUM_UNREACHABLE'), true)?.title ?? '', /Not enough devices/);
  assert.match(fatalImportError({ ...NOTHING }, true)?.title ?? '', /empty/);
  assert.equal(fatalImportError({ ...NOTHING }, false), null);
  for (const good of [
    { written: 1 },
    { present: 1 },
    { superseded: 1 },
    { settings: { written: 1, kept: 0 } },
    { settings: { written: 0, kept: 1 } },
  ]) {
    assert.equal(fatalImportError({ ...failing(50), ...good }, true), null, JSON.stringify(good));
  }
});

test('every recoverable failure explains how to recover', () => {
  for (const code of [
    'QUORUM_UNREACHABLE',
    'ENGINE_UNREACHABLE',
    'ENGINE_SILENT',
    'NOT_FOUND',
    'OVERLOADED',
    'NO_TEAM',
    'STORE_READ_ONLY',
  ] as const) {
    const trouble = transferErrorOf(code) ?? assert.fail(code);
    assert.ok(trouble.text.endsWith('.') && trouble.text.length > 40, code);
  }
});

test('a report lists its counts and omits zeros', () => {
  const report = {
    ...NOTHING,
    written: 3,
    superseded: 2,
    settings: { written: 0, kept: 1 },
    reservedSkipped: { lines: 4, buckets: ['.ringleaf-team'] },
  };
  assert.deepEqual(
    figuresOf(report).map(({ id, count }) => [id, count]),
    [
      ['written', 3],
      ['present', 0],
      ['superseded', 2],
      ['settings-kept', 1],
      ['reserved-skipped', 4],
    ],
  );
});

test('an export gets a file name that is valid on every system', () => {
  assert.equal(exportName('notes', '2026-11-29T10:00:00.000Z'), 'ringleaf-notes-2026-11-29.jsonl');
  assert.equal(exportName('../a b/\u202e\\', '2026-11-29'), 'ringleaf--a-b--2026-11-29.jsonl');
  assert.equal(exportName(null, '2026-11-29'), 'ringleaf-team-2026-11-29.jsonl');
  assert.ok(exportName('x'.repeat(500), '2026-11-29').length < 100);
});

/** A fake member. `onProgress` returns the report of a job in progress. */
function importer(onProgress: () => ImportReport = () => ({ ...NOTHING, lines: 7, written: 7 })) {
  const pieces: Uint8Array[] = [];
  const opened: object[] = [];
  let isStopped = false;
  const jobIn = (state: Job['state'], report = NOTHING): Job => ({
    kind: 'backup-restore',
    items: [],
    details: { name: '', report },
    id: 'j',
    state,
    startedAt: '',
    canUndo: false,
    done: 0,
    total: 0,
    relinked: 0,
    failures: [],
    failed: 0,
  });
  const api = {
    openBackupRestore: (source: object) => (opened.push(source), Promise.resolve(jobIn('open'))),
    uploadBackup: ({ bytes }: { readonly bytes: string }) => (
      pieces.push(Buffer.from(bytes, 'base64')),
      Promise.resolve({})
    ),
    previewBackupRestore: () => Promise.resolve(jobIn('previewing')),
    runBackupRestore: () => Promise.resolve(jobIn('running')),
    stopJob: () => ((isStopped = true), Promise.resolve(jobIn('stopped'))),
  };
  const state = new BackupImport(api, (job, onChange) => {
    const report = onProgress();
    onChange(jobIn(job.state, report));
    return Promise.resolve(jobIn(isStopped ? 'stopped' : job.state === 'running' ? 'done' : 'preview', report));
  });
  return { state, pieces, opened, isStopped: () => isStopped };
}

const fileOf = (bytes: Uint8Array<ArrayBuffer>): File => new File([bytes], 'f.jsonl');

// @tier ci, portable
test('a file is sent whole and once, in bounded pieces', async () => {
  for (const size of [0, 1, 256 * 1024, 700_001]) {
    const bytes = Uint8Array.from({ length: size }, (_, index) => index % 251);
    const { state, pieces, isStopped } = importer();
    await state.check(fileOf(bytes));
    assert.equal(state.stage, 'preview');
    await state.restoreSuperseded(true);
    await state.importNow();
    assert.deepEqual([state.stage, state.sent, isStopped()], ['done', size, false]);
    assert.deepEqual(Buffer.concat(pieces), Buffer.from(bytes));
    assert.ok(pieces.every(({ length }) => length <= 256 * 1024));
  }
});

test('an archived store gets a dry run like a file', async () => {
  const { state, opened, pieces } = importer();
  await state.check({ folder: 'store.removed-1', team: 'Orchard' });
  assert.deepEqual([state.stage, state.report?.written], ['preview', 7]);
  await state.importNow();
  assert.deepEqual(
    [state.stage, opened, pieces],
    ['done', [{ name: 'store.removed-1', from: 'store.removed-1', unsynced: true }], []],
  );
});

test('a stop or failure says what was written', async () => {
  const { state } = importer(() => (state.stop(), { ...NOTHING, lines: 7, written: 7 }));
  await state.check(fileOf(new Uint8Array(10)));
  assert.deepEqual([state.stage, state.report?.written], ['stopped', 7]);

  const lost = importer(() => {
    throw new CallError('ENGINE_UNREACHABLE', 'm');
  });
  await lost.state.check(fileOf(new Uint8Array(10)));
  assert.match(lost.state.trouble?.title ?? '', /stopped on this computer/);

  const foreign = importer(() => failing(30));
  await foreign.state.check(fileOf(new Uint8Array(10)));
  assert.deepEqual(
    [foreign.state.stage, foreign.state.trouble?.title, foreign.isStopped()],
    ['failed', 'This file isn’t a Ringleaf export', true],
  );
});

test('a file that cannot be read says so', async () => {
  const { state, isStopped } = importer();
  const file = {
    name: 'f',
    size: 10,
    slice: () => ({ arrayBuffer: () => Promise.reject(new Error('NotReadableError')) }),
  } as unknown as File;
  await state.check(file);
  assert.deepEqual([state.stage, state.trouble?.title, isStopped()], ['failed', 'Couldn’t read the file', true]);
});

interface Exporter {
  readonly state: InstanceType<typeof FileExport>;
  readonly script: (ExportPart | CallError)[];
  readonly saved: [string, Promise<string>][];
  /** The outcomes of successive saves. A browser does not report whether it saved. */
  readonly outcomes: SaveOutcome[];
}

function exporter(): Exporter {
  const saved: [string, Promise<string>][] = [];
  const outcomes: SaveOutcome[] = [];
  const script: (ExportPart | CallError)[] = [
    { text: 'a\n', keys: 1, isDone: false },
    { text: 'é\n', keys: 2, isDone: true },
  ];
  const ports = {
    api: {
      startExport: () => Promise.resolve({ transferId: 't' }),
      nextExport: () => {
        const next = script.shift() ?? assert.fail();
        return next instanceof CallError ? Promise.reject(next) : Promise.resolve(next);
      },
      stopExport: () => Promise.resolve({}),
    },
    save: (name: string, file: Blob) => {
      saved.push([name, file.text()]);
      return Promise.resolve<SaveOutcome>(outcomes.shift() ?? { outcome: 'given' });
    },
    now: () => '2026-11-29T00:00:00Z',
  };
  return { state: new FileExport(ports), script, saved, outcomes };
}

test('an export is saved whole or not at all', async () => {
  const { state, script, saved } = exporter();
  await state.run('notes');
  assert.deepEqual([state.stage, state.keys, state.bytes], ['done', 2, 5]);
  assert.equal(await saved[0]?.[1], 'a\né\n');
  await state.save();
  assert.equal(saved.length, 2);
  script.push({ text: 'a\n', keys: 1, isDone: false }, new CallError('QUORUM_UNREACHABLE', 'm'));
  await state.run(null);
  assert.deepEqual([state.stage, saved.length], ['failed', 2]);
  assert.match(state.trouble?.text ?? '', /export would be incomplete/);
});

test('an unsaved file can be saved again', async () => {
  const { state, saved, outcomes } = exporter();
  outcomes.push(
    { outcome: 'cancelled', path: '' },
    { outcome: 'failed', path: '/mnt/stick/x.jsonl' },
    { outcome: 'saved', path: '/home/ada/x.jsonl' },
  );
  await state.run('notes');
  assert.deepEqual([state.stage, state.trouble, state.path], ['unsaved', null, '']);
  await state.save();
  assert.equal(state.stage, 'unsaved');
  assert.match(state.trouble?.text ?? '', /to \/mnt\/stick\/x\.jsonl\. .*Choose another location/);
  await state.save();
  assert.deepEqual([state.stage, state.trouble, state.path], ['done', null, '/home/ada/x.jsonl']);
  outcomes.push({ outcome: 'cancelled', path: '' });
  await state.save();
  assert.deepEqual([state.stage, state.path], ['done', '/home/ada/x.jsonl'], 'the earlier path must be kept');
  outcomes.push({ outcome: 'failed', path: '/mnt/stick/x.jsonl' });
  await state.save();
  assert.deepEqual([state.stage, state.trouble?.title], ['unsaved', 'Couldn’t save the file']);
  assert.deepEqual(
    await Promise.all(saved.map(([, text]) => text)),
    Array.from({ length: 5 }, () => 'a\né\n'),
    'nothing is fetched again',
  );
});

test('nothing else starts while the save dialog is open', async () => {
  const { promise, resolve } = Promise.withResolvers<SaveOutcome>();
  const asking = new FileExport({
    api: {
      startExport: () => Promise.resolve({ transferId: 't' }),
      nextExport: () => Promise.resolve({ text: 'a\n', keys: 1, isDone: true }),
      stopExport: () => Promise.resolve({}),
    },
    save: () => promise,
    now: () => '2026-11-29T00:00:00Z',
  });
  const running = asking.run(null);
  while (asking.stage !== 'saving') await Promise.resolve();
  await asking.run(null);
  await asking.save();
  assert.deepEqual([asking.stage, asking.isRunning], ['saving', true]);
  resolve({ outcome: 'cancelled', path: '' });
  await running;
  assert.equal(asking.stage, 'unsaved');
});

test('a menu does not replace a running transfer', () => {
  const overlays = new Overlays();
  overlays.show('import');
  const release = overlays.hold();
  overlays.show('export');
  overlays.showNewKey('');
  assert.equal(overlays.open, 'import');
  release();
  overlays.show('export');
  assert.equal(overlays.open, 'export');
});
