/** The grid and the form write through one writer, here to a real member. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { CallError } from '../../../../../../renderer/client/client.ts';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { createParts, items, member, openWindow, STOCK } from './real-window.ts';

const { addRecords, CreatedRecords, planRecords } =
  await import('../../../../../../renderer/workspace/table/saving/new-record.ts');
const { NewRowState } = await import('../../../../../../renderer/workspace/table/saving/new-row.svelte.ts');
const { DeletedRecord, deleteSeen } =
  await import('../../../../../../renderer/workspace/history/deletion/deleted-records.ts');

const stopped = (): Promise<never> => Promise.reject(new CallError('ENGINE_UNREACHABLE', 'Stopped.'));

/** A teammate renames Bolt to Screw, and adds another Bolt. */
async function reuseKey(bucket: string): Promise<void> {
  const move = { from: { bucket, key: 'Bolt' }, to: { bucket, key: 'Screw' } };
  await member.call('awaitJob', { id: (await member.call('startMove', { items: [move] })).id });
  const { context } = await member.call('get', move.from);
  const value = '{"place":"New","stock":100}';
  await member.call('put', { ...move.from, value, encoding: 'utf8', contentType: 'application/json', context });
}

for (const place of ['grid', 'form'])
  // @tier ci, portable
  test(`undoing a count in the ${place} follows a moved row whose key was reused`, async (context) => {
    const stored = await createParts(place);
    const { undo, openGrid, openForm } = openWindow(context, place);
    if (place === 'grid') await (await openGrid()).type(0, 2, '-2.5');
    else await (await openForm()).counts.add(STOCK, '-2.5');
    await reuseKey(place);
    await undo.undoLast();
    assert.deepEqual(await stored(), ['Bolt New 100', 'Screw B12 10']);
    await undo.redoLast();
    assert.deepEqual(await stored(), ['Bolt New 100', 'Screw B12 7.5']);
  });

test('the draft of an undone count follows its row too', async (context) => {
  const stored = await createParts('undone');
  const { undo, link, close, openGrid } = openWindow(context, 'undone');
  await (await openGrid()).type(0, 2, '-1');
  link.write = stopped;
  await undo.undoLast();
  close();
  await reuseKey('undone');
  const { editing } = await openWindow(context, 'undone').openGrid();
  await editing.written();
  assert.deepEqual(await stored(), ['Bolt New 100', 'Screw B12 10']);
});

test('a failed undo in the grid can be tried again, and counts once', async (context) => {
  const stored = await createParts('again');
  const { undo, link, toasts, openGrid } = openWindow(context, 'again');
  const { editing, type } = await openGrid();
  for (const [column, text] of [
    [1, 'Attic'],
    [2, '-1'],
  ] as const) {
    await type(0, column, text);
    link.write = (send) => send().then(stopped);
    await undo.undoLast();
    link.write = (send) => send();
    toasts.at(-1)?.onClick?.();
    await editing.written();
    assert.deepEqual([await stored(), editing.failed], [['Bolt B12 10'], 0]);
  }
});

test("the form's unsaved movement outlives its window", async (context) => {
  const stored = await createParts('closed');
  const { link, calls, openForm } = openWindow(context, 'closed');
  const { entry, counts } = await openForm();
  link.write = () => new Promise(() => undefined);
  void counts.add(STOCK, '-1');
  await soon(async () => assert.ok(calls.includes('patch')));
  entry.flush();
  await (await openWindow(context, 'closed').openGrid()).editing.written();
  assert.deepEqual(await stored(), ['Bolt B12 9']);
});

test('a stocktaking in the form replaces a movement that failed', async (context) => {
  const stored = await createParts('replaced');
  const { link, calls, openForm } = openWindow(context, 'replaced');
  const { entry, counts } = await openForm();
  link.write = stopped;
  const adding = counts.add(STOCK, '-1');
  await soon(async () => assert.ok(calls.includes('patch')));
  link.write = (send) => send();
  entry.edit(entry.text.replace('10', '50'), 'stock', false);
  await Promise.all([entry.settle(), adding]);
  assert.deepEqual(await stored(), ['Bolt B12 50']);
});

test('a stocktaking in the grid follows a movement that is still being saved', async (context) => {
  const stored = await createParts('follows');
  const { type } = await openWindow(context, 'follows').openGrid();
  await member.call('patch', { bucket: 'follows', key: 'Bolt', fields: [], add: [{ field: 'stock', amount: '5' }] });
  await Promise.all([type(0, 2, '-1'), type(0, 2, '50')]);
  assert.deepEqual(await stored(), ['Bolt B12 50']);
});

