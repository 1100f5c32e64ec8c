/** The figure and the list that the window shows for work done offline. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { writeKey } from '../../main/data/files/calls.ts';
import { parseStatus, toDesktopFacts, waitingOf } from '../../main/desktop/member-responses.ts';
import { trayStateText } from '../../main/desktop/tray-model.ts';
import { closingText } from '../../main/shared/phrases.ts';
import { formTeam } from './virtual-team.ts';

const MINUTE_MS = 60_000;
const note = (key: string) => ({ bucket: 'notes', key });
const COLUMNS = [{ field: 'left', label: 'Left', kind: 'count' }] as const;

async function goOnline(t: TestContext, others: readonly ('cleo' | 'dan' | 'eve')[] = []) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', ...others]);
  const safety = async () => (await ada.call('status', {})).safety;
  const says = (words: string) =>
    team.until(async () => assert.equal(closingText(await safety()).words, words), MINUTE_MS);
  const save = async (key: string, value: string, context?: string) => {
    const content = { value, contentType: 'text/markdown', encoding: 'utf8' } as const;
    return (await ada.call('put', { ...note(key), ...content, ...(context !== undefined && { context }) })).context;
  };
  const listed = async () => (await ada.call('unsyncedChanges', {})).changes.map(({ kind, key }) => `${kind} ${key}`);
  for (const bucket of ['notes', 'stock'])
    await ada.call('setBucket', { bucket, r: 1, w: 1, sloppy: true, merging: 'auto' });
  await ada.call('setColumns', { bucket: 'stock', columns: COLUMNS });
  const row = { bucket: 'stock', key: 'Bell', contentType: 'application/json', encoding: 'utf8' } as const;
  await ada.call('put', { ...row, value: '{"left":1}' });
  await save('Draft', 'Roof');
  await save('Index', '[[Draft]]');
  await says('Safe to close');
  return { team, ada, ben, safety, says, save, listed };
}

async function goOffline(t: TestContext) {
  const office = await goOnline(t);
  await office.ben.stop();
  return office;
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

test('changes stay listed across a restart and a kill, until they are copied', async (t) => {
  const { ada, ben, says, save, listed } = await goOffline(t);
  await save('Monday', 'Plan');
  await ada.stop();
  await ada.start();
  assert.deepEqual(await listed(), ['edit Monday']);
  await says('At least 1 change is only on this computer');
  const { safety, closing } = await ada.call('status', {});
  assert.equal(safety.phrases?.verdict, 'here-only');
  for (const { verdict, unconfirmed, hereOnly } of [safety, closing])
    assert.deepEqual([verdict, unconfirmed, hereOnly], ['waiting', 0, 0], 'programs count since the start');

  await save('Tuesday', 'Plan');
  await ada.crash();
  await ada.start();
  assert.deepEqual(await listed(), ['edit Tuesday', 'edit Monday']);

  await ben.start();
  await says('Safe to close');
  assert.deepEqual(await listed(), []);
  await ben.stop();
  await ada.crash();
  await ada.start();
  assert.deepEqual(await listed(), []);
});

// @tier ci
test('a save is listed after a kill that comes before a lost connection is noticed', async (t) => {
  const { team, ada, ben, listed } = await goOnline(t);
  await team.separate([ada], [ben]);
  await ada.call('put', { ...note('Monday'), value: 'Plan', contentType: 'text/markdown', encoding: 'utf8', w: 'any' });
  await ada.crash();
  await ada.start();
  assert.deepEqual(await listed(), ['edit Monday']);
});

// @tier ci
test('renames, deletions, comments and files stay listed on an encrypted disk', async (t) => {
  const { team, ada, ben, says, save, listed } = await goOffline(t);
  await save('Monday', '[[Draft]]');
  await save('Draft', 'Wall', (await ada.call('get', note('Draft'))).context);
  await ada.setEncryption(true);
  await ada.call('move', { from: note('Draft'), to: note('Final') });
  const bell = { bucket: 'stock', key: 'Bell' };
  await ada.call('delete', { ...bell, context: (await ada.call('get', bell)).context });
  await ada.call('addComment', { ...note('Index'), text: 'Why?' });
  const file = { ...note('Scan.pdf'), contentType: 'application/pdf', w: 'any' } as const;
  const { uploads } = ada.member.backend.activeSession.files;
  const { value, contentType } = await team.run(uploads.store(file, Readable.from([randomBytes(1_100_000)])));
  await team.run(writeKey(ada.member.backend, { ...file, contentType }, value));
  await ada.crash();
  await ada.start();
  assert.deepEqual(await listed(), ['edit Scan.pdf', 'comments Index', 'deletion Bell', 'edit Monday', 'edit Final']);
  await ben.start();
  await says('Safe to close');
  assert.deepEqual(await listed(), []);
});

// @tier ci
test('with more members than copies, a restart lists exactly the changes without a second copy', async (t) => {
  const { team, ada, ben, says, save, listed } = await goOnline(t, ['cleo', 'dan', 'eve']);
  const days = Array.from({ length: 12 }, (_, index) => `Day ${index}`);
  const others = team.devices.slice(2);
  for (const device of others) await device.stop();
  for (const day of days) await save(`Copied ${day}`, 'Plan');
  await ben.stop();
  for (const day of days) await save(day, 'Plan');
  await ada.crash();
  await ada.start();
  assert.deepEqual(await listed(), days.map((day) => `edit ${day}`).toReversed());
  for (const device of others) await device.start();
  await says('Safe to close');
  assert.deepEqual(await listed(), []);
});

// @tier ci, portable
test('settings that are changed offline cause an event, on which the tray refreshes', async (t) => {
  const { ada, safety } = await goOffline(t);
  ada.events.length = 0;
  await ada.call('setBucket', { bucket: 'notes', historyDays: 7 });
  assert.equal((await safety()).isSafe, false);
  assert.ok(ada.events.some((event) => event.type === 'schema' && event.bucket === 'notes'));
});
