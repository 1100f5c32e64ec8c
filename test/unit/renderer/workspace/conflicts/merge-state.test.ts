/** `Merge` against a fake member: saving, undo, concurrent siblings and drafts. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiEvent } from '../../../../../main/contract/index.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { FakeApi } from './fake-api.ts';
import { counts, json } from './support.ts';

const { Merge } = await import('../../../../../renderer/workspace/conflicts/merge.svelte.ts');

function setUp(storage = new Map<string, string>(), api = conflict(), self = 'ada') {
  const handlers = new Set<(event: ApiEvent) => void>();
  const merge = new Merge(
    { bucket: 'b', key: 'k' },
    {
      api,
      team: 't',
      self,
      storage: {
        getItem: (name) => storage.get(name) ?? null,
        setItem: (name, value) => void storage.set(name, value),
        removeItem: (name) => void storage.delete(name),
      },
      onEvent(handler) {
        handlers.add(handler);
        return () => handlers.delete(handler);
      },
    },
  );
  const announce = async (): Promise<void> => {
    for (const handler of handlers) handler({ type: 'conflict', bucket: 'b', key: 'k', context: 'new' });
    await new Promise((resolve) => setTimeout(resolve, 5));
  };
  return { api, merge, storage, announce, handlers };
}

const numbers = ({ model, names }: InstanceType<typeof Merge>) =>
  model?.columns.map(({ authors }, index) => [names[index + 1], authors[0].dot]);

test('this device’s version comes first, the others by name', async () => {
  const versions = [json('ada:1', { a: 2 }), json('bo:1', { a: 3 }), json('cy:1', { a: 4 })];
  for (const [self, others] of [
    ['ada', ['bo', 'cy']],
    ['bo', ['ada', 'cy']],
    ['cy', ['ada', 'bo']],
  ] as const) {
    const { merge } = setUp(undefined, new FakeApi(versions, json('r:1', { a: 1 })), `id-${self}`);
    await merge.load();
    assert.deepEqual(numbers(merge), [[`${self} (you)`, `${self}:1`], ...others.map((name) => [name, `${name}:1`])]);
    merge.takeVersion(0);
    await merge.save();
    assert.deepEqual(merge.saved?.newKeys, []);
    assert.deepEqual(merge.cellOf(merge.model?.decisions[0] ?? assert.fail()), {
      is: 'value',
      value: versions.findIndex(({ dot }) => dot === `${self}:1`) + 2,
    });
  }
});

test('a new version does not reorder those on screen', async () => {
  const { merge, api, announce } = setUp(
    undefined,
    new FakeApi([json('di:1', { a: 2 }), json('zora:1', { a: 3 })], json('r:1', { a: 1 })),
    'id-di',
  );
  await merge.load();
  api.intrude('{"a":4}');
  await announce();
  merge.loadNewer();
  assert.deepEqual(
    numbers(merge)?.map(([name]) => name),
    ['di (you)', 'zora', 'zoe'],
  );
});

test('the same choices save the same value on every device', async () => {
  const texts = await Promise.all(
    ['id-ada', 'id-bo'].map(async (self) => {
      const { merge } = setUp(
        undefined,
        new FakeApi([json('ada:1', { a: 'x' }), json('bo:1', { a: 'y' })], json('r:1', { a: '' })),
        self,
      );
      await merge.load();
      merge.choose(A, { take: 'both' });
      return merge.outcome?.preview;
    }),
  );
  assert.deepEqual(texts, ['{"a":"x y"}', '{"a":"x y"}']);
});

function conflict(): FakeApi {
  return new FakeApi([json('ada:1', { a: 2, b: 1 }), json('bo:1', { a: 3, b: 5 })], json('r:1', { a: 1, b: 1 }));
}

const A = 'field["a"]';

test('save, then undo: the siblings are back', async () => {
  const { merge, api } = setUp();
  await merge.load();
  assert.deepEqual([merge.phase, merge.openCount, merge.canSave, merge.focused], ['merging', 1, false, A]);
  merge.choose(A, { take: 'sibling', dot: 'bo:1' });
  await merge.save();
  assert.equal(merge.phase, 'saved');
  assert.deepEqual(api.values(), ['{"a":3,"b":5}']);
  await merge.undoSave();
  assert.equal(merge.phase, 'merging');
  assert.deepEqual(api.values(), ['{"a":2,"b":1}', '{"a":3,"b":5}']);
});

test('undoing a saved merge restores its choices', async () => {
  const { merge, api } = setUp();
  await merge.load();
  merge.choose(A, { take: 'sibling', dot: 'bo:1' });
  await merge.save();
  await merge.undoSave();
  assert.deepEqual(
    [merge.draftRestored, merge.draftLost, merge.focused, merge.outcome?.preview],
    [true, 0, A, '{"a":3,"b":5}'],
  );
  merge.takeVersion(0);
  await merge.save();
  api.failures = [undefined, undefined, { code: 'OVERLOADED', message: 'busy' }];
  await merge.undoSave();
  assert.deepEqual([merge.phase, merge.error], ['saved', 'busy.']);
  await merge.undoSave();
  assert.deepEqual(
    [merge.phase, merge.draftLost, merge.outcome?.preview],
    ['merging', 0, '{"a":2,"b":1}'],
    'the choices must survive an interruption',
  );
});

test('the choices survive a window that closes during an undo', async () => {
  const first = setUp();
  await first.merge.load();
  first.merge.choose(A, { take: 'edit', text: '7' });
  await first.merge.save();
  assert.equal(first.storage.size, 0);
  first.api.failures = [undefined, undefined, undefined, { code: 'OVERLOADED', message: 'gone' }];
  const undoing = first.merge.undoSave();
  assert.equal(first.storage.size, 1, 'the choices must be stored before the first write');
  await undoing;
  const second = setUp(first.storage, first.api);
  await second.merge.load();
  assert.equal(second.merge.outcome?.preview, '{"a":7,"b":5}');
});

test('a sibling that arrives during a merge is announced and kept', async () => {
  const { merge, api, announce } = setUp();
  await merge.load();
  api.intrude('{"a":9,"b":1}');
  await announce();
  assert.equal(merge.newer?.siblings.length, 3);
  assert.equal(merge.read?.context, 'c0');
  merge.choose(A, { take: 'base' });
  await merge.save();
  assert.equal(api.writes[0]?.context, 'c0');
  assert.deepEqual(api.values(), ['{"a":9,"b":1}', '{"a":1,"b":5}']);
  assert.equal(merge.saved?.others, 1);
});

test('a newer sibling is loaded only on request', async () => {
  const { merge, api, announce } = setUp();
  await merge.load();
  merge.choose(A, { take: 'base' });
  api.intrude('{"a":9,"b":1}');
  await announce();
  merge.loadNewer();
  assert.equal(merge.model?.columns.length, 3);
  assert.equal(merge.stateOf(merge.questions[0] ?? assert.fail()), 'open');
});

test('a failed save loses nothing and can be tried again', async () => {
  const { merge, api } = setUp();
  await merge.load();
  merge.choose(A, { take: 'base' });
  api.failures = [{ code: 'OVERLOADED', message: 'busy' }];
  await merge.save();
  assert.deepEqual([merge.phase, merge.error, merge.touched], ['merging', 'busy.', true]);
  await merge.save();
  assert.equal(merge.phase, 'saved');
});

test('a draft outlives the window until it is saved', async () => {
  const first = setUp();
  await first.merge.load();
  first.merge.choose(A, { take: 'edit', text: '7' });
  first.merge.close();
  assert.equal(first.handlers.size, 0);
  const second = setUp(first.storage, first.api);
  await second.merge.load();
  assert.equal(second.merge.draftRestored, true);
  await second.merge.save();
  assert.deepEqual(second.api.values(), ['{"a":7,"b":5}']);
  assert.equal(first.storage.size, 0);
  const other = setUp(new Map([['ringleaf.merge:["t","b","k"]', '{"evil":1}']]));
  await other.merge.load();
  assert.equal(other.merge.touched, false);
});

test('a draft survives the arrival of newer versions', async () => {
  const B = 'field["c"]';
  const api = new FakeApi([json('ada:1', { a: 2, c: 2 }), json('bo:1', { a: 3, c: 3 })], json('r:1', { a: 1, c: 1 }));
  api.columns = counts('c');
  const first = setUp(new Map(), api);
  await first.merge.load();
  first.merge.choose(A, { take: 'edit', text: '7' });
  first.merge.choose(B, { take: 'sum' });
  first.merge.close();
  api.intrude('{"a":9,"c":1}', json('r:1', { a: 1, c: 1 }));
  const second = setUp(first.storage, api);
  await second.merge.load();
  assert.deepEqual([second.merge.draftRestored, second.merge.draftLost], [true, 0]);
  assert.deepEqual(
    second.merge.questions.map((question) => second.merge.stateOf(question)),
    ['review', 'chosen'],
  );
  second.merge.startOver();
  assert.equal(second.merge.touched, false);
  second.merge.undoChoice();
  assert.equal(second.merge.touched, true);
});

test('a choice follows its version to a new dot', async () => {
  const before = json('r:1', { a: 1, c: 1 });
  const first = setUp(new Map(), new FakeApi([json('ada:1', { a: 2, c: 1 }), json('bo:1', { a: 3, c: 1 })], before));
  await first.merge.load();
  first.merge.choose(A, { take: 'sibling', dot: 'bo:1' });
  const again = new FakeApi([json('ada:1', { a: 2, c: 1 }), json('bo:2', { a: 3, c: 5 })], before);
  again.read = { ...again.read, context: 'c9' };
  const second = setUp(first.storage, again);
  await second.merge.load();
  assert.deepEqual([second.merge.draftLost, second.merge.outcome?.preview], [0, '{"a":3,"c":5}']);
});

test('columns that arrive during a merge change its offers, and the other choices stay', async () => {
  const [GROUP, ROOM] = ['field["group"]', 'field["room"]'];
  const api = new FakeApi(
    [json('ada:1', { group: 'Tools', room: 'Lab', n: 9 }), json('bo:1', { group: 'Paint', room: 'Yard', n: 7 })],
    json('r:1', { group: 'Parts', room: 'Hall', n: 10 }),
  );
  const { merge, handlers } = setUp(undefined, api);
  await merge.load();
  for (const id of [GROUP, ROOM]) merge.choose(id, { take: 'both' });
  api.columns = [{ field: 'group', label: 'Group', kind: 'choice' }, ...counts('n')];
  for (const handler of handlers) handler({ type: 'schema', bucket: 'b' });
  await soon(async () => assert.deepEqual(merge.resolution.choices, { [ROOM]: { take: 'both' } }));
  assert.equal(merge.model?.decisions.find(({ label }) => label === 'n')?.sum, 6);
});

test('a merge uses the columns that arrived while it read the versions', async () => {
  const { merge, api } = setUp();
  const { promise, resolve } = Promise.withResolvers<typeof api.read>();
  api.get = () => promise;
  const loading = merge.load();
  api.columns = counts('a');
  resolve(api.read);
  await loading;
  assert.deepEqual(merge.read?.specs, counts('a'));
});
