/** Renaming and moving lose no data and can be undone. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyName, Params, ReadResult, Sibling } from '../../../../main/contract/index.ts';
import type { Client } from '../../../../renderer/client/client.ts';
import { PATIENCE_MS } from '../../../patience.ts';
import { json, reading, sibling } from '../features/conflicts/support.ts';

const { CallError } = await import('../../../../renderer/client/client.ts');
const { Moves } = await import('../../../../renderer/context/moves.svelte.ts');

/** An in-memory store of records. A write replaces the siblings that its context covers. */
function setUp(start: Readonly<Record<string, ReadResult>>) {
  const records = new Map(Object.entries(start));
  const at = ({ bucket, key }: KeyName): string => `${bucket}/${key}`;
  let count = 0;
  /** Injects failures by key. */
  const world = { refuses: (_key: string): boolean => false, isElsewhere: (_key: string): boolean => false };
  const write = (name: KeyName, written: Sibling, context: string | undefined) => {
    const before = records.get(at(name)) ?? reading([]);
    const kept =
      context === undefined || context !== before.context
        ? before.siblings.filter(({ dot }) => !(context ?? '').includes(dot))
        : [];
    const next = `c ${[...before.siblings.filter((one) => !kept.includes(one)), written].map(({ dot }) => dot).join(' ')} ${context ?? ''}`;
    records.set(at(name), { ...reading([...kept, written]), context: next });
    return Promise.resolve({ context: next, acks: 1, needed: 1, copies: [], siblings: 1, hereOnly: false });
  };
  const client = {
    get: (name: KeyName) =>
      world.isElsewhere(name.key)
        ? Promise.reject(new CallError('QUORUM_UNREACHABLE', 'away'))
        : Promise.resolve(records.get(at(name)) ?? { ...reading([]), context: '' }),
    put: (put: Params<'put'>) =>
      write(put, sibling(`w:${(count += 1)}`, put.value, { contentType: put.contentType }), put.context),
    delete: (deletion: Params<'delete'>) =>
      world.refuses(deletion.key)
        ? Promise.reject(new Error('away'))
        : write(deletion, sibling(`w:${(count += 1)}`, null), deletion.context),
    keys: ({ bucket, prefix = '' }: Params<'keys'>) =>
      Promise.resolve({
        keys: [...records]
          .filter(
            ([name, { siblings }]) =>
              name.startsWith(`${bucket}/${prefix}`) && siblings.some(({ deleted }) => !deleted),
          )
          .map(([name]) => ({ key: name.slice(bucket.length + 1) })),
      }),
    search: () => Promise.resolve({ hits: [], complete: true }),
    getBucket: () => Promise.resolve({ n: 'all', w: 2 }),
    setBucket: (settings: unknown) => Promise.resolve(settings),
  };
  const router = {
    route: { screen: 'keys', bucket: 'b', key: 'a' },
    replace: (route: object) => void Object.assign(router, { route }),
  };
  const made = {
    all: ['empty'],
    rename: (from: string, to: string) =>
      Promise.resolve(void (made.all = made.all.map((one) => (one === from ? to : one)))),
  };
  const told: { readonly words: string; readonly undo: (() => void) | undefined }[] = [];
  const moves = new Moves(
    {
      client: client as unknown as Client,
      router,
      beginBucket: () => Promise.resolve(),
      refreshBuckets: () => Promise.resolve(),
      createdFolders: made,
    } as unknown as ConstructorParameters<typeof Moves>[0],
    (_kind, words, undo) => void told.push({ words, undo }),
  );
  const living = (): Record<string, (string | null)[]> =>
    Object.fromEntries(
      [...records]
        .map(([name, { siblings }]) => [name, siblings.map(({ value }) => value)] as const)
        .filter(([, values]) => values.some((value) => value !== null)),
    );
  return { moves, living, router, told, world, made };
}

const one = (value: string): ReadResult => ({ ...reading([sibling(`s${value}:1`, value)]), context: `c s${value}:1` });
const file = (bucket: string, key: string) => ({ bucket, key, isFolder: false });

test('WN-163 a record gets another title and stays open', async () => {
  const { moves, living, router } = setUp({ 'b/a': one('1'), 'b/x': one('2') });
  const isMoving = (): boolean[] => ['a', 'x'].map((key) => moves.isMoving({ bucket: 'b', key }));
  const gone = moves.move(file('b', 'a'), { bucket: 'b', key: 'c' });
  assert.deepEqual(isMoving(), [true, false]);
  assert.equal(await gone, true);
  assert.deepEqual(isMoving(), [false, false]);
  assert.deepEqual(
    [living(), router.route],
    [
      { 'b/x': ['2'], 'b/c': ['1'] },
      { screen: 'keys', bucket: 'b', key: 'c' },
    ],
  );
});

