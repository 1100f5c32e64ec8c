import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CallError, type Client } from '../../../../../renderer/client/client.ts';
import { linksIn } from '../../../../../main/shared/links/field-links.ts';
import { previewKindOf } from '../../../../../renderer/content/files/kinds.ts';
import type { UploadQueue as UploadsType } from '../../../../../renderer/content/files/uploads.svelte.ts';
import type { App } from '../../../../../renderer/context/app.svelte.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { mergeModel } from '../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { reading, sibling } from '../../workspace/conflicts/support.ts';
import '../../svelte-modules.ts';

const { HEARTBEAT_TIMEOUT_MS, UnfinishedUploads } =
  await import('../../../../../renderer/content/files/unfinished-uploads.ts');
const { UploadQueue } = await import('../../../../../renderer/content/files/uploads.svelte.ts');
const { UndoStack } = await import('../../../../../renderer/context/undo/undo-stack.svelte.ts');

const WRITTEN = { context: 'c', acks: 1, needed: 1, copies: [], siblings: 1, hereOnly: false };
const get = (): Promise<never> => Promise.reject(new CallError('NOT_FOUND', 'nothing'));
const fileOf = (name: string): { file: File; path: string } => ({ file: new File(['x'], name), path: name });
const PLACE = { bucket: 'b', folder: 'scans/' };

function uploadsWith(put: (key: string) => Promise<unknown>, isWithoutFolders = false): UploadsType {
  const client = {
    get,
    keys: ({ prefix }: { prefix: string }) =>
      Promise.resolve({ keys: [{ key: 'scans/a.png' }].filter(({ key }) => key.startsWith(prefix)) }),
    put: ({ key }: { key: string }) => put(key),
  } as unknown as Client;
  return new UploadQueue({ client, beginBucket: () => Promise.resolve(), isWithoutFolders: () => isWithoutFolders });
}

test('files are uploaded one at a time, under unused names', async () => {
  const keys: string[] = [];
  const uploads = uploadsWith((key) => Promise.resolve((keys.push(key), WRITTEN)));
  uploads.add(PLACE, [fileOf('a.png'), fileOf('b.png')]);
  await soon(() => Promise.resolve(assert.ok(!uploads.isBusy)));
  assert.deepEqual(keys, ['scans/a 2.png', 'scans/b.png']);
  uploads.dismissDone();
  assert.deepEqual(uploads.all, []);
});

test('an undo cancels waiting uploads and discards the unchanged ones', async () => {
  const contexts = new Map<string, string>();
  const [started, answered] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const client = {
    keys: () => Promise.resolve({ keys: [] }),
    get: ({ key }: { key: string }) =>
      contexts.has(key) ? Promise.resolve({ context: contexts.get(key), siblings: [{ value: 'x' }] }) : get(),
    async put({ key }: { key: string }) {
      if (key === 'scans/slow') {
        started.resolve();
        await answered.promise;
      }
      contexts.set(key, WRITTEN.context);
      return WRITTEN;
    },
  };
  const notices: string[] = [];
  const moves = {
    settle: async () => undefined,
    discard: async (names: { key: string }[]) => names.map(({ key }) => contexts.delete(key)),
  };
  const app = { client, moves, undo: new UndoStack((_, text) => void notices.push(text)) } as unknown as App;
  const beginBucket = () => Promise.resolve();
  const uploads = new UploadQueue({ client: app.client, app, beginBucket, isWithoutFolders: () => false });
  uploads.add(PLACE, ['done', 'edited', 'slow', 'waiting'].map(fileOf));
  await started.promise;
  assert.equal(app.undo.last?.label, 'Upload of done and 3 more');
  contexts.set('scans/edited', 'later');
  const undone = app.undo.undoLast();
  answered.resolve();
  await undone;
  assert.deepEqual([...contexts.keys()], ['scans/edited']);
  assert.deepEqual(notices, ['Couldn’t undo because scans/edited has since changed.']);
  assert.deepEqual(uploads.all, []);
});

test('a team’s first file creates a folder', () => {
  const put = () => Promise.resolve(WRITTEN);
  assert.deepEqual(
    [uploadsWith(put, true).place, uploadsWith(put).place],
    [{ bucket: 'Notes', folder: '', isNew: true }, null],
  );
  const uploads = uploadsWith(put, true);
  const leave = uploads.setDropTarget(PLACE);
  assert.equal(uploads.place, PLACE);
  leave();
  assert.equal(uploads.place?.bucket, 'Notes');
});

test('a failed upload shows its error and can be retried', async () => {
  let isBroken = true;
  const uploads = uploadsWith((key) =>
    isBroken && key.endsWith('a 2.png') ? Promise.reject(new Error('the disk is full')) : Promise.resolve(WRITTEN),
  );
  uploads.add(PLACE, [fileOf('a.png'), fileOf('b.png')]);
  await soon(() => Promise.resolve(assert.ok(!uploads.isBusy)));
  assert.deepEqual(
    uploads.all.map(({ stage, error }) => [stage, error]),
    [
      ['failed', 'The disk is full.'],
      ['done', ''],
    ],
  );
  isBroken = false;
  uploads.resume(uploads.all[0]?.id ?? 0);
  await soon(() =>
    Promise.resolve(
      assert.deepEqual(
        uploads.all.map(({ stage }) => stage),
        ['done', 'done'],
      ),
    ),
  );
});