test('a movement is refused after an unsaved stocktaking, but not after other unsaved edits', async (context) => {
  const stored = await createParts('refused');
  const { undo, openForm } = openWindow(context, 'refused');
  const { entry, counts } = await openForm();
  entry.invalidReason = 'Another field is invalid.';
  entry.edit(entry.text.replace('B12', 'Attic'), 'place', false);
  assert.equal(await counts.add(STOCK, '-1'), true);
  entry.edit(entry.text.replace('9', '20'), 'stock', false);
  const { last } = undo;
  assert.equal(await counts.add(STOCK, '-1'), false);
  assert.equal(undo.last, last);
  assert.deepEqual(await stored(), ['Bolt B12 9']);
});

test('quick movements follow a stocktaking and count once each, and an undo waits for them', async (context) => {
  const stored = await createParts('quick');
  const { undo, link, calls, openForm } = openWindow(context, 'quick');
  const { entry, counts } = await openForm();
  link.write = (send) => (calls.indexOf('patch') === calls.length - 1 ? send().then(stopped) : send());
  entry.edit(entry.text.replace('B12', 'Attic'), 'place', false);
  void entry.save();
  entry.edit(entry.text.replace('10', '50'), 'stock', false);
  await Promise.all([...['-1', '-2', '-4'].map((amount) => counts.add(STOCK, amount)), undo.undoLast()]);
  assert.deepEqual(await stored(), ['Bolt Attic 47']);
});

test('editing a cell or a count is one request', async (context) => {
  await createParts('requests');
  const { calls, link, openGrid } = openWindow(context, 'requests');
  const { type } = await openGrid();
  link.write = async () => ({ applied: ['place', 'stock'], text: '{"place":"Attic","stock":11}', context: 'c' });
  calls.length = 0;
  await type(0, 1, 'Attic');
  await type(0, 2, '+1');
  assert.deepEqual(calls, ['patch', 'patch']);
});

test('the drafts of grid and form that 0.7 stored still open', async (context) => {
  const stored = await createParts('parts', ['Bolt', 'Nut', 'Pin', 'Rod']);
  const fixture = readFileSync(new URL('../../../../../fixtures/row-drafts-b900e349.json', import.meta.url), 'utf8');
  for (const [item, draft] of Object.entries(JSON.parse(fixture) as Record<string, string>)) items.set(item, draft);
  const { openGrid, openForm } = openWindow(context, 'parts');
  await (await openGrid()).editing.written();
  const { entry } = await openForm('Rod');
  assert.equal(entry.draftRestored, true);
  await entry.save();
  assert.deepEqual(await stored(), ['Bolt Attic 7', 'Nut Shed 15', 'Pin Shed 10', 'Rod Cellar 10']);
});

test("a form saves a closed window's movement before a stocktaking, and leaves other drafts to the grid", async (context) => {
  const stored = await createParts('adopted', ['Bolt', 'Nut']);
  const first = openWindow(context, 'adopted');
  first.link.write = stopped;
  await (await first.openGrid()).type(1, 1, 'Attic');
  first.link.write = () => new Promise(() => undefined);
  void (await first.openForm()).counts.add(STOCK, '-1');
  first.close();
  const { entry } = await openWindow(context, 'adopted').openForm();
  const opened = entry.text;
  entry.edit('{"place":"B12","stock":50}', 'stock', false);
  await entry.settle();
  entry.flush();
  await (await openWindow(context, 'adopted').openGrid()).editing.written();
  assert.deepEqual(await stored(), ['Bolt B12 50', 'Nut Attic 10']);
  assert.match(opened, /"stock": ?9/);
});

test("a form reports a closed window's movement that the member refuses", async (context) => {
  await createParts('refused-draft');
  const first = openWindow(context, 'refused-draft');
  first.link.write = () => new Promise(() => undefined);
  const { entry, counts } = await first.openForm();
  void counts.add(STOCK, '-1');
  entry.flush();
  const { link, openForm, toasts } = openWindow(context, 'refused-draft');
  link.write = () => Promise.reject(new CallError('HAS_SIBLINGS', 'Merge first.'));
  await openForm();
  assert.match(toasts[0]?.text ?? '', /Bolt.* may not have been updated/);
});

test("a table's job does not put a form's movement after a later stocktaking", async (context) => {
  const stored = await createParts('job');
  const { entry, counts } = await openWindow(context, 'job').openForm();
  const job = Promise.withResolvers<void>();
  void entry.writer.alone(() => job.promise);
  const adding = counts.add(STOCK, '-1');
  entry.edit(entry.text.replace('10', '9'), 'stock', false);
  await entry.settle();
  job.resolve();
  await adding;
  assert.deepEqual(await stored(), ['Bolt B12 9']);
  void entry.writer.alone(() => new Promise(() => undefined));
  void counts.add(STOCK, '-2');
  await soon(async () => assert.deepEqual(await stored(), ['Bolt B12 7']));
});