test('WN-163 a title that only offline devices may hold counts as free', async () => {
  const { moves, living, world } = setUp({ 'b/a': one('1') });
  world.isElsewhere = (key) => key === 'c';
  assert.equal(await moves.move(file('b', 'a'), { bucket: 'b', key: 'c' }), true);
  assert.deepEqual(living(), { 'b/c': ['1'] });
});

test('WN-163 a taken title is refused, and both records stay', async () => {
  const { moves, living } = setUp({ 'b/a': one('1'), 'b/x': one('2') });
  assert.equal(await moves.move(file('b', 'a'), { bucket: 'b', key: 'x' }), false);
  assert.match(moves.error ?? '', /taken/);
  assert.deepEqual(living(), { 'b/a': ['1'], 'b/x': ['2'] });
});

test('WN-163 siblings move with their record', async () => {
  const { moves, living } = setUp({
    'b/a': { ...reading([json('ada:1', 1), json('bo:1', 2)], json('r:1', 0)), context: 'c ada:1 bo:1' },
  });
  await moves.move(file('b', 'a'), { bucket: 'b', key: 'c' });
  assert.deepEqual(living(), { 'b/c': ['1', '2'] });
});

test('WN-163 a folder moves with its contents, but never into itself', async () => {
  const { moves, living } = setUp({ 'b/f/1': one('1'), 'b/f/g/2': one('2'), 'b/fig': one('3') });
  assert.equal(await moves.move({ bucket: 'b', key: 'f/', isFolder: true }, { bucket: 'b', key: 'f/h/' }), false);
  assert.equal(await moves.move({ bucket: 'b', key: 'f/', isFolder: true }, { bucket: 'd', key: 'h/' }), true);
  assert.deepEqual(living(), { 'b/fig': ['3'], 'd/h/1': ['1'], 'd/h/g/2': ['2'] });
});

test('WN-163 a folder moves in the background', async () => {
  const start = Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`b/f/${at}`, one(String(at))]));
  const { moves, living, told, router } = setUp({ ...start, 'b/a': one('a') });
  Object.assign(router, { route: { screen: 'keys', bucket: 'b', key: 'f/39' } });
  const folder = { bucket: 'b', key: 'f/', isFolder: true };
  moves.openDialog(folder);
  const going = moves.move(folder, { bucket: 'b', key: 'g/' });
  assert.equal(await moves.move(file('b', 'a'), { bucket: 'b', key: 'c' }), false);
  assert.match(moves.error ?? '', /in a moment/);
  await going;
  assert.deepEqual(
    [moves.dialogItem, moves.progress, router.route],
    [null, null, { screen: 'keys', bucket: 'b', key: 'g/39' }],
  );
  assert.equal(Object.keys(living()).filter((name) => name.startsWith('b/g/')).length, 40);
  assert.equal(told.length, 1);
});

test('WN-163 stopping a folder move leaves the remaining records in place', async () => {
  const start = Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`b/f/${at}`, one(String(at))]));
  const { moves, living, told, world } = setUp(start);
  world.refuses = () => {
    moves.stop();
    return false;
  };
  await moves.move({ bucket: 'b', key: 'f/', isFolder: true }, { bucket: 'b', key: 'g/' });
  const moved = Object.keys(living()).filter((name) => name.startsWith('b/g/')).length;
  assert.ok(moved > 0 && moved < 40, String(moved));
  assert.deepEqual([Object.keys(living()).length, told[0]?.words], [40, `${moved} moved, ${40 - moved} stayed. `]);
});

test('WN-163 an interrupted folder move can be resumed', async () => {
  const { moves, living } = setUp({
    'b/f/1': one('1'),
    'b/f/2': one('2'),
    'b/f/3': one('3'),
    'b/g/1': one('1'),
    'b/g/3': one('4'),
  });
  assert.equal(await moves.move({ bucket: 'b', key: 'f/', isFolder: true }, { bucket: 'b', key: 'g/' }), true);
  assert.deepEqual(
    living(),
    { 'b/g/1': ['1'], 'b/g/2': ['2'], 'b/f/3': ['3'], 'b/g/3': ['4'] },
    'what was changed there is another record',
  );
});

