import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { after, test } from 'node:test';
import type { FileSaved } from '../../../../main/contract/device/desktop.ts';
import { keepForGood, openCopy, reserveCopyPath, sweepCopies } from '../../../../main/desktop/opened-copies.ts';
import { type Downloads, handleDownloads } from '../../../../main/desktop/downloads.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';

const URL = 'blob:app://ringleaf/1';
const COPIES = mkdtempSync(join(tmpdir(), 'ringleaf-copies-'));
after(() => rmSync(COPIES, { recursive: true }));

class FakeItem extends EventEmitter {
  options: { readonly title?: string; readonly defaultPath?: string; readonly filters?: readonly object[] } = {};
  path = '/home/ada/x.jsonl';
  cancelled = 0;
  readonly #name: string;

  constructor(name: string) {
    super();
    this.#name = name;
  }

  getURL = (): string => URL;
  getFilename = (): string => this.#name;
  getReceivedBytes = (): number => 7;
  getSavePath = (): string => this.path;
  setSavePath = (path: string): void => void (this.path = path);
  setSaveDialogOptions = (options: typeof this.options): void => void (this.options = options);
  cancel = (): void => {
    this.cancelled += 1;
    this.emit('done', {}, 'cancelled');
  };
}

interface Given {
  readonly item: FakeItem;
  readonly told: FileSaved[];
  readonly progress: number[];
  readonly saving: Downloads;
}

function given(
  name = 'x.jsonl',
  event = { defaultPrevented: false },
  opened: string[] | null = null,
  trouble = '',
): Given {
  const session = new EventEmitter();
  const told: FileSaved[] = [];
  const progress: number[] = [];
  const opening = {
    folder: COPIES,
    open: (path: string) => {
      opened?.push(`open ${basename(path)}`);
      return Promise.resolve('');
    },
    showInFolder: (path: string) => void opened?.push(`show ${basename(path)}`),
  };
  const saving = handleDownloads(session, {
    folder: () => '/home/ada',
    onProgress: ({ bytes }) => progress.push(bytes),
    onEnd: (saved) => told.push(saved),
    errorAt: () => trouble,
    opening,
  });
  if (opened !== null) saving.opens(URL);
  const item = new FakeItem(name);
  session.emit('will-download', event, item);
  return { item, told, progress, saving };
}

test('the page learns once how saving a file ended', () => {
  for (const [state, outcome] of [
    ['completed', 'saved'],
    ['cancelled', 'cancelled'],
    ['interrupted', 'failed'],
  ] as const) {
    const { item, told } = given();
    item.emit('updated', {}, 'progressing');
    assert.deepEqual(told, []);
    item.emit('done', {}, state);
    assert.deepEqual(told, [{ url: URL, outcome, path: '/home/ada/x.jsonl' }]);
  }
});

test('an interrupted download counts as failed', () => {
  const { item, told } = given();
  item.emit('updated', {}, 'interrupted');
  assert.equal(item.cancelled, 1);
  assert.deepEqual(
    told.map(({ outcome }) => outcome),
    ['failed'],
  );
});

test('a download reports progress and can be cancelled', () => {
  const { item, told, progress, saving } = given();
  item.emit('updated', {}, 'progressing');
  assert.deepEqual(progress, [7]);
  saving.stop(URL);
  saving.stop(URL);
  assert.equal(item.cancelled, 1);
  assert.deepEqual(
    told.map(({ outcome }) => outcome),
    ['cancelled'],
  );
});

test('a failed download reports its read error', () => {
  const { item, told } = given('plan.pdf', undefined, null, 'It is on Ben’s laptop.');
  item.emit('updated', {}, 'interrupted');
  assert.deepEqual(told, [
    { url: URL, outcome: 'failed', path: '/home/ada/x.jsonl', trouble: 'It is on Ben’s laptop.' },
  ]);
});

test('the save dialog opens unless the download was blocked', () => {
  assert.deepEqual(given().item.options, {
    title: 'Save x.jsonl',
    defaultPath: join('/home/ada/x.jsonl'),
    filters: [{ name: 'JSON Lines', extensions: ['jsonl'] }],
  });
  assert.deepEqual(given('no extension').item.options, {
    title: 'Save no extension',
    defaultPath: join('/home/ada/no extension'),
    filters: [],
  });
  const { item, told } = given('x.jsonl', { defaultPrevented: true });
  item.emit('done', {}, 'cancelled');
  assert.deepEqual([item.options, told], [{}, []]);
});

test('a document opens, a program is only shown', async () => {
  const opened: string[] = [];
  for (const name of ['lift.PDF', 'setup.exe', 'run.desktop']) {
    const { item } = given(name, undefined, opened);
    assert.deepEqual([basename(item.path), item.options], [name, {}]);
    writeFileSync(item.path, 'x');
    item.emit('done', {}, 'completed');
  }
  await soon(async () => assert.deepEqual(opened.toSorted(), ['open lift.PDF', 'show run.desktop', 'show setup.exe']));
});

test('a sweep deletes unchanged and incomplete copies, and keeps changes', async () => {
  const opening = { folder: join(COPIES, 'swept'), open: () => Promise.resolve(''), showInFolder: () => undefined };
  const [unchanged, changed, savedAs, incomplete] = ['a.txt', 'b.txt', 'c.txt', 'd.txt'].map((name) =>
    reserveCopyPath(name, opening),
  ) as [string, string, string, string];
  for (const path of [unchanged, changed, savedAs, incomplete]) writeFileSync(path, 'ten');
  for (const path of [unchanged, changed, savedAs]) await openCopy(path, opening);
  chmodSync(changed, 0o644);
  const edits = [changed, join(dirname(savedAs), 'c edited.txt')].toSorted();
  for (const path of edits) writeFileSync(path, 'two');

  assert.deepEqual((await sweepCopies(opening.folder)).toSorted(), edits);
  await keepForGood(edits);
  assert.deepEqual(await sweepCopies(opening.folder), []);
  const left = readdirSync(opening.folder, { recursive: true, encoding: 'utf8' }).map((name) =>
    join(opening.folder, name),
  );
  assert.deepEqual(
    left.toSorted(),
    edits.flatMap((path) => [dirname(path), path]),
  );
  assert.deepEqual(
    edits.map((path) => readFileSync(path, 'utf8')),
    ['two', 'two'],
  );
});
