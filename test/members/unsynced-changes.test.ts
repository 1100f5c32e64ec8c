/** The figure and the list that the window shows for work done offline. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { parseStatus, toDesktopFacts, waitingOf } from '../../main/desktop/member-responses.ts';
import { trayStateText } from '../../main/desktop/tray-model.ts';
import { closingText } from '../../main/shared/phrases.ts';
import { formTeam } from './virtual-team.ts';

const MINUTE_MS = 60_000;
const note = (key: string) => ({ bucket: 'notes', key });
const COLUMNS = [{ field: 'left', label: 'Left', kind: 'count' }] as const;

async function goOffline(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const safety = async () => (await ada.call('status', {})).safety;
  const says = (words: string) =>
    team.until(async () => assert.equal(closingText(await safety()).words, words), MINUTE_MS);
  const save = async (key: string, value: string, context?: string) => {
    const content = { value, contentType: 'text/markdown', encoding: 'utf8' } as const;
    return (await ada.call('put', { ...note(key), ...content, ...(context !== undefined && { context }) })).context;
  };
  const listed = async () => (await ada.call('unsyncedChanges', {})).changes.map(({ kind, key }) => `${kind} ${key}`);
  for (const bucket of ['notes', 'stock']) await ada.call('setBucket', { bucket, r: 1, w: 1, merging: 'auto' });
  await ada.call('setColumns', { bucket: 'stock', columns: COLUMNS });
  const row = { bucket: 'stock', key: 'Bell', contentType: 'application/json', encoding: 'utf8' } as const;
  await ada.call('put', { ...row, value: '{"left":1}' });
  await save('Draft', 'Roof');
  await save('Index', '[[Draft]]');
  await says('Safe to close');
  await ben.stop();
  return { ada, ben, safety, says, save, listed };
}

test('twelve edited items are twelve changes in window, tray and quit dialog', async (t) => {
  const { ada, ben, safety, says, save, listed } = await goOffline(t);
  const days = Array.from({ length: 10 }, (_, index) => `Day ${index}`);
  for (const day of days) await save(day, '[[Draft]]', await save(day, 'Plan'));
  for (const amount of ['1', '2'])
    await ada.call('patch', { bucket: 'stock', key: 'Bell', fields: [], add: [{ field: 'left', amount }] });
  await save('Draft', 'Wall', (await ada.call('get', note('Draft'))).context);
  await ada.call('move', { from: note('Draft'), to: note('Final') });
  assert.equal((await ada.call('get', note('Index'))).siblings[0]?.value, '[[Final]]');

  const words = '12 changes are only on this computer';
  await says(words);
  assert.deepEqual(
    (await listed()).toSorted(),
    ['Bell', ...days, 'Final'].map((key) => `edit ${key}`),
  );
  const status = parseStatus(await ada.call('status', {}))!;
  assert.equal(trayStateText(toDesktopFacts({ phase: 'running', status, conflicts: 0, safeModeReason: null })), words);
  assert.equal(waitingOf(status, []).words, words);
  assert.doesNotMatch(waitingOf(status, []).detail, /\d/);
  const released = await safety();
  assert.ok(released.hereOnly > 12);
  assert.equal(released.words, `${released.hereOnly} not synced`);

  await ben.start();
  await says('Safe to close');
  assert.deepEqual(await listed(), []);
});

test('bookkeeping is unsafe but no change, unlike comments, columns and deletions', async (t) => {
  const { ada, safety, says, listed } = await goOffline(t);
  await ada.call('recordIds', { bucket: 'notes', keys: ['Draft'] });
  await says('Sync pending');
  assert.deepEqual([(await safety()).verdict, await listed()], ['here-only', []]);

  await ada.call('addComment', { ...note('Draft'), text: 'Why?' });
  await says('1 change is only on this computer');
  await ada.call('setColumns', { bucket: 'stock', columns: [{ ...COLUMNS[0], label: 'In stock' }] });
  await ada.call('delete', { ...note('Index'), context: (await ada.call('get', note('Index'))).context });
  await says('3 changes are only on this computer');
  assert.deepEqual(await listed(), ['deletion Index', 'folder ', 'comments Draft']);
});

test('after a restart, the figure is a lower bound', async (t) => {
  const { ada, says, save } = await goOffline(t);
  await save('Monday', 'Plan');
  await ada.stop();
  await ada.start();
  await says('Sync pending');
  await save('Tuesday', 'Plan');
  await says('At least 1 change is only on this computer');
});
