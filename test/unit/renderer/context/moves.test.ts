/** The window's part in moves and deletions, against a fake member whose jobs end when a test says so. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { jobEvents } from '../job-events.ts';
import type { Job, JobRequest, KeyName, Params } from '../../../../main/contract/index.ts';
import type { Place } from '../../../../renderer/context/router.svelte.ts';
import type { Route } from '../../../../renderer/context/screens.ts';

const { Moves } = await import('../../../../renderer/context/moves.svelte.ts');
const { UndoStack } = await import('../../../../renderer/context/undo/undo-stack.svelte.ts');
const { EmptySubfolders } = await import('../../../../renderer/context/empty-subfolders.svelte.ts');
const { CreatedFolders } = await import('../../../../renderer/context/created-folders.svelte.ts');

const name = (key: string, bucket = 'b'): KeyName => ({ bucket, key });
const note = (key: string, bucket = 'b') => ({ bucket, key, isFolder: false });
const folder = (key: string, bucket = 'b') => ({ bucket, key, isFolder: true });
const TAKEN = { ...name('x'), code: 'KEY_EXISTS', message: 'Taken.' } as const;

function setUp(route: Route = { screen: 'keys', bucket: 'b' }) {
  const member = { jobs: [] as Job[], total: 1, movedTo: new Map<string, KeyName>(), refusal: '' };
  const start = async (request: JobRequest, undoes?: string): Promise<Job> => {
    if (member.refusal !== '') throw new Error(member.refusal);
    const counts = { done: 0, total: member.total, relinked: 0, failed: 0, failures: [] };
    const job: Job = {
      ...request,
      ...counts,
      startedAt: '2026-01-05T09:00:00.000Z',
      canUndo: true,
      id: `j${member.jobs.length}`,
      state: 'running',
      ...(undoes && { undoes }),
    };
    member.jobs.unshift(job);
    return job;
  };
  const client = {
    startMove: ({ items }: Params<'startMove'>) => start({ kind: 'move', items }),
    startDeletion: ({ items }: Params<'startDeletion'>) => start({ kind: 'deletion', items }),
    undoJob: ({ id }: Params<'undoJob'>) => {
      const job = member.jobs.find((one) => one.id === id) ?? assert.fail(id);
      if (job.kind !== 'move') return start({ kind: 'undeletion', items: job.items }, id);
      return start({ kind: 'move', items: job.items.map((item) => ({ ...item, from: item.to, to: item.from })) }, id);
    },
    job: async ({ id }: Params<'job'>) =>
      member.jobs.find((one) => one.id === id) ??
      Promise.reject(Object.assign(new Error('Unknown.'), { code: 'NOT_FOUND' })),
    jobs: async () => ({ jobs: [...member.jobs] }),
    get: async ({ key }: KeyName) => ({ siblings: [{ deleted: true }], movedTo: member.movedTo.get(key) }),
    keepFolder: async () => ({}),
  };
  const router = {
    route,
    replace: (next: Route) => void (router.route = next),
    place: null as Place | null,
    setPlace: (next: Place) => void (router.place = next),
  };
  const stored = new Map<string, string>();
  const storage = { getItem: (item: string) => stored.get(item) ?? null, setItem: stored.set.bind(stored) };
  const loadSubfolders = () => new EmptySubfolders(storage, () => 'team');
  const emptySubfolders = loadSubfolders();
  const createdFolders = new CreatedFolders(client as never, () => undefined);
  const notices: { readonly text: string; readonly undo: (() => void) | undefined }[] = [];
  const done = (): Promise<void> => Promise.resolve();
  const eventsOf = new Map<unknown, ReturnType<typeof jobEvents>>();
  const notify: ConstructorParameters<typeof UndoStack>[0] = (kind, text, action) =>
    void notices.push({ text: `${kind}: ${text}`, undo: action?.onClick });
  const stack = new UndoStack(notify);
  const openWindow = (undo = new UndoStack(notify)) => {
    const events = jobEvents();
    const window = new Moves(
      {
        ...events,
        undo,
        client: client as never,
        router,
        createdFolders,
        emptySubfolders,
        beginBucket: done,
        refreshBuckets: done,
      },
      notify,
    );
    events.onEvent((event) => window.onEvent(event));
    events.onReconnect(() => void window.refresh());
    eventsOf.set(window, events);
    return window;
  };
  const moves = openWindow(stack);
  /** Ends the newest job. */
  const end = async (result: Partial<Job> = {}, window = moves): Promise<void> => {
    await settle();
    const job = { ...member.jobs[0], state: 'done', done: member.total, ...result } as Job;
    member.jobs[0] = job;
    eventsOf.get(window)?.emit({ type: 'job', job });
    await settle();
  };
  const texts = (): string[] => notices.map(({ text }) => text);
  const reconnect = (): void => eventsOf.get(moves)?.reconnect();
  return {
    stack,
    reconnect,
    member,
    client,
    moves,
    router,
    createdFolders,
    emptySubfolders,
    loadSubfolders,
    notices,
    texts,
    end,
    openWindow,
  };
}

