// @tier ci
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { KeyName, ReadResult } from '../../main/contract/index.ts';
import { commentsText } from '../../main/shared/comment-text.ts';
import { readKey } from '../../main/shared/reads.ts';
import { savePlan } from '../../renderer/workspace/conflicts/model/save-plan.ts';
import { runUndo, undoOf, type WriteApi } from '../../renderer/workspace/conflicts/model/saving.ts';
import { mergeInput } from '../../renderer/workspace/conflicts/model/siblings.ts';
import { type Device, formTeam } from './virtual-team.ts';

const TASK = { bucket: 'lab', key: 'Order' };
const NOTE = { bucket: 'lab', key: 'Plan.md' };
const COLUMNS = { bucket: 'lab', columns: [{ field: 'who', label: 'Who', kind: 'person' }] } as const;

const apiOf = (device: Device): WriteApi => ({
  get: (params) => device.call('get', params),
  put: (params) => device.call('put', params),
  delete: (params) => device.call('delete', params),
  restoreConflict: (params) => device.call('restoreConflict', params),
});

async function save(device: Device, name: KeyName, content: string | object, options: { context?: string } = {}) {
  const { context } = await readKey(apiOf(device), name);
  const [value, contentType] =
    typeof content === 'string' ? [content, 'text/markdown'] : [JSON.stringify(content), 'application/json'];
  return device.call('put', { ...name, value, contentType, encoding: 'utf8', ...(context && { context }), ...options });
}

const noteOf = (value: string) => ({ value, encoding: 'utf8', contentType: 'text/markdown' }) as const;

/** Keeps Ada's version at its key and Ben's under a new one, as the window does. */
function keepBoth(device: Device, read: ReadResult) {
  const columns = mergeInput(read).columns.toSorted((a, b) => a.value.localeCompare(b.value));
  return savePlan(apiOf(device), NOTE, read.context, { do: 'split', columns });
}

/** Ben has two computers. */
async function setUp(t: TestContext) {
  const formed = await formTeam(t, ['ada', 'desk', 'laptop'], { partitions: 8 });
  const { team, ada, desk, laptop } = formed;
  await ada.call('rename', { person: 'Ada' });
  for (const device of [desk, laptop]) await device.call('rename', { person: 'Ben' });
  await ada.call('beginBucket', { bucket: 'lab' });
  await team.pass(5_000);
  const shows = async (device: Device, ...lines: string[]) => {
    await team.pass(5_000);
    return team.until(async () => {
      const { notices = [], complete } = await device.call('inbox', { notices: true });
      const shown = notices.map((one) => `${one.isRead ? 'read' : one.reason} ${one.key} ${one.text}`.trim());
      assert.deepEqual([shown, complete], [lines, true]);
      return notices;
    });
  };
  const read = async (...lines: string[]) =>
    desk.call('markRead', { ids: (await shows(desk, ...lines)).map(({ id }) => id) });
  const disagree = async (name: KeyName) => {
    const { context } = await save(ada, name, 'Meet on Monday');
    await save(desk, name, 'Meet on Tuesday', { context });
    await save(ada, name, 'Meet on Friday', { context });
    await team.pass(1_000);
    return ada.call('get', name);
  };
  return { ...formed, shows, read, disagree };
}

test('an assignment notifies once, and an old one never', async (t) => {
  const { team, ada, desk, laptop, shows, read } = await setUp(t);
  const old = { ...TASK, key: 'Old' };
  await save(ada, old, { who: 'Ben' });
  await ada.call('setColumns', COLUMNS);
  await save(ada, old, { who: 'Ben', done: true });
  await save(desk, { ...TASK, key: 'Own' }, { who: 'Ben' });
  await save(ada, TASK, { who: 'ben' });
  await ada.crash();
  await ada.start();
  await shows(desk, 'assigned Order Who');
  assert.deepEqual(await desk.call('inbox', {}), { items: [], unread: 0, complete: true });
  await team.until(async () =>
    assert.match(commentsText(await desk.call('takeComments', { notices: true }), true).body, /Ada.* assigned .*Order/),
  );
  await read('assigned Order Who');
  await save(ada, TASK, {});
  await shows(laptop);
  await save(ada, TASK, { who: 'Ben' });
  const to = { ...TASK, key: 'Buy' };
  await ada.call('awaitJob', { id: (await ada.call('startMove', { items: [{ from: TASK, to }] })).id });
  await save(ada, to, { who: 'Ben', done: true });
  await shows(laptop, 'read Buy Who');
  await ada.call('deleteRecord', to);
  await shows(laptop);
  await ada.call('undelete', to);
  await shows(laptop, 'read Buy Who');
  await save(desk, to, { who: 'Ada' });
  await shows(ada, 'assigned Buy Who');
  await save(ada, to, { who: 'Ben' });
  await shows(laptop, 'assigned Buy Who');
});

