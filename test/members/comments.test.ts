import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { KeyName } from '../../main/contract/index.ts';
import { COMMENT_CHARS_MAX, QUOTE_CHARS_MAX } from '../../main/shared/comment-limits.ts';
import { type Device, formTeam } from './virtual-team.ts';

const PLAN = { bucket: 'notes', key: 'Plan.md' };
const GOAL = { bucket: 'notes', key: 'Goal.md' };

async function write(device: Device, name: KeyName, value: string): Promise<void> {
  await device.call('put', { ...name, value, encoding: 'utf8', contentType: 'text/markdown' });
}

async function teamWithPlan(t: TestContext) {
  const formed = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  const { team, ada, ben } = formed;
  await ada.call('beginBucket', { bucket: PLAN.bucket });
  await write(ada, PLAN, 'plan');
  await team.pass(5_000);
  /** Exchanges all keys, and returns before the members repair the registry's lists. */
  const meet = async (): Promise<void> => {
    await team.heal();
    await team.pass(1_000);
    for (const device of [ada, ben]) await device.call('repair', {});
  };
  return { ...formed, meet };
}

async function textsAt(device: Device, name: KeyName): Promise<string[]> {
  const { comments } = await device.call('comments', name);
  return comments.map(({ text, otherTexts = [] }) => [text, ...otherTexts].join(' | '));
}

async function move(device: Device, from: KeyName, to: KeyName): Promise<void> {
  const { id } = await device.call('startMove', { items: [{ from, to }] });
  await device.call('awaitJob', { id });
}

test('a comment reaches the team, and its deletion can be undone', async (t) => {
  const { team, ada, ben } = await teamWithPlan(t);
  const quote = { quote: 'plan', quotePrefix: 'The ', quoteSuffix: '' };
  const added = await ada.call('addComment', { ...PLAN, text: '<b>When?</b>', mentions: ['Ben'], ...quote });
  assert.deepEqual(added, { ...added, ...quote });
  const { record, id } = added;
  assert.equal(added.by, 'ada');
  await team.until(() => assert.ok(ben.events.some(({ type }) => type === 'comments')));
  const { origins } = await ada.call('comments', PLAN);
  assert.deepEqual(await ben.call('comments', PLAN), { found: true, origins, comments: [added] });
  const edited = await ben.call('editComment', { record, id, text: 'Where?' });
  assert.deepEqual(edited, { ...added, text: 'Where?', edited: { by: 'ben', at: edited.edited?.at } });
  const deleted = await ada.call('deleteComment', { record, id });
  assert.deepEqual(await textsAt(ben, PLAN), []);
  await assert.rejects(ben.call('editComment', { record, id, text: 'Who?' }), { code: 'NOT_FOUND' });
  for (const device of [ada, ben]) await device.call('restoreComment', deleted);
  assert.deepEqual((await ben.call('comments', PLAN)).comments, [edited]);
});

test('the member adds the context of a quote that occurs once', async (t) => {
  const { ada } = await teamWithPlan(t);
  await write(ada, GOAL, '# Goal\n\n- Pay on **Friday** or Monday\n- Rest on Monday');
  const row = { bucket: GOAL.bucket, key: 'Saw' };
  const value = JSON.stringify({ stock: 3, ringleaf_body: 'Blunt\n\nSharpen by *Friday*' });
  await ada.call('put', { ...row, value, encoding: 'utf8', contentType: 'application/json' });
  const contextOf = async (name: KeyName, quote: string) => {
    const { quotePrefix, quoteSuffix, quoteOverlap } = await ada.call('addComment', { ...name, text: 'Why?', quote });
    return [quotePrefix, quoteSuffix, quoteOverlap];
  };
  assert.deepEqual(await contextOf(GOAL, 'Friday'), ['\nPay on ', ' or Monday\n', 0]);
  assert.deepEqual(await contextOf(row, 'Friday'), ['\nSharpen by ', '\n', 0]);
  for (const quote of ['Monday', 'Sunday'])
    assert.deepEqual(await contextOf(GOAL, quote), [undefined, undefined, undefined]);
});

