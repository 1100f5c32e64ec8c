/** Tables that are left with unsaved cells. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params } from '../../../../../../main/contract/index.ts';
import { newWriteId } from '../../../../../../main/shared/write-id.ts';
import type { App } from '../../../../../../renderer/context/app.svelte.ts';
import type { OpenText } from '../../../../../../renderer/context/moves.svelte.ts';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { withMemberCalls } from '../../../member-calls.ts';
import { tablePorts } from '../table-ports.ts';
import { openTable } from './open-table.ts';
import { newWriter, undoableEditing } from './undo-last.ts';

const { backgroundSessions, TableSession } =
  await import('../../../../../../renderer/workspace/table/saving/table-session.svelte.ts');

const windowIds = new WeakMap<App, string>();

/** Sets up a window over these records on a device whose member has stopped. */
async function stopped(records: Parameters<typeof openTable>[0]) {
  const { member, rows, values, table, changeElsewhere } = await openTable(records);
  table.close();
  const device = { isGone: true, comeBack: () => undefined as void };
  const backs = new Set<() => void>();
  device.comeBack = () => {
    device.isGone = false;
    for (const back of backs) back();
  };
  const get = (name: Params<'get'>) =>
    device.isGone ? Promise.reject(new Error('Ringleaf has stopped.')) : member.get(name);
  const onReconnect = (back: () => void) => (backs.add(back), () => backs.delete(back));
  const app = {
    client: withMemberCalls({ ...tablePorts(rows).client, get, put: member.put }),
    clock: { nowMs: 0 },
    copiesByDefault: 1,
    moves: { hold: () => () => undefined },
    undo: { push: () => undefined, hasStepOf: () => false },
    unsavedTyping: { add: () => () => undefined },
    onEvent: () => () => undefined,
    onReconnect,
  } as unknown as App;
  const told: string[] = [];
  const kept = new Map<string, string>();
  const room = { chars: Infinity };
  const storage = {
    get length() {
      return kept.size;
    },
    key: (index: number) => [...kept.keys()][index] ?? null,
    getItem: (name: string) => kept.get(name) ?? null,
    setItem: (name: string, value: string) => {
      if (value.length > room.chars) throw new Error('There is no room.');
      kept.set(name, value);
    },
    removeItem: (name: string) => void kept.delete(name),
  };
  const page = new EventTarget();
  const living = new Set<string>();
  const open = (window = app) => {
    const id = windowIds.get(window) ?? newWriteId();
    windowIds.set(window, id);
    living.add(id);
    Object.assign(window, { presence: { id, openWindowIds: () => Promise.resolve(living) } });
    return TableSession.open(window, 'b', {
      look: {},
      onUnsaved: (words) => told.push(words),
      onLateResult: ({ text }) => told.push(text),
      page,
      storage,
    });
  };
  /** Simulates the browser closing the page. */
  const closeWindow = (): void => {
    page.dispatchEvent(new Event('pagehide'));
    backs.clear();
    living.clear();
  };
  const begin = async () => {
    const session = open();
    await soon(async () => assert.equal(session.table.loading, false));
    return session;
  };
  return { app, device, backs, told, values, open, begin, kept, room, closeWindow, changeElsewhere };
}

for (const [title, isReader, hadPlaces, backfills] of [
  ['an editor gives a table its first places', false, false, 1],
  ['a reader writes no places', true, false, 0],
  ['opening a table whose rows a program has replaced writes no further places', false, true, 0],
] as const)
  test(title, async (context) => {
    const { app, begin } = await stopped({ a: {}, b: {} });
    const { rows } = app.client;
    const appendRows = context.mock.fn(app.client.appendRows);
    const pages = hadPlaces ? [{ id: 'old', stamp: 1, places: [['gone', '000000001V']] }] : [];
    Object.assign(app, { isReader });
    Object.assign(app.client, {
      appendRows,
      rowPlaces: () => Promise.resolve({ pages }),
      async rows(params: Params<'rows'>) {
        const page = await rows(params);
        return { ...page, rows: page.rows.map((row) => ({ ...row, origin: row.key })) };
      },
    });
    const { table } = await begin();
    // The load waits for a backfill that has started.
    await table.places.load();
    assert.equal(appendRows.mock.callCount(), backfills);
    table.close();
  });