test('a mention in a note notifies once, and a further mention again', async (t) => {
  const { ada, laptop, shows, read } = await setUp(t);
  await save(ada, NOTE, 'ada@ben.org `@Ben` @Benno\n```\n@Ben\n```');
  await shows(laptop);
  await save(ada, NOTE, '- @Ben call');
  await read('mentioned Plan.md @Ben call');
  for (const text of ['@Ben call Abcam', 'Cut', 'Pasted\n@Ben call Abcam']) await save(ada, NOTE, text);
  await shows(laptop, 'read Plan.md @Ben call Abcam');
  await save(ada, NOTE, '@Ben pay\n@Ben call Abcam');
  await shows(laptop, 'mentioned Plan.md @Ben pay');
});

test('an overruled author learns of it after being off, unless the merge is undone', async (t) => {
  const { ada, desk, shows, disagree } = await setUp(t);
  const conflict = await disagree(NOTE);
  await desk.stop();
  const merged = await save(ada, NOTE, 'Meet on Friday');
  await shows(ada);
  await desk.start();
  const [notice] = await shows(desk, 'overruled Plan.md');
  const { versions } = await desk.call('history', NOTE);
  assert.equal(versions.find(({ dot }) => dot === notice?.version)?.value, 'Meet on Tuesday');
  await runUndo(apiOf(ada), undoOf(NOTE, conflict, { context: merged.context, value: noteOf('Meet on Friday') }));
  await shows(desk);
  await ada.call('delete', { ...NOTE, context: (await ada.call('get', NOTE)).context });
  assert.equal((await shows(desk, 'overruled Plan.md'))[0]?.version, notice?.version);
});

test('a version that is taken, combined or kept as a copy causes no notice', async (t) => {
  const { ada, desk, shows, disagree } = await setUp(t);
  for (const key of ['Meet on Tuesday', 'Meet on Friday or Tuesday']) {
    await disagree({ ...NOTE, key });
    await save(ada, { ...NOTE, key }, key);
    await shows(desk);
  }
  const combined = { ...NOTE, key: 'Combined.md' };
  const plan = { do: 'put', ...noteOf('Meet on Friday'), hasAllChanges: true } as const;
  await savePlan(apiOf(ada), combined, (await disagree(combined)).context, plan);
  await keepBoth(ada, await disagree(NOTE));
  await shows(desk);
  const other = { ...NOTE, key: 'Other.md' };
  const { siblings } = await disagree(other);
  await ada.call('keepBoth', { ...other, dot: siblings.find(({ value }) => value === 'Meet on Friday')?.dot ?? '' });
  await shows(desk);
  await shows(ada);
});

test('of two rows that were added apart, the dropped one is reported', async (t) => {
  const { team, ada, desk, laptop, shows } = await setUp(t);
  await team.separate([ada], [desk, laptop]);
  for (const device of [ada, desk])
    await device.call('put', {
      ...TASK,
      value: `{"room":"${device.name}"}`,
      encoding: 'utf8',
      contentType: 'application/json',
      w: 'any',
    });
  await team.heal();
  await team.until(async () => assert.equal((await ada.call('get', TASK)).siblings.length, 2));
  const conflict = await ada.call('get', TASK);
  const { context } = await save(ada, TASK, { room: 'ada' });
  await shows(desk, 'overruled Order');
  // The first restored row descends from no earlier version.
  const siblings = conflict.siblings.toSorted((a, b) => (b.value ?? '').localeCompare(a.value ?? ''));
  const value = { ...noteOf('{"room":"ada"}'), contentType: 'application/json' };
  await runUndo(apiOf(ada), undoOf(TASK, { siblings }, { context, value }));
  await shows(desk);
  await save(ada, TASK, { room: 'ada' });
  await shows(desk, 'overruled Order');
});

test('a dropped resolution is reported, even if it equals the old base', async (t) => {
  const { team, ada, desk, shows } = await setUp(t);
  const first = await save(ada, TASK, { price: 900 });
  for (const price of [950, 990]) {
    await save(ada, TASK, { price }, { context: first.context });
    await team.pass(1_000);
  }
  const { context } = await ada.call('get', TASK);
  await save(ada, TASK, { price: 950 }, { context });
  await save(desk, TASK, { price: 990 }, { context });
  await shows(desk);
  assert.partialDeepStrictEqual(await ada.call('get', TASK), { base: { value: '{"price":990}' }, baseIsOld: true });
  await save(ada, TASK, { price: 950 });
  await shows(desk, 'overruled Order');
});

