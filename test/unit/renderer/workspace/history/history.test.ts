/** Tests the history drawer's state: restoring, undoing, and the notes about missing versions. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiEvent, BucketInfo, HistoryResult, Sibling, Params } from '../../../../../main/contract/index.ts';
import { emptyHistoryText, historyNotes } from '../../../../../renderer/client/history-text.ts';
import type { HistoryPorts } from '../../../../../renderer/workspace/history/key-history.svelte.ts';
import { FakeApi } from '../conflicts/fake-api.ts';
import { sibling } from '../conflicts/support.ts';
import { lastValue } from '../../../../../main/data/history/deletion.ts';
import { withMemberCalls } from '../../member-calls.ts';

const { CallError } = await import('../../../../../renderer/client/client.ts');
const { KeyHistory } = await import('../../../../../renderer/workspace/history/key-history.svelte.ts');

const KEPT: BucketInfo = {
  bucket: 'b',
  n: 3,
  r: 'quorum',
  w: 'quorum',
  sloppy: true,
  resolution: 'siblings',
  historyVersions: 2,
  historyDays: 30,
  search: true,
  merging: 'people',
};
const NAME = { bucket: 'b', key: 'k' };
const settle = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 5));

async function setUp(
  current: readonly Sibling[],
  versions: readonly Sibling[],
  partial?: HistoryResult['partial'],
  base?: Sibling,
  merge?: HistoryResult['merge'],
) {
  const fake = new FakeApi(current, base);
  const handlers = new Set<(event: ApiEvent) => void>();
  const said: { kind: string; words: string; undo: (() => unknown) | undefined }[] = [];
  const world = { error: null as Error | null, unread: null as Error | null, asked: 0, written: 0 };
  const ports: HistoryPorts = {
    api: withMemberCalls({
      get: (params: Params<'get'>) => (world.unread === null ? fake.get(params) : Promise.reject(world.unread)),
      put: fake.put,
      delete: fake.delete,
      restoreConflict: fake.restoreConflict,
      getBucket: () => Promise.resolve(KEPT),
      history: () => {
        world.asked += 1;
        return world.error === null
          ? Promise.resolve({
              context: 'c0',
              versions: [...versions],
              replies: [],
              ...(partial && { partial }),
              ...(merge && { merge }),
            })
          : Promise.reject(world.error);
      },
    }),

    onEvent: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
    onReconnect: () => () => undefined,
    onWritten: () => (world.written += 1),
    announce: (kind, words, undo) => said.push({ kind, words, undo }),
  };
  const open = async (wanted?: string) => {
    const history = new KeyHistory(ports, NAME, undefined, wanted);
    await settle();
    return history;
  };
  return { history: await open(), open, fake, world, said, handlers };
}

const OLD = [sibling('ada:2', 'two'), sibling('ada:1', 'one')];

test('a restore replaces the shown version and can be undone', async () => {
  const { history, fake, said, world } = await setUp([sibling('bo:1', 'now')], OLD);
  history.choose(1);
  assert.equal(await history.restore(), true);
  assert.deepEqual(fake.values(), ['one']);
  assert.equal(fake.writes[0]?.context, 'c0');
  assert.equal(world.written, 1);
  said[0]?.undo?.();
  await settle();
  assert.deepEqual(fake.values(), ['now']);
  assert.equal(world.written, 2);
});

test('AE-32 an earlier version comes back though the latest is damaged', async () => {
  const { open, fake, world } = await setUp([], OLD);
  world.unread = new CallError('QUORUM_UNREACHABLE', '1 answers were needed, 0 came.');
  const history = await open();
  assert.deepEqual([history.query.error, history.versions.length, history.canRestore], [null, 2, true]);
  await history.restore();
  assert.deepEqual(fake.values(), ['two']);
});

test('the selected version stays listed while others write', async () => {
  const versions = [...OLD];
  const { history, handlers } = await setUp([sibling('bo:1', 'now')], versions);
  const changed = async (): Promise<void> => {
    for (const handler of handlers) handler({ type: 'put', ...NAME, context: 'x' });
    await settle();
  };
  assert.equal(history.chosen?.value, 'two');
  versions.unshift(sibling('ada:3', 'three'));
  await changed();
  assert.deepEqual([history.index, history.chosen.value], [1, 'two'], 'the selection must not change');
  versions.splice(1, 1);
  await changed();
  assert.deepEqual(
    [history.chosen.value, history.versions.length],
    ['two', 3],
    'the selected version must stay listed after its eviction',
  );
  assert.equal(await history.restore(), true);
});

test('a merge is taken apart into its versions', async () => {
  const merge = {
    versions: [sibling('ada:2', 'A\n\nb\n'), sibling('bo:1', 'a\n\nB\n')],
    base: sibling('ada:1', 'a\n\nb\n'),
    context: 'before',
  };
  const { history, fake, world } = await setUp(
    [sibling('bo:2', 'A\n\nB\n', { origin: 'merged' })],
    OLD,
    undefined,
    undefined,
    merge,
  );
  await history.undoMerge();
  assert.deepEqual(fake.values(), ['A\n\nb\n', 'a\n\nB\n']);
  assert.deepEqual(
    [fake.read.base?.value, fake.read.baseIsOld],
    ['a\n\nb\n', undefined],
    'the original base must be restored',
  );
  assert.ok(
    fake.writes.every(({ writeId }) => writeId?.startsWith('apart-')),
    'the write ids must prevent an automatic merge',
  );
  assert.equal(world.written, 1);
});

test('an interrupted undo of a merge loses nothing and resumes', async () => {
  const merge = {
    versions: [sibling('ada:2', 'A\n\nb\n'), sibling('bo:1', 'a\n\nB\n')],
    base: sibling('ada:1', 'a\n\nb\n'),
    context: 'before',
  };
  for (const writes of [0, 1, 2]) {
    const {
      history: first,
      open,
      fake,
      said,
      world,
    } = await setUp([sibling('bo:2', 'A\n\nB\n', { origin: 'merged' })], OLD, undefined, undefined, merge);
    fake.failures = [
      ...Array.from({ length: writes }, () => undefined),
      { code: 'OVERLOADED', message: 'Too much to do.' },
    ];
    await first.undoMerge();
    assert.ok(
      fake.values().includes('A\n\nB\n'),
      `the merged value must survive an interruption after ${writes} writes`,
    );
    first.close();
    world.unread = new CallError('QUORUM_UNREACHABLE', 'The others are away for a moment.');
    (await open()).close();
    world.unread = null;
    const history = await open();
    assert.deepEqual([history.unfinished !== null, world.written], [writes > 0, 0]);
    assert.deepEqual(
      said.map(({ words }) => words),
      [`${writes === 0 ? 'Couldn’t restore any versions' : 'Couldn’t restore all versions'}. Too much to do.`],
    );
    await (writes === 0 ? history.undoMerge() : history.resume());
    assert.deepEqual(fake.values(), ['A\n\nb\n', 'a\n\nB\n']);
    assert.deepEqual(
      [history.unfinished, (await open()).unfinished, fake.writes.length],
      [null, null, 4],
      'no write was repeated',
    );
  }
});

test('a concurrent write survives a restore as a sibling', async () => {
  const { history, fake, said } = await setUp([sibling('bo:1', 'now')], OLD);
  fake.intrude('meanwhile');
  await history.restore();
  assert.deepEqual(fake.values().sort(), ['meanwhile', 'two']);
  assert.match(said[0]?.words ?? '', /A newer version also exists/);
});

test('a deleted key is restored and deleted again', async () => {
  const { history, fake, said } = await setUp([sibling('bo:1', null)], OLD);
  assert.equal(history.isDeleted, true);
  await history.restore();
  assert.deepEqual(fake.values(), ['two']);
  said[0]?.undo?.();
  await settle();
  assert.deepEqual(fake.values(), [null]);
});

test('undoing a restore brings the conflict back', async () => {
  const { history, fake, said } = await setUp(
    [sibling('bo:1', 'mine'), sibling('cy:1', 'yours')],
    OLD,
    undefined,
    sibling('ada:2', 'two'),
  );
  assert.equal(history.currentCount, 2);
  await history.restore();
  assert.deepEqual(fake.values(), ['two']);
  said[0]?.undo?.();
  await settle();
  assert.deepEqual(fake.values().sort(), ['mine', 'yours']);
  const written = fake.writes.map((write) => ('value' in write ? write.value : null));
  assert.deepEqual(written, ['two', 'two', 'mine', 'yours'], 'the siblings must be written on top of their base');
});

test('a restore that fails says so and leaves everything', async () => {
  const { history, fake, said, world } = await setUp([sibling('bo:1', 'now')], OLD);
  fake.failures = [{ code: 'STORE_READ_ONLY', message: 'The disk is full.' }];
  assert.equal(await history.restore(), false);
  assert.deepEqual(
    said.map(({ kind, words }) => [kind, words]),
    [['error', 'Couldn’t restore this version. The disk is full.']],
  );
  assert.equal(world.written, 0);
  assert.equal(history.restoring, false);
});

test('deletions and the current value cannot be restored', async () => {
  const { history, fake } = await setUp([sibling('bo:1', 'two')], [sibling('ada:3', null), ...OLD]);
  assert.equal(history.canRestore, false);
  assert.equal(await history.restore(), false);
  history.choose(1);
  assert.equal(history.canRestore, false, 'the current version cannot be restored');
  history.choose(99);
  assert.deepEqual([history.index, history.canRestore], [2, true]);
  assert.deepEqual(fake.writes, []);
});

test('a history follows its key and survives failures', async () => {
  const { history, world, handlers } = await setUp([sibling('bo:1', 'now')], OLD);
  const tell = (event: ApiEvent): void => handlers.forEach((handler) => handler(event));
  tell({ type: 'put', bucket: 'b', key: 'other', context: 'x' });
  tell({ type: 'copies', ...NAME, dot: 'a:1', context: 'x', copies: [], needed: 2 });
  await settle();
  assert.equal(world.asked, 1);
  world.error = new Error('2 answers were needed, 1 came.');
  tell({ type: 'put', ...NAME, context: 'x' });
  await settle();
  assert.deepEqual(
    [world.asked, history.query.error, history.versions.length],
    [2, '2 answers were needed, 1 came.', 2],
  );
  history.close();
  assert.equal(handlers.size, 0);
});

test('a history reports which versions may be missing', () => {
  const nameOf = (id: string): string => id.toUpperCase();
  const words = (answer: Parameters<typeof historyNotes>[0]): string[] =>
    historyNotes(answer, KEPT, nameOf).map(({ kind, text: said }) => `${kind}: ${said}`);
  assert.deepEqual(words({ versions: [] }), []);
  assert.deepEqual(words({ versions: OLD }), [
    'bounded: Older versions may have been removed. Each device keeps the previous 2 versions, plus a selection of older ones, for 30 days.',
  ]);
  assert.deepEqual(words({ versions: [], partial: { silent: ['a'], cut: true } }), [
    'silent: Couldn’t reach A, which may have more versions.',
    'cut: There are too many older versions to show them all.',
  ]);
  assert.deepEqual(words({ versions: [], partial: { silent: ['a', 'b'], cut: false }, maybeStale: true }), [
    'silent: Couldn’t reach A and B. They may have newer changes and more versions.',
  ]);
  assert.match(
    words({ versions: [], partial: { silent: ['a', 'b', 'c', 'd'], cut: false } })[0] ?? '',
    /Couldn’t reach A, B and 2 more\. They may/,
  );
});

test('an empty history says why', () => {
  assert.match(
    emptyHistoryText({ versions: [] }, { historyVersions: 0, historyDays: 30 }, false).title,
    /Version history is off/,
  );
  assert.match(
    emptyHistoryText({ versions: [], partial: { silent: ['a'], cut: false } }, KEPT, true).text,
    /offline may have earlier versions/,
  );
  assert.match(
    emptyHistoryText({ versions: [] }, KEPT, true).text,
    /no longer stored on any device\. Each device keeps the previous 2 versions/,
  );
  assert.match(
    emptyHistoryText({ versions: [] }, { historyVersions: 1, historyDays: 1 }, false).text,
    /the previous version, plus a selection of older ones, for 1 day/,
  );
  assert.match(
    emptyHistoryText({ versions: [] }, null, false).text,
    /hasn’t been edited, or its earlier versions have expired\.$/,
  );
});

test('undeleting picks the newest version with a value', () => {
  assert.equal(lastValue([sibling('a:3', null), ...OLD])?.dot, 'ada:2');
  assert.equal(lastValue([sibling('a:3', null)]), null);
});

test('a link to an earlier version of a sitting expands it', async () => {
  const { open } = await setUp([sibling('bo:2', 'now')], OLD);
  const history = await open('ada:1');
  assert.deepEqual([history.chosen?.value, history.shown.map(({ value }) => value)], ['one', ['two', 'one']]);
});

test('the keyboard skips a collapsed sitting, and a selected version is never hidden', async () => {
  const { history } = await setUp([sibling('bo:2', 'now')], [...OLD, sibling('bo:1', 'first')]);
  const state = () => [history.chosen?.value, history.shown.map(({ value }) => value).join()];
  history.step(1);
  assert.deepEqual(state(), ['first', 'two,first']);
  history.choose(1);
  assert.deepEqual(state(), ['one', 'two,one,first']);
  history.step(-1);
  assert.deepEqual(state(), ['two', 'two,one,first']);
  history.step(1);
  history.setExpanded(false);
  assert.deepEqual(state(), ['two', 'two,first']);
});