test('WN-163 an undo continues past a record that cannot move back', async (context) => {
  const { moves, living, told } = setUp({ 'b/f/1': one('1'), 'b/f/2': one('2'), 'b/f/3': one('3') });
  await moves.move({ bucket: 'b', key: 'f/', isFolder: true }, { bucket: 'b', key: 'g/' });
  await moves.move(file('b', 'g/2'), { bucket: 'b', key: 'elsewhere' });
  told[0]?.undo?.();
  await context.waitFor(() => assert.equal(told.length, 3), { timeout: PATIENCE_MS });
  assert.deepEqual(living(), { 'b/f/1': ['1'], 'b/f/3': ['3'], 'b/elsewhere': ['2'] });
  assert.match(told[2]?.words ?? '', /^2 are back, 1 are not/);
});

test('WN-163 a move that cannot delete the source removes its copy', async () => {
  const { moves, living, world } = setUp({ 'b/a': one('1') });
  world.refuses = (key) => key === 'a';
  assert.equal(await moves.move(file('b', 'a'), { bucket: 'b', key: 'c' }), false);
  assert.deepEqual([living(), moves.error], [{ 'b/a': ['1'] }, 'away']);
  let tries = 0;
  world.refuses = (key) => key === 'a' && (tries += 1) === 1;
  assert.equal(await moves.move(file('b', 'a'), { bucket: 'b', key: 'c' }), true);
  assert.deepEqual(living(), { 'b/c': ['1'] });
});

test('WN-163 an interrupted move completes on retry', async () => {
  const { moves, living, world } = setUp({ 'b/a': one('1'), 'b/x': one('1') });
  world.refuses = () => true;
  assert.equal(await moves.move(file('b', 'a'), { bucket: 'b', key: 'c' }), false);
  assert.match(moves.error ?? '', /under both titles/);
  world.refuses = () => false;
  assert.equal(
    await moves.move(file('b', 'a'), { bucket: 'b', key: 'x' }),
    false,
    'another record with the same text is none of its copies',
  );
  assert.equal(await moves.move(file('b', 'a'), { bucket: 'b', key: 'c' }), true);
  assert.deepEqual(living(), { 'b/c': ['1'], 'b/x': ['1'] });
});

test('WN-163 renaming an empty folder works and can be undone', async () => {
  const { moves, router, told, made } = setUp({ 'b/a': one('1') });
  Object.assign(router, { route: { screen: 'keys', bucket: 'empty' } });
  const whole = (bucket: string) => ({ bucket, key: '', isFolder: true });
  assert.equal(await moves.move(whole('empty'), { bucket: 'plans', key: '' }), true);
  assert.deepEqual(
    [made.all, router.route, told.at(-1)?.words],
    [['plans'], { screen: 'keys', bucket: 'plans' }, 'empty is now plans.'],
  );
  told.at(-1)?.undo?.();
  await new Promise((resolve) => setTimeout(resolve));
  assert.deepEqual([made.all, router.route], [['empty'], { screen: 'keys', bucket: 'empty' }]);
  assert.equal(await moves.move(whole('nowhere'), { bucket: 'plans', key: '' }), false, 'nobody made that one');
});

test('WN-163 a failed rename of an empty folder reports its error', async () => {
  const { moves, router, told, made } = setUp({ 'b/a': one('1') });
  Object.assign(router, { route: { screen: 'keys', bucket: 'empty' } });
  const { rename } = made;
  made.rename = () => Promise.reject(new Error('The name is too long.'));
  const go = (): Promise<boolean> =>
    moves.move({ bucket: 'empty', key: '', isFolder: true }, { bucket: 'plans', key: '' });
  assert.equal(await go(), false);
  assert.deepEqual(
    [moves.error, router.route, told],
    ['The name is too long.', { screen: 'keys', bucket: 'empty' }, []],
  );
  made.rename = rename;
  assert.equal(await go(), true);
  made.rename = () => Promise.reject(new Error('away'));
  told.at(-1)?.undo?.();
  await new Promise((resolve) => setTimeout(resolve));
  assert.equal(told.at(-1)?.words, 'Could not take it back: away');
});

test('WN-163 an open note is saved before it moves', async () => {
  const { moves, living } = setUp({ 'b/f/1': one('1'), 'b/x': one('2') });
  const saved: string[] = [];
  const open = (key: string, isSaved: boolean): (() => void) =>
    moves.hold({
      bucket: 'b',
      key,
      settle: () => (saved.push(key), Promise.resolve(isSaved)),
      abandon: () => undefined,
    });
  const close = open('f/1', false);
  open('x', true);
  assert.equal(await moves.move({ bucket: 'b', key: 'f/', isFolder: true }, { bucket: 'b', key: 'g/' }), false);
  assert.match(moves.error ?? '', /not saved yet/);
  close();
  assert.equal(await moves.move(file('b', 'x'), { bucket: 'b', key: 'y' }), true);
  assert.deepEqual([saved, living()], [['f/1', 'x'], { 'b/f/1': ['1'], 'b/y': ['2'] }]);
});