test('editing another record to the same text does not count as keeping a version', async (t) => {
  const { ada, desk, shows, disagree } = await setUp(t);
  const other = { ...NOTE, key: 'Other.md' };
  await save(ada, other, 'Meet soon');
  await disagree(NOTE);
  await save(ada, other, 'Meet on Tuesday');
  await save(ada, NOTE, 'Meet on Friday');
  await shows(desk, 'overruled Plan.md');
});

test('a copy that an undo has deleted does not count as keeping a version', async (t) => {
  const { ada, desk, shows, disagree } = await setUp(t);
  const conflict = await disagree(NOTE);
  await runUndo(apiOf(ada), undoOf(NOTE, conflict, await keepBoth(ada, conflict)));
  await shows(desk);
  await save(ada, NOTE, 'Meet on Friday');
  await shows(desk, 'overruled Plan.md');
});

test('a merge notifies after a restart between its read and its write', async (t) => {
  const { ada, desk, shows, disagree } = await setUp(t);
  const { context } = await disagree(NOTE);
  await ada.stop();
  await ada.start();
  await ada.call('put', { ...NOTE, ...noteOf('Meet on Friday'), context, fallback: true });
  await shows(desk, 'overruled Plan.md');
});

test('keeping both causes no notice if the member crashes right afterwards', async (t) => {
  const { ada, desk, shows, disagree } = await setUp(t);
  await keepBoth(ada, await disagree(NOTE));
  await ada.crash();
  await ada.start();
  await shows(desk);
  await shows(desk);
});

/** Ada renames and edits notes that Ben edits apart. Their keys differ, so several members carry his edits. */
async function editApartFromMoves(t: TestContext, lateText: string) {
  const { team, ada, ben, cy } = await formTeam(t, ['ada', 'ben', 'cy'], { partitions: 8 });
  const drafts = ['a', 'b', 'c', 'd', 'e', 'f'].map((key) => ({ ...NOTE, key }));
  const notes = drafts.map(({ key }) => ({ ...NOTE, key: `${key}2` }));
  for (const device of team.devices) await device.call('rename', { person: device.name });
  await ada.call('beginBucket', { bucket: 'lab' });
  await ada.call('setBucket', { bucket: 'lab', r: 'one', w: 'one' });
  for (const draft of drafts) await save(ada, draft, 'Monday\n\nat\n\nten');
  await team.pass(5_000);
  await team.separate([ben]);
  const arrivals: string[] = [];
  for (const [at, from] of drafts.entries()) {
    await ada.call('move', { from, to: notes[at]! });
    arrivals.push((await ada.call('get', notes[at]!)).context);
    await save(ada, notes[at]!, 'Friday\n\nat\n\nten');
    await save(ben, from, lateText);
  }
  await team.heal();
  await team.pass(90_000);
  const countNotices = async () => {
    await team.pass(10_000);
    const inboxes = await Promise.all(team.devices.map((device) => device.call('inbox', { notices: true })));
    return inboxes.map(({ notices }) => notices?.length);
  };
  return { ada, cy, notes, arrivals, countNotices };
}

test('a dropped late edit notifies its author, not its carrier', async (t) => {
  const { ada, notes, countNotices } = await editApartFromMoves(t, 'Tuesday\n\nat\n\nten');
  for (const note of notes) await save(ada, note, 'Friday\n\nat\n\nten');
  assert.deepEqual(await countNotices(), [0, notes.length, 0]);
});

test('an edit keeps its author when a late edit joins it', async (t) => {
  const { cy, notes, arrivals, countNotices } = await editApartFromMoves(t, 'Monday\n\nat\n\nnoon');
  for (const [at, note] of notes.entries()) {
    await save(cy, note, 'Sunday\n\nat\n\nten', { context: arrivals[at]! });
    await save(cy, note, 'Sunday\n\nat\n\nnoon');
  }
  assert.deepEqual(await countNotices(), [notes.length, 0, 0]);
});

const plan = (day: string, end = 'end'): string => `${day}\n\nmiddle\n\n${end}\n`;

/** Ada wants Friday and Ben Tuesday. Cy resolves. */
async function setUpTypists(t: TestContext) {
  const { team, ada, ben, cy } = await formTeam(t, ['ada', 'ben', 'cy'], { partitions: 8 });
  for (const device of team.devices) await device.call('rename', { person: device.name });
  await ada.call('beginBucket', { bucket: 'lab' });
  await team.pass(5_000);
  const dispute = async (name: KeyName) => {
    const { context } = await save(ada, name, plan('Monday'));
    await save(ada, name, plan('Friday'), { context });
    await save(ben, name, plan('Tuesday'), { context });
    await team.pass(1_000);
    return cy.call('get', name);
  };
  const type = async (device: Device, name: KeyName, day: string, text: string) => {
    const { siblings } = await device.call('get', { ...name, contexts: true });
    const context = siblings.find(({ value }) => value?.startsWith(day))?.context ?? assert.fail(day);
    await device.call('put', { ...name, ...noteOf(text), context, keepApart: true, w: 'all' });
  };
  const notifies = async (...lines: string[]) => {
    await team.pass(10_000);
    await team.until(async () => {
      const found = [];
      for (const device of team.devices)
        for (const { reason, key } of (await device.call('inbox', { notices: true })).notices ?? [])
          found.push(`${device.name} ${reason} ${key}`);
      assert.deepEqual(found.toSorted(), lines);
    });
  };
  return { ada, ben, cy, dispute, type, notifies };
}