test('a demoted device keeps an edited cell unsaved until it is discarded', async () => {
  const { app, device, values, begin } = await stopped({ a: { place: 'B12' } });
  device.comeBack();
  const session = await begin();
  const { editing, table } = session;
  session.selection.set(0, 1);
  editing.begin('Attic');
  Object.assign(app, { isReader: true });
  editing.commit();
  await soon(async () => assert.equal(editing.failed, 1));
  assert.deepEqual(
    editing.unsavedChanges.map(({ written }) => written),
    ['"Attic"'],
  );

  editing.discard();
  await soon(async () => assert.equal(editing.isSettled, true));
  await soon(async () => assert.equal(table.rows[0]?.fields.get('place')?.text, 'B12'));
  assert.deepEqual(values(), [{ place: 'B12' }]);
  session.leave(app);
});

test('unsaved cells are still there when the user returns', async () => {
  const { app, device, backs, told, values, open, begin } = await stopped({ a: { place: 'B12' } });
  const first = await begin();
  first.selection.set(0, 1);
  first.editing.begin('Attic');
  first.leave(app);
  await soon(async () => assert.deepEqual(told, ['1 change in b isn’t saved yet. Ringleaf has stopped.']));
  const again = open();
  assert.deepEqual([again.table.shown[0]?.fields.get('place')?.text, again.editing.failed], ['Attic', 1]);
  again.leave(app);
  device.comeBack();
  await soon(async () =>
    assert.deepEqual([values(), backgroundSessions(app).size, backs.size], [[{ place: 'Attic' }], 0, 0]),
  );
});

test('a fully saved table closes with its screen', async () => {
  const { app, backs, begin } = await stopped({ a: { place: 'B12' } });
  const first = await begin();
  first.leave(app);
  await soon(async () => assert.deepEqual([backgroundSessions(app).size, backs.size], [0, 0]));
  const second = await begin();
  assert.notEqual(second, first);
  second.leave(app);
});

test('unsaved cells outlive their window', async () => {
  const { app, device, told, values, open, begin, kept, closeWindow } = await stopped({
    a: { place: 'B12', n: 1 },
    b: { place: 'C3', n: 2 },
  });
  const first = await begin();
  first.selection.set(0, 1);
  first.selection.set(1, 1, true);
  first.editing.begin('Attic');
  await first.editing.commitToAll();
  await soon(async () => assert.equal(kept.size, 1));
  const beside = open({ ...app } as App);
  await soon(async () => assert.equal(beside.table.loading, false));
  first.selection.set(0, 2);
  first.editing.begin('7');
  closeWindow();
  assert.equal(beside.editing.failed, 0, "an open window's unsaved cells must not be taken over");
  const later = { ...app } as App;
  const again = open(later);
  await soon(async () =>
    assert.deepEqual(
      [
        again.editing.failed,
        again.table.shown.map(({ fields }) => [fields.get('place')?.text, fields.get('n')?.written]),
      ],
      [
        3,
        [
          ['Attic', '7'],
          ['Attic', '2'],
        ],
      ],
    ),
  );
  device.comeBack();
  await soon(async () =>
    assert.deepEqual(
      [values(), kept.size],
      [
        [
          { place: 'Attic', n: 7 },
          { place: 'Attic', n: 2 },
        ],
        0,
      ],
    ),
  );
  again.leave(later);
  await soon(async () => assert.deepEqual([backgroundSessions(later).size, told], [0, []]));
});

test('a stored draft stays if a larger one does not fit', async () => {
  const { app, open, begin, kept, room, closeWindow } = await stopped({ a: { place: 'B12', n: 1 } });
  const first = await begin();
  first.selection.set(0, 1);
  first.editing.begin('Attic');
  first.editing.commit();
  await soon(async () => assert.equal(kept.size, 1));
  closeWindow();
  const again = open({ ...app } as App);
  await soon(async () => assert.equal(again.editing.failed, 1));
  room.chars = 300;
  again.selection.set(0, 1);
  again.editing.begin('Cellar '.repeat(50));
  closeWindow();
  assert.match([...kept.values()].join(), /Attic/);
});

