// @tier ci
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ColumnSpec } from '../../main/contract/index.ts';
import { addDays, dayAt } from '../../main/shared/days.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'machines';
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'machine', label: 'Machine', kind: 'choice', choices: ['Saw', 'Lathe'] },
  { field: 'from', label: 'From', kind: 'date' },
  { field: 'to', label: 'To', kind: 'date' },
  { field: 'who', label: 'Booked by', kind: 'person' },
];
const VIEW = { name: 'Week', layout: 'calendar', by: 'from', until: 'to', resource: 'machine' } as const;

const set = (device: Device, key: string, field: string, value: string) =>
  device.call('patch', { bucket, key, fields: [{ field, to: JSON.stringify(value) }] });

async function setUp(t: TestContext) {
  const formed = await formTeam(t, ['ada', 'ben', 'cy'], { partitions: 8 });
  const { team, ada, ben, cy } = formed;
  for (const [person, device] of Object.entries({ Ada: ada, Ben: ben, Cy: cy }))
    await device.call('rename', { person });
  await ada.call('beginBucket', { bucket });
  await ada.call('setBucket', { bucket, r: 'one', w: 'one' });
  await ada.call('setColumns', { bucket, columns: COLUMNS });
  // Two calendars of the same columns find each clash once.
  await ada.call('changeSchema', { bucket, changes: ['week', 'again'].map((view) => ({ view, set: VIEW })) });
  await team.pass(5_000);
  const day = (days: number) => addDays(dayAt(team.clock.wallMs()), days);
  const at = (hour: number) => `${day(5)}T${hour}:00`;
  const book = (device: Device, key: string, row: object) => {
    const value = JSON.stringify({ machine: 'Saw', ...row });
    return device.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'application/json' });
  };
  const shows = (device: Device, ...lines: string[]) =>
    team.until(async () => {
      const { clashes, clashCount, complete } = await device.call('inbox', { clashes: true });
      const shown = clashes?.map(({ resource, key, other }) => `${resource} ${key} × ${other.key} ${other.by.join()}`);
      assert.deepEqual([shown, clashCount, complete], [lines, lines.length, true]);
    });
  return { ...formed, day, at, book, shows };
}

test('bookings that were made apart are in both inboxes until one moves', TIMEOUT, async (t) => {
  const { team, ada, ben, cy, at, book, shows } = await setUp(t);
  await team.separate([ada, cy], [ben]);
  await book(ada, 'Stairs', { from: at(10), to: at(12) });
  await book(ben, 'Shelf', { from: at(11), to: at(13) });
  await book(cy, 'Bench', { from: at(13), to: at(14) });
  await book(cy, 'Bowl', { machine: 'Lathe', from: at(10), to: at(14) });
  await shows(ben);
  await team.heal();
  await shows(ada, 'Saw Stairs × Shelf Ben');
  await shows(ben, 'Saw Shelf × Stairs Ada');
  await shows(cy);
  assert.deepEqual(await ada.call('inbox', { notices: true }), { items: [], notices: [], unread: 0, complete: true });

  await set(cy, 'Stairs', 'remarks', 'Oak');
  await team.pass(5_000);
  await shows(ada, 'Saw Stairs × Shelf Ben');
  await shows(cy);
  await set(ben, 'Shelf', 'from', at(12));
  await shows(ada);
  await shows(ben);
});

test('a clash goes to the people that its rows name, unless it is over or deleted', TIMEOUT, async (t) => {
  const { ada, ben, cy, day, at, book, shows } = await setUp(t);
  await book(cy, 'Long', { who: 'Ada', from: day(-9), to: day(6) });
  await book(cy, 'Past', { who: 'Ben', from: day(-4), to: day(-3) });
  await book(cy, 'Soon', { who: 'Ben', from: at(10) });
  await shows(ada, 'Saw Long × Soon Ben');
  await shows(ben, 'Saw Soon × Long Ada');
  await shows(cy);
  await set(cy, 'Soon', 'who', 'Ada');
  await shows(ben);
  await shows(ada, 'Saw Long × Soon Ada');
  await cy.call('deleteRecord', { bucket, key: 'Soon' });
  await shows(ada);
});

test('only a write that changes a booking announces the inbox', TIMEOUT, async (t) => {
  const { team, ada, ben, at, book, shows } = await setUp(t);
  await book(ada, 'Stairs', { from: at(10), to: at(12) });
  await team.pass(15_000);
  await shows(ada);
  const announced = async (write: () => Promise<unknown>) => {
    const before = ada.events.length;
    await write();
    await team.pass(5_000);
    return ada.events.slice(before).some(({ type }) => type === 'inbox');
  };
  assert.equal(await announced(() => set(ben, 'Stairs', 'remarks', 'Oak')), false);
  assert.equal(await announced(() => book(ben, 'Shelf', { from: at(11), to: at(13) })), true);
  await shows(ada, 'Saw Stairs × Shelf Ben');
  assert.equal(await announced(() => ben.call('deleteRecord', { bucket, key: 'Shelf' })), true);
});

test('a change that one window has already seen is announced to the others', TIMEOUT, async (t) => {
  const { team, ada, at, book, shows } = await setUp(t);
  await book(ada, 'Stairs', { from: at(10), to: at(12) });
  await shows(ada);
  await team.pass(15_000);
  ada.events.length = 0;
  await book(ada, 'Shelf', { from: at(11), to: at(13) });
  await ada.call('inbox', { clashes: true });
  await team.pass(5_000);
  assert.ok(ada.events.splice(0).some(({ type }) => type === 'inbox'));
  await ada.call('inbox', { clashes: true });
  await team.pass(5_000);
  assert.ok(ada.events.every(({ type }) => type !== 'inbox'));
});
