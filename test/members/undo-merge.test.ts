// @tier ci
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import { commonAncestorOf } from '../../renderer/client/sibling.ts';
import { savePlan } from '../../renderer/workspace/conflicts/model/save-plan.ts';
import { runUndo, undoOf, type WriteApi, writeMergedContent } from '../../renderer/workspace/conflicts/model/saving.ts';
import { mergeInput } from '../../renderer/workspace/conflicts/model/siblings.ts';
import { type Device, formTeam } from './virtual-team.ts';

/** A note, a row, a file or a deletion. */
type Value = string | object | null;

const bucket = 'lab';
const NAME = { bucket, key: 'Plan' };

const apiOf = (device: Device): WriteApi => ({
  get: (params) => device.call('get', params),
  put: (params) => device.call('put', params),
  delete: (params) => device.call('delete', params),
  restoreConflict: (params) => device.call('restoreConflict', params),
});

/** Interrupts an undo after the base and `count` versions. */
const stoppingAfter = (device: Device, count: number): WriteApi => ({
  ...apiOf(device),
  restoreConflict: (params) => device.call('restoreConflict', { ...params, versions: params.versions.slice(0, count) }),
});

function contentOf(value: Value): Params<'restoreConflict'>['result'] {
  if (value === null) return null;
  if (typeof value === 'string') return { value, encoding: 'utf8', contentType: 'text/markdown' };
  if (Buffer.isBuffer(value)) return { value: value.toString('base64'), encoding: 'base64', contentType: 'image/png' };
  return { value: JSON.stringify(value), encoding: 'utf8', contentType: 'application/json' };
}

const read = (device: Device) => device.call('get', { ...NAME, r: 'one' });
const write = (device: Device, context: string, value: Value) =>
  writeMergedContent(apiOf(device), NAME, context, contentOf(value));

/** The conflict as the merge view shows it, with times in seconds. */
async function shownAt(device: Device) {
  const found = await read(device);
  const [base, ...versions] = [commonAncestorOf(found), ...found.siblings].map(
    (one) =>
      one &&
      `${String(one.value).slice(0, 50)} by ${one.writtenByName} at ${Math.round(Date.parse(one.writtenAt) / 1_000)}`,
  );
  return { base, versions: versions.map(String).toSorted(), isOld: found.baseIsOld };
}

async function save(device: Device, value: Value) {
  const shown = await read(device);
  const { context } = await write(device, shown.context, value);
  return undoOf(NAME, shown, { context, value: contentOf(value) });
}

/** @param rounds In each round, Ada, Ben and Cleo write these values concurrently. */
async function setUp(t: TestContext, ...rounds: readonly (readonly Value[])[]) {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  await ada.call('beginBucket', { bucket });
  await team.pass(2_000);
  const contexts: string[] = [];
  for (const values of rounds) {
    const { context } = await read(ada);
    contexts.push(context);
    for (const [at, value] of values.entries()) await write([ada, ben, cleo][at]!, context, value);
    await team.pass(5_000);
  }
  const before = await shownAt(ada);
  async function expect(state = before): Promise<void> {
    await team.pass(20_000);
    for (const device of [ada, ben, cleo]) assert.deepEqual([await shownAt(device), device.errors], [state, []]);
  }
  return { team, ada, ben, cleo, contexts, before, expect };
}

const prices = (...all: number[]) => all.map((price) => ({ price }));
const image = (byte: number) => Buffer.alloc(450_000, byte);
const NOTES = [['Monday'], ['Tuesday', 'Friday']];
const CONFLICTS: Record<string, readonly (readonly Value[])[]> = {
  notes: NOTES,
  rows: [prices(900), prices(950, 990)],
  'rows without a base': [prices(950, 990)],
  'files that need several calls': [[image(200)], [image(201), image(202)]],
  'an edit and two deletions': [prices(900), [null, { price: 950 }, null]],
  'equal notes of two authors': [['Monday'], ['Tuesday', 'Friday', 'Friday']],
  'equal rows of two authors': [prices(900), prices(950, 990, 990)],
  'two resolutions': [prices(900), prices(950, 990), prices(950, 990)],
};

for (const [kind, rounds] of Object.entries(CONFLICTS))
  test(`authors and times return after a merge or a bulk merge of ${kind}`, async (t) => {
    const { team, ben, cleo, before, expect } = await setUp(t, ...rounds);
    assert.equal(before.versions.length, rounds.at(-1)?.length);
    for (const result of [rounds.at(-1)![1]!, null]) {
      // Over a deletion, unrelated versions return as descendants of their former selves.
      const state = result === null && rounds.length === 1 ? { ...before, isOld: true as const } : before;
      const undo = await save(cleo, result);
      await team.pass(5_000);
      await runUndo(apiOf(cleo), undo);
      await expect(state);

      const records = [{ key: NAME.key, context: (await read(ben)).context, merge: contentOf(result) }];
      const { id } = await ben.call('startTableChange', { bucket, records });
      assert.equal((await ben.call('awaitJob', { id })).failed, 0);
      await ben.call('undoJob', { id });
      await expect(state);
    }
  });