for (const autoMerges of [true, false]) {
  const folder = `${autoMerges ? 'with' : 'without'} automatic merging`;
  test(`a count is redone in a row that a redo has recreated, ${folder}`, async (context) => {
    const bucket = `recreated-${autoMerges}`;
    const stored = await createParts(bucket, [], autoMerges);
    const { app, undo, openGrid } = openWindow(context, bucket);
    const { table, editing, type } = await openGrid();
    const ports = { client: app.client, read: app.client.get, put: app.client.put };
    editing.add(
      new CreatedRecords(ports, table, (await addRecords(ports, table, planRecords(table, [['Bolt', 'B12']]))).rows),
    );
    await type(0, 2, '+5');
    await undo.undoLast();
    await undo.undoLast();
    assert.deepEqual(await stored(), []);
    await undo.redoLast();
    await undo.redoLast();
    assert.deepEqual(await stored(), ['Bolt B12 5']);
  });

  test(`a count is undone in a restored row, ${folder}`, async (context) => {
    const name = { bucket: `restored-${autoMerges}`, key: 'Bolt' };
    const stored = await createParts(name.bucket, ['Bolt'], autoMerges);
    const { app, undo, openGrid } = openWindow(context, name.bucket);
    const { editing, type } = await openGrid();
    await type(0, 2, '+5');
    const ports = { client: app.client, moves: app.moves, onGone: () => undefined };
    editing.add(new DeletedRecord(ports, await deleteSeen(ports, name, await member.call('get', name))));
    await undo.undoLast();
    await undo.undoLast();
    assert.deepEqual(await stored(), ['Bolt B12 10']);
  });
}

test('a movement that the form retries is no failed cell, and goes before the next movement', async (context) => {
  const stored = await createParts('retried');
  const { link, openForm, openGrid } = openWindow(context, 'retried');
  const { editing } = await openGrid();
  const { counts } = await openForm();
  const ids: unknown[] = [];
  link.write = (send, { writeId }) => (ids.push(writeId) === 1 ? send().then(stopped) : send());
  const adding = Promise.all([counts.add(STOCK, '-1'), counts.add(STOCK, '-1')]);
  await editing.written();
  const { failed } = editing;
  await adding;
  assert.deepEqual([failed, ids.map((id) => ids.indexOf(id)), await stored()], [0, [0, 0, 2], ['Bolt B12 8']]);
});

for (const call of ['write', 'follow'] as const)
  test(`an undo that fails to ${call} a moved row leaves the new row at its key alone`, async (context) => {
    const stored = await createParts(call);
    const { undo, link, toasts, openGrid } = openWindow(context, call);
    const { table, editing, type } = await openGrid();
    await type(0, 2, '-1');
    await reuseKey(call);
    await table.refresh(['Bolt', 'Screw']);
    link[call] = stopped;
    await undo.undoLast();
    assert.deepEqual(
      table.shown.map(({ fields }) => fields.get('stock')?.written),
      ['100', call === 'write' ? '10' : '9'],
    );
    link[call] = (send) => send();
    await type(0, 2, '50');
    toasts.at(-1)?.onClick?.();
    await editing.written();
    assert.deepEqual(await stored(), ['Bolt New 50', 'Screw B12 10']);
  });

test('a stocktaking replaces an undo that failed to find its row', async (context) => {
  const stored = await createParts('unmoved');
  const { undo, link, openGrid } = openWindow(context, 'unmoved');
  const { editing, type } = await openGrid();
  await type(0, 2, '-1');
  link.follow = stopped;
  await undo.undoLast();
  link.follow = (send) => send();
  await type(0, 2, '50');
  editing.retry();
  await editing.written();
  assert.deepEqual([await stored(), editing.failed], [['Bolt B12 50'], 0]);
});

test('a failed redo on a closed table can be saved again', async (context) => {
  const stored = await createParts('left');
  const { undo, link, toasts, openGrid } = openWindow(context, 'left');
  const { editing, type, leave } = await openGrid();
  await type(0, 1, 'Attic');
  await leave();
  await undo.undoLast();
  toasts.length = 0;
  link.write = stopped;
  await undo.redoLast();
  await stored();
  link.write = (send) => send();
  for (const { onClick } of toasts) onClick?.();
  await editing.written();
  assert.deepEqual(await stored(), ['Bolt Attic 10']);
});

test('only an empty new row passes undo and redo to the window', () => {
  const row = new NewRowState({ add: async () => null, beyond: () => 0 });
  const calls: string[] = [];
  const stack = { undoLast: async () => void calls.push('undo'), redoLast: async () => void calls.push('redo') };
  for (row.name of ['', 'Bolt']) for (const direction of ['undo', 'redo'] as const) row.forwardUndo(direction, stack);
  assert.deepEqual(calls, ['undo', 'redo']);
});