test('a resolution that crosses a save notifies whoever loses a change', async (t) => {
  const { ada, ben, cy, dispute, type, notifies } = await setUpTypists(t);
  for (const [key, typed, day] of [
    ['won', plan('Tuesday', 'typed'), 'Tuesday'],
    ['lost', plan('Tuesday', 'typed'), 'Friday'],
    ['both', plan('Tuesday', 'typed'), 'Sunday'],
    ['agreed', plan('Friday', 'typed'), 'Friday'],
    ['reopened', plan('Tuesday noon'), 'Friday'],
  ] as const) {
    const name = { ...NOTE, key };
    const { context } = await dispute(name);
    await type(ben, name, 'Tuesday', typed);
    if (key === 'both') await type(ada, name, 'Friday', plan('Friday', 'typed'));
    await save(cy, name, plan(day), { context });
    if (key === 'reopened') await save(cy, name, plan('Friday or Tuesday noon'));
  }
  await notifies('ada overruled both', 'ada overruled won', 'ben overruled both', 'ben overruled lost');
});

test('an edit of a restored version sends and gets notices', async (t) => {
  const { ada, cy, dispute, type, notifies } = await setUpTypists(t);
  for (const [key, result] of [
    ['day', plan('Friday', 'Ask @cy')],
    ['typed', plan('Friday or Tuesday')],
    ['open', undefined],
  ] as const) {
    const name = { ...NOTE, key };
    const conflict = await dispute(name);
    const { context } = await save(cy, name, plan('Sunday'));
    await runUndo(apiOf(cy), undoOf(name, conflict, { context, value: noteOf(plan('Sunday')) }));
    await type(ada, name, 'Tuesday', plan('Tuesday', 'Ask @cy'));
    if (result !== undefined) await save(cy, name, result);
  }
  await notifies('ada overruled typed', 'ben overruled day', 'cy mentioned day', 'cy mentioned open');
});

test('merges in a row fold into one notice with values', async (t) => {
  const { team, ada, desk } = await setUp(t);
  const columns = [{ field: 'price', label: 'Price', kind: 'money', currency: 'EUR' }] as const;
  await ada.call('setColumns', { bucket: 'lab', columns });
  const overrule = async (key: string, base: object, lost: object, chosen: object) => {
    const name = { ...TASK, key };
    const { context } = await save(ada, name, base);
    await save(desk, name, lost, { context });
    await save(ada, name, chosen, { context });
    await team.pass(1_000);
    await save(ada, name, chosen);
  };
  const list = (text: string, done = false) => ({ items: [{ id: 'a', text, done }] });
  await overrule('Reworded', list('Tea'), list('Milk'), list('Rice'));
  await overrule('Bell', { room: 'A', price: 10 }, { room: 'A', price: 13 }, { room: 'B', price: 12 });
  await overrule('Removed', list('Tea'), list('Tea', true), { items: [] });
  const folded = (count: number) =>
    team.until(async () => {
      const { notices = [], unread } = await desk.call('inbox', { notices: true, fold: true });
      assert.deepEqual([notices.length, unread, notices[0]?.more?.length], [1, 1, count - 1]);
      return notices[0]!;
    });
  assert.deepEqual(
    (await folded(3)).more?.map(({ choice }) => choice),
    [undefined, { chosen: 'Rice', yours: 'Milk' }],
  );
  assert.equal((await desk.call('inbox', { notices: true })).unread, 3);
  await save(ada, { ...TASK, key: 'Bell' }, { price: 99 });
  const fresh = await team.until(async () => {
    const taken = await desk.call('takeComments', { notices: true });
    assert.equal(taken.count, 1);
    return taken;
  });
  assert.match(commentsText(fresh, true).body, /Bell.*Ada.* chose .*€12.* over your .*€13.*2.* more/);
  assert.doesNotMatch(commentsText(fresh, false).body, /12|Bell/);
  await overrule('Late', { price: 1 }, { price: 2 }, { price: 3 });
  await folded(4);
  await team.pass(15_000);
  assert.equal((await desk.call('takeComments', { notices: true })).count, 0);
});
