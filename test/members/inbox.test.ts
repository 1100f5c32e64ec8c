import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { KeyName } from '../../main/contract/index.ts';
import { commentsText } from '../../main/shared/comment-text.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const PLAN = { bucket: 'notes', key: 'Plan.md' };
const GOAL = { bucket: 'notes', key: 'Goal.md' };
/** Longer than any wait between two notifications. */
const QUIET_MS = 11_000;

const write = (device: Device, name: KeyName, value: string) =>
  device.call('put', { ...name, value, encoding: 'utf8', contentType: 'text/markdown' });
const say = (device: Device, text: string, ...mentions: string[]) =>
  device.call('addComment', { ...PLAN, text, mentions });

/** Asks after each event, as the desktop does, until there is something to show. */
function notification(team: VirtualTeam, device: Device) {
  return team.until(async () => {
    assert.ok(device.events.splice(0).some(({ type }) => type === 'inbox'));
    const fresh = await device.call('takeComments', {});
    assert.ok(fresh.count > 0);
    return fresh;
  });
}

/** Ben has two computers. */
async function setUp(t: TestContext) {
  const formed = await formTeam(t, ['ada', 'desk', 'laptop'], { partitions: 8 });
  const { team, ada, desk, laptop } = formed;
  await ada.call('rename', { person: 'Ada' });
  for (const device of [desk, laptop]) await device.call('rename', { person: 'Ben' });
  await ada.call('beginBucket', { bucket: PLAN.bucket });
  await write(ada, PLAN, 'plan');
  await team.pass(5_000);
  const shows = (device: Device, ...lines: string[]) =>
    team.until(async () => {
      const { items, unread, complete } = await device.call('inbox', {});
      assert.deepEqual(
        items.map((one) => `${one.isRead ? 'read' : one.reason} ${one.key} ${one.text}`),
        lines,
      );
      assert.deepEqual([unread, complete], [items.filter(({ isRead }) => !isRead).length, true]);
    });
  return { ...formed, shows };
}

test('a mention notifies once, and is read on both computers', async (t) => {
  const { team, ada, desk, laptop, shows } = await setUp(t);
  const { id } = await say(ada, 'When?', 'ben', 'Ada');
  await team.until(() => assert.ok(desk.events.some(({ type }) => type === 'inbox')));
  await shows(desk, 'mention Plan.md When?');
  const fresh = await notification(team, desk);
  assert.match(commentsText(fresh, true).body, /Ada.*Plan.*When\?/);
  assert.doesNotMatch(commentsText(fresh, false).body, /Ada|Plan|When/);
  await team.pass(QUIET_MS);
  assert.equal((await desk.call('takeComments', {})).count, 0);
  assert.deepEqual(await desk.call('markRead', { ids: [id] }), { marked: 1 });
  await shows(laptop, 'read Plan.md When?');
  await team.pass(QUIET_MS);
  assert.equal((await laptop.call('takeComments', {})).count, 0);
  await say(laptop, 'Monday');
  await shows(ada, 'reply Plan.md Monday');
});

// @tier ci
test('items and marks follow a corrected name, a move and a deletion', async (t) => {
  const { ada, desk, shows } = await setUp(t);
  const { id } = await say(desk, 'One', 'Ada');
  await say(desk, 'Two', 'Ada');
  await shows(ada, 'mention Plan.md Two', 'mention Plan.md One');
  await ada.call('markRead', { ids: [id] });
  await ada.call('rename', { person: 'Ada King' });
  await desk.call('awaitJob', { id: (await desk.call('startMove', { items: [{ from: PLAN, to: GOAL }] })).id });
  await shows(ada, 'mention Goal.md Two', 'read Goal.md One');
  await ada.call('delete', { ...GOAL, context: (await ada.call('get', GOAL)).context });
  await shows(ada);
  assert.deepEqual((await ada.call('search', { q: 'two' })).hits, []);
});

// @tier ci
test('a mention that arrives after a newer one was read is new', async (t) => {
  const { team, ada, desk, laptop, shows } = await setUp(t);
  await team.separate([laptop]);
  await say(laptop, 'Early', 'Ada');
  await team.pass(1_000);
  const { id } = await say(desk, 'Later', 'Ada');
  await shows(ada, 'mention Plan.md Later');
  await ada.call('markRead', { ids: [id] });
  await team.heal();
  await shows(ada, 'mention Plan.md Early', 'read Plan.md Later');
});

// @tier ci
test('a reply under another id of the record reaches the inbox', async (t) => {
  const { team, ada, laptop, shows } = await setUp(t);
  await team.separate([laptop]);
  const first = await say(laptop, 'First');
  await team.pass(1_000);
  assert.notEqual((await say(ada, 'Second')).record, first.record);
  await team.heal();
  await shows(laptop, 'reply Plan.md Second');
});

