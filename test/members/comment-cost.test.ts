/** Counts what a member reads from its store to write a comment. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { COMMENTS_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import { type Device, formTeam } from './virtual-team.ts';

const PLAN = { bucket: 'notes', key: 'Plan.md' };

async function teamWithQuestion(t: TestContext, aheadMs = 0) {
  const formed = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  const { team, ada } = formed;
  await ada.call('beginBucket', { bucket: PLAN.bucket });
  await ada.call('put', { ...PLAN, value: 'plan', encoding: 'utf8', contentType: 'text/markdown' });
  const first = await ada.call('addComment', { ...PLAN, text: 'first' });
  const at = new Date(team.clock.wallMs() + aheadMs).toISOString();
  const question = await ada.call('restoreComment', { ...first, id: '1'.repeat(32), text: 'When?', at });
  await team.pass(1_000);
  return { ...formed, question };
}

/** The keys that `work` reads or lists in the bucket of comments. */
async function countRows(t: TestContext, { store }: Device, work: () => Promise<unknown>): Promise<number> {
  const [read, list] = [t.mock.method(store, 'read'), t.mock.method(store, 'list')];
  await work();
  for (const { mock } of [read, list]) mock.restore();
  let rows = read.mock.calls.filter((call) => call.arguments[0].bucket === COMMENTS_BUCKET).length;
  for (const call of list.mock.calls)
    if (call.arguments[0].bucket === COMMENTS_BUCKET) rows += (await call.result!).length;
  return rows;
}

test('comments, replies, retries and reopenings read no more as comments grow', async (t) => {
  const { team, ada, ben, question } = await teamWithQuestion(t);
  const name = { record: question.record, id: question.id };
  await ben.call('reopenComment', name);
  const measure = async (text: string): Promise<number[]> => {
    await team.pass(5_000);
    const reply = { ...PLAN, text, replyTo: question.id, writeId: text };
    const counts = [await countRows(t, ben, () => ben.call('reopenComment', name))];
    for (const draft of [{ ...PLAN, text }, reply, reply])
      counts.push(await countRows(t, ben, () => ben.call('addComment', draft)));
    return counts;
  };
  const few = await measure('few');
  for (let count = 0; count < 30; count += 1)
    await ada.call('addComment', { ...PLAN, text: 'May', replyTo: question.id });
  assert.deepEqual(await measure('many'), few);
});

test('after an emptying of the Trash, an arriving comment lists no others', async (t) => {
  const { team, ada, ben } = await teamWithQuestion(t);
  const old = { ...PLAN, key: 'Old.md' };
  await ada.call('put', { ...old, value: 'old', encoding: 'utf8', contentType: 'text/markdown' });
  await ada.call('deleteRecord', old);
  await ada.call('emptyTrash', {});
  const add = (text: string) => ada.call('addComment', { ...PLAN, text });
  const measure = async (text: string): Promise<number> => {
    await team.pass(30_000);
    return countRows(t, ben, () => add(text).then(() => team.pass(10_000)));
  };
  const few = await measure('few');
  for (let count = 0; count < 10; count += 1) await add('May');
  assert.equal(await measure('many'), few);
});

test('a comment follows received, answered and listed ones from a faster clock', async (t) => {
  const { ben, question } = await teamWithQuestion(t, 3_600_000);
  const add = (text: string, replyTo?: string) =>
    ben.call('addComment', { ...PLAN, text, ...(replyTo && { replyTo }) });
  const textsOf = async () => (await ben.call('comments', PLAN)).comments.map(({ text }) => text);
  const restart = () => ben.stop().then(() => ben.start());
  const received = await add('received');
  assert.ok(received.at > question.at);
  await restart();
  await add('answered', received.id);
  await restart();
  await textsOf();
  await add('listed');
  assert.deepEqual(await textsOf(), ['first', 'When?', 'received', 'answered', 'listed']);
});

test('a deleted comment from a faster clock dates no later one', async (t) => {
  const { team, ada, ben, question } = await teamWithQuestion(t, 3_600_000);
  await ada.call('deleteComment', { record: question.record, id: question.id });
  await team.pass(1_000);
  assert.ok((await ben.call('addComment', { ...PLAN, text: 'Now' })).at < question.at);
});

test('the retry of a reply shows its thread as the list does', async (t) => {
  const { ada, question } = await teamWithQuestion(t);
  const draft = { ...PLAN, text: 'May', replyTo: question.id, writeId: 'may' };
  const { record, id } = await ada.call('addComment', draft);
  await ada.call('resolveComment', { record, id });
  assert.equal((await ada.call('addComment', draft)).resolved?.by, 'ada');
  await ada.call('addComment', { ...PLAN, text: 'June', replyTo: id });
  assert.equal((await ada.call('addComment', draft)).resolved, undefined);
});