// @tier ci, portable
test('uploads resume when the member is reachable again', async () => {
  let isReached = false;
  const keys: string[] = [];
  const uploads = uploadsWith((key) =>
    isReached
      ? Promise.resolve((keys.push(key), WRITTEN))
      : Promise.reject(new CallError('ENGINE_UNREACHABLE', 'not reached')),
  );
  uploads.add(PLACE, [fileOf('meter.jpg'), fileOf('boiler.jpg'), fileOf('roof.jpg')]);
  await soon(() =>
    Promise.resolve(
      assert.deepEqual(
        uploads.all.map(({ name }) => name?.key),
        ['scans/meter.jpg', undefined, undefined],
      ),
    ),
  );
  uploads.stop(uploads.all[0]?.id ?? 0);
  await soon(() =>
    Promise.resolve(
      assert.deepEqual(
        uploads.all.map(({ stage }) => stage),
        ['stopped', 'sending', 'waiting'],
      ),
    ),
  );
  isReached = true;
  await soon(() =>
    Promise.resolve(
      assert.deepEqual(
        uploads.all.map(({ stage }) => stage),
        ['stopped', 'done', 'done'],
      ),
    ),
  );
  assert.deepEqual(keys, ['scans/boiler.jpg', 'scans/roof.jpg']);
});

test('a window lists the unfinished uploads of a closed window', async (context) => {
  context.mock.timers.enable({ apis: ['Date', 'setTimeout', 'setInterval'], now: 1_000_000 });
  const items = new Map<string, string>();
  const storage: Storage = {
    getItem: (name) => items.get(name) ?? null,
    setItem: (name, value) => void items.set(name, value),
    removeItem: (name) => void items.delete(name),
    key: (at) => [...items.keys()][at] ?? null,
    clear: () => items.clear(),
    get length() {
      return items.size;
    },
  };
  let isStuck = true;
  const open = (window: string): UploadsType => {
    const client = {
      get,
      keys: () => Promise.resolve({ keys: [] }),
      put: () => (isStuck ? new Promise(() => undefined) : Promise.resolve(WRITTEN)),
    } as unknown as Client;
    return new UploadQueue({
      client,
      beginBucket: () => Promise.resolve(),
      isWithoutFolders: () => false,
      left: new UnfinishedUploads(storage, window),
    });
  };
  const first = open('first');
  first.add(PLACE, [fileOf('film.mkv')]);
  const arrived = first.attaching({ title: 'meter.jpg', size: 1, bucket: 'b' });
  first.attaching({ title: 'there.jpg', size: 1, bucket: 'b' })();
  context.mock.timers.tick(30_000);
  const second = open('second');
  context.mock.timers.tick(HEARTBEAT_TIMEOUT_MS);
  assert.deepEqual(second.all, [], "an open window's upload must not be listed");
  const ended = [...items];
  arrived();
  items.clear();
  context.mock.timers.setTime(Date.now() + 2 * HEARTBEAT_TIMEOUT_MS);
  for (const [name, value] of ended) items.set(name, value);
  const third = open('third');
  assert.deepEqual(
    third.all.map(({ title, stage }) => [title, stage]),
    [
      ['film.mkv', 'lost'],
      ['meter.jpg', 'lost'],
    ],
  );
  assert.match(third.all[0]?.error ?? '', /closed before the upload finished/);
  assert.equal(items.size, 1, 'the upload must stay recorded until it ends or is dismissed');
  isStuck = false;
  third.dismiss(third.all[1]?.id ?? 0);
  third.add(PLACE, [fileOf('film.mkv')]);
  assert.deepEqual(
    third.all.map(({ stage }) => stage),
    ['sending'],
  );
  for (let turn = 0; turn < 50; turn += 1) await Promise.resolve();
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(items.size, 0, 'a finished upload must be removed');
});

test('previews never run a file’s scripts', () => {
  const shown = (type: string): unknown => previewKindOf(type, true);
  assert.deepEqual(['image/png', 'application/pdf', 'video/mp4', 'audio/ogg', 'text/plain; charset=utf-8'].map(shown), [
    'picture',
    'pdf',
    'film',
    'sound',
    'text',
  ]);
  // Shown as source text.
  assert.equal(shown('text/html'), 'text');
  for (const type of ['application/x-msdownload', 'application/javascript', 'application/octet-stream'])
    assert.equal(shown(type), null);
});

test('a picked file gets its content type', () => {
  const file = (contentType: string) => ({ encoding: 'base64', contentType }) as const;
  const model = mergeModel(
    reading([sibling('a:1', 'AAAA', file('image/png')), sibling('b:1', 'BBBB', file('application/pdf'))]),
  );
  assert.deepEqual(
    model.decisions.map(({ kind }) => kind),
    ['whole'],
  );
  const outcome = computeMergeOutcome(model, { whole: { take: 'sibling', dot: 'b:1' } });
  assert.deepEqual(outcome.ready && outcome.plan, {
    do: 'put',
    value: 'BBBB',
    encoding: 'base64',
    contentType: 'application/pdf',
  });
});

test('a field links to pictures and files in Markdown', () => {
  assert.deepEqual(linksIn('See ![plan \\[1\\]](plan%20%5B1%5D.png) and [b](b.pdf)'), [
    { isPicture: true, words: 'plan [1]', target: 'plan%20%5B1%5D.png' },
    { isPicture: false, words: 'b', target: 'b.pdf' },
  ]);
  for (const text of ['', '[a]', '![a](b c.png)', '[a] (b.png)']) assert.deepEqual(linksIn(text), []);
});