// @tier quick
test('undoing "keep all" restores the authors and deletes the copy, and can be repeated', async (t) => {
  const { cleo, expect } = await setUp(t, ...NOTES);
  const shown = await read(cleo);
  const saved = await savePlan(apiOf(cleo), NAME, shown.context, { do: 'split', columns: mergeInput(shown).columns });
  const undo = undoOf(NAME, shown, saved);
  for (let round = 0; round < 2; round += 1) await runUndo(apiOf(cleo), undo);
  await expect();
  assert.equal((await cleo.call('keys', { bucket })).keys.length, 1);
});

test('an undo needs neither the history nor another device', async (t) => {
  const { team, ada, ben, cleo, before } = await setUp(t, ...NOTES);
  await ada.call('setBucket', { bucket, historyVersions: 0 });
  await team.pass(5_000);
  await team.separate([ada, ben], [cleo]);
  await runUndo(apiOf(cleo), await save(cleo, 'Sunday'));
  assert.deepEqual((await shownAt(cleo)).versions, before.versions);
});

test('an undo keeps a late version, even if it equals the result', async (t) => {
  const { ada, cleo, contexts, before } = await setUp(t, ...NOTES);
  await ada.call('setBucket', { bucket, merging: 'people' });
  const undo = await save(ada, 'Wednesday');
  await write(cleo, contexts[1]!, 'Wednesday');
  await runUndo(apiOf(ada), undo);
  const { versions } = await shownAt(ada);
  assert.match(versions.pop() ?? '', /^Wednesday by cleo/);
  assert.deepEqual(versions, before.versions);
});

test('a merge that was edited is undone only after that edit', async (t) => {
  const { ada, expect } = await setUp(t, ...NOTES);
  const [merge, edit] = [await save(ada, 'Sunday'), await save(ada, 'Sunday at noon')];
  await assert.rejects(runUndo(apiOf(ada), merge), { code: 'CHANGED_MEANWHILE' });
  for (const undo of [edit, merge]) await runUndo(apiOf(ada), undo);
  await expect();
});

test('a deleted conflict returns beside a newer note', async (t) => {
  const { ada, before } = await setUp(t, ...NOTES);
  const undo = await save(ada, null);
  await save(ada, 'Wednesday');
  await runUndo(apiOf(ada), undo);
  assert.deepEqual((await shownAt(ada)).versions.slice(0, -1), before.versions);
});

test('a row keeps its id, its count and the fields that were edited during the conflict', async (t) => {
  const rows = (...all: number[]) => all.map((price) => ({ price, n: 10 }));
  const { team, ada, cleo, expect } = await setUp(t, rows(900), rows(950, 990));
  const idsOf = async () => (await ada.call('recordIds', { bucket, keys: [NAME.key] })).ids;
  const ids = await idsOf();
  for (const [at, result] of [{ price: 950, n: 9, room: 0 }, null, null].entries()) {
    const change = { fields: [{ field: 'room', to: `${at}` }], add: [{ field: 'n', amount: '-1' }] };
    await cleo.call('patch', { ...NAME, ...change, inConflict: true });
    await team.pass(5_000);
    const before = await shownAt(ada);
    assert.ok(before.versions.every((one) => one.includes(`"n":${9 - at},"room":${at}`)));
    await runUndo(apiOf(ada), await save(ada, result));
    await expect(before);
    assert.deepEqual(await idsOf(), ids);
  }
});

test('members leave a half-restored row alone', async (t) => {
  const { team, cleo, expect } = await setUp(t, prices(900), prices(950, 990, 970));
  const undo = await save(cleo, { price: 900 });
  for (const count of [0, 1, 2, 3]) {
    await runUndo(stoppingAfter(cleo, count), undo);
    await team.pass(10_000);
  }
  await expect();
});

test('an undo keeps a concurrent resolution', async (t) => {
  const { team, ada, cleo, before } = await setUp(t, prices(900), prices(950, 990));
  const { context } = await read(ada);
  const undo = await save(ada, { price: 950 });
  await write(cleo, context, { price: 999 });
  await runUndo(apiOf(ada), undo);
  await team.pass(20_000);
  const { versions } = await shownAt(ada);
  assert.match(versions.pop() ?? '', /999\} by cleo/);
  assert.deepEqual(versions, before.versions);
});

test('an automatic merge stays until its versions are restored on their base', async (t) => {
  const { team, cleo } = await setUp(t, ['one\n\ntwo'], ['ONE\n\ntwo', 'one\n\nTWO']);
  const { merge, context } = await cleo.call('history', NAME);
  assert.ok(merge !== undefined);
  const undo = undoOf(NAME, { ...merge, siblings: merge.versions }, { context, value: contentOf('ONE\n\nTWO') });
  for (const count of [0, 1]) {
    await runUndo(stoppingAfter(cleo, count), undo);
    await team.pass(5_000);
    const partial = await read(cleo);
    assert.ok(partial.siblings.some(({ value }) => value === 'ONE\n\nTWO'));
    assert.equal(autoMerge(partial.siblings, commonAncestorOf(partial)), undefined, 'no merge may drop an edit');
  }
  await runUndo(apiOf(cleo), undo);
  await team.pass(20_000);
  const { base, versions } = await shownAt(cleo);
  assert.deepEqual(
    [base, ...versions].map((one) => one?.split(' at ')[0]),
    ['one\n\ntwo by ada', 'ONE\n\ntwo by ada', 'one\n\nTWO by ben'],
  );
});