test('WN-163 an open note is saved before its move is undone', async (context) => {
  const { moves, living, told } = setUp({ 'b/a': one('1') });
  await moves.move(file('b', 'a'), { bucket: 'b', key: 'c' });
  let isSaved = false;
  const settled: boolean[] = [];
  moves.hold({
    bucket: 'b',
    key: 'c',
    settle: () => (settled.push(moves.isMoving({ bucket: 'b', key: 'c' })), Promise.resolve(isSaved)),
    abandon: () => undefined,
  });
  told[0]?.undo?.();
  await context.waitFor(() => assert.match(told[1]?.words ?? '', /not saved yet/), { timeout: PATIENCE_MS });
  assert.deepEqual(living(), { 'b/c': ['1'] });
  isSaved = true;
  told[1]?.undo?.();
  await context.waitFor(() => assert.deepEqual([living(), moves.progress], [{ 'b/a': ['1'] }, null]), {
    timeout: PATIENCE_MS,
  });
  assert.deepEqual([settled, moves.isMoving({ bucket: 'b', key: 'c' })], [[true, true], false]);
});

test('WN-163 names are compared after Unicode normalization', async () => {
  const start = { 'b/B\u00fcro/1': ['1'], 'B\u00fcro/1': ['2'] };
  const { moves, living, told } = setUp({ 'b/B\u00fcro/1': one('1'), 'B\u00fcro/1': one('2') });
  assert.equal(
    await moves.move({ bucket: 'b', key: 'B\u00fcro/', isFolder: true }, { bucket: 'b', key: 'Bu\u0308ro/' }),
    true,
  );
  assert.equal(
    await moves.move({ bucket: 'B\u00fcro', key: '', isFolder: true }, { bucket: 'Bu\u0308ro', key: '' }),
    true,
  );
  assert.deepEqual([living(), told], [start, []]);
});

test("WN-163 a finishing move leaves another item's dialog open", async () => {
  for (const isAway of [false, true]) {
    const { moves, world } = setUp({ 'b/f/1': one('1'), 'b/f/2': one('2'), 'b/x': one('3') });
    world.refuses = () => isAway;
    const [folder, other] = [{ bucket: 'b', key: 'f/', isFolder: true }, file('b', 'x')];
    moves.openDialog(folder);
    const going = moves.move(folder, { bucket: 'b', key: 'g/' });
    while (moves.dialogItem !== null) await Promise.resolve();
    moves.openDialog(other);
    assert.equal(await going, !isAway);
    assert.deepEqual([moves.dialogItem, moves.error], [other, null]);
  }
});

test('WN-163 an identical note at the destination is never deleted', async (context) => {
  const start = { 'b/f/1': ['1'], 'b/f/2': ['2'], 'b/like/1': ['1'] };
  const { moves, living, told, world } = setUp({ 'b/f/1': one('1'), 'b/f/2': one('2'), 'b/like/1': one('1') });
  const go = () => moves.move({ bucket: 'b', key: 'f/', isFolder: true }, { bucket: 'b', key: 'like/' });
  world.refuses = (key) => key.startsWith('f/');
  assert.equal(await go(), false);
  assert.deepEqual(living(), start);
  world.refuses = () => false;
  assert.equal(await go(), true);
  assert.deepEqual(living(), { 'b/like/1': ['1'], 'b/like/2': ['2'] });
  told.at(-1)?.undo?.();
  await context.waitFor(() => assert.deepEqual(living(), start), { timeout: PATIENCE_MS });
});

test('TB-16 selected records move to another folder and keep their titles', async (context) => {
  const { moves, living, told, router } = setUp({ 'b/a': one('1'), 'b/c': one('2'), 'b/x': one('3'), 'd/c': one('4') });
  const what = { bucket: 'b', key: 'a', keys: ['a', 'c'], isFolder: false };
  const going = moves.move(what, { bucket: 'd', key: '' });
  assert.deepEqual(
    ['a', 'x'].map((key) => moves.isMoving({ bucket: 'b', key })),
    [true, false],
  );
  assert.equal(await going, true);
  assert.deepEqual(living(), { 'b/c': ['2'], 'b/x': ['3'], 'd/c': ['4'], 'd/a': ['1'] });
  assert.match(told[0]?.words ?? '', /^1 moved, 1 stayed. That title is taken/);
  assert.deepEqual(router.route, { screen: 'keys', bucket: 'b' }, 'one goes on in the table');
  told[0]?.undo?.();
  await context.waitFor(() => assert.deepEqual(living(), { 'b/a': ['1'], 'b/c': ['2'], 'b/x': ['3'], 'd/c': ['4'] }), {
    timeout: PATIENCE_MS,
  });
});