test("a closed window's cells do not overwrite later remote changes", async () => {
  const { app, device, told, values, open, begin, closeWindow, changeElsewhere } = await stopped({
    a: { place: 'B12', n: 1 },
    b: { place: 'C3', n: 2 },
  });
  const first = await begin();
  first.selection.set(0, 1);
  first.selection.set(1, 1, true);
  await first.editing.clear();
  closeWindow();
  await changeElsewhere('b', { place: 'theirs' });
  device.isGone = false;
  const later = { ...app } as App;
  const again = open(later);
  await soon(async () =>
    assert.deepEqual(
      [values(), told],
      [
        [
          { place: '', n: 1 },
          { place: 'theirs', n: 2 },
        ],
        ['Recovered and saved 1 change from your last session. Skipped 1 cell that someone else changed: b.'],
      ],
    ),
  );
  again.leave(later);
  await soon(async () => assert.equal(backgroundSessions(later).size, 0));
});

test('a late save reports the cells that others have changed', async () => {
  for (const isClosed of [false, true]) {
    const { app, device, told, values, open, begin, closeWindow, changeElsewhere } = await stopped({
      a: { place: 'B12' },
      b: { place: 'C3' },
    });
    const first = await begin();
    first.selection.set(0, 1);
    first.selection.set(1, 1, true);
    await first.editing.clear();
    for (const key of ['a', 'b']) await changeElsewhere(key, { place: 'theirs' });
    if (isClosed) closeWindow();
    device.comeBack();
    const later = isClosed ? ({ ...app } as App) : app;
    const session = isClosed ? open(later) : first;
    await soon(async () =>
      assert.deepEqual(
        [told, values()],
        [['Skipped 2 cells that someone else changed: a, b.'], [{ place: 'theirs' }, { place: 'theirs' }]],
      ),
    );
    session.leave(later);
    await soon(async () => assert.equal(backgroundSessions(later).size, 0));
  }
});

test('the next window restores invalid input to its cell', async () => {
  const { app, device, told, values, open, begin, kept, closeWindow } = await stopped({
    a: { bought: '2026-03-02' },
    b: { bought: '2026-03-03' },
  });
  const first = await begin();
  device.isGone = false;
  first.selection.set(1, 1);
  first.editing.begin('31.2.2026');
  closeWindow();
  const later = { ...app } as App;
  const again = open(later);
  await soon(async () => assert.equal(again.editing.typed, '31.2.2026'));
  assert.deepEqual([again.selection.index, again.editing.validationError === null, told], [1, false, []]);
  again.editing.typed = '2026-12-01';
  again.leave(later);
  await soon(async () =>
    assert.deepEqual(
      [values(), backgroundSessions(later).size, kept.size],
      [[{ bought: '2026-03-02' }, { bought: '2026-12-01' }], 0, 0],
    ),
  );
});

test('invalid input is reported if its cell is gone', async () => {
  const { app, told, open, begin, closeWindow } = await stopped({
    a: { bought: '2026-03-02' },
    b: { bought: '2026-03-03' },
  });
  const first = await begin();
  first.selection.set(1, 1);
  first.editing.begin('31.2.2026');
  closeWindow();
  const later = {
    ...app,
    client: {
      ...tablePorts(app.client.rows).client,
      ...app.client,
      rows: async (params: Params<'rows'>) => ({ ...(await app.client.rows(params)), rows: [] }),
    },
  } as unknown as App;
  const again = open(later);
  await soon(async () => assert.deepEqual(told, ['Your earlier entry “31.2.2026” for bought in b wasn’t saved.']));
  again.leave(later);
});

test('a cell is saved before its record moves or is deleted', async () => {
  const { table, mark, ports, values } = await openTable({ a: { place: 'B12' } });
  const answer = Promise.withResolvers<undefined>();
  const texts = new Set<OpenText>();
  const editing = undoableEditing(table, mark, {
    ...ports,
    patch: (params) => answer.promise.then(() => ports.patch(params)),
    writer: newWriter('b', (text) => (texts.add(text), () => texts.delete(text))),
  });
  mark.set(0, 1);
  editing.begin('Attic');
  editing.commit();
  const [text] = texts;
  assert.deepEqual([text?.bucket, text?.key, values()], ['b', 'a', [{ place: 'B12' }]]);
  answer.resolve(undefined);
  assert.equal(await text?.settle(), true);
  assert.deepEqual([texts.size, values()], [0, [{ place: 'Attic' }]]);
});