test('the open note stays open through a rename and its undo', async () => {
  const { member, moves, router, notices, texts, end } = setUp({ screen: 'keys', ...name('a') });
  const moved = moves.move(note('a'), name('Bu\u0308ro'));
  assert.equal(moves.isMoving(name('a')), true);
  member.movedTo.set('a', name('B\u00fcro'));
  await end({ relinked: 2 });
  assert.deepEqual([await moved, router.route], [true, { screen: 'keys', ...name('B\u00fcro') }]);
  notices[0]?.undo?.();
  assert.deepEqual([moves.isMoving(name('a')), moves.isMoving(name('B\u00fcro'))], [false, true]);
  member.movedTo = new Map([['B\u00fcro', name('a')]]);
  await end();
  assert.deepEqual([router.route, moves.jobs.canUndo('j0')], [{ screen: 'keys', ...name('a') }, false]);
  assert.deepEqual(texts(), [
    'success: Renamed a to B\u00fcro. Updated links in 2 notes.',
    'success: Undone: Rename · a',
  ]);
});

test('nothing moves or moves back while typing cannot be saved', async () => {
  const { member, moves, notices, end } = setUp();
  let isSaved = false;
  for (const key of ['f/1', 'g/1'])
    moves.hold({ ...name(key), settle: () => Promise.resolve(isSaved), abandon: () => undefined });
  assert.equal(await moves.move(folder('f/'), name('g/')), false);
  assert.match(moves.error ?? '', /f\/1 has unsaved changes/);
  isSaved = true;
  void moves.move(folder('f/'), name('g/'));
  await end();
  isSaved = false;
  notices[0]?.undo?.();
  await settle();
  assert.match(notices[1]?.text ?? '', /^error: .*g\/1 has unsaved changes/);
  assert.equal(member.jobs.length, 1);
});

test('a refusal stays in the dialog, and is announced after a drag', async () => {
  const { member, moves, texts, end } = setUp();
  moves.openDialog(note('a'));
  const moved = moves.move(note('a'), name('x'));
  await end({ done: 0, failed: 1, failures: [TAKEN] });
  assert.deepEqual([await moved, moves.error, moves.dialog?.kind, texts()], [false, 'Taken.', 'move', []]);
  moves.cancel();
  member.refusal = 'Away.';
  await moves.moveInto([note('a')], name('f/'));
  assert.deepEqual([texts(), moves.isMoving(name('a'))], [['error: Away.'], false]);
});

test('a large move closes only its own dialog, and reports what stayed', async () => {
  const { member, moves, texts, end } = setUp();
  const items = [{ ...note('f/a'), title: 'f/a' }, note('f/x'), folder('f/g/')];
  member.total = 5;
  moves.askFor('move', items);
  void moves.moveInto(items, name('', 'c'));
  await settle();
  assert.deepEqual([moves.dialog, moves.jobs.running.length], [null, 1]);
  assert.deepEqual(
    member.jobs[0]?.items.map((item) => 'to' in item && item.to.key),
    ['f/a', 'x', 'g/'],
  );
  moves.openDialog(note('other'));
  await end({ state: 'stopped', done: 3, failed: 1, failures: [TAKEN] });
  assert.deepEqual([moves.dialog?.items, texts()], [[note('other')], ['info: 3 moved, 2 not moved. Taken.']]);
});

test('a reloaded window takes over a running job, and can undo one that has ended', async () => {
  const { member, moves, texts, end, openWindow } = setUp();
  member.total = 900;
  void moves.move(folder('f/'), name('g/'));
  await settle();
  const reloaded = openWindow();
  await reloaded.refresh();
  assert.deepEqual([reloaded.jobs.running.length, reloaded.isMoving(name('f/1'))], [1, true]);
  await end({}, reloaded);
  assert.deepEqual(texts(), ['success: Renamed f/ to g/']);
  const later = openWindow();
  await later.refresh();
  assert.deepEqual([later.jobs.canUndo('j0'), texts().length], [true, 1]);
});

test('a job ends although its last event was missed', async () => {
  const { member, moves, end, openWindow, reconnect } = setUp();
  const moved = moves.move(note('a'), name('c'));
  await end({}, openWindow());
  reconnect();
  assert.equal(await moved, true);
  const forgotten = moves.move(note('c'), name('d'));
  await settle();
  member.jobs = [];
  reconnect();
  await forgotten;
  await settle();
  assert.deepEqual([moves.jobs.running, moves.isMoving(name('c'))], [[], false]);
});

