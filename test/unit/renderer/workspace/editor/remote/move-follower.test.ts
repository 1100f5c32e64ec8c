import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Params, ReadResult } from '../../../../../../main/contract/index.ts';
import { sibling } from '../../conflicts/support.ts';
import { LEFT_DRAFT, NAME, open, settle, TEXT } from '../open-entry.ts';

const TO = { bucket: NAME.bucket, key: 'new' };
const DEPARTURE = sibling('cy:7', null, { origin: 'moved' });

/** Opens the note. `move` then moves it as a teammate would, and leaves `text` at the new key. */
async function setUp(context: TestContext) {
  const opened = await open(context);
  const { api, app, tell } = opened;
  const { get } = app.client;
  Object.assign(app.client, {
    history: async () => ({ versions: [], moves: [{ from: NAME, to: TO, by: 'cy', byName: 'cy' }] }),
    async get(params: Params<'get'>): Promise<ReadResult> {
      const read = await get(params);
      return read.siblings.includes(DEPARTURE) ? { ...read, movedTo: TO } : read;
    },
  });
  const arrive = (text: string): void => void api.others.set(TO.key, [sibling('bo:8', text, { origin: 'moved' })]);
  const move = (text: string | null): Promise<void> => {
    if (text !== null) arrive(text);
    api.read = { ...api.read, context: 'moved', siblings: [DEPARTURE] };
    return tell();
  };
  const written = () => api.writes.map(({ key, context }) => (key === TO.key ? key : context));
  return { ...opened, arrive, move, written };
}

test('unsaved typing is merged with the note at its new key', async (context) => {
  const { entry, router, told, after, move, written } = await setUp(context);
  entry.edit(`${TEXT}four\n`, 'source', true);
  await move(`zero\n\n${TEXT}`);
  assert.deepEqual([router.route.key, told], ['new', ['cy renamed k to new.']]);
  assert.deepEqual([entry.text, entry.remoteVersion], [`zero\n\n${TEXT}four\n`, null]);
  await after(1_000);
  assert.deepEqual(written(), ['new']);
});

test('typing is saved with the old context until the note has arrived', async (context) => {
  const { entry, api, after, arrive, move, tell, written } = await setUp(context);
  await move(null);
  entry.edit(`${TEXT}four\n`, 'source', true);
  await after(1_000);
  assert.deepEqual([written(), entry.key, entry.remoteVersion, entry.inConflict], [['c0'], 'k', null, false]);
  await move(null);
  arrive(`${TEXT}four\n`);
  await tell(TO.key);
  assert.deepEqual([entry.key, entry.text, api.writes.length], ['new', `${TEXT}four\n`, 1]);
});

test('typing that clashes with the moved note is left to the member', async (context) => {
  const { entry, after, move, written } = await setUp(context);
  entry.edit(TEXT.replace('one', 'mine'), 'source', true);
  await move(TEXT.replace('one', 'theirs'));
  await after(1_000);
  assert.deepEqual([written(), entry.remoteVersion], [['c0'], null]);
});

test('a stored draft follows when the old key is opened', async (context) => {
  const { entry, drafts, again, move, router } = await setUp(context);
  entry.close();
  await move(TEXT);
  const draft = { text: `${TEXT}four\n`, contentType: 'text/plain', context: 'c0', saved: TEXT };
  drafts.setItem(LEFT_DRAFT, JSON.stringify(draft));
  const next = await again();
  assert.deepEqual([next.key, router.route.key, next.text, next.draftRestored], ['new', 'new', draft.text, true]);
  assert.deepEqual([drafts.size, drafts.key(0)?.includes('"new"'), next.remoteVersion], [1, true, null]);
});

test('an old key opens the new one, once the note has arrived there', async (context) => {
  const { entry, again, arrive, move, router, tell } = await setUp(context);
  entry.close();
  await move(null);
  const next = await again();
  assert.deepEqual([next.readOnly, next.offline?.title, router.route.key], [true, 'This note has moved', 'k']);
  arrive(TEXT);
  await tell(TO.key);
  assert.equal(router.route.key, 'new');
});

test('an ordinary deletion is not taken for a rename to a key with the same text', async (context) => {
  const { entry, api, tell } = await open(context);
  await api.put({ ...TO, value: TEXT, encoding: 'utf8', contentType: 'text/plain' });
  await tell(TO.key);
  await api.delete({ ...NAME, context: api.read.context });
  await tell();
  await settle();
  assert.equal(entry.key, NAME.key);
});
