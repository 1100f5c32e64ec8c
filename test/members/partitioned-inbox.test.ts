// @tier ci
/** Reminders, double bookings and notices of rows that only other devices store. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COMMENTS_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import type { ColumnSpec } from '../../main/contract/index.ts';
import { readMarkKey } from '../../main/data/comments/read-marks.ts';
import { addDays, dayAt } from '../../main/shared/days.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'machines';
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'machine', label: 'Machine', kind: 'text' },
  { field: 'from', label: 'From', kind: 'date', reminder: { daysBefore: 7, person: 'who' } },
  { field: 'who', label: 'Who', kind: 'person' },
];
const VIEW = { name: 'Week', layout: 'calendar', by: 'from', resource: 'machine' } as const;

test('the Inbox covers the rows of other devices, or is partial', TIMEOUT, async (t) => {
  const { team, ada, ben, cy } = await formTeam(t, ['ada', 'ben', 'cy'], { partitions: 8 });
  for (const [person, device] of Object.entries({ Ada: ada, Ben: ben })) await device.call('rename', { person });
  await ada.call('setBucket', { bucket, n: 1, r: 'one', w: 'one' });
  await ada.call('setColumns', { bucket, columns: COLUMNS });
  await ada.call('changeSchema', { bucket, changes: [{ view: 'week', set: VIEW }] });
  const from = addDays(dayAt(team.clock.wallMs()), 5);
  const keyAt = ({ member }: Device, stem: string): string =>
    Array.from({ length: 100 }, (_, at) => `${stem} ${at}`).find((key) =>
      member.backend.activeSession.membership.ownership.owns(bucket, key),
    )!;
  const book = (key: string, row: object) => {
    const value = JSON.stringify({ machine: 'Saw', from, ...row });
    return ben.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'application/json' });
  };
  const inbox = async () => {
    const { notices = [], clashes = [], partial } = await ada.call('inbox', { notices: true, clashes: true });
    const pairs = clashes.map(({ key, other }) => `${key} × ${other.key} ${other.by.join()}`);
    return { notices: notices.map(({ key }) => key), clashes: pairs, partial };
  };
  const due = async () => {
    const { items, partial } = await ada.call('due', {});
    return { keys: items.map(({ key }) => key), partial };
  };
  /** Like a window, it asks only after an event. */
  const shown = { inbox: await inbox(), due: await due(), notified: [] as string[], queries: 0 };
  const pass = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second += 1) {
      await team.pass(1_000);
      const types = new Set(ada.events.splice(0).map(({ type }) => type));
      if (types.has('inbox') || types.has('due')) shown.queries += 1;
      if (types.has('inbox')) shown.inbox = await inbox();
      if (!types.has('due')) continue;
      shown.due = await due();
      shown.notified.push(...(await ada.call('takeReminders', {})).items.map(({ key }) => key));
    }
  };
  await pass(30);
  const [shelf, stairs, table] = [keyAt(ben, 'Shelf'), keyAt(cy, 'Stairs'), keyAt(ada, 'Table')];
  const whole = { notices: [stairs], clashes: [`${stairs} × ${shelf} Ben`], partial: undefined };

  await t.test('a write elsewhere is announced, and then nothing is asked', async () => {
    await book(stairs, { who: 'Ada' });
    await pass(15);
    assert.deepEqual(shown.notified, [stairs]);
    await book(shelf, {});
    await pass(60);
    assert.deepEqual(shown.notified.splice(0), [stairs, shelf]);
    assert.deepEqual([shown.due, shown.inbox], [{ keys: [shelf, stairs], partial: [] }, whole]);
    shown.queries = 0;
    await pass(60);
    assert.equal(shown.queries, 0);
  });

  await t.test('an offline owner makes the lists partial, and the other rows still remind', async () => {
    await cy.stop();
    await book(table, { machine: 'Lathe' });
    await pass(40);
    assert.deepEqual(shown.due, { keys: [shelf, table], partial: [bucket] });
    assert.deepEqual(shown.inbox, { notices: [], clashes: [], partial: true });
    assert.deepEqual(shown.notified.splice(0), [table]);
    for (const params of [{ notices: true }, { clashes: true }])
      assert.equal((await ada.call('inbox', params)).partial, true);
    await assert.rejects(ada.call('comments', { bucket, key: stairs }), { code: 'QUORUM_UNREACHABLE' });
  });

  await t.test('its return completes the lists, and repeats no reminder', async () => {
    await cy.start();
    await pass(60);
    assert.deepEqual([shown.due, shown.inbox], [{ keys: [shelf, stairs, table], partial: [] }, whole]);
    assert.deepEqual(shown.notified, []);
  });

  await t.test('a deletion elsewhere is announced', async () => {
    await ben.call('deleteRecord', { bucket, key: stairs });
    await pass(10);
    assert.deepEqual([shown.due.keys, shown.inbox], [[shelf, table], { notices: [], clashes: [], partial: undefined }]);
  });

  await t.test('a device with only some comments says so, and marks any id as read', async () => {
    await ada.call('setBucket', { bucket: COMMENTS_BUCKET, n: 2 });
    assert.equal((await ada.call('inbox', {})).partial, true);
    assert.deepEqual(await ada.call('markRead', { ids: ['a'.repeat(32)] }), { marked: 1 });
  });

  await t.test('it asks for read marks before it notifies, and deletes none', async () => {
    const comments = [];
    for (let at = 0; at < 16; at += 1)
      comments.push(await ben.call('addComment', { bucket, key: shelf, text: `@Ada ${at}`, mentions: ['Ada'] }));
    await ada.call('markRead', { ids: comments.map(({ id }) => id) });
    await team.pass(15_000);
    assert.equal((await ada.call('takeComments', {})).count, 0);
    for (const { record, id } of comments) await ben.call('deleteComment', { record, id });
    await team.pass(70_000);
    for (const { id } of comments) {
      const { siblings } = await ada.call('get', { bucket: COMMENTS_BUCKET, key: readMarkKey({ person: 'ada', id }) });
      assert.ok(siblings.some(({ deleted }) => !deleted));
    }
  });
});

test('a team with only folders gets whole lists while most devices are off', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cy', 'dee'], { partitions: 8 });
  await ada.call('beginBucket', { bucket });
  await team.pass(5_000);
  await team.separate([ada, ben]);
  await ada.call('setColumns', { bucket, columns: COLUMNS });
  await ada.call('changeSchema', { bucket, changes: [{ view: 'week', set: VIEW }] });
  await ada.call('put', { bucket, key: 'Shelf', value: '{}', encoding: 'utf8', contentType: 'application/json' });
  await ada.call('addComment', { bucket, key: 'Shelf', text: 'Oak' });
  await team.separate([ada]);
  assert.deepEqual((await ada.call('due', {})).partial, []);
  assert.equal((await ada.call('inbox', { notices: true, clashes: true })).partial, undefined);
});