// @tier ci
test('a reader keeps its marks', async (t) => {
  const { team, ada, laptop, shows } = await setUp(t);
  await ada.call('enableAccess', { enabled: true });
  await ada.call('setAccess', { memberId: (await laptop.call('status', {})).memberId, access: 'reader' });
  await team.pass(5_000);
  const { id } = await say(ada, 'Look', 'Ben');
  await shows(laptop, 'mention Plan.md Look');
  await laptop.call('markRead', { ids: [id] });
  await shows(laptop, 'read Plan.md Look');
});

// @tier ci
test('search lists a record once, by its comment after the other hits', async (t) => {
  const { team, ada } = await setUp(t);
  await write(ada, GOAL, 'order spokes');
  await ada.call('addComment', { ...GOAL, text: 'Which spokes?' });
  const { record, id } = await say(ada, 'We lack spokes');
  const find = async (params: object) => {
    const { hits, next } = await ada.call('search', { q: 'spok', ...params });
    return [...hits.map(({ key, where, snippet }) => `${key} ${where} ${snippet}`), next];
  };
  const byText = 'Goal.md text order spokes';
  const byComment = 'Plan.md comment We lack spokes';
  await team.until(async () => assert.deepEqual(await find({}), [byText, byComment, undefined]));
  assert.deepEqual(await find({ limit: 1 }), [byText, '1']);
  assert.deepEqual(await find({ limit: 1, after: '1' }), [byComment, undefined]);
  assert.deepEqual(await find({ bucket: PLAN.bucket, loose: true }), [byText, byComment, undefined]);
  assert.deepEqual(await find({ bucket: 'other' }), [undefined]);
  await ada.call('deleteComment', { record, id });
  await team.until(async () => assert.deepEqual(await find({}), [byText, undefined]));
});

// @tier ci
test('a returning computer notifies once, and not of what was read meanwhile', async (t) => {
  const { team, ada, desk, laptop, shows } = await setUp(t);
  const { id } = await say(ada, 'Old', 'Ben');
  for (const device of [desk, laptop]) await shows(device, 'mention Plan.md Old');
  await laptop.stop();
  await desk.call('markRead', { ids: [id] });
  for (const text of ['One', 'Two']) await say(ada, text, 'Ben');
  await team.separate([laptop]);
  await laptop.start();
  assert.equal((await laptop.call('takeComments', {})).count, 0);
  await team.heal();
  const { items } = await notification(team, laptop);
  assert.deepEqual(
    items.map(({ text }) => text),
    ['Two', 'One'],
  );
});

test("a phone has its user's inbox, or else that of its computer", async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  await write(ada, PLAN, 'plan');
  await say(ada, 'For Cleo', 'Cleo');
  await ada.call('restoreComment', { ...(await say(ada, 'Asked')), id: 'a'.repeat(32), by: 'Ben', text: 'Answer' });
  const textsFor = async (person: string | null) => {
    const phone = { name: 'Pixel', isReadOnly: false, person };
    return (await team.run(ada.member.backend.session.inbox.list({}, phone))).items.map(({ text }) => text);
  };
  assert.deepEqual(await textsFor('Cleo'), ['For Cleo']);
  assert.deepEqual(await textsFor(null), ['Answer']);
});

// @tier ci
test('a comment is marked as read while the index is being built', async (t) => {
  const { ada, desk, laptop, shows } = await setUp(t);
  const { id } = await say(ada, 'Look', 'Ben');
  await shows(desk, 'mention Plan.md Look');
  const index = desk.member.backend.activeSession.search.linkIndex();
  t.mock.method(index, 'catchUp', async () => false);
  t.mock.method(index, 'inbox', async () => []);
  assert.deepEqual(await desk.call('markRead', { ids: [id] }), { marked: 1 });
  await shows(laptop, 'read Plan.md Look');
});

// @tier ci
test('a notification names a row by its title column', async (t) => {
  const { team, ada, desk } = await setUp(t);
  const row = { bucket: PLAN.bucket, key: 'r17' };
  const column = { field: 'name', label: 'Name', kind: 'text', role: 'title' } as const;
  await ada.call('setColumns', { bucket: row.bucket, columns: [column] });
  await ada.call('put', { ...row, value: '{"name":"Drill"}', encoding: 'utf8', contentType: 'application/json' });
  await ada.call('addComment', { ...row, text: 'Broken?', mentions: ['Ben'] });
  assert.match(commentsText(await notification(team, desk), true).body, /Ada.*Drill.*Broken/);
});