test('refusals name the limit, and a reader only reads', async (t) => {
  const { team, ada } = await teamWithPlan(t);
  const text = 'ä'.repeat(COMMENT_CHARS_MAX);
  const add = (params: object) => ada.call('addComment', { ...PLAN, text, ...params });
  await assert.rejects(add({ text: `${text}!` }), { code: 'VALUE_TOO_LARGE', message: /10000.*10001/ });
  await assert.rejects(add({ quote: 'q'.repeat(QUOTE_CHARS_MAX + 1) }), { code: 'VALUE_TOO_LARGE' });
  await assert.rejects(add({ quote: 'q', quoteSuffix: text }), { code: 'BAD_REQUEST', message: /quoteSuffix.*256/ });
  await assert.rejects(add({ quotePrefix: 'p' }), { code: 'BAD_REQUEST', message: /^quote: / });
  await assert.rejects(add({ text: ' \n' }), { code: 'BAD_REQUEST' });
  await assert.rejects(add(GOAL), { code: 'NOT_FOUND' });
  const { id } = await add({});
  await assert.rejects(ada.call('deleteComment', { record: 'read', id }), { message: /not a permanent id/ });
  await ada.call('enableAccess', { enabled: true });
  const reader = await team.join('cleo', ada, { access: 'reader' });
  await team.until(async () => assert.deepEqual(await textsAt(reader, PLAN), [text]));
  await assert.rejects(reader.call('addComment', { ...PLAN, text }), { code: 'FORBIDDEN' });
});

test('a comment is by the user of the phone, or else of its computer', async (t) => {
  const { team, ada } = await teamWithPlan(t);
  await ada.call('rename', { person: 'Ada' });
  const draft = { ...PLAN, text: 'Done' };
  const phone = { name: 'Phone', isReadOnly: false, person: 'Pia' };
  assert.equal((await team.run(ada.member.dispatch.call('addComment', draft, phone))).by, 'Pia');
  assert.equal((await ada.call('addComment', draft)).by, 'Ada');
});

for (const name of [PLAN, GOAL])
  // @tier ci, portable
  test(`two first comments apart form one thread at once${name === GOAL ? ', also after a rename' : ''}`, async (t) => {
    const { team, ada, ben, meet } = await teamWithPlan(t);
    await team.separate([ada]);
    const first = await ada.call('addComment', { ...PLAN, text: 'first' });
    if (name === GOAL) await move(ada, PLAN, GOAL);
    assert.deepEqual(await textsAt(ada, name), ['first']);
    await team.pass(10_000);
    assert.notEqual((await ben.call('addComment', { ...PLAN, text: 'second' })).record, first.record);
    await team.pass(10_000);
    await meet();
    for (const device of [ada, ben]) assert.deepEqual(await textsAt(device, name), ['first', 'second']);
  });

// @tier ci, portable
test('a retry makes one comment, also on a separated device and after a rename', async (t) => {
  const { team, ada, ben, meet } = await teamWithPlan(t);
  const draft = { ...PLAN, text: 'once', writeId: 'draft' };
  await team.separate([ada]);
  const [first, again] = await Promise.all([ada, ada, ben].map((device) => device.call('addComment', draft)));
  assert.deepEqual(again, first);
  await meet();
  await move(ada, PLAN, GOAL);
  const { record, id } = await ada.call('addComment', { ...draft, ...GOAL });
  assert.deepEqual(await textsAt(ada, GOAL), ['once']);
  await ada.call('deleteComment', { record, id });
  await assert.rejects(ada.call('addComment', { ...draft, ...GOAL }), { code: 'NOT_FOUND' });
  await ada.call('addComment', { ...draft, ...GOAL, text: 'reworded' });
  assert.deepEqual(await textsAt(ada, GOAL), ['reworded']);
});

// @tier ci, portable
test('an edit or a deletion removes only the texts that it has seen', async (t) => {
  const { team, ada, ben, meet } = await teamWithPlan(t);
  const { record, id } = await ada.call('addComment', { ...PLAN, text: 'Monday' });
  await team.until(async () => assert.deepEqual(await textsAt(ben, PLAN), ['Monday']));
  await team.separate([ada]);
  await ada.call('editComment', { record, id, text: 'Tuesday' });
  await team.pass(1_000);
  await ben.call('editComment', { record, id, text: 'Friday' });
  await meet();
  for (const device of [ada, ben]) assert.deepEqual(await textsAt(device, PLAN), ['Friday | Tuesday']);
  assert.doesNotMatch(JSON.stringify(await ada.call('conflicts', {})), /ringleaf/);
  await ada.call('editComment', { record, id, text: 'Sunday', replaces: ['Tuesday'] });
  assert.deepEqual(await textsAt(ben, PLAN), ['Sunday | Friday']);
  await team.separate([ada]);
  await ben.call('editComment', { record, id, text: 'Never' });
  await ada.call('deleteComment', { record, id });
  await meet();
  assert.deepEqual(await textsAt(ada, PLAN), ['Never']);
});