test('deleting a folder closes its open note, and an undo lists the folder again', async () => {
  const { moves, router, createdFolders, notices, end } = setUp({ screen: 'keys', ...name('a') });
  await createdFolders.create('b');
  const calls: string[] = [];
  moves.hold({ ...name('a'), settle: async () => calls.push('save') > 0, abandon: () => calls.push('abandon') });
  void moves.delete([folder('')]);
  await end();
  assert.deepEqual([calls, router.route, createdFolders.all], [['save', 'abandon'], { screen: 'keys' }, []]);
  notices[0]?.undo?.();
  await end();
  assert.deepEqual(createdFolders.all, ['b']);
});

test('an empty subfolder is renamed and deleted without a job, each with an undo', async () => {
  const { client, moves, router, emptySubfolders, loadSubfolders, notices, texts } = setUp();
  const refuse = () => Promise.reject(Object.assign(new Error('Nothing there.'), { code: 'NOT_FOUND' }));
  Object.assign(client, { keys: async () => ({ keys: [] }), startMove: refuse, startDeletion: refuse });
  const stored = () => loadSubfolders().pathsIn(name(''));
  emptySubfolders.create(name('a/inner/'));
  await moves.move(folder('a/'), name('c/'));
  assert.deepEqual(loadSubfolders().pathsIn(name('c/')), ['c/inner/']);
  router.place = { bucket: 'b', path: 'c/inner/' };
  await moves.delete([folder('c/')]);
  assert.deepEqual([stored(), router.place.path], [[], '']);
  assert.deepEqual(texts(), ['success: Renamed a/ to c/', 'success: Deleted c']);
  for (const { undo } of notices.toReversed()) {
    undo?.();
    await settle();
  }
  assert.deepEqual(stored(), ['a/']);
  assert.equal(await moves.delete([folder('unknown/')]), false);
});

test('an empty subfolder follows its parent and the undo, until it has a key', async () => {
  const { moves, emptySubfolders, notices, end } = setUp();
  const paths = () => ['a/', 'c/'].flatMap((key) => emptySubfolders.pathsIn(name(key)));
  for (const key of ['a/moved/', 'c/own/']) emptySubfolders.create(name(key));
  void moves.move(folder('a/'), name('c/'));
  await end();
  assert.deepEqual(paths(), ['c/own/', 'c/moved/']);
  notices[0]?.undo?.();
  await end();
  assert.deepEqual(paths(), ['a/moved/', 'c/own/']);
  emptySubfolders.forgetFilled('b', ['a/', 'c/own/']);
  assert.deepEqual(paths(), ['a/moved/']);
});

test('an editor renames an empty folder to a name that still has settings', async () => {
  const { client, moves, createdFolders } = setUp();
  const refuse = (code: string) => () => Promise.reject(Object.assign(new Error(code), { code }));
  Object.assign(client, {
    keys: async () => ({ keys: [] }),
    getBucket: async () => ({}),
    startMove: refuse('NOT_FOUND'),
    setBucket: refuse('FORBIDDEN'),
  });
  await createdFolders.create('b');
  assert.equal(await moves.move(folder(''), name('', 'earlier')), true);
  assert.deepEqual(createdFolders.all, ['earlier']);
});

test("the undo stack skips a script's job, and undoes the window's own once", async () => {
  const { member, client, moves, stack, notices, texts, end } = setUp();
  void moves.move(note('a'), name('c'));
  await end();
  await client.startDeletion({ items: [name('x')] });
  await moves.refresh();
  await end();
  void stack.undoLast();
  notices[0]?.undo?.();
  void moves.undoJob('j0');
  await end();
  await stack.undoLast();
  assert.deepEqual(
    member.jobs.flatMap(({ undoes }) => undoes ?? []),
    ['j0'],
  );
  assert.equal(texts().at(-1), 'info: Nothing to undo');
});

test('an undo right after a drag stops and reverts that move', async () => {
  const { member, client, moves, stack, end } = setUp();
  Object.assign(client, { stopJob: () => end({ state: 'stopped' }).then(() => member.jobs[0]) });
  stack.push({ label: 'earlier', undo: () => Promise.resolve() });
  void moves.move(folder('f/'), name('g/'));
  void stack.undoLast();
  for (let turns = 0; turns < 10 && member.jobs.length < 2; turns += 1) await settle();
  assert.deepEqual([member.jobs[0]?.undoes, stack.last?.label], ['j0', 'earlier']);
});