test('a comment with an origin reaches only that record', async (t) => {
  const { ada } = await teamWithPlan(t);
  const [origin = ''] = (await ada.call('comments', PLAN)).origins;
  await move(ada, PLAN, GOAL);
  await write(ada, PLAN, 'another plan');
  await assert.rejects(ada.call('addComment', { ...PLAN, text: 'Done', origin }), { code: 'NOT_FOUND' });
  await ada.call('addComment', { ...GOAL, text: 'Done', origin });
  assert.deepEqual([await textsAt(ada, PLAN), await textsAt(ada, GOAL)], [[], ['Done']]);
});

// @tier ci, portable
test('an undeleted record has its comments again, and a reused title has none', async (t) => {
  const { ada } = await teamWithPlan(t);
  const texts = ['one', 'two', 'three', 'four'];
  for (const text of texts) await ada.call('addComment', { ...PLAN, text });
  await ada.call('deleteRecord', PLAN);
  assert.deepEqual(await ada.call('comments', PLAN), { found: false, origins: [], comments: [] });
  await ada.call('undelete', PLAN);
  assert.deepEqual(await textsAt(ada, PLAN), texts);
  await ada.call('deleteRecord', PLAN);
  await write(ada, PLAN, 'another plan');
  const { found, comments } = await ada.call('comments', PLAN);
  assert.deepEqual([found, comments], [true, []]);
});

async function threadsAt(device: Device, name: KeyName): Promise<string[]> {
  const { comments } = await device.call('comments', name);
  const textOf = (id: string): string => comments.find((comment) => comment.id === id)?.text ?? 'deleted';
  return comments.map(
    ({ text, replyTo, resolved }) =>
      `${replyTo ? `${textOf(replyTo)} > ` : ''}${text}${resolved ? ` ✓ ${resolved.by}` : ''}`,
  );
}

test('replies are one level deep, and outlast their comment', async (t) => {
  const { ada, ben } = await teamWithPlan(t);
  const { record, id } = await ada.call('addComment', { ...PLAN, text: 'When?' });
  await ada.call('addComment', { ...PLAN, text: 'Who?' });
  const draft = { ...PLAN, text: 'May', replyTo: id, writeId: 'may' };
  const reply = await ben.call('addComment', draft);
  assert.deepEqual(await ada.call('addComment', draft), reply);
  assert.equal((await ada.call('addComment', { ...PLAN, text: 'Thanks', replyTo: reply.id })).replyTo, id);
  assert.deepEqual(await threadsAt(ben, PLAN), ['When?', 'Who?', 'When? > May', 'When? > Thanks']);

  const deleted = await ada.call('deleteComment', { record, id });
  assert.equal((await ben.call('resolveComment', { record, id: reply.id })).id, id);
  assert.deepEqual(await threadsAt(ada, PLAN), ['Who?', 'deleted > May ✓ ben', 'deleted > Thanks ✓ ben']);
  await ada.call('restoreComment', deleted);
  const listed = (await ada.call('comments', PLAN)).comments[2]!;
  await ada.call('deleteComment', { record, id: listed.id });
  await ada.call('restoreComment', listed);
  assert.deepEqual(await threadsAt(ben, PLAN), ['When? ✓ ben', 'Who?', 'When? > May ✓ ben', 'When? > Thanks ✓ ben']);

  const unknown = '0'.repeat(32);
  await assert.rejects(ada.call('addComment', { ...PLAN, text: 'Lost', replyTo: unknown }), { code: 'NOT_FOUND' });
  await assert.rejects(ada.call('resolveComment', { record, id: unknown }), { code: 'NOT_FOUND' });
});

test('a resolution covers only the replies that were seen, and loses to a concurrent reopening', async (t) => {
  const { team, ada, ben, meet } = await teamWithPlan(t);
  const { record, id } = await ada.call('addComment', { ...PLAN, text: 'When?' });
  await team.until(() => ben.call('addComment', { ...PLAN, text: 'May', replyTo: id }));
  assert.deepEqual(await ada.call('resolveComment', { record, id, seen: [] }), { record, id });
  assert.deepEqual(await threadsAt(ben, PLAN), ['When?', 'When? > May']);

  await team.separate([ada], [ben]);
  for (const device of [ada, ben]) {
    await device.call('addComment', { ...PLAN, text: device.name, replyTo: id });
    await device.call('resolveComment', { record, id });
    await team.pass(1_000);
  }
  await meet();
  for (const device of [ada, ben])
    assert.ok((await device.call('comments', PLAN)).comments.every(({ resolved }) => resolved?.by === 'ben'));

  await team.separate([ada], [ben]);
  for (const device of [ada, ben]) await device.call('reopenComment', { record, id });
  await ben.call('resolveComment', { record, id });
  await meet();
  assert.deepEqual(await threadsAt(ben, PLAN), ['When?', 'When? > May', 'When? > ada', 'When? > ben']);
});
